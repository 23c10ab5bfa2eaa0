package io.parley.gossip.internal.receive;

import io.parley.crdt.Origin;
import io.parley.gossip.RetentionPeers;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.join.Joining;
import io.parley.gossip.internal.peer.Faults;
import io.parley.gossip.internal.peer.Trust;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.turn.Turn;
import io.parley.replica.Cell;
import io.parley.replica.Delta;
import io.parley.replica.LogStart;
import io.parley.replica.Refusal;
import io.parley.replica.RefusedException;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides how much of a peer's deltas this node may take, and stages that in the batch. {@link
 * DeltaHandler} decides when a page or push is ready to be tried.
 *
 * <p>Suppose that n2 relays n3's writes up to version 9, while n3 is live and has announced only
 * version 7 to this node. Versions 8 and 9 are <b>unwitnessed</b>: n2 may have invented them (I12).
 * So this node takes at most version 7, and asks n3 itself.
 */
final class DeltaAdmission {
  private final Joining joining;
  private final RelayCheck relays;
  private final Outgoing outgoing;
  private final Turn turn;
  private final Faults faults;
  private final Trust trust;
  private final LossRecovery recovery;
  private final RoundTrips trips;
  private final CellSources sources;
  private final Map<Origin, RetentionPeers.Cut> cuts;
  private long syncs;

  DeltaAdmission(
      ClusterView cluster, Joining joining, RelayCheck relays, Outgoing outgoing, Turn turn) {
    this.joining = joining;
    this.relays = relays;
    this.outgoing = outgoing;
    this.turn = turn;
    this.sources = new CellSources(cluster, outgoing, turn);
    this.cuts = cluster.cuts;
    this.faults = cluster.faults;
    this.trust = cluster.trust;
    this.recovery = cluster.recovery;
    this.trips = cluster.trips;
  }

  /** How many calls of {@link #stage} have brought something new. */
  long syncs() {
    return syncs;
  }

  /**
   * Stages as much of the deltas as may be taken from this peer.
   *
   * <p>An origin is <b>skipped</b> if waiting for it would not help: it has forked with the sender,
   * is this node's current one, is disputed and comes from a third node, or is over the sender's
   * budget of new origins. The other origins' cells are staged without it. A missing proof, or a
   * cut that this node cannot follow yet, stops all of the deltas.
   */
  WriteBatch.Applied stage(String from, List<Delta> deltas, WriteBatch batch)
      throws RefusedException {
    Trust.VersionLimit limit = trust.limit(from, deltas, batch, turn.elapsed(), turn.round());
    Set<Origin> skipped = new TreeSet<>(faults.forkedWith(from));
    // This node signs all of its current log, so nobody else may extend it (I18).
    skipped.add(batch.current());
    for (Origin disputed : trust.disputed(turn.round())) {
      if (!disputed.node().equals(from)) {
        skipped.add(disputed);
      }
    }
    for (Delta delta : deltas) {
      if (limit.isOverBudget(delta.origin())) {
        turn.refuse(Refusal.TOO_MANY_ORIGINS);
        // Skipping the origin lets the page's later cells through. A joining node makes them wait,
        // because a peer that it has not heard yet may still vouch for the origin (see Trust).
        if (joining.done()) {
          skipped.add(delta.origin());
        }
      } else if (delta.to() > limit.applyAsLong(delta.origin())) {
        // The peer has more than the writer has announced. If that lasts, Trust disputes the
        // origin.
        trust.insisted(delta, turn.round());
      }
    }
    if (lacksProof(from, deltas, skipped, batch) || isBlockedByCut(from, deltas, skipped, batch)) {
      return nothingStaged(Set.of());
    }
    Set<Origin> unwitnessed = unwitnessed(from, deltas, batch);
    unwitnessed.removeAll(skipped);
    // Deltas that omit replaced cells are applied whole or not at all, because their witnessed
    // part could lack the replacements (I13).
    WriteBatch.Applied applied =
        !unwitnessed.isEmpty() && deltas.stream().anyMatch(Delta::skips)
            ? nothingStaged(unwitnessed)
            : sources.apply(from, deltas, skipped, limit, batch);
    trust.taken(from, limit, batch, turn.elapsed());
    for (Origin origin : applied.beyond()) {
      if (!limit.isOverBudget(origin)) {
        turn.refuse(Refusal.UNWITNESSED);
        // The writer itself needs no witness, so ask it. A slow one is not asked: DeltaHandler
        // holds the pages until its announcement arrives.
        if (!trips.isSlow(origin.node()) && recovery.mayAsk(origin.node(), turn.elapsed())) {
          ask(origin.node());
        }
      }
    }
    Cell ahead = applied.ahead();
    if (ahead != null) {
      turn.refuse(Refusal.CLOCK_AHEAD);
      faults.ahead(ahead.origin(), ahead.timestamp() - batch.now(), turn.round());
    } else {
      deltas.forEach(d -> faults.taken(d.origin()));
    }
    if (applied.advanced()) {
      syncs++;
    }
    return applied;
  }

  /** The origins of which a peer sends more than their own live nodes have announced. */
  Set<Origin> unwitnessed(String from, List<Delta> deltas, WriteBatch batch) {
    return deltas.stream()
        .filter(
            delta ->
                delta.to()
                    > Math.max(
                        batch.version(delta.origin()),
                        trust.witnessed(from, delta.origin(), turn.round())))
        .map(Delta::origin)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Whether a delta begins at a cut beyond the log here, and this node cannot jump to that cut yet.
   *
   * <p>Suppose that this node has n3's first 100 entries, and the sender has cut n3's log at 512. A
   * cut beyond what n3 has announced is refused, as cells would be. Otherwise the 100 entries must
   * expire here first, which {@link ClusterView#cuts} asks the cleaner for. The loop does not stop
   * at the first such log, so that the cleaner learns of them all.
   */
  private boolean isBlockedByCut(
      String from, List<Delta> deltas, Set<Origin> skipped, WriteBatch batch) {
    boolean waits = false;
    for (Delta delta : deltas) {
      LogStart start = delta.start();
      Origin origin = delta.origin();
      if (start == null || skipped.contains(origin) || start.version() <= batch.version(origin)) {
        continue;
      }
      if (start.version() > trust.witnessed(from, origin, turn.round())) {
        turn.refuse(Refusal.UNWITNESSED);
        waits = true;
      } else if (batch.pruner().blocksJump(delta)) {
        cuts.put(origin, new RetentionPeers.Cut(from, start));
        waits = true;
      }
    }
    return waits;
  }

  /**
   * Whether a delta needs a proof that its sender did not give. If so, asks a peer that has one.
   */
  private boolean lacksProof(String from, List<Delta> deltas, Set<Origin> skipped, WriteBatch batch)
      throws RefusedException {
    for (Delta delta : deltas) {
      Optional<String> holder =
          skipped.contains(delta.origin()) ? Optional.empty() : relays.check(from, delta, batch);
      if (holder.isPresent()) {
        turn.refuse(Refusal.UNWITNESSED);
        holder.filter(peer -> recovery.mayAsk(peer, turn.elapsed())).ifPresent(this::ask);
        return true;
      }
    }
    return false;
  }

  /** The result if no cell was staged, with the unwitnessed origins if those are the reason. */
  private static WriteBatch.Applied nothingStaged(Set<Origin> unwitnessed) {
    return new WriteBatch.Applied(false, null, unwitnessed, false);
  }

  private void ask(String peer) {
    turn.afterCommit(() -> outgoing.ask(peer, turn.now(), null));
  }
}
