package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.join.Incarnations;
import io.parley.gossip.internal.receive.Reconciliation;
import io.parley.replica.Delta;
import io.parley.replica.EntryRef;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.Refusal;
import io.parley.replica.RefusedException;
import io.parley.replica.WriteBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Merges the deltas of an export or backup file into the replica, under the same rules as deltas
 * from a peer. While a file is partly imported, retention waits, because the rest of the file may
 * still hold entries back. Call its methods within a turn, before any local write.
 */
public final class Imports {
  /** The key of the local record that holds {@code importingUntil} and {@link #awaited}. */
  private static final String RECORD = "import";

  /** How long an interrupted import holds retention up. */
  private static final long HOLD_MICROS = TimeUnit.DAYS.toMicros(1);

  private final Gossip gossip;
  private final ClusterView cluster;

  /** The cut of each log that the cleaner was asked to reach. */
  private final Map<Origin, RetentionPeers.Cut> requested = new HashMap<>();

  /** A write of the unfinished file, so that another file's end does not count as its end. */
  private @Nullable EntryRef awaited;

  /** Create it before the writer's first turn. */
  public Imports(Gossip gossip, LocalRecord.Source records) {
    this.gossip = gossip;
    this.cluster = gossip.cluster();
    String stored = records.read(RECORD).orElse(null);
    if (stored != null) {
      int space = stored.indexOf(' ');
      cluster.importingUntil = Long.parseLong(stored.substring(0, space));
      awaited = EntryRef.parse(stored.substring(space + 1));
    }
  }

  /** The peers that are not removed. */
  public List<String> peers() {
    return gossip.peers().stream()
        .filter(peer -> peer.state() != Peer.State.REMOVED)
        .map(Peer::node)
        .toList();
  }

  /**
   * Notes that more pages of a file follow, which makes retention wait. They may bring the erasures
   * and expiries that explain absent bodies (I19), and groups that hold retention up (I21).
   *
   * @param write a late write of the file, by which {@link #finish} recognises that file. The write
   *     of an earlier, interrupted import stays in its place until it has arrived or the wait has
   *     timed out, so that importing a second file does not end the wait for the first
   */
  public void expect(EntryRef write, WriteBatch batch) {
    if (awaited == null
        || !cluster.isImporting()
        || batch.version(awaited.origin()) >= awaited.version()) {
      awaited = write;
    }
    cluster.importingUntil = batch.now() + HOLD_MICROS;
    batch.attach(new LocalRecord(RECORD, cluster.importingUntil + " " + awaited));
  }

  /**
   * Why the deltas cannot be applied yet. Asks the cleaner to expire logs that are behind a cut.
   *
   * @throws RefusedException if the cleaner has found that a cut is of another history
   */
  public Optional<String> obstacle(String from, List<Delta> deltas, WriteBatch batch)
      throws RefusedException {
    if (gossip.restamping() || cluster.hasForks()) {
      return Optional.of("this node is restamping or has a fork; import again afterwards");
    }
    for (Delta delta : deltas) {
      Origin origin = delta.origin();
      LogStart start = delta.start();
      long written =
          cluster.peers.written(origin, gossip.settings(), gossip.turns().current().round());
      if (Math.max(delta.to(), start == null ? 0 : start.version())
          > Math.max(written, batch.version(origin))) {
        // Peers would refuse it (I12).
        return Optional.of(
            "the file has more of "
                + origin
                + " than that running node has announced; import it there");
      }
    }
    Optional<String> obstacle = Optional.empty();
    for (Delta delta : deltas) {
      LogStart start = delta.start();
      if (start != null && batch.pruner().blocksJump(delta)) {
        leaveIfOutgrown(delta.origin(), start.version(), batch);
        request(new RetentionPeers.Cut(from, start));
        obstacle =
            Optional.of(
                "the entries of "
                    + delta.origin()
                    + " before the file's cut have not expired here yet; import again once they have");
      } else {
        cluster.importedCuts.remove(requested.remove(delta.origin()));
      }
    }
    return obstacle;
  }

  /**
   * Asks the cleaner to expire a log up to a file's cut. The cleaner refuses a cut by taking it out
   * of {@link ClusterView#importedCuts} ({@link RetentionPeers#refuse}). So a cut that was
   * requested before and is no longer there has been refused.
   */
  private void request(RetentionPeers.Cut cut) throws RefusedException {
    Origin origin = cut.start().origin();
    if (cut.equals(requested.put(origin, cut)) && !cluster.importedCuts.contains(cut)) {
      requested.remove(origin);
      throw new RefusedException(
          Refusal.FORK, origin, "its cut lacks a stream of the entries here");
    }
    cluster.importedCuts.add(cut);
    cluster.cuts.put(origin, cut);
  }

  /**
   * Starts a new incarnation if the file has more of this node's current origin than its database
   * does (I7). The node must not continue that log, because it signs only what it appended itself
   * (I18).
   */
  public void leaveIfOutgrown(Origin origin, long version, WriteBatch batch) {
    if (origin.equals(batch.current()) && Incarnations.outgrown(version, batch)) {
      gossip.turns().startIncarnation(batch);
    }
  }

  /** As {@link WriteBatch#apply}. */
  public WriteBatch.Applied apply(List<Delta> deltas, WriteBatch batch) throws RefusedException {
    for (Delta delta : deltas) {
      leaveIfOutgrown(delta.origin(), delta.to(), batch);
    }
    return batch.apply(deltas, Set.of(), origin -> Long.MAX_VALUE);
  }

  /**
   * Removes the stored cells that the file's node has deleted (I20), and returns their number.
   *
   * @param present the versions that it still has; this node must have all its writes
   */
  public int removeAbsent(List<NamedCell> ours, Set<Long> present, WriteBatch batch) {
    int removed = Reconciliation.removeAbsent(ours, present, gossip.state(), batch);
    if (removed > 0 && !peers().isEmpty()) {
      // Peers may have compared their cells with this node's before these were removed.
      batch.announcePurge();
    }
    return removed;
  }

  /**
   * Notes the end of a file.
   *
   * @param reconciled whether its node held no deleted values
   */
  public void finish(VersionVector file, boolean reconciled, WriteBatch batch) {
    // An origin is unreconciled while this node may hold values whose purged deletions it has
    // missed (see Reconciliation). Without peers, the file is the only source to compare with, so
    // it settles each origin whose purged version it includes.
    if (reconciled && peers().isEmpty()) {
      batch.result().unreconciled().asMap().entrySet().stream()
          .filter(mark -> mark.getValue() <= file.get(mark.getKey()))
          .forEach(mark -> batch.pruner().reconciled(mark.getKey()));
    }
    if (awaited != null && awaited.isCoveredBy(file)) {
      batch.attach(new LocalRecord(RECORD, null));
      gossip
          .turns()
          .current()
          .afterCommit(
              () -> {
                awaited = null;
                cluster.importingUntil = 0;
              });
    }
  }
}
