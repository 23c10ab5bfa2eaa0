package io.parley.app.view.aggregate;

import io.parley.app.view.rows.Key;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The number of entries. It needs no state, because every group knows that number. */
public final class Count implements Aggregate {
  @Override
  public void add(List<String> texts, Supplier<Key> position) {}

  @Override
  public void combine(Aggregate other) {}

  @Override
  public String result(long entries) {
    return Long.toString(entries);
  }

  @Override
  public void restore(String result, @Nullable String parts) {}

  @Override
  public Aggregate negated() {
    return new Count();
  }
}
