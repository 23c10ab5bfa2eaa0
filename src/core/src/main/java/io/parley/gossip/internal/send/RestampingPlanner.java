package io.parley.gossip.internal.send;

import io.parley.gossip.ClockReading;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.Gossip;
import io.parley.gossip.Peer;
import io.parley.gossip.internal.clock.Clocks;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.replica.Replica;
import io.parley.replica.Restamping;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Begins a restamping, which gives new timestamps to cells that this node wrote while its clock was
 * too far ahead. That is safe only if no peer has them. So it chooses the cells, and pauses sending
 * until the peers have said what they have ({@link SendPause}).
 */
public final class RestampingPlanner {
  private final Replica replica;
  private final Random random;
  private final ClusterView cluster;
  private final Clocks clocks;
  private final SendPause sendPause;
  private final Outgoing outgoing;

  public RestampingPlanner(
      Replica replica, Random random, ClusterView cluster, SendPause sendPause, Outgoing outgoing) {
    this.replica = replica;
    this.random = random;
    this.cluster = cluster;
    this.clocks = cluster.clocks;
    this.sendPause = sendPause;
    this.outgoing = outgoing;
  }

  /** As {@link Gossip#beginRestamping}. */
  public Restamping begin(ClockReading reading, List<Peer> peers, Consumer<Set<String>> answered) {
    // Only cells with a timestamp after latest are restamped, so latest must include all
    // that a peer could accept. A peer accepts cells up to maxAhead after its own time. Its
    // clock may be ahead of this one by bound() and still agree, and it moves on while the
    // pause lasts. This node's own TimestampLimit can be higher still after the clocks have
    // stepped back, and the cells within that limit stay too.
    long latest =
        clocks.time(reading) + replica.maxAhead() + clocks.bound() + SendPause.ANSWER_MICROS;
    latest = Math.max(latest, cluster.timestamps.get());
    Restamping restamping = replica.restamping(clocks.time(), latest);
    if (restamping.count() > 0) {
      long exchange = random.nextLong();
      Set<String> asked =
          peers.stream()
              .filter(peer -> peer.state() != Peer.State.REMOVED)
              .map(Peer::node)
              .collect(Collectors.toSet());
      asked.forEach(node -> outgoing.digest(node, exchange, reading, Want.NOTHING, Answer.ALWAYS));
      sendPause.begin(asked, exchange, latest, reading.elapsed(), answered);
    }
    return restamping;
  }

  /**
   * Chooses the cells again by the limit that {@link #begin} has set, so that the plan also has
   * those that were written during the pause.
   */
  public Restamping planAgain(ClockReading reading) {
    return replica.restamping(clocks.time(reading), sendPause.latest());
  }
}
