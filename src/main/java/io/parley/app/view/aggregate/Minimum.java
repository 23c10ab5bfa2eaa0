package io.parley.app.view.aggregate;

import java.math.BigDecimal;

/** The least number. */
public final class Minimum extends NumberAggregate {
  @Override
  public BigDecimal apply(BigDecimal one, BigDecimal other) {
    return isLess(one, other) ? one : other;
  }

  @Override
  public long apply(long one, long other) {
    return Math.min(one, other);
  }

  @Override
  public Aggregate negated() {
    return new Minimum();
  }
}
