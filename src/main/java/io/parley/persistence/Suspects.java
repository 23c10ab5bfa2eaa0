package io.parley.persistence;

import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The damage that reads have found and the writer has not yet confirmed. Thread-safe. */
final class Suspects {
  /** Later reads find the rest again. */
  private static final int MAX = 256;

  private final Set<Damage> found = new LinkedHashSet<>();

  void add(DamagedException e) {
    e.damage().forEach(this::add);
  }

  synchronized void add(Damage damage) {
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
