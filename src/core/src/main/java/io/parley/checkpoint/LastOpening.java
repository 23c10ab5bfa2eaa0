package io.parley.checkpoint;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the age of the latest automatic checkpoint ever seen, even after its removal. Timestamps
 * give only its age when first seen. After that, elapsed time counts, so a clock jump makes the
 * next checkpoint neither late nor early.
 */
public final class LastOpening {
  /** Half of the least long, so that the subtraction in {@link #age} cannot overflow. */
  private static final long LONG_AGO = Long.MIN_VALUE / 2;

  private long timestamp;

  /** When the checkpoint was opened, in microseconds on the clock of elapsed time. */
  private long elapsed = LONG_AGO;

  /**
   * Records the latest automatic checkpoint, if it is new.
   *
   * @param opened the timestamp of the checkpoint's opening; 0 if there is no checkpoint
   * @param time the time now, microseconds since the epoch
   * @param now elapsed microseconds
   */
  public void saw(long opened, long time, long now) {
    if (opened > timestamp) {
      timestamp = opened;
      elapsed = now - Math.max(0, time - opened);
    }
  }

  /** Its timestamp; 0: there was none. */
  public long timestamp() {
    return timestamp;
  }

  /** How long ago it was opened; longer than any interval if there was none. */
  public Duration age(long now) {
    return Duration.of(now - elapsed, TimeUnit.MICROSECONDS.toChronoUnit());
  }
}
