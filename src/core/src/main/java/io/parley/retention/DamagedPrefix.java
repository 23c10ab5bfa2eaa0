package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.gossip.CutDamage;
import io.parley.gossip.RetentionPeers;
import io.parley.merkle.Hash;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntrySummary;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the beginning of a log although it has damaged rows. Those rows cannot be repaired, because
 * the peers have already cut them, and they would otherwise block retention for ever.
 *
 * <p>For example, entry 100 of a log is unreadable at n1, and n2 has cut that log at 512. {@link
 * LogCutter} would compute a cut from the entries, and fails on entry 100. This class takes the
 * hashes of entries 0 to 255 from the stored Merkle leaves instead, and cuts at 256. If n1's log
 * ends at 200, there is no whole block to cut, and the log jumps to n2's cut.
 */
final class DamagedPrefix {
  private static final long READ_BYTES = 1 << 20;

  private final Step step;
  private final CutDamage damage;
  private final Origin origin;
  private final List<EntrySummary> intact = new ArrayList<>();

  DamagedPrefix(Step step, CutDamage damage) {
    this.step = step;
    this.damage = damage;
    this.origin = damage.start().origin();
  }

  /**
   * Cuts the first block, provided that all its intact entries have expired or are archived. A cut
   * needs the stamp of its last entry, so if that entry is damaged, further blocks are included.
   *
   * @param ahead a peer's cut beyond the end of this log, for which replication is waiting; or
   *     null. The cut in the {@link CutDamage} is the one that a repair has met, and may be within
   *     this log
   */
  void cut(RetentionPeers.@Nullable Cut ahead) {
    OriginState log = step.state().of(origin);
    LogStart peerCut = damage.start();
    List<Hash> leaves = new ArrayList<>();
    for (long from = log.pruning().firstSequence(); from < peerCut.size(); from += LogStart.BLOCK) {
      long end = from + LogStart.BLOCK;
      if (!dropBodies(from, Math.min(end, log.log().size()), ahead)) {
        return;
      }
      // Only whole blocks with intact leaves count as proved, and no cut can be computed without
      // them. A jump to the peer's cut needs no leaves. It is possible only if the log ends in this
      // block, so that no stored entry has a body left, and is made only if replication needs it.
      if (end > damage.proved()) {
        boolean logEndsInBlock = end > log.log().size();
        if (logEndsInBlock && ahead != null) {
          step.batch().pruner().cutDamaged(peerCut, intact);
        }
        return;
      }
      leaves.addAll(damage.rows().leaves(origin, from));
      Stamp last = lastStamp(end);
      if (last != null) {
        step.batch()
            .pruner()
            .cutDamaged(
                LogStart.after(
                        step.store().start(origin).orElse(null), leaves, last, peerCut.streams())
                    .with(peerCut.archived()),
                intact);
        return;
      }
    }
  }

  /**
   * The stamp of the last entry of a cut of this size, from its intact row or from the peer's cut
   * of the same size; null if neither has it. The peer's stamp is not used if its version is beyond
   * the origin's version here, because it then cannot be that of an entry which this node stores.
   */
  private @Nullable Stamp lastStamp(long size) {
    EntrySummary last = intact.isEmpty() ? null : intact.get(intact.size() - 1);
    if (last != null && last.header().sequence() == size - 1) {
      return last.stamp();
    }
    LogStart peerCut = damage.start();
    return size == peerCut.size() && peerCut.version() <= step.state().version(origin)
        ? new Stamp(origin, peerCut.version(), peerCut.timestamp())
        : null;
  }

  /**
   * Drops the bodies of the intact entries with sequences in [{@code from}, {@code to}), and adds
   * those entries to {@link #intact}. Returns false, so that nothing is cut in this step, if one
   * has neither expired nor been archived, or if the batch is full.
   */
  private boolean dropBodies(long from, long to, RetentionPeers.@Nullable Cut ahead) {
    for (long next = from; next < to; ) {
      List<Optional<Entry>> rows = damage.rows().entries(origin, next, READ_BYTES);
      List<EntrySummary> page =
          rows.stream().flatMap(Optional::stream).map(EntrySummary::of).toList();
      if (ahead != null) {
        // These expiries count once they are committed, so the test below passes in a later step.
        LogCutter.expire(step, page, ahead);
      }
      if (rows.isEmpty()
          || step.batch().pruner().isFull()
          || !page.stream()
              .allMatch(
                  one ->
                      LogCutter.hasExpired(step, one)
                          || damage.start().mayHaveArchived(one.header()))) {
        return false;
      }
      for (EntrySummary entry : page) {
        ExpiryCell expiry = step.removals().expiries(origin).get(entry.header().stream());
        step.batch()
            .pruner()
            .dropBody(
                entry,
                expiry != null && expiry.covers(entry.stamp())
                    ? expiry.absence()
                    : Absence.ARCHIVED);
      }
      intact.addAll(page);
      next += rows.size();
    }
    return true;
  }
}
