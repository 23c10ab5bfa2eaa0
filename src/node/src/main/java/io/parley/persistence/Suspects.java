package io.parley.persistence;

import io.parley.persistence.cell.CellCache;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the damage that reads have found, until the writer takes it to check and repair those
 * rows. Thread-safe.
 */
final class Suspects {
  /** The most damaged rows to remember. Any others are found again by later reads. */
  private static final int MAX = 256;

  private final Set<Damage> found = new LinkedHashSet<>();

  private final CellCache cache;

  Suspects(CellCache cache) {
    this.cache = cache;
  }

  void add(DamagedException e) {
    e.damage().forEach(this::add);
  }

  synchronized void add(Damage damage) {
    if (damage.part() != Damage.Part.ENTRY) {
      // The cache may still hold an intact copy of a cell whose row is damaged. A repair builds
      // on what the rows have, so the cache is emptied, and all reads see the same damage.
      cache.clear();
    }
    if (found.size() < MAX) {
      found.add(damage);
    }
  }

  synchronized List<Damage> take() {
    List<Damage> all = List.copyOf(found);
    found.clear();
    return all;
  }
}
