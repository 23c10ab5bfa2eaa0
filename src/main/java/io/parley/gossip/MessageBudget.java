package io.parley.gossip;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits how many messages of one kind each peer may send per second (I12). Excess messages are
 * dropped as if they were lost. They cost the receiver more than the sender, so a peer that sends
 * thousands would delay everyone.
 */
final class MessageBudget {
  /** Several times what a node sends to one peer with the shortest interval of rounds. */
  static final int A_SECOND = 200;

  private static final long EACH_MICROS = 1_000_000 / A_SECOND;

  /** By peer, when its budget is full again. */
  private final Map<String, Long> whole = new HashMap<>();

  boolean hasRoom(String peer, long elapsed) {
    return whole.getOrDefault(peer, elapsed) - elapsed <= (A_SECOND - 1) * EACH_MICROS;
  }

  /** Whether there is room for one more; if so, it is spent. */
  boolean take(String peer, long elapsed) {
    boolean room = hasRoom(peer, elapsed);
    if (room) {
      spend(peer, elapsed);
    }
    return room;
  }

  void spend(String peer, long elapsed) {
    whole.put(peer, Math.max(elapsed, whole.getOrDefault(peer, elapsed)) + EACH_MICROS);
  }

  void forget(String peer) {
    whole.remove(peer);
  }
}
