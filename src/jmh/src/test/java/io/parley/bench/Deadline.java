package io.parley.bench;

import java.time.Duration;

/** A time limit for waiting. */
public final class Deadline {
  private final String what;
  private final Duration duration;
  private final long end;

  public Deadline(String what, Duration duration) {
    this.what = what;
    this.duration = duration;
    this.end = System.nanoTime() + duration.toNanos();
  }

  /** Pauses before the next check. Fails after the deadline. */
  public void pause(Duration little) throws InterruptedException {
    if (System.nanoTime() > end) {
      throw new AssertionError(what + ": not there after " + duration);
    }
    Thread.sleep(little.toMillis());
  }
}
