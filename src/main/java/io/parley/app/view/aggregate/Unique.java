package io.parley.app.view.aggregate;

import io.parley.app.view.rows.Key;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The number of distinct texts. Two such numbers cannot be combined, so it has no result here:
 * totals and statements count the texts in sets of their own.
 */
public final class Unique implements Aggregate {
  @Override
  public void add(List<String> texts, Supplier<Key> position) {}

  @Override
  public void combine(Aggregate other) {}

  @Override
  public @Nullable String result(long entries) {
    return null;
  }

  @Override
  public void restore(String result, @Nullable String parts) {}

  @Override
  public Aggregate negated() {
    return new Unique();
  }
}
