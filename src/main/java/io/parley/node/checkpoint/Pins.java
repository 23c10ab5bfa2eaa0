package io.parley.node.checkpoint;

import io.parley.merkle.Hash;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * States that are being written or read, and must not be removed meanwhile. Thread-safe.
 *
 * <p>A removal holds the lock while it finds and deletes unused states, so a new pin waits for it.
 */
final class Pins {

  /** A pin on one state. Close it exactly once. */
  interface Pin extends AutoCloseable {
    @Override
    void close();
  }

  private final Map<Hash, Integer> pinned = new HashMap<>();

  /** Keeps the state of this root until the pin is closed. */
  synchronized Pin pin(Hash root) {
    pinned.merge(root, 1, Integer::sum);
    return () -> unpin(root);
  }

  private synchronized void unpin(Hash root) {
    pinned.computeIfPresent(root, (r, count) -> count == 1 ? null : count - 1);
  }

  /** Runs one step of a removal and passes it the pinned roots. */
  synchronized boolean removing(Predicate<Set<Hash>> step) {
    return step.test(Set.copyOf(pinned.keySet()));
  }

  /** Waits for the running step, so the next step sees everything committed so far. */
  synchronized void awaitStep() {}
}
