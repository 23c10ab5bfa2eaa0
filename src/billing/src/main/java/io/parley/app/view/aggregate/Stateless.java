package io.parley.app.view.aggregate;

import io.parley.app.view.rows.Key;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The values that have nothing to accumulate. */
public enum Stateless implements Aggregate {
  /** The number of entries, which every group knows. */
  COUNT,
  /**
   * The number of distinct texts. Two such numbers cannot be combined, so it has no result here:
   * totals and statements count the texts in sets of their own.
   */
  UNIQUE;

  @Override
  public void add(List<String> texts, Supplier<Key> position) {}

  @Override
  public void combine(Aggregate other) {}

  @Override
  public @Nullable String result(long entries) {
    return this == COUNT ? Long.toString(entries) : null;
  }

  @Override
  public void restore(String result, @Nullable String parts) {}

  @Override
  public Aggregate negated() {
    return this;
  }
}
