package io.parley.gossip;

import java.util.function.Supplier;

/**
 * What this node knows of the others: who they are, their clocks and faults, how far to trust them,
 * and what was sent to them.
 */
final class Group {
  final Peers peers = new Peers(this::forget);
  final Faults faults = new Faults();
  final PeerDigests digests = new PeerDigests();
  final Clocks clocks;
  final Trust trust;
  final LossRecovery recovery = new LossRecovery();

  /**
   * @param maxAhead as for {@link Clocks}
   */
  Group(long maxAhead, Supplier<GossipSettings> settings) {
    this.clocks = new Clocks(maxAhead);
    this.trust = new Trust(peers, settings);
  }

  /** Forgets a peer that lost its place. */
  private void forget(String node) {
    faults.forget(node);
    clocks.forget(node);
    trust.forget(node);
    digests.forget(node);
    recovery.forget(node);
  }

  /** Begins a round and forgets outdated clock samples, refusals, fetches and held pushes. */
  void round(long round, ClockReading reading, int staleRounds) {
    clocks.time(reading);
    clocks.round(round, staleRounds);
    faults.round(round, staleRounds);
    digests.expire(reading.elapsed());
    recovery.holdback().expire(reading.elapsed());
  }
}
