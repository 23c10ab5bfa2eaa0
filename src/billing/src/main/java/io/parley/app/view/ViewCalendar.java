package io.parley.app.view;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;

/**
 * Divides time into windows, which cover all times without gaps, whatever the zone's clocks did.
 * Times are microseconds since the epoch.
 */
public record ViewCalendar(ZoneId zone, PeriodStart begins) {
  private static final long MICROS = 1_000_000;

  /** With days that begin at midnight, weeks on Monday, and months on the first. */
  public static ViewCalendar of(ZoneId zone) {
    return new ViewCalendar(zone, PeriodStart.USUAL);
  }

  /** The start of the window that has this time. */
  public long start(Window window, long time) {
    if (window.isOfDays()) {
      return startOf(firstDay(window, time));
    }
    long second = Math.floorDiv(time, MICROS);
    // A change of the clocks also ends a minute or an hour. previousTransition excludes its
    // argument, so one second is added to find a change at this very second.
    ZoneOffsetTransition change =
        zone.getRules().previousTransition(Instant.ofEpochSecond(second + 1));
    long start = onTheClock(window, second);
    return (change == null ? start : Math.max(start, change.toEpochSecond())) * MICROS;
  }

  /** The start of the window after the one that has this time. */
  public long end(Window window, long time) {
    if (window.isOfDays()) {
      return startOf(plus(window, firstDay(window, time), 1));
    }
    long second = Math.floorDiv(time, MICROS);
    ZoneOffsetTransition change = zone.getRules().nextTransition(Instant.ofEpochSecond(second));
    long end = onTheClock(window, second) + seconds(window);
    return (change == null ? end : Math.min(end, change.toEpochSecond())) * MICROS;
  }

  private static long seconds(Window window) {
    return window == Window.MINUTE ? 60 : 3600;
  }

  /** The last full minute or hour. */
  private long onTheClock(Window window, long second) {
    int offset = zone.getRules().getOffset(Instant.ofEpochSecond(second)).getTotalSeconds();
    return second - Math.floorMod(second + offset, seconds(window));
  }

  /** When a day begins. */
  long startOf(LocalDate day) {
    ZonedDateTime start =
        begins.time().equals(LocalTime.MIDNIGHT)
            ? day.atStartOfDay(zone)
            : day.atTime(begins.time()).atZone(zone);
    return start.toEpochSecond() * MICROS;
  }

  /** The first day of the window that has this time. */
  LocalDate firstDay(Window window, long time) {
    LocalDate first = firstDayIn(window, LocalDate.ofInstant(EventTime.instant(time), zone));
    while (startOf(first) > time) {
      first = plus(window, first, -1);
    }
    // Clocks that were set back across midnight show the earlier date again.
    while (startOf(plus(window, first, 1)) <= time) {
      first = plus(window, first, 1);
    }
    return first;
  }

  /**
   * The first day of the window that begins in the ordinary week, month, quarter or year of a date.
   */
  LocalDate firstDayIn(Window window, LocalDate date) {
    return switch (window) {
      case MINUTE, HOUR, DAY -> date;
      case WEEK -> date.with(begins.weekday());
      case MONTH, QUARTER, YEAR ->
          dayIn(YearMonth.from(date).minusMonths((date.getMonthValue() - 1) % months(window)));
    };
  }

  private LocalDate plus(Window window, LocalDate first, long windows) {
    return switch (window) {
      case MINUTE, HOUR, DAY -> first.plusDays(windows);
      case WEEK -> first.plusWeeks(windows);
      case MONTH, QUARTER, YEAR ->
          dayIn(YearMonth.from(first).plusMonths(windows * months(window)));
    };
  }

  private static int months(Window window) {
    return window == Window.MONTH ? 1 : window == Window.QUARTER ? 3 : 12;
  }

  private LocalDate dayIn(YearMonth month) {
    return month.atDay(Math.min(begins.day(), month.lengthOfMonth()));
  }
}
