package io.parley.replica;

import io.parley.crdt.PnCounter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The committed shares of the counters that this node changed last. Otherwise each change would
 * read the shares of all origins that ever counted. Only the writer may use it.
 */
final class CounterCache {
  /** Room for the largest counter, in about 12 MiB. */
  private static final int MAX_WEIGHT = 3 * Limits.MAX_ORIGINS;

  /** A counter's name and empty maps take as much memory as this many shares. */
  private static final int NAME_WEIGHT = 16;

  private final Store store;

  /** The least recently used first. */
  private final Map<String, PnCounter> counters = new LinkedHashMap<>(16, 0.75f, true);

  private int weight;

  CounterCache(Store store) {
    this.store = store;
  }

  PnCounter get(String name) {
    PnCounter counter = counters.get(name);
    if (counter == null) {
      counter =
          PnCounter.merged(
              store.named(CounterCell.KIND, name).stream().map(CounterCell::counter).toList());
      put(name, counter);
    }
    return counter;
  }

  /** Takes note of committed cells. */
  void committed(List<NamedCell> cells) {
    for (NamedCell cell : cells) {
      if (cell instanceof CounterCell share && counters.containsKey(share.name())) {
        put(share.name(), get(share.name()).merge(share.counter()));
      }
    }
  }

  private void put(String name, PnCounter counter) {
    weight += weight(counter) - weight(counters.put(name, counter));
    while (weight > MAX_WEIGHT) {
      weight -= weight(counters.remove(counters.keySet().iterator().next()));
    }
  }

  private static int weight(@Nullable PnCounter counter) {
    return counter == null
        ? 0
        : NAME_WEIGHT + counter.increments().size() + counter.decrements().size();
  }
}
