package io.parley.hazelcast;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the nodes that send too much, so that their messages are dropped unread for a while.
 * Decoding a message costs as much as answering it. A node's pause doubles each time that it floods
 * again. Times are those of {@link System#nanoTime}. Thread-safe.
 */
final class Flooders {
  /** Short, because a healthy peer's messages can pile up while this node stalls. */
  private static final long FIRST_PAUSE = Duration.ofMillis(250).toNanos();

  /**
   * The limit of the doubling. A node that has not flooded for this long after its pause starts
   * again with the first pause.
   */
  private static final long LONGEST_PAUSE = Duration.ofSeconds(4).toNanos();

  private record Pause(long begin, long length) {
    long sinceEnd(long now) {
      return now - begin - length;
    }

    /**
     * Begins the pause anew. It doubles only if it had ended, because a report during the pause is
     * about messages that were queued before it.
     */
    Pause renewed(long now) {
      return new Pause(now, sinceEnd(now) < 0 ? length : Math.min(2 * length, LONGEST_PAUSE));
    }
  }

  private final Map<String, Pause> pauses = new ConcurrentHashMap<>();

  /** Ignores the node from now on; twice as long as before if it floods again after its pause. */
  void ignore(String node, long now) {
    pauses.values().removeIf(pause -> pause.sinceEnd(now) >= LONGEST_PAUSE);
    pauses.merge(node, new Pause(now, FIRST_PAUSE), (before, first) -> before.renewed(now));
  }

  boolean isIgnored(String node, long now) {
    Pause pause = pauses.get(node);
    return pause != null && pause.sinceEnd(now) < 0;
  }
}
