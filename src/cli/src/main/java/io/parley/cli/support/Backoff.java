package io.parley.cli.support;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The growing pauses between the attempts of one operation, within a time limit. */
public final class Backoff {
  /**
   * The longest pause. It does not divide a second, so that polls do not stay in step with the
   * regular signing of a log.
   */
  private static final long LONGEST_MILLIS = 730;

  private final long deadline;
  private long millis = 20;

  public Backoff(Duration limit) {
    deadline = System.nanoTime() + limit.toNanos();
  }

  /** Waits before another attempt. Returns false at once if that would exceed the limit. */
  public boolean pause(Duration atLeast) {
    long pause = Math.max(millis, atLeast.toMillis());
    if (pause > TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())) {
      return false;
    }
    millis = Math.min(2 * millis, LONGEST_MILLIS);
    try {
      Thread.sleep(pause);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** For work that only the user ends. */
  public static Duration forever() {
    return Duration.ofDays(36_500);
  }
}
