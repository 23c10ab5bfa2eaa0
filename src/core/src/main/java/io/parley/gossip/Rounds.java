package io.parley.gossip;

import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.join.Joining;
import io.parley.gossip.internal.peer.Peers;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.replica.Replica;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The periodic part of {@link Gossip}. In each round, the node forgets what has timed out, works
 * out which writes are stable, and sends its digest to a few peers.
 */
final class Rounds {
  private final Replica replica;
  private final Random random;
  private final ClusterView cluster;
  private final Peers peers;

  private final Joining joining;
  private final Outgoing outgoing;
  private final Incoming incoming;
  private long round;

  Rounds(
      Replica replica,
      Random random,
      ClusterView cluster,
      Joining joining,
      Outgoing outgoing,
      Incoming incoming) {
    this.replica = replica;
    this.random = random;
    this.cluster = cluster;
    this.peers = cluster.peers;

    this.joining = joining;
    this.outgoing = outgoing;
    this.incoming = incoming;
  }

  /** How many rounds have begun. */
  long number() {
    return round;
  }

  /** Begins the next round, in which each part forgets what is outdated. */
  void begin(ClockReading reading, GossipSettings settings) {
    round++;
    cluster.trips.round(reading.elapsed());
    outgoing.round(reading.elapsed());
    cluster.round(round, reading, settings.staleRounds());
    incoming.round(reading.elapsed());
    cluster.timestamps.update(replica.state(), cluster.live(round));
  }

  /**
   * Sends this round's digests: to all members until this node has joined, and then to a few peers.
   *
   * @param quiet whether to send none once this node has joined
   * @param adjustWant changes what a digest asks for
   */
  void send(
      ClockReading reading,
      GossipSettings settings,
      boolean quiet,
      UnaryOperator<Want> adjustWant) {
    incoming.returns.round(reading, round, quiet);
    List<String> members = joining.done() ? List.of() : peers.members();
    joining.round(members, reading.elapsed());
    if (!joining.done()) {
      for (String node : members) {
        cluster.trips.repeats(joining.exchange());
        Want want =
            cluster.recovery.isFed(reading.elapsed())
                ? Want.NOTHING
                : cluster.recovery.wantAll(node, reading.elapsed());
        outgoing.digest(node, joining.exchange(), reading, want, Answer.ALWAYS);
      }
      incoming.probes.send(reading, round, quiet);
      return;
    }
    for (String node : cluster.guard.unanswered()) {
      cluster.trips.repeats(joining.exchange());
      outgoing.digest(node, joining.exchange(), reading, Want.NOTHING, Answer.ALWAYS);
    }
    // A new member may hold writes before its first message arrives.
    Set<String> holders = new TreeSet<>(peers.expected());
    holders.addAll(peers.members());
    cluster.stability.round(holders, replica.state().version());
    if (!quiet) {
      exchange(reading, settings, adjustWant);
      cluster.missing.round(
          holders,
          replica.state().version(),
          random,
          (node, exchange) -> incoming.probes.poll(node, exchange, reading));
    }
    incoming.probes.send(reading, round, quiet);
  }

  private void exchange(
      ClockReading reading, GossipSettings settings, UnaryOperator<Want> adjustWant) {
    for (String node : peers.targets(settings, round, random)) {
      Want want = adjustWant.apply(cluster.recovery.want(node, reading.elapsed()));
      long exchange = want == Want.NOTHING ? cluster.trips.probe(node) : cluster.trips.exchange();
      outgoing.digest(node, exchange, reading, want, Answer.IF_BEHIND);
    }
  }

  /** Asks all members for their digests, outside a round. */
  void poll(ClockReading reading) {
    for (String node : peers.members()) {
      // A polled peer forgets its forks with this node, and would stop reporting them.
      if (joining.done() && cluster.faults.apart(node).isEmpty()) {
        // Answer.ALWAYS looks like a restart, for which the peer drops its held pages once in each
        // exchange. Reusing the number of the joining avoids that.
        outgoing.digest(node, joining.exchange(), reading, Want.NOTHING, Answer.ALWAYS);
      }
    }
  }
}
