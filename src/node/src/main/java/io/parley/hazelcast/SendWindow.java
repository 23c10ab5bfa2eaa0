package io.parley.hazelcast;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the bytes of pushes and transfers that are sent to a member since it was last heard from.
 * Hazelcast's queue for a member is unbounded, and it detects a frozen member only after {@link
 * MemberConfig#MAX_NO_HEARTBEAT}. Thread-safe.
 */
final class SendWindow {
  /**
   * More than a healthy member is sent between two of its rounds, and little enough to be held for
   * a few frozen ones.
   */
  static final long MAX_BYTES = 16L << 20;

  private final Map<String, Long> bytes = new HashMap<>();

  /**
   * Whether these bytes may be sent to the member. If so, counts them. Only the earlier bytes
   * decide, so one message may exceed the limit.
   */
  synchronized boolean mayPush(String node, int length) {
    long before = bytes.getOrDefault(node, 0L);
    if (before > MAX_BYTES) {
      return false;
    }
    bytes.put(node, before + length);
    return true;
  }

  /** Resets a member's window when it sends something, joins or leaves. */
  synchronized void forget(String node) {
    bytes.remove(node);
  }
}
