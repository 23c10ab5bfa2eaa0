package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.replica.ForkComparison;
import io.parley.replica.Limits;
import io.parley.replica.LocalRecord;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Readers;
import io.parley.replica.internal.history.MovedRange;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Removes this node's side of a fork, once {@link ForkResolver} has decided to give it up.
 *
 * <p>Suppose that this side has the versions 41 to 45, and a consumer has read them. The kept side
 * has other entries under those versions, which that consumer would skip. A {@link MovedRange} is
 * therefore recorded, by which the nodes recognise and refuse its cursor. The calls are, in order:
 *
 * <ol>
 *   <li>{@link #plan} saves the range while this side still exists.
 *   <li>{@link #remove} deletes the side.
 *   <li>{@link #record} writes the range. It comes after the removal, so that no cursor from the
 *       removed side can cover it.
 *   <li>{@link #isAnnounced} tells when the peers have it, and the kept side may be fetched.
 * </ol>
 */
final class SideRemoval {
  /**
   * The plan for a side that no consumer has read, and which therefore needs no {@link MovedRange}.
   */
  private static final String UNREAD = "unread";

  private final Replica replica;
  private final LocalRecord.Source records;
  private final Gossip gossip;
  private final Committer committer;

  /** The resolution whose side the last call of {@link #remove} has removed. */
  private @Nullable ForkResolution removed;

  SideRemoval(Replica replica, LocalRecord.Source records, Gossip gossip, Committer committer) {
    this.replica = replica;
    this.records = records;
    this.gossip = gossip;
    this.committer = committer;
  }

  /**
   * Stores the bounds of the {@link MovedRange} that {@link #record} will write, because they
   * cannot be worked out once the side is gone. Commit them with the beginning of the resolution.
   */
  void plan(ForkComparison found, Readers readers, WriteBatch batch) {
    // A cursor beyond this side's last version has read the kept side, and is normally right. But a
    // consumer that changed sides may have skipped the kept side's first entries on its way there,
    // so the range then has no end.
    MovedRange range =
        found.moved(
            readers == Readers.BOTH_SIDES ? Limits.MAX_VERSION : batch.version(found.origin()));
    String text = range.after() + " " + range.upTo() + " " + range.since();
    batch.attach(new LocalRecord(key(found.origin()), readers == Readers.NONE ? UNREAD : text));
  }

  /**
   * Removes the side and returns false. The next call returns true, because readers can see the
   * removal by then.
   */
  boolean remove(ForkResolution begun) {
    if (begun.equals(removed)) {
      removed = null;
      return true;
    }
    OriginState here = replica.state().of(begun.origin());
    // A cut cannot be undone in part, so all of the origin is then fetched again.
    boolean whole = here.version() == 0 || begun.bounds().common() < here.pruning().cutVersion();
    ForkComparison.Bounds kept = whole ? ForkComparison.Bounds.NONE : begun.bounds();
    committer.truncate(begun.origin(), kept.common(), kept.timestamp());
    removed = begun;
    return false;
  }

  /**
   * Returns the action that writes the planned {@link MovedRange}, if there is one. Run it on the
   * next batch. The record must be version 1 of its origin, so this call also makes that batch
   * begin a new incarnation.
   */
  Consumer<WriteBatch> record(ForkResolution begun) {
    Optional<MovedRange> range = planned(begun);
    range.ifPresent(_ -> gossip.turns().endIncarnation());
    return batch -> range.ifPresent(one -> ForkComparison.record(one, batch));
  }

  private Optional<MovedRange> planned(ForkResolution begun) {
    long common = begun.bounds().common();
    // A stored resolution may have no plan. Its range covers all versions after the common history.
    String unplanned = common + " " + Limits.MAX_VERSION + " 0";
    // A plan is the range's after, upTo and since, as plan() has stored them.
    return Optional.of(records.read(key(begun.origin())).orElse(unplanned))
        .filter(text -> !text.equals(UNREAD))
        .map(text -> Arrays.stream(text.split(" ", -1)).mapToLong(Long::parseLong).toArray())
        .map(plan -> new MovedRange(begun.origin(), common, plan[0], plan[1], plan[2], false));
  }

  /**
   * Whether all live peers have the {@link MovedRange}'s record, so that fetching the kept side may
   * begin. While a peer knows of the fork, it holds back the cursors that may be of the wrong side.
   * Fetching makes it forget the fork, and from then on only the record protects those cursors.
   */
  boolean isAnnounced() {
    Origin own = replica.state().current();
    // The record is the first write of a new incarnation. If that has no writes, nothing is
    // awaited.
    long first = Math.min(1, replica.state().version(own));
    return gossip.peers().stream()
        .filter(peer -> peer.state() == Peer.State.LIVE && peer.member())
        .allMatch(peer -> peer.known().get(own) >= first);
  }

  private static String key(Origin origin) {
    return "fork-range/" + origin;
  }
}
