package io.parley.app.view.aggregate;

import io.parley.app.view.rows.Key;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Combines exact numbers two at a time. */
public abstract class NumberAggregate implements Aggregate {
  @Nullable BigDecimal number;

  /** The entries that have the value. */
  long count;

  /** Combines two numbers. */
  public abstract BigDecimal apply(BigDecimal one, BigDecimal other);

  /** Combines the unscaled values of two numbers that have the same scale. */
  public abstract long apply(long one, long other);

  /** Adds what {@link #apply} has made of the numbers of so many entries. */
  public void add(BigDecimal combined, long entries) {
    number = number == null ? combined : apply(number, combined);
    count += entries;
  }

  @Override
  public void add(List<String> texts, Supplier<Key> position) {
    add(new BigDecimal(texts.get(0)), 1);
  }

  @Override
  public void combine(Aggregate other) {
    NumberAggregate more = (NumberAggregate) other;
    if (more.number != null) {
      add(more.number, more.count);
    }
  }

  @Override
  public @Nullable String result(long entries) {
    return number == null ? null : number.toPlainString();
  }

  @Override
  public void restore(String result, @Nullable String parts) {
    number = new BigDecimal(result);
  }
}
