package io.parley.app.view;

import java.util.Locale;

/** A unit of a {@link ViewCalendar}, the shortest first. */
public enum Window {
  MINUTE,
  HOUR,
  DAY,
  WEEK,
  MONTH,
  QUARTER,
  YEAR;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean isOfDays() {
    return compareTo(DAY) >= 0;
  }

  /** Whether each such window consists of whole windows of another unit. */
  boolean isMadeOf(Window unit) {
    return unit == WEEK ? this == WEEK : compareTo(unit) >= 0;
  }
}
