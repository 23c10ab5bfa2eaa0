package io.parley.app.view.aggregate;

import java.math.BigDecimal;
import java.util.Comparator;

/** The least or the greatest number. */
public final class Extreme extends NumberAggregate {
  /** Of equal numbers, such as 1.0 and 1.00, the one with fewer places is the lesser. */
  private static final Comparator<BigDecimal> ORDER =
      Comparator.<BigDecimal>naturalOrder().thenComparingInt(BigDecimal::scale);

  private final boolean greatest;

  public Extreme(boolean greatest) {
    this.greatest = greatest;
  }

  @Override
  public BigDecimal apply(BigDecimal one, BigDecimal other) {
    boolean isLess = ORDER.compare(one, other) < 0;
    return isLess == greatest ? other : one;
  }

  @Override
  public long apply(long one, long other) {
    return greatest ? Math.max(one, other) : Math.min(one, other);
  }

  @Override
  public Aggregate negated() {
    return new Extreme(greatest);
  }
}
