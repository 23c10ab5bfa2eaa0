package io.parley.limit;

import java.util.HashMap;
import java.util.Map;

/**
 * A token bucket for each key. Times come from one monotonic clock, in any unit. Not thread-safe.
 *
 * <p>A bucket is stored as the time when it is full again (the virtual scheduling algorithm of
 * ITU-T I.371). Full buckets are evicted, so memory grows only with the keys of one refill time.
 */
public final class TokenBuckets {
  /** Full buckets are evicted at this number of keys, and again whenever the number doubles. */
  private static final int FEW = 1024;

  private final int burst;
  private final long interval;
  private final Map<String, Long> fullAt = new HashMap<>();
  private int evictAt = FEW;

  /**
   * @param burst the tokens in a full bucket
   * @param interval the time that refills one token; 0 keeps all buckets full
   */
  public TokenBuckets(int burst, long interval) {
    this.burst = burst;
    this.interval = interval;
  }

  /** The whole tokens in the key's bucket. */
  public long available(String key, long now) {
    return interval == 0 ? burst : Math.max(0, burst * interval - untilFull(key, now)) / interval;
  }

  /** The time until the key has a token; 0 if it has one now. */
  public long delay(String key, long now) {
    return Math.max(0, untilFull(key, now) - (burst - 1) * interval);
  }

  /** Takes a token if there is one. */
  public boolean tryTake(String key, long now) {
    boolean allowed = delay(key, now) == 0;
    if (allowed) {
      charge(key, now);
    }
    return allowed;
  }

  /** Takes a token for work that is already done. An empty bucket goes into debt. */
  public void charge(String key, long now) {
    if (fullAt.size() >= evictAt) {
      fullAt.values().removeIf(full -> full - now <= 0);
      evictAt = Math.max(FEW, 2 * fullAt.size());
    }
    if (interval > 0) {
      fullAt.put(key, now + untilFull(key, now) + interval);
    }
  }

  /** Drops the key's bucket. Its next one is full. */
  public void forget(String key) {
    fullAt.remove(key);
  }

  /** The number of stored buckets. */
  public int size() {
    return fullAt.size();
  }

  private long untilFull(String key, long now) {
    return Math.max(0, fullAt.getOrDefault(key, now) - now);
  }
}
