package io.parley.cli.log.csv;

import io.parley.cli.support.CommandException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.stream.Stream;

/** Converts dates and times of one format to ISO 8601. */
final class DatePattern {
  private static final ZonedDateTime EXAMPLE =
      ZonedDateTime.of(2027, 1, 31, 21, 30, 45, 0, ZoneId.of("Europe/Berlin"));

  private final String pattern;
  private final DateTimeFormatter format;

  /** Refuses a pattern that would drop or mistake a part of the value. */
  DatePattern(String pattern) {
    this.pattern = pattern;
    try {
      // Spreadsheets drop leading zeros.
      String lenient = pattern.replaceAll("(?<![A-Za-z])([dMHh])\\1(?![A-Za-z])", "$1");
      this.format =
          new DateTimeFormatterBuilder()
              .parseCaseInsensitive()
              .appendPattern(lenient)
              .parseDefaulting(ChronoField.ERA, 1)
              .toFormatter(Locale.US)
              .withResolverStyle(ResolverStyle.STRICT);
      // D is the day of the year, Y the year of the week, and M after a colon a mistaken minute.
      if (pattern.replaceAll("'[^']*'", "").matches(".*([DY]|:M).*")) {
        throw wrong();
      }
      var unused = iso(format.format(EXAMPLE));
    } catch (IllegalArgumentException | DateTimeException e) {
      throw wrong();
    }
  }

  private CommandException wrong() {
    return CommandException.usage(
        "--date: got the pattern %s, want one with d for the day, M for the month and y for the year, such as dd.MM.yyyy HH:mm or M/d/yy h:mm a"
            .formatted(Row.shown(pattern)));
  }

  /** A time gets an offset only if the cell has one, or a zone. */
  String iso(String cell) {
    try {
      TemporalAccessor parsed = format.parse(cell.replaceAll("\\h", " "));
      LocalDate date = LocalDate.from(parsed);
      if (Stream.of(ChronoField.HOUR_OF_AMPM, ChronoField.MINUTE_OF_HOUR)
          .noneMatch(parsed::isSupported)) {
        return date.toString();
      }
      return parsed.query(TemporalQueries.zone()) == null
          ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(date.atTime(LocalTime.from(parsed)))
          : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(ZonedDateTime.from(parsed));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("want a date that exists, as " + pattern, e);
    }
  }
}
