package io.parley.archive;

import io.parley.replica.NamedCell;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The latest stable cell under each key. The archive drops data only for those, because a record
 * that was lost with its node would leave readers waiting for ever. A cell that changes often is
 * replaced before it is stable, so one is remembered until then.
 */
final class StableCells<K, C extends NamedCell> {
  private final Map<K, C> waiting = new HashMap<>();
  private final Map<K, C> stable = new HashMap<>();

  Optional<C> get(Run run, K key, C latest) {
    C candidate = run.isStable(latest) ? latest : waiting.computeIfAbsent(key, same -> latest);
    if (run.isStable(candidate)) {
      stable.put(key, candidate);
      waiting.put(key, latest);
    }
    return Optional.ofNullable(stable.get(key));
  }
}
