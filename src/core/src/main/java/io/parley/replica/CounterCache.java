package io.parley.replica;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The committed shares of the counters that this node changed last. Otherwise each change would
 * read the shares of all origins that ever counted. Only the writer may use it.
 */
final class CounterCache {
  /**
   * The capacity in units of {@link CounterView#size}. That is room for the largest counter, in
   * about 12 MiB.
   */
  private static final int MAX_WEIGHT = 3 * Limits.MAX_ORIGINS;

  /** A counter's name and empty maps take as much memory as this many shares. */
  private static final int NAME_WEIGHT = 16;

  private final Store store;

  /** The least recently used first. */
  private final Map<String, CounterView> counters = new LinkedHashMap<>(16, 0.75f, true);

  private int weight;

  CounterCache(Store store) {
    this.store = store;
  }

  CounterView get(String name) {
    CounterView counter = counters.get(name);
    if (counter == null) {
      counter = CounterView.of(store.named(CounterCell.KIND, name));
      put(name, counter);
    }
    return counter;
  }

  /** The counter with a batch's staged cells. */
  CounterView get(String name, WriteSet writeSet) {
    CounterView counter =
        writeSet.dropped().contains(new CellKey(CounterCell.KIND, name)) ? null : get(name);
    // Null means that the cached counter cannot be brought up to date, as after a reset or a
    // dropped cell. It is then computed from all its cells.
    for (CounterCell cell : writeSet.staged(CounterCell.KIND, name)) {
      counter = counter == null ? null : counter.plus(cell);
    }
    return counter == null ? CounterView.of(writeSet.read(CounterCell.KIND, name)) : counter;
  }

  /** Takes note of committed cells, and of the names that lost one without a replacement. */
  void committed(List<NamedCell> cells, Set<CellKey> dropped) {
    dropped.forEach(key -> evict(key.name()));
    for (NamedCell cell : cells) {
      if (cell instanceof CounterCell share && counters.containsKey(share.name())) {
        Optional.ofNullable(get(share.name()).plus(share))
            .ifPresentOrElse(next -> put(share.name(), next), () -> evict(share.name()));
      }
    }
  }

  private void evict(String name) {
    weight -= weight(counters.remove(name));
  }

  private void put(String name, CounterView counter) {
    weight += weight(counter) - weight(counters.put(name, counter));
    while (weight > MAX_WEIGHT) {
      evict(counters.keySet().iterator().next());
    }
  }

  private static int weight(@Nullable CounterView counter) {
    return counter == null ? 0 : NAME_WEIGHT + counter.size();
  }
}
