package io.parley.api.body;

import java.util.HashMap;
import java.util.Map;

/**
 * Shares out a bounded resource, such as threads or memory. A caller may hold four times what is
 * free. So one greedy caller leaves a fifth, and the next leaves a fifth of that. A caller's only
 * lease may take all that is free, so that the largest allowed call still fits. Thread-safe.
 *
 * <p>Source: Choudhury and Hahne, "Dynamic queue length thresholds for shared-memory packet
 * switches", 1998.
 */
final class FairShares {
  private static final int TIMES_THE_FREE = 4;

  private final Map<String, Long> byCaller = new HashMap<>();
  private long free;

  FairShares(long units) {
    this.free = units;
  }

  /** What one call holds. */
  final class Lease {
    private final String caller;
    private long held;

    private Lease(String caller) {
      this.caller = caller;
    }

    /** Takes this many more units, at least one, or none if the caller has too many. */
    boolean tryGrow(long units) {
      synchronized (FairShares.this) {
        long own = byCaller.getOrDefault(caller, 0L);
        if (units > free || (own > held && own + units > TIMES_THE_FREE * (free - units))) {
          return false;
        }
        byCaller.put(caller, own + units);
        held += units;
        free -= units;
        return true;
      }
    }

    /** Gives everything back. Idempotent. */
    void release() {
      synchronized (FairShares.this) {
        byCaller.computeIfPresent(caller, (name, own) -> own == held ? null : own - held);
        free += held;
        held = 0;
      }
    }
  }

  /** A lease that holds nothing yet. */
  Lease lease(String caller) {
    return new Lease(caller);
  }

  synchronized long free() {
    return free;
  }
}
