package io.parley.api.guard;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Shares out the threads that wait for bodies, on servers that must block to read them. A caller
 * may hold four times the number of free threads. So one greedy caller leaves a fifth, and the next
 * leaves a fifth of that. Thread-safe.
 *
 * <p>Source: Choudhury and Hahne, "Dynamic queue length thresholds for shared-memory packet
 * switches", 1998.
 */
final class SenderShares {
  /** A share of Payara's 200 threads. */
  static final int THREADS = 180;

  private static final int TIMES_THE_FREE = 4;

  private final Map<String, Integer> waiting = new HashMap<>();
  private int all;

  /** The slot of one waiting thread. */
  final class Place {
    private final String caller;
    private boolean left;

    private Place(String caller) {
      this.caller = caller;
    }

    /** Releases the slot. Idempotent. */
    void leave() {
      synchronized (SenderShares.this) {
        if (!left) {
          left = true;
          all--;
          waiting.computeIfPresent(caller, (name, own) -> own == 1 ? null : own - 1);
        }
      }
    }
  }

  /** A slot for one more thread; empty if the caller has too many. */
  synchronized Optional<Place> enter(String caller) {
    if (waiting.getOrDefault(caller, 0) >= TIMES_THE_FREE * (THREADS - all)) {
      return Optional.empty();
    }
    all++;
    waiting.merge(caller, 1, Integer::sum);
    return Optional.of(new Place(caller));
  }
}
