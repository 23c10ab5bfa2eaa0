package io.parley.view;

import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.Locale;

/**
 * A calendar unit in a time zone. Its windows cover all times without gaps, whatever the zone's
 * clocks did. Times are microseconds since the epoch.
 */
public enum Window {
  HOUR,
  DAY,
  MONTH,
  YEAR;

  private static final long MICROS = 1_000_000;
  private static final long HOUR_SECONDS = 3600;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The start of the window that has this time. */
  public long start(long time, ZoneId zone) {
    long second = Math.floorDiv(time, MICROS);
    if (this != HOUR) {
      return midnight(firstDay(second, zone), zone) * MICROS;
    }
    ZoneOffsetTransition change =
        zone.getRules().previousTransition(Instant.ofEpochSecond(second + 1));
    long start = fullHour(second, zone);
    return (change == null ? start : Math.max(start, change.toEpochSecond())) * MICROS;
  }

  /** The start of the window after the one that has this time. */
  public long end(long time, ZoneId zone) {
    long second = Math.floorDiv(time, MICROS);
    if (this != HOUR) {
      return midnight(firstDay(second, zone).plus(length()), zone) * MICROS;
    }
    ZoneOffsetTransition change = zone.getRules().nextTransition(Instant.ofEpochSecond(second));
    long end = fullHour(second, zone) + HOUR_SECONDS;
    return (change == null ? end : Math.min(end, change.toEpochSecond())) * MICROS;
  }

  private static long fullHour(long second, ZoneId zone) {
    int offset = zone.getRules().getOffset(Instant.ofEpochSecond(second)).getTotalSeconds();
    return second - Math.floorMod(second + offset, HOUR_SECONDS);
  }

  private LocalDate firstDay(long second, ZoneId zone) {
    LocalDate day = LocalDate.ofInstant(Instant.ofEpochSecond(second), zone);
    LocalDate first =
        this == DAY ? day : this == MONTH ? day.withDayOfMonth(1) : day.withDayOfYear(1);
    // Clocks that were set back across midnight show the earlier date again.
    LocalDate next = first.plus(length());
    return midnight(next, zone) <= second ? next : first;
  }

  private Period length() {
    return this == DAY ? Period.ofDays(1) : this == MONTH ? Period.ofMonths(1) : Period.ofYears(1);
  }

  private static long midnight(LocalDate day, ZoneId zone) {
    return day.atStartOfDay(zone).toEpochSecond();
  }
}
