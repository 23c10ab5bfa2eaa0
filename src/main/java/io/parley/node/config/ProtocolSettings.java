package io.parley.node.config;

import io.parley.gossip.ProtocolVersions;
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
          "Time between rounds; each costs one digest per peer. A node that starts asks each half"
              + " second until it has joined, whatever the interval. A lost push is sent again"
              + " after this and half a second; on a node that is overloaded, up to 8 seconds"
              + " later.");

  /** Peers per round. */
  public static final Setting<Integer> FANOUT =
      Setting.number("parley.gossip.fanout", 3, 1, 64, "peers", "Peers that a round talks to.");

  /** Rounds of silence. */
  public static final Setting<Integer> STALE_ROUNDS =
      Setting.number(
          "parley.gossip.stale-rounds",
          10,
          2,
          100_000,
          "rounds",
          "A peer that was silent for so many of this node's rounds is stale. With more peers than"
              + " fanout, use more.");

  /** The maximum message size. */
  public static final Setting<Integer> MAX_MESSAGE =
      Setting.number(
          "parley.gossip.max-message",
          2 * Limits.MIN_MESSAGE_BYTES,
          Limits.MIN_MESSAGE_BYTES,
          64 << 20,
          "bytes",
          "The maximum size of a message; the same on all nodes. A peer far behind is fed in pages of 512"
              + " KiB, or of one value that is greater.");

  /** The highest version of the protocol. */
  public static final Setting<Integer> MAX_PROTOCOL =
      Setting.number(
          "parley.gossip.max-protocol",
          ProtocolVersions.ALL.highest(),
          ProtocolVersions.ALL.lowest(),
          ProtocolVersions.ALL.highest(),
          "",
          "The highest version of the protocol that this node speaks. Two nodes speak the highest"
              + " that both know, so it need not be set; a lower one is for going back.");

  /** Clock tolerance. */
  public static final Setting<Duration> MAX_AHEAD =
      Setting.duration(
          "parley.clock.max-ahead",
          Duration.ofSeconds(60),
          Duration.ofMillis(100),
          Duration.ofDays(1),
          "How far ahead of this node's time a write may be stamped. One from further ahead waits"
              + " until its time has come. A clock that is off by more than half of this is"
              + " wrong.");

  static final List<Setting<?>> ALL =
      List.of(INTERVAL, FANOUT, STALE_ROUNDS, MAX_MESSAGE, MAX_PROTOCOL, MAX_AHEAD);

  private ProtocolSettings() {}
}
