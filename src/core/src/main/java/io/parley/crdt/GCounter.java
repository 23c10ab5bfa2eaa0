package io.parley.crdt;

import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A counter that only grows: each origin counts its own share.
 *
 * <p>Immutable; a share of 0 is the same as none. Merges by the maximum of each share, so it has no
 * ties. An increment never takes a share or the total beyond {@link Long#MAX_VALUE}; concurrent
 * increments may, and the value stays exact.
 *
 * <p>Source: Shapiro et al., "A comprehensive study of Convergent and Commutative Replicated Data
 * Types", 2011, specification 6.
 */
public final class GCounter {

  public static final GCounter EMPTY = new GCounter(OriginMap.of(Map.of()));

  private static final BigInteger MAX = BigInteger.valueOf(Long.MAX_VALUE);

  private static final OriginMap.Fold<Long, BigInteger> SUM =
      OriginMap.Fold.of(BigInteger.ZERO, BigInteger::valueOf, BigInteger::add);

  /** No share is below 1. */
  private final OriginMap<Long> shares;

  private GCounter(OriginMap<Long> shares) {
    this.shares = shares;
  }

  /** The number of shares above 0. */
  public int size() {
    return shares.size();
  }

  public static GCounter empty() {
    return EMPTY;
  }

  /**
   * A counter of the given shares.
   *
   * @throws IllegalArgumentException if a share is negative
   */
  public static GCounter of(Map<Origin, Long> shares) {
    TreeMap<Origin, Long> kept = new TreeMap<>();
    shares.forEach(
        (origin, share) -> {
          Objects.requireNonNull(origin, "origin");
          if (share < 0) {
            throw new IllegalArgumentException(
                "share of %s: got %d, want >= 0".formatted(origin, share));
          }
          if (share > 0) {
            kept.put(origin, share);
          }
        });
    return new GCounter(OriginMap.of(kept));
  }

  static GCounter of(Origin origin, long share) {
    return share == 0 ? EMPTY : new GCounter(EMPTY.shares.with(origin, share));
  }

  /** The share of {@code origin}, 0 when it has none. */
  public long get(Origin origin) {
    Long share = shares.get(origin);
    return share == null ? 0 : share;
  }

  /**
   * This counter with {@code by} more in the share of {@code origin}.
   *
   * @throws IllegalArgumentException if {@code by} is below 1
   * @throws ArithmeticException if the total would exceed {@link Long#MAX_VALUE}
   */
  public GCounter increment(Origin origin, long by) {
    Objects.requireNonNull(origin, "origin");
    if (by < 1) {
      throw new IllegalArgumentException("by: got %d, want >= 1".formatted(by));
    }
    BigInteger total = value();
    // No share is greater than the total, so this keeps the share in range too.
    if (total.add(BigInteger.valueOf(by)).compareTo(MAX) > 0) {
      throw new ArithmeticException(
          "counter overflow: a total of %d and %d more of %s exceed %d"
              .formatted(total, by, origin, Long.MAX_VALUE));
    }
    return new GCounter(shares.with(origin, get(origin) + by));
  }

  /** Merges this counter with another, at a cost that depends on the other's size. */
  public GCounter merge(GCounter other) {
    if (other.size() == 0) {
      return this;
    }
    Map<Origin, Long> greater = new HashMap<>();
    other.shares.forEach((origin, share) -> greater.put(origin, Math.max(share, get(origin))));
    return new GCounter(shares.withAll(greater));
  }

  /** Merges all of these counters. */
  public static GCounter merged(Collection<GCounter> counters) {
    TreeMap<Origin, Long> merged = new TreeMap<>();
    for (GCounter counter : counters) {
      counter.shares.forEach((origin, share) -> merged.merge(origin, share, Math::max));
    }
    return new GCounter(OriginMap.of(merged));
  }

  /** The sum of all shares; exact, even if it exceeds a {@code long}. */
  public BigInteger value() {
    return shares.fold(Bucket.ALL, SUM);
  }

  /** The shares above 0, in the origins' order; unmodifiable. */
  public SortedMap<Origin, Long> asMap() {
    return shares.sorted(Bucket.ALL);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof GCounter that && shares.equals(that.shares);
  }

  @Override
  public int hashCode() {
    return shares.hashCode();
  }

  @Override
  public String toString() {
    return shares.toString();
  }
}
