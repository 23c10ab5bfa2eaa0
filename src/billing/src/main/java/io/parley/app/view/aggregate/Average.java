package io.parley.app.view.aggregate;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * The mean of the entries that have the value. It has the sum's decimal places, and up to six more.
 */
public final class Average extends Sum {
  private static final int MORE_PLACES = 6;

  @Override
  public @Nullable String result(long entries) {
    if (number == null || count == 0) {
      return null;
    }
    BigDecimal mean =
        number
            .divide(BigDecimal.valueOf(count), number.scale() + MORE_PLACES, RoundingMode.HALF_UP)
            .stripTrailingZeros();
    return mean.setScale(Math.max(mean.scale(), number.scale())).toPlainString();
  }

  /** The sum and the count, as in {@code 97.00/4}. */
  @Override
  public @Nullable String parts() {
    return number == null ? null : number.toPlainString() + "/" + count;
  }

  @Override
  public void restore(String result, @Nullable String parts) {
    if (parts == null || !parts.matches("-?[0-9]+(\\.[0-9]+)?/[1-9][0-9]*")) {
      throw new IllegalArgumentException("an average lacks its sum and its count");
    }
    int slash = parts.indexOf('/');
    add(new BigDecimal(parts.substring(0, slash)), Long.parseLong(parts.substring(slash + 1)));
    if (!result.equals(result(count))) {
      throw new IllegalArgumentException("an average does not follow from its sum and its count");
    }
  }

  @Override
  public Aggregate negated() {
    return cancelledIn(new Average());
  }
}
