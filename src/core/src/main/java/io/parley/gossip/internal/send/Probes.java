package io.parley.gossip.internal.send;

import io.parley.gossip.ClockReading;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.recovery.RoundTrips;

/**
 * Sends probes. A probe is a digest that asks for no cells, only for the peer's digest in return.
 * The response measures the round trip, and shows that all earlier messages have arrived or are
 * lost. {@link RoundTrips} says when one is due.
 */
public final class Probes {

  private final ClusterView cluster;
  private final Outgoing outgoing;

  public Probes(ClusterView cluster, Outgoing outgoing) {
    this.cluster = cluster;
    this.outgoing = outgoing;
  }

  /**
   * Sends the probes that are due.
   *
   * @param paused whether this node begins no exchanges
   */
  public void send(ClockReading now, long round, boolean paused) {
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
  public void poll(String peer, long exchange, ClockReading now) {
    outgoing.digest(peer, exchange, now, Want.NOTHING, Answer.IF_BEHIND);
  }
}
