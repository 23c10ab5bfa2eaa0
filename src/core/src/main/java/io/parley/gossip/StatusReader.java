package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.clock.Clocks;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.turn.Turn;
import io.parley.replica.Replica;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Collects the figures of {@link GossipStatus} from the parts of the protocol. It changes nothing.
 */
final class StatusReader {
  private final Replica replica;
  private final ClusterView cluster;
  private final TurnCycle turns;
  private final Rounds rounds;
  private final Outgoing outgoing;
  private final Incoming incoming;

  StatusReader(
      Replica replica,
      ClusterView cluster,
      TurnCycle turns,
      Rounds rounds,
      Outgoing outgoing,
      Incoming incoming) {
    this.replica = replica;
    this.cluster = cluster;
    this.turns = turns;
    this.rounds = rounds;
    this.outgoing = outgoing;
    this.incoming = incoming;
  }

  GossipStatus status(Gossip gossip) {
    return new GossipStatus(
        gossip.writable(),
        statistics(),
        gossip.peers(),
        gossip.incompatible(),
        gossip.forks(),
        gossip.contradicted(),
        clock(),
        cluster.stability.stable(),
        cluster.isImporting(),
        cluster.isPaused(),
        gossip.awaitsPeers());
  }

  /** As {@link Gossip#contradicted}. */
  Set<Origin> contradicted(int staleRounds) {
    return cluster.faults.contradicted(
        replica.state().current().node(), cluster.live(rounds.number()), staleRounds);
  }

  ClockStatus clock() {
    Clocks clocks = cluster.clocks;
    long written = replica.state().of(replica.state().current()).timestamp();
    boolean tooFarAhead =
        !turns.lastReading().equals(Turn.NO_READING) && written > cluster.timestamps.get();
    return new ClockStatus(
        clocks.offset(),
        clocks.outlier(),
        tooFarAhead ? OptionalLong.of(written - clocks.time()) : OptionalLong.empty());
  }

  GossipStatistics statistics() {
    return new GossipStatistics(
        rounds.number(),
        outgoing.sent(),
        incoming.received(),
        incoming.syncs(),
        turns.incarnationsStarted(),
        turns.current().hooks().failed(),
        cluster.recovery.holdback().size(),
        turns.current().refused());
  }
}
