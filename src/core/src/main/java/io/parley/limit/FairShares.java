package io.parley.limit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Shares a bounded resource, such as threads or memory, among owners, such as users or connections.
 * Thread-safe.
 */
public final class FairShares {
  private static final int TIMES_THE_FREE = 4;

  /** The value of {@link #share} that means dynamic shares. */
  private static final long DYNAMIC = -1;

  private final Map<Object, Long> byOwner = new HashMap<>();
  private final long share;
  private long free;

  /**
   * Dynamic shares: an owner may hold four times what is free. So one greedy owner leaves a fifth,
   * and the next leaves a fifth of that. An owner's only lease may take all that is free, so that
   * the largest allowed call still fits.
   *
   * <p>Source: Choudhury and Hahne, "Dynamic queue length thresholds for shared-memory packet
   * switches", 1998.
   */
  public FairShares(long units) {
    this(units, DYNAMIC);
  }

  /** Fixed shares: an owner may hold {@code share} of the units. */
  public FairShares(long units, long share) {
    this.free = units;
    this.share = share;
  }

  /** What one call holds. */
  public final class Lease {
    private final Object owner;
    private long held;

    private Lease(Object owner) {
      this.owner = owner;
    }

    /** Takes this many more units, or none if the owner has too many. */
    public boolean tryGrow(long units) {
      synchronized (FairShares.this) {
        boolean taken = tryTake(owner, units, held);
        held += taken ? units : 0;
        return taken;
      }
    }

    /** Gives everything back. Idempotent. */
    public void release() {
      synchronized (FairShares.this) {
        FairShares.this.release(owner, held);
        held = 0;
      }
    }
  }

  /** A lease that holds nothing yet. */
  public Lease lease(Object owner) {
    return new Lease(owner);
  }

  /** Takes all these units or none, without a lease. {@link #release} them exactly once. */
  public boolean tryTake(Object owner, long units) {
    return tryTake(owner, units, 0);
  }

  private synchronized boolean tryTake(Object owner, long units, long inSameLease) {
    long own = byOwner.getOrDefault(owner, 0L);
    // If the owner holds nothing outside this lease, only the free units limit it. Otherwise it may
    // hold four times what would be left: of 100 units, 80.
    boolean fair =
        share == DYNAMIC
            ? own == inSameLease || own + units <= TIMES_THE_FREE * (free - units)
            : own + units <= share;
    if (units > free || !fair) {
      return false;
    }
    byOwner.put(owner, own + units);
    free -= units;
    return true;
  }

  /** Gives back units that were taken without a lease. */
  public synchronized void release(Object owner, long units) {
    byOwner.computeIfPresent(owner, (key, own) -> own == units ? null : own - units);
    free += units;
  }

  /** The units that nobody holds. */
  public synchronized long free() {
    return free;
  }

  /** The number of owners that hold something. */
  public synchronized int owners() {
    return byOwner.size();
  }

  /**
   * Chooses all but {@code keep} items for eviction, where a newcomer must not be refused. The
   * owners with the most lose their oldest.
   */
  public static <T> List<T> excess(List<T> oldestFirst, Function<T, Object> owner, int keep) {
    record Ranked<I>(I item, int rank) {}
    // An item's rank is 1 for its owner's newest, 2 for the next, and so on. The lowest ranks are
    // kept. The sort is stable, so among equal ranks the newer items are.
    Map<Object, Integer> counts = new HashMap<>();
    List<Ranked<T>> ranked = new ArrayList<>();
    for (int i = oldestFirst.size() - 1; i >= 0; i--) {
      T item = oldestFirst.get(i);
      ranked.add(new Ranked<>(item, counts.merge(owner.apply(item), 1, Integer::sum)));
    }
    ranked.sort(Comparator.comparingInt(Ranked::rank));
    return ranked.stream().skip(keep).map(Ranked::item).toList();
  }
}
