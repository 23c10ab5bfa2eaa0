package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.ForkResolver.Next;
import io.parley.gossip.internal.peer.Faults;
import io.parley.replica.CounterBaselines;
import io.parley.replica.Digest;
import io.parley.replica.ForkComparison;
import io.parley.replica.LogHead;
import io.parley.replica.LogStart;
import io.parley.replica.RepairStore;
import io.parley.replica.Replica;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares this node's side of a fork with a peer's, in short steps that fit between the writer's
 * turns. It requests the peer's entries and named cells of one origin, and feeds them to a {@link
 * ForkComparison}.
 */
final class PeerComparison {
  private final Replica replica;
  private final RepairStore rows;
  private final CounterBaselines baselines;
  private final Gossip gossip;
  private final Faults faults;
  private final PeerReader reader;
  private final CutChecks cuts;
  private @Nullable ForkComparison comparison;
  private String comparedWith = "";
  private VersionVector peerHas = VersionVector.EMPTY;
  private @Nullable ForkChecks checks;

  PeerComparison(
      Replica replica,
      RepairStore rows,
      CounterBaselines baselines,
      Gossip gossip,
      PeerReader reader) {
    this.replica = replica;
    this.rows = rows;
    this.baselines = baselines;
    this.gossip = gossip;
    this.faults = gossip.cluster().faults;
    this.reader = reader;
    this.cuts = new CutChecks(replica, gossip);
    gossip.cluster().confirmCuts = cuts::confirmed;
  }

  /**
   * Handles a peer's reply that the requested entry is cut. Returns whether the comparison was
   * waiting for that entry.
   */
  boolean receive(RepairMessage message) {
    cuts.receive(message);
    LogStart start = message instanceof RepairMessage.Cells cells ? cells.delta().start() : null;
    if (start != null
        && comparison != null
        && comparedWith.equals(message.sender().node())
        && comparison.origin().equals(start.origin())
        && comparison.nextEntry().orElse(Long.MAX_VALUE) < start.size()) {
      comparison.compare(start);
      return true;
    }
    return false;
  }

  /**
   * Continues the comparison of this origin with this peer, or begins one.
   *
   * @param known where a new comparison starts from
   */
  Next step(Origin origin, String peer, ForkComparison.Bounds known) {
    if (comparison == null
        || !comparison.origin().equals(origin)
        || !comparedWith.equals(peer)
        || comparison.isOutdated()) {
      Digest.Summary there = faults.summary(peer, origin).orElse(null);
      if (there == null || there.log().equals(LogHead.UNKNOWN)) {
        return Next.WAIT;
      }
      comparison = new ForkComparison(replica, rows, baselines, origin, there, known);
      comparedWith = peer;
      peerHas = gossip.cluster().peers.known(peer);
      checks = null;
    }
    ForkComparison running = comparison;
    if (running.nextEntry().isPresent()) {
      var response = reader.entries(peer, origin, running.nextEntry().getAsLong());
      response.ifPresent(one -> running.compare(one.copies().get(0), one.leaves()));
      return response.isPresent() ? Next.STEP : Next.WAIT;
    }
    if (running.nextCells().isPresent()) {
      var response = reader.cells(peer, origin, running.nextCells().getAsLong());
      response.ifPresent(
          one -> {
            peerHas = peerHas.merge(one.has());
            running.compare(one.delta());
          });
      return response.isPresent() ? Next.STEP : Next.WAIT;
    }
    // Catch up first. The peer's writes of other origins may have replaced cells that it lacks.
    if (!faults.apart(peer).containsAll(peerHas.above(replica.state().version()).keySet())) {
      return Next.WAIT;
    }
    return running.classify() ? Next.DONE : Next.STEP;
  }

  ForkComparison result() {
    return Objects.requireNonNull(comparison);
  }

  String peer() {
    return comparedWith;
  }

  /** The checks of the {@link #result}, which keep their progress between steps. */
  ForkChecks checks() {
    if (checks == null) {
      checks = new ForkChecks(replica, rows, result(), comparedWith);
    }
    return checks;
  }

  void restartChecks() {
    checks = null;
  }

  /** Makes the next step begin a new comparison. */
  void discard() {
    comparison = null;
  }
}
