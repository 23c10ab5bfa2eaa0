package io.parley.gossip;

import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;

/**
 * Sends probes. A probe is a digest that asks for no cells, only for the peer's digest in return.
 * The response measures the round trip, and shows that all earlier messages have arrived or are
 * lost. {@link RoundTrips} says when one is due.
 */
final class Probes {

  private final ClusterView cluster;
  private final Outgoing outgoing;

  Probes(ClusterView cluster, Outgoing outgoing) {
    this.cluster = cluster;
    this.outgoing = outgoing;
  }

  /**
   * Sends the probes that are due.
   *
   * @param paused whether this node begins no exchanges
   */
  void send(ClockReading now, long round, boolean paused) {
    for (String peer : cluster.trips.takeDue()) {
      // A peer that is not probed gets the fixed timeouts.
      if (paused) {
        cluster.trips.assumeFast(peer);
      } else if (cluster.live(round).contains(peer)) {
        poll(peer, cluster.trips.probe(peer), now);
      }
    }
  }

  /**
   * Asks a peer for its digest, which it sends even if nothing differs.
   *
   * @param exchange the number that the peer's response will repeat
   */
  void poll(String peer, long exchange, ClockReading now) {
    outgoing.digest(peer, exchange, now, Want.NOTHING, Answer.IF_BEHIND);
  }
}
