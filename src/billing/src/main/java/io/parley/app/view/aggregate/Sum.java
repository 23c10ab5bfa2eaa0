package io.parley.app.view.aggregate;

import java.math.BigDecimal;

/** The sum, with the most decimal places that any of its numbers has. */
public class Sum extends NumberAggregate {
  @Override
  public BigDecimal apply(BigDecimal one, BigDecimal other) {
    return one.add(other);
  }

  @Override
  public long apply(long one, long other) {
    return one + other;
  }

  @Override
  public Aggregate negated() {
    return cancelledIn(new Sum());
  }

  Sum cancelledIn(Sum empty) {
    if (number != null) {
      empty.add(number.negate(), -count);
    }
    return empty;
  }
}
