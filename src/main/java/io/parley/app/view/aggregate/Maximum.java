package io.parley.app.view.aggregate;

import java.math.BigDecimal;

/** The greatest number. */
public final class Maximum extends NumberAggregate {
  @Override
  public BigDecimal apply(BigDecimal one, BigDecimal other) {
    return isLess(one, other) ? other : one;
  }

  @Override
  public long apply(long one, long other) {
    return Math.max(one, other);
  }

  @Override
  public Aggregate negated() {
    return new Maximum();
  }
}
