package io.parley.app.view;

import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;

/**
 * A span of time that statements close, such as a month. It is named after the day, ISO week, month
 * or quarter in which it begins.
 *
 * @param name such as {@code 2027-01-05}, {@code 2027-W01}, {@code 2027-01} or {@code 2027-Q1}
 * @param start inclusive, in microseconds since the epoch
 * @param end exclusive
 */
public record Period(String name, long start, long end) {
  private static final LocalDate EXAMPLE = LocalDate.of(2027, 1, 5);
  private static final DateTimeFormatter QUARTERS =
      DateTimeFormatter.ofPattern("uuuu-'Q'Q", Locale.ROOT);

  /** The period that has this time. */
  public static Period at(long time, Window unit, ViewCalendar calendar) {
    LocalDate first = calendar.firstDay(unit, time);
    long start = calendar.startOf(first);
    return new Period(name(unit, first), start, calendar.end(unit, start));
  }

  private static String name(Window unit, LocalDate first) {
    return switch (unit) {
      case MINUTE, HOUR, DAY -> first.toString();
      case WEEK -> first.format(DateTimeFormatter.ISO_WEEK_DATE).replaceFirst("-\\d$", "");
      case MONTH, YEAR -> YearMonth.from(first).toString();
      case QUARTER -> first.format(QUARTERS);
    };
  }

  /** A day of the period with this name, if periods began as usual. */
  private static LocalDate dayOf(Window unit, String name) {
    return switch (unit) {
      case MINUTE, HOUR, DAY -> LocalDate.parse(name);
      case WEEK -> LocalDate.parse(name + "-1", DateTimeFormatter.ISO_WEEK_DATE);
      case MONTH, YEAR -> YearMonth.parse(name).atDay(1);
      case QUARTER -> {
        TemporalAccessor parts = QUARTERS.parse(name);
        yield LocalDate.of(
            parts.get(ChronoField.YEAR), 3 * (int) parts.getLong(IsoFields.QUARTER_OF_YEAR), 1);
      }
    };
  }

  /** Refuses a wrong name with an {@link InvalidInputException} that names the field. */
  static Period parse(String field, String name, Window unit, ViewCalendar calendar) {
    try {
      if (name.matches("[0-9]{4}-.*")) {
        Period period =
            at(calendar.startOf(calendar.firstDayIn(unit, dayOf(unit, name))), unit, calendar);
        // A zone can skip a whole day. Such a date leads to the next day's period, and is refused.
        if (period.name.equals(name)) {
          return period;
        }
      }
    } catch (DateTimeException e) {
      // An impossible date gets the same error as any other wrong name.
    }
    throw DefinitionJson.wrong(
        field, name, "a %s such as %s".formatted(unit.label(), name(unit, EXAMPLE)));
  }

  public boolean has(long time) {
    return start <= time && time < end;
  }
}
