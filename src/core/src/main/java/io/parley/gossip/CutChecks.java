package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.join.StartMarking;
import io.parley.gossip.internal.repair.RepairResponder;
import io.parley.merkle.Hash;
import io.parley.replica.LogStart;
import io.parley.replica.Replica;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a peer's cut belongs to the same history as the log here, before this node expires
 * its own entries to follow that cut. A <b>cut</b> is the point before which a node has deleted a
 * log's entries ({@link LogStart}).
 *
 * <p>Suppose that this node has 100 entries of n1, and n2 has cut n1's log at 512. Normally the 100
 * have expired at n2, and may expire here. But n1 may have been started from an old backup with 80
 * entries, and have written other entries from there on, which n2 got. The last 20 here would then
 * be lost unnoticed, because n2 has no entries left to compare.
 *
 * <p>Such a fork begins at a start. Each start that continues an origin leaves a mark with its time
 * and its place in the log ({@link StartMarking}). So the two nodes compare a hash of the marks
 * that precede the last entry here. In the example, only n2 has the mark at entry 80. The hashes
 * differ, and this node reports a fork instead of following the cut.
 *
 * <p>The question has no message of its own. It is a repair request for the last entry here. For an
 * entry that is cut, {@link RepairResponder} sends the cut and the hash of the marks.
 */
final class CutChecks {
  private static final long RETRY_MICROS = 1_000_000;

  /**
   * A question to a peer about one log.
   *
   * @param size the log's size here when it was asked
   * @param peerMarks the hash of the peer's marks; null until a peer responds
   */
  private record Check(RetentionPeers.Cut cut, long size, long askedAt, @Nullable Hash peerMarks) {}

  private final Replica replica;
  private final Gossip gossip;
  private final Map<Origin, Check> checks = new HashMap<>();

  CutChecks(Replica replica, Gossip gossip) {
    this.replica = replica;
    this.gossip = gossip;
  }

  /**
   * The cuts that this node may follow. Asks about the others, and reports a fork where the
   * histories differ. Call it in a turn.
   */
  Map<Origin, RetentionPeers.Cut> confirmed(Map<Origin, RetentionPeers.Cut> waiting) {
    checks.keySet().retainAll(waiting.keySet());
    Map<Origin, RetentionPeers.Cut> confirmed = new TreeMap<>(waiting);
    confirmed.values().removeIf(cut -> !mayFollow(cut));
    return confirmed;
  }

  /** Returns false while the peer's response is outstanding, and if it has shown a fork. */
  private boolean mayFollow(RetentionPeers.Cut cut) {
    Origin origin = cut.start().origin();
    long size = replica.state().of(origin).log().size();
    // No check is needed or possible: there are no entries to lose, or the cut comes from a file
    // and not from a peer.
    if (size == 0 || gossip.cluster().importedCuts.contains(cut)) {
      return true;
    }
    Check check = checks.get(origin);
    long now = gossip.turns().current().elapsed();
    if (check == null
        || check.size() != size
        || (check.peerMarks() == null && now - check.askedAt() >= RETRY_MICROS)) {
      // This is the first question, or the log's size has changed and an earlier response is about
      // another entry, or the request or its response was lost.
      checks.put(origin, new Check(cut, size, now, null));
      gossip.send(
          cut.peer(),
          new RepairMessage.Request(
              replica.state().current(), origin, /* entries= */ true, size - 1));
      return false;
    }
    Hash peerMarks = check.peerMarks();
    boolean same = replica.removals().starts().before(origin, size - 1).equals(peerMarks);
    if (!same && peerMarks != null) {
      checks.remove(origin);
      gossip.retention().refuse(check.cut());
    }
    return same;
  }

  /** Takes a response that says that the requested entry is cut. */
  void receive(RepairMessage message) {
    if (!(message instanceof RepairMessage.Cells cells)) {
      return;
    }
    LogStart start = cells.delta().start();
    if (start != null) {
      // Any peer's response counts, because a slow one may come after the next peer was asked. The
      // check takes over that peer and its cut, so that a fork is reported with the right node. In
      // this kind of response, has() holds no version, but repeats the question: a request for
      // entry 99 gives 100. A response about an earlier size is thus ignored.
      checks.computeIfPresent(
          cells.delta().origin(),
          (origin, check) ->
              cells.has().get(origin) == check.size()
                  ? new Check(
                      new RetentionPeers.Cut(message.sender().node(), start),
                      check.size(),
                      check.askedAt(),
                      cells.hash())
                  : check);
    }
  }
}
