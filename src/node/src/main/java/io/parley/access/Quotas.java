package io.parley.access;

import io.parley.limit.FairShares;
import io.parley.limit.TokenBuckets;
import java.time.Duration;
import java.util.Optional;

/** Limits each caller's concurrent calls and calls per second, with a burst. Thread-safe. */
public final class Quotas {
  private final int atOnce;
  private final FairShares open;
  private final TokenBuckets rate;

  /**
   * @param atOnce calls that one caller may have open
   * @param perSecond calls that refill its bucket each second; 0 means no limit
   * @param burst calls that a full bucket holds
   */
  public Quotas(int atOnce, int perSecond, int burst) {
    this.atOnce = atOnce;
    this.open = new FairShares(Long.MAX_VALUE, atOnce);
    this.rate =
        new TokenBuckets(burst, perSecond == 0 ? 0 : Duration.ofSeconds(1).toNanos() / perSecond);
  }

  /** Calls that one caller may have open. */
  public int atOnce() {
    return atOnce;
  }

  /**
   * Tries to start a call. Call {@link #left} when an admitted call ends.
   *
   * @param nanos the reading of a monotonic clock
   * @return empty if the call is admitted. Otherwise how long to wait, which is zero if the caller
   *     has too many open calls, because nobody knows when one will end
   */
  public synchronized Optional<Duration> entered(String name, long nanos) {
    if (!open.tryTake(name, 1)) {
      return Optional.of(Duration.ZERO);
    }
    if (!rate.tryTake(name, nanos)) {
      open.release(name, 1);
      return Optional.of(Duration.ofNanos(rate.delay(name, nanos)));
    }
    return Optional.empty();
  }

  /** Records the end of a call. */
  public void left(String name) {
    open.release(name, 1);
  }

  /** The number of records kept about callers. */
  synchronized int size() {
    return open.owners() + rate.size();
  }
}
