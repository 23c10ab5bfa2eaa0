package io.parley.archive;

import io.parley.replica.NamedCell;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers, for each key, the latest cell (replicated record) that is <b>stable</b>, meaning that
 * every peer has it.
 *
 * <p>The archive deletes data only on the strength of a stable cell. An unstable one could be lost
 * with its node, and readers would then wait for ever for the record that explains the deletion. A
 * cell that changes often is always replaced before it is stable. So one candidate is kept until it
 * becomes stable, even if newer cells have replaced it.
 */
final class StableCells<K, C extends NamedCell> {
  private final Map<K, C> waiting = new HashMap<>();
  private final Map<K, C> stable = new HashMap<>();

  /** Takes note of a key's latest cell, and returns the newest one seen that is stable, if any. */
  Optional<C> get(Run run, K key, C latest) {
    C candidate = run.isStable(latest) ? latest : waiting.computeIfAbsent(key, same -> latest);
    if (run.isStable(candidate)) {
      stable.put(key, candidate);
      waiting.put(key, latest);
    }
    return Optional.ofNullable(stable.get(key));
  }
}
