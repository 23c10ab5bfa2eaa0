package io.parley.access;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Limits each caller's concurrent calls and calls per second, with a burst. Thread-safe.
 *
 * <p>A caller's bucket is stored as the time when it is full again (the virtual scheduling
 * algorithm of ITU-T I.371). A caller with a full bucket and no open call is evicted. So memory
 * grows only with the number of callers within one refill time.
 */
public final class Quotas {
  /** Full buckets are evicted at this number of callers, and again whenever the number doubles. */
  private static final int FEW = 1024;

  private static final class Allowance {
    private int calls;
    private long full;
  }

  private final int atOnce;
  private final long interval;
  private final long burst;
  private final Map<String, Allowance> callers = new HashMap<>();
  private int many = FEW;

  /**
   * @param atOnce calls that one caller may have open
   * @param perSecond calls that refill its bucket each second; 0 means no limit
   * @param burst calls that a full bucket holds
   */
  public Quotas(int atOnce, int perSecond, int burst) {
    this.atOnce = atOnce;
    this.interval = perSecond == 0 ? 0 : Duration.ofSeconds(1).toNanos() / perSecond;
    // Call times may be slightly out of order, even without a rate limit.
    this.burst = interval == 0 ? Long.MAX_VALUE : interval * burst;
  }

  /** Calls that one caller may have open. */
  public int atOnce() {
    return atOnce;
  }

  /**
   * Tries to start a call. Call {@link #left} when an admitted call ends.
   *
   * @param nanos the reading of a monotonic clock
   * @return how long to wait if the call is refused; empty if it is admitted
   */
  public synchronized Optional<Duration> entered(String name, long nanos) {
    Allowance caller = callers.get(name);
    if (caller == null) {
      forgetSome(nanos);
      caller = new Allowance();
      caller.full = nanos;
      callers.put(name, caller);
    }
    if (caller.calls >= atOnce) {
      return Optional.of(Duration.ZERO);
    }
    long full = Math.max(0, caller.full - nanos) + interval;
    if (full > burst) {
      return Optional.of(Duration.ofNanos(full - burst));
    }
    caller.full = nanos + full;
    caller.calls++;
    return Optional.empty();
  }

  /** Records the end of a call. */
  public synchronized void left(String name, long nanos) {
    Allowance caller = Objects.requireNonNull(callers.get(name), name);
    caller.calls--;
    if (caller.calls == 0 && caller.full - nanos <= 0) {
      callers.remove(name);
    }
  }

  private void forgetSome(long nanos) {
    if (callers.size() >= many) {
      callers.values().removeIf(caller -> caller.calls == 0 && caller.full - nanos <= 0);
      many = Math.max(FEW, 2 * callers.size());
    }
  }

  /** The number of tracked callers. */
  synchronized int size() {
    return callers.size();
  }
}
