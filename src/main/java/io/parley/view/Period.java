package io.parley.view;

import io.parley.crdt.InvalidInputException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;

/**
 * A day or a month in a view's time zone, which statements close.
 *
 * @param name such as {@code 2027-01} or {@code 2027-01-05}
 * @param start inclusive, in microseconds since the epoch
 * @param end exclusive
 */
public record Period(String name, long start, long end) {
  /** The period that has this time. */
  public static Period at(long time, Window unit, ZoneId zone) {
    long start = unit.start(time, zone);
    LocalDate first = LocalDate.ofInstant(EventTime.instant(start), zone);
    String name = unit == Window.DAY ? first.toString() : YearMonth.from(first).toString();
    return new Period(name, start, unit.end(start, zone));
  }

  /** Refuses a wrong name with an {@link InvalidInputException}. */
  public static Period parse(String name, Window unit, ZoneId zone) {
    try {
      if (name.matches("[0-9]{4}-.*")) {
        LocalDate first =
            unit == Window.DAY ? LocalDate.parse(name) : YearMonth.parse(name).atDay(1);
        Period period = at(EventTime.micros(first.atStartOfDay(zone).toInstant()), unit, zone);
        // A zone can skip a day.
        if (period.name.equals(name)) {
          return period;
        }
      }
    } catch (DateTimeException e) {
      // As for any other name.
    }
    throw new InvalidInputException(
        "period: got %s, want a %s such as %s"
            .formatted(
                JsonTree.shown(name), unit.label(), unit == Window.DAY ? "2027-01-05" : "2027-01"));
  }

  public boolean has(long time) {
    return start <= time && time < end;
  }
}
