package io.parley.client.internal.write;

import java.time.Duration;

/**
 * How long a request to one node may take until the node stamps its writes. It should be short,
 * because a failover moves the nodes' hybrid clocks ahead by up to this time. But a slow link or a
 * busy node needs more, so it follows the time that requests take. Thread-safe.
 */
final class Slack {
  private static final Duration MIN = Duration.ofSeconds(2);

  /** A node takes over no request whose deadline is more than 30 s ahead. */
  private static final Duration MAX = Duration.ofSeconds(25);

  /** A clock that has jumped explains one or two misses in a row. */
  private static final int MAX_MISSES = 2;

  private Duration slack = MIN;
  private int misses;

  synchronized Duration get() {
    return slack;
  }

  /** Records a request that has met its deadline. It may have waited for peers afterwards. */
  synchronized void met(Duration took) {
    misses = 0;
    slack = within(took.multipliedBy(2), MIN, slack);
  }

  /** Records a request that has missed its deadline, and returns whether to try again at once. */
  synchronized boolean missed(Duration took) {
    slack = within(took.multipliedBy(2), slack, MAX);
    return ++misses <= MAX_MISSES;
  }

  private static Duration within(Duration wanted, Duration min, Duration max) {
    return Duration.ofNanos(Math.clamp(wanted.toNanos(), min.toNanos(), max.toNanos()));
  }
}
