package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.merkle.MerkleTree;
import io.parley.replica.Cell;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.CounterBaselines;
import io.parley.replica.CounterCell;
import io.parley.replica.Delta;
import io.parley.replica.Elements;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Refusal;
import io.parley.replica.RefusedException;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.StartMark;
import io.parley.replica.internal.StartMarks;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a fork visible whose sides differ only in counters. Create it before the process writes.
 *
 * <p>Suppose that n1 is backed up when its share of a counter is 100. It goes on to version 20 and
 * a share of 109, which n2 receives. Then n1 is restored from the backup, starts while n2 is
 * unreachable, and adds 1000 under a version that it has used before. When they meet, n2 seems to
 * be merely ahead, and their logs are equal. n1 would take version 20, and the share of 109 would
 * replace that of 1100 without any error.
 *
 * <p>A <b>lone start</b> is such a start, after which the node writes before it has heard from all
 * its peers. Its first commit gets a {@link StartMark}. Until all peers have that mark, each commit
 * that changes a counter also gets a <b>reminder</b> of it. So if n2's version 20 really continued
 * n1's present history, it would come with a reminder. It has none, and {@link #check} refuses it
 * as a fork.
 *
 * <p>A peer with the other side has already passed the mark's version, and never asks for it. That
 * is why one mark is not enough: a reminder reaches that peer together with any later share.
 *
 * <p>A node that knows no peer may be a copy from before it got its peers, so a <b>peerless
 * start</b> gets a mark too. But most such nodes never get a peer, and must not pay for a reminder
 * in each commit. They write only the mark, and <b>owe</b> its reminder until they meet a peer
 * ({@link #remindFirstPeer}). From then on, the rules above apply.
 *
 * <p>Even a node that has heard from all its peers may be a copy that does not list a later one. So
 * its start gets a mark too, but no further reminders. Only one side has that mark, and the sides'
 * digests therefore keep differing, which is reported as a fork (I6).
 *
 * <p>These two are <b>ordinary starts</b>, and their marks say so ({@link StartMark#isLone}). Sets
 * and maps take new lanes only after a lone start, because each lane makes an element larger for
 * good.
 */
final class LoneStarts {
  /** The end of the year 9999. A clock beyond it gives no valid timestamp. */
  private static final long LAST_TIME = 253_402_300_799_999_999L;

  private final Replica replica;
  private final Gossip gossip;
  private final CounterBaselines baselines;

  /** This node's own origin as it was when the process started. */
  private final OriginState started;

  /** Whether the database was empty at the start. A copy of it begins a new incarnation anyway. */
  private final boolean startedEmpty;

  /** Whether this is a peerless start. Null until the first turn, which knows the stored peers. */
  private @Nullable Boolean startedPeerless;

  LoneStarts(Replica replica, Gossip gossip, CounterBaselines baselines) {
    this.replica = replica;
    this.gossip = gossip;
    this.baselines = baselines;
    this.startedEmpty = replica.state().states().size() == 0;
    this.started = replica.state().of(replica.state().current());
  }

  /**
   * Call it at the beginning of each batch. Writes of sets and maps go by the mark of the last lone
   * start, but that is written only at the end of the first batch with writes. So that batch learns
   * of the lone start here ({@link Elements#afterLoneStart}).
   */
  void begin(WriteBatch batch) {
    if (startedPeerless == null) {
      startedPeerless = !startedEmpty && gossip.cluster().peers.expected().isEmpty();
    }
    if (batch.current().equals(started.origin()) && isMarkDue() && isAlone()) {
      Elements.afterLoneStart(batch);
    }
  }

  private boolean isMarkDue() {
    return replica.state().version(started.origin()) == started.version()
        && (!startedEmpty || isAlone());
  }

  /**
   * Adds a mark or a reminder, if one is due. Call it for each batch with local writes, after the
   * last of them.
   */
  void mark(WriteBatch batch) {
    Origin own = batch.current();
    // An incarnation that began in this process has no earlier versions that it could reuse.
    if (!own.equals(started.origin())) {
      return;
    }
    StartMarks marks = replica.removals().starts();
    if (isMarkDue()) {
      StartMark mark = newMark(marks.lastStart(own).orElse(null), batch);
      CounterBaselines.mark(batch, mark);
      if (!mark.isLone() && !gossip.cluster().peers.expected().isEmpty()) {
        // No known peer has another side, so the first reminder is also the last one. That is not
        // certain after a peerless start, or while an earlier start still needs reminders.
        boolean last = !Boolean.TRUE.equals(startedPeerless) && !expectsReminder(own);
        CounterBaselines.mark(batch, mark.at(batch.version(own)).reminder(last));
      }
    } else if (needsReminders(own)
        && batch.changes().put().stream().anyMatch(cell -> isShare(cell, own))) {
      marks
          .lastStart(own)
          // Once all peers have confirmed the mark, this reminder is flagged as the last one.
          .ifPresent(mark -> CounterBaselines.mark(batch, mark.reminder(isConfirmed(own, mark))));
    }
  }

  /**
   * Adds the reminder that a peerless start owes, once there is a peer. Call it at the end of each
   * batch, even an empty one, so that the reminder goes out with the first cells that a peer gets.
   */
  void remindFirstPeer(WriteBatch batch) {
    Origin own = batch.current();
    Optional<StartMark> owed = owedReminder(own);
    if (owed.isEmpty() || !mayRemind(batch)) {
      return;
    }
    try {
      CounterBaselines.mark(batch, owed.get().reminder(false));
    } catch (RuntimeException e) {
      // A draining node writes nothing. The reminder stays owed.
      if (!batch.refusesWritesWith(e)) {
        throw e;
      }
    }
  }

  /**
   * Whether there is a peer to remind, and the reminder would not begin a fork itself. It would on
   * an older copy that has written nothing yet, and that can still catch up as a new incarnation.
   */
  private boolean mayRemind(WriteBatch batch) {
    ClusterView cluster = gossip.cluster();
    List<String> peers = cluster.peers.expected();
    List<String> members = cluster.peers.members();
    if ((peers.isEmpty() && members.isEmpty()) || batch.now() < 0 || batch.now() > LAST_TIME) {
      return false;
    }
    Origin own = batch.current();
    long version = batch.version(own);
    if (version > started.version()) {
      return true;
    }
    long known =
        peers.stream().mapToLong(peer -> cluster.peers.known(peer).get(own)).max().orElse(0);
    if (known > version) {
      return false;
    }
    // A peer that has a part of this origin may have it from the other side. It is about to get
    // the rest, so the reminder cannot wait for the other peers' digests.
    return (known > 0 && known < version)
        || (cluster.faults.hasCompared(peers) && cluster.faults.hasCompared(members));
  }

  /** The mark of the origin's last start, if that was peerless and has no reminder yet. */
  private Optional<StartMark> owedReminder(Origin origin) {
    return replica
        .removals()
        .starts()
        .latest(origin)
        .filter(one -> one.last() && !one.isReminder());
  }

  /** The mark of this process's start, which names the previous mark, if any. */
  private StartMark newMark(@Nullable StartMark previous, WriteBatch batch) {
    return new StartMark(
        /* version= */ 0,
        /* start= */ firstTimestamp(batch),
        /* after= */ started.version(),
        /* entries= */ started.log().size(),
        /* previous= */ previous == null ? 0 : previous.start(),
        /* previousVersion= */ previous == null ? 0 : previous.version(),
        /* last= */ !isAlone());
  }

  /**
   * Refuses a peer's delta of one of this node's own origins if it changes a counter without a
   * reminder. The history here would have written one, so the delta is from another side of a fork.
   * Its share of the counter would replace a share that only this node has.
   */
  void check(Delta delta, WriteBatch batch) throws RefusedException {
    Origin origin = delta.origin();
    // Only a delta with a head, which reaches the sender's last version, can be judged. An earlier
    // one may omit a reminder that was replaced by one which is still to come.
    if (!origin.node().equals(batch.current().node())
        || delta.head() == null
        || !expectsReminder(origin)) {
      return;
    }
    OriginState here = batch.result().of(origin);
    List<Cell> cells =
        delta.cells().stream().filter(one -> one.version() > here.version()).toList();
    // The reminder may also have come in an earlier delta of this batch.
    if (cells.stream().anyMatch(cell -> isShare(cell, origin))
        && Stream.concat(cells.stream(), batch.changes().put().stream())
            .noneMatch(cell -> isMark(cell, origin))) {
      // A live peer has more of this origin than the sender, so the reminder may still come.
      if (gossip.peers().stream()
          .anyMatch(
              peer -> peer.state() == Peer.State.LIVE && peer.known().get(origin) > delta.to())) {
        throw new RefusedException(
            Refusal.GAP, origin, "delta of " + origin + ": its sender is still catching up");
      }
      // A fork is reported with a hash of each side. The logs may be equal, so the hash of the
      // first new cell stands for the peer's side.
      throw new RefusedException(
          Refusal.FORK,
          origin,
          "delta of " + origin + ": changes a counter without the mark of this node's last start",
          new RefusedException.Mismatch(
              here.version(), here.head().root(), MerkleTree.leafHash(cells.get(0).canonical())));
    }
  }

  /**
   * Whether a peer's later changes of this origin's counters must come with a reminder. An owed one
   * counts only in the database that wrote the origin. An incarnation can end before it meets a
   * peer, and a node that merely fetches it would wait for its reminder in vain.
   */
  private boolean expectsReminder(Origin origin) {
    return needsReminders(origin)
        || (owedReminder(origin).isPresent() && baselines.wasWrittenHere(origin));
  }

  /** Whether the origin has had a start whose last reminder is not written yet. */
  private boolean needsReminders(Origin origin) {
    return replica.removals().starts().latest(origin).filter(one -> !one.last()).isPresent();
  }

  /** Whether a known peer's digest is missing. It would have revealed an outdated database (I7). */
  private boolean isAlone() {
    ClusterView cluster = gossip.cluster();
    return !cluster.faults.hasCompared(cluster.peers.expected());
  }

  /** Whether every expected peer has had exactly this node's history, including the mark. */
  private boolean isConfirmed(Origin own, StartMark mark) {
    List<String> peers = gossip.cluster().peers.expected();
    return peers.isEmpty() || gossip.cluster().faults.confirmed(peers, own) >= mark.version();
  }

  /** The timestamp of the batch's first local write. */
  private static long firstTimestamp(WriteBatch batch) {
    Changes changes = batch.changes();
    return Stream.concat(changes.entries().stream(), changes.put().stream())
        .filter(cell -> cell.origin().equals(batch.current()))
        .mapToLong(cell -> cell.timestamp())
        .reduce(batch.nextTimestamp(), Math::min);
  }

  /** Whether the cell is the origin's <b>share</b> of a counter: all that it has added to it. */
  private static boolean isShare(Cell cell, Origin origin) {
    return cell instanceof NamedCell named
        && named.kind().equals(CounterCell.KIND)
        && named.live()
        && named.origin().equals(origin);
  }

  private static boolean isMark(Cell cell, Origin origin) {
    return cell instanceof NamedCell named
        && CellKinds.traits(named.kind()).marksStarts()
        && named.origin().equals(origin);
  }
}
