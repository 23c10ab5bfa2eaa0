package io.parley.node.config;

import io.parley.replica.Limits;
import java.time.Duration;
import java.util.List;

/** How a node gossips, and how far clocks may differ. */
public final class ProtocolSettings {
  /** How often a round is run. */
  public static final Setting<Duration> INTERVAL =
      Setting.duration(
          "parley.gossip.interval",
          Duration.ofMillis(500),
          Duration.ofMillis(50),
          Duration.ofHours(1),
          "The time between gossip rounds. A shorter interval repairs differences sooner,"
              + " but each round sends a digest to each peer that it contacts. A lost push is sent"
              + " again after this interval plus half a second, or up to 8 seconds later if the"
              + " node is overloaded. Whatever the interval, a starting node contacts its peers"
              + " every half second until it has joined.");

  /** Peers per round. */
  public static final Setting<Integer> FANOUT =
      Setting.number(
          "parley.gossip.fanout",
          3,
          1,
          64,
          "peers",
          "The number of peers that the node contacts in each gossip round.");

  /** Rounds of silence. */
  public static final Setting<Integer> STALE_ROUNDS =
      Setting.number(
          "parley.gossip.stale-rounds",
          10,
          2,
          100_000,
          "rounds",
          "The number of this node's gossip rounds after which a silent peer counts as"
              + " stale. Raise it if the node has more peers than parley.gossip.fanout, because"
              + " each round then reaches only some of them.");

  /** The maximum message size. */
  public static final Setting<Integer> MAX_MESSAGE =
      Setting.number(
          "parley.gossip.max-message",
          2 * Limits.MIN_MESSAGE_BYTES,
          Limits.MIN_MESSAGE_BYTES,
          64 << 20,
          "bytes",
          "The maximum size of a message between nodes. Use the same value on all nodes. A"
              + " peer that is far behind receives its data in pages of 512 KiB, or of a single"
              + " value if that value is larger.");

  /** Clock tolerance. */
  public static final Setting<Duration> MAX_AHEAD =
      Setting.duration(
          "parley.clock.max-ahead",
          Duration.ofSeconds(60),
          Duration.ofMillis(100),
          Duration.ofDays(1),
          "How far a write's timestamp may be ahead of this node's clock. A write from"
              + " further ahead waits until its time has come. A node's clock counts as wrong if"
              + " it is off by more than half of this time, and by more than two seconds.");

  static final List<Setting<?>> ALL =
      List.of(INTERVAL, FANOUT, STALE_ROUNDS, MAX_MESSAGE, MAX_AHEAD);

  private ProtocolSettings() {}
}
