package io.parley.app.view;

/**
 * Consecutive periods of a view, by their names.
 *
 * @param from the first one; empty if there is no bound
 * @param until the one after the last; empty if there is no bound
 */
public record PeriodRange(String from, String until) {
  public boolean has(String period) {
    return from.compareTo(period) <= 0 && (until.isEmpty() || period.compareTo(until) < 0);
  }

  public boolean overlaps(PeriodRange other) {
    return has(other.from) || other.has(from);
  }

  @Override
  public String toString() {
    if (from.isEmpty()) {
      return until.isEmpty() ? "all periods" : "the periods before " + until;
    }
    return "the periods from " + from + (until.isEmpty() ? " on" : " and before " + until);
  }
}
