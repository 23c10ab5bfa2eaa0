package io.parley.node.checkpoint;

import io.parley.checkpoint.StateHead;
import io.parley.merkle.Hash;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * States that are being written or read, and must not be removed meanwhile. Thread-safe.
 *
 * <p>A removal holds the lock while it finds and deletes unused states, so a new pin waits for it.
 */
public final class Pins {

  /** A pin on states. Close it exactly once. */
  public interface Pin extends AutoCloseable {
    @Override
    void close();
  }

  private final Map<Hash, Integer> pinned = new HashMap<>();

  /** Keeps the state of this root until the pin is closed. */
  synchronized Pin pin(Hash root) {
    pinned.merge(root, 1, Integer::sum);
    return () -> unpin(root);
  }

  /** Keeps these states until the pin is closed. */
  public synchronized Pin pin(Collection<StateHead> states) {
    List<Pin> each = states.stream().map(state -> pin(state.root())).toList();
    return () -> each.forEach(Pin::close);
  }

  private synchronized void unpin(Hash root) {
    pinned.computeIfPresent(root, (r, count) -> count == 1 ? null : count - 1);
  }

  /** Runs one step of a removal and passes it the pinned roots. */
  synchronized boolean removing(Predicate<Set<Hash>> step) {
    return step.test(Set.copyOf(pinned.keySet()));
  }
}
