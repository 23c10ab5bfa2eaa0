package io.parley.app.load;

import java.math.BigDecimal;
import java.util.Collection;
import org.jspecify.annotations.NullMarked;

/**
 * The values of one row of a simulated export. Two sales may have equal values.
 *
 * @param id empty if the exporter writes none
 * @param time in ISO 8601, so that texts sort by time
 */
@NullMarked
record Sale(String id, String time, String item, long cents) {
  static String money(long cents) {
    return BigDecimal.valueOf(cents, 2).toPlainString();
  }

  static String total(Collection<Sale> sales) {
    return money(sales.stream().mapToLong(Sale::cents).sum());
  }

  Sale costing(long other) {
    return new Sale(id, time, item, other);
  }

  @Override
  public String toString() {
    return (id + " " + time + " " + item + " " + money(cents)).strip();
  }
}
