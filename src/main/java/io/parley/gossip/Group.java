package io.parley.gossip;

import java.util.List;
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
  final TimestampLimit timestamps;
  final Trust trust;
  final LossRecovery recovery = new LossRecovery();
  private final Supplier<GossipSettings> settings;

  /**
   * @param maxAhead as for {@link Clocks}
   */
  Group(long maxAhead, Supplier<GossipSettings> settings) {
    this.settings = settings;
    this.clocks = new Clocks(maxAhead);
    this.timestamps = new TimestampLimit(maxAhead, clocks, peers);
    this.trust = new Trust(peers, settings);
  }

  /** The peers that were heard from recently. */
  List<String> live(long round) {
    return peers.live(settings.get(), round);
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
    timestamps.advance(reading);
    timestamps.round(round, staleRounds);
    faults.round(round, staleRounds);
    digests.expire(reading.elapsed());
    recovery.holdback().expire(reading.elapsed());
  }
}
