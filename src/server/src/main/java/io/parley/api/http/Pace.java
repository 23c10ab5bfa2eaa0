package io.parley.api.http;

import java.time.Duration;

/**
 * The minimum speed at which a client must send or read. The node waits for a grace period plus the
 * time that the bytes would take on a slow link. Not thread-safe.
 */
public final class Pace {
  /** Slower than any network on which anybody sends states. */
  public static final int MIN_BYTES_PER_SECOND = 16 * 1024;

  /** The grace period that applies until the settings are read. */
  public static final Duration DEFAULT_PATIENCE = Duration.ofSeconds(20);

  private static final long SECOND = 1_000_000_000L;

  private static final long MAX_BYTES = 1L << 46;

  private final long graceNanos;
  private long bytes;

  /** The nanoseconds spent waiting for the client while {@link #bytes} were transferred. */
  private long waited;

  public Pace(Duration gracePeriod) {
    this.graceNanos = gracePeriod.toNanos();
  }

  /** Records a wait and the bytes transferred during it. */
  public void passed(long nanos, long count) {
    if (waited > 2 * graceNanos && !tooSlow(0)) {
      // A fast start must not earn credit for hours of slow transfer.
      waited = 0;
      bytes = 0;
    }
    waited += nanos;
    bytes += count;
  }

  /** How long the client has recently kept this node waiting, in ns. */
  public long waited() {
    return waited;
  }

  /** Whether the client is too slow after this additional wait. */
  public boolean tooSlow(long nanos) {
    // Cap the bytes so that the allowed nanoseconds fit in a long.
    long counted = Math.min(bytes, MAX_BYTES);
    // This is counted * SECOND / MIN_BYTES_PER_SECOND, in two parts so that it cannot overflow.
    long allowed =
        counted / MIN_BYTES_PER_SECOND * SECOND
            + counted % MIN_BYTES_PER_SECOND * SECOND / MIN_BYTES_PER_SECOND;
    return waited + nanos - graceNanos > allowed;
  }

  /**
   * Like {@link #tooSlow}, but also true if this one wait exceeds the grace period. Earlier speed
   * does not excuse a stall.
   */
  public boolean stalledOrTooSlow(long nanos) {
    return nanos > graceNanos || tooSlow(nanos);
  }

  @Override
  public String toString() {
    return "%d bytes in %d s of waiting, want at least %d in a second"
        .formatted(bytes, Duration.ofNanos(waited).toSeconds(), MIN_BYTES_PER_SECOND);
  }
}
