package io.parley.app.load.table;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.format.TextStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts dates and times in the format that {@code --date} names to ISO 8601. Beyond what {@link
 * DateTimeFormatter} does, it accepts missing leading zeros and the {@link MonthNames} of other
 * languages, and reads the abbreviations of zones with {@link ZoneNames}.
 */
final class DatePattern {
  private static final ZonedDateTime EXAMPLE =
      ZonedDateTime.of(2027, 1, 31, 21, 30, 45, 0, ZoneId.of("UTC"));

  /** The letters for a zone's name, unless they are in quotes. */
  private static final Pattern ZONE_NAME = Pattern.compile("[zv]+(?=(?:[^']*'[^']*')*[^']*$)");

  /**
   * Matches a zone's abbreviation such as CET, but not the start of GMT+1, Europe/Berlin or a name
   * of several words.
   */
  private static final Pattern ABBREVIATION =
      Pattern.compile("[A-Za-z]{2,5}(?![-+/_A-Za-z]| [A-Za-z]+ [A-Za-z]| (?i:Time))");

  private static final Pattern WORD = Pattern.compile("([\\p{L}\\p{M}]+)\\.?");

  private final String pattern;
  private final DateTimeFormatter format;
  private final ZoneNames zones;

  /** Reads what comes before a zone's name. Null unless the pattern has such a name. */
  private final @Nullable DateTimeFormatter beforeName;

  /** Reads what comes before a month's name. Null unless the pattern has such a name. */
  private final @Nullable DateTimeFormatter beforeMonth;

  /** Reads a cell from which the zone's name was removed. */
  private final DateTimeFormatter withoutName;

  /** Refuses a pattern that would drop or mistake a part of the value. */
  DatePattern(String pattern, ZoneNames zones) {
    this.zones = zones;
    this.pattern = pattern;
    try {
      // Spreadsheets drop leading zeros.
      String lenient = pattern.replaceAll("(?<![A-Za-z])([dMHh])\\1(?![A-Za-z])", "$1");
      this.format = formatter(lenient);
      int month = lenient.indexOf("MMM");
      this.beforeMonth = month < 0 ? null : formatter(lenient.substring(0, month));
      Matcher name = ZONE_NAME.matcher(lenient);
      this.beforeName = name.find() ? formatter(lenient.substring(0, name.start())) : null;
      this.withoutName = formatter(name.replaceFirst(""));
      // D is the day of the year, Y the year of the week, and M after a colon a mistaken minute.
      if (pattern.replaceAll("'[^']*'", "").matches(".*([DY]|:M).*")) {
        throw wrong();
      }
      // A pattern that cannot read back its own output lacks a part, such as the year.
      var _ = iso(format.format(EXAMPLE));
    } catch (IllegalArgumentException | DateTimeException e) {
      throw wrong();
    }
  }

  private static DateTimeFormatter formatter(String pattern) {
    return new DateTimeFormatterBuilder()
        .parseCaseInsensitive()
        .appendPattern(pattern)
        // Strict parsing needs an era for "yyyy", which is the year within an era.
        .parseDefaulting(ChronoField.ERA, 1)
        .toFormatter(Locale.US)
        .withResolverStyle(ResolverStyle.STRICT);
  }

  private LoadException wrong() {
    return new LoadException(
        "--date: got the pattern %s, want one with d for the day, M for the month and y for the year, such as dd.MM.yyyy HH:mm or M/d/yy h:mm a, or the word serial"
            .formatted(JsonText.shown(pattern)));
  }

  /** The word that follows the text's start; null unless the formatter can read that start. */
  private static @Nullable MatchResult after(
      @Nullable DateTimeFormatter start, Pattern word, String text) {
    ParsePosition end = new ParsePosition(0);
    if (start == null || start.parseUnresolved(text, end) == null) {
      return null;
    }
    Matcher found = word.matcher(text).region(end.getIndex(), text.length());
    return found.lookingAt() ? found.toMatchResult() : null;
  }

  /**
   * Replaces a month's name in any language with the English one that the formatter expects. A dot
   * after the name is dropped with it, unless the pattern has that dot.
   */
  private String withEnglishMonth(String text) {
    MatchResult word = after(beforeMonth, WORD, text);
    if (word == null) {
      return text;
    }
    Set<Month> months = MonthNames.meanings(word.group());
    if (months.size() > 1) {
      throw new IllegalArgumentException(
          "want the month as a number, since languages disagree about " + word.group());
    }
    TextStyle style = pattern.contains("MMMM") ? TextStyle.FULL : TextStyle.SHORT;
    return months.isEmpty()
        ? text
        : text.substring(0, word.start())
            + months.iterator().next().getDisplayName(style, Locale.US)
            + text.substring(pattern.matches(".*MMM['\\[]*\\..*") ? word.end(1) : word.end());
  }

  boolean reads(String cell) {
    try {
      return !iso(cell).isEmpty();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /**
   * Converts a cell, or throws an {@link IllegalArgumentException} that says what is wanted. A time
   * gets an offset only if the cell has an offset or a zone.
   */
  String iso(String cell) {
    try {
      String text = withEnglishMonth(cell.replaceAll("\\h", " "));
      MatchResult name = after(beforeName, ABBREVIATION, text);
      TemporalAccessor parsed =
          name == null
              ? format.parse(text)
              : withoutName.parse(text.substring(0, name.start()) + text.substring(name.end()));
      LocalDate date = LocalDate.from(parsed);
      if (Stream.of(ChronoField.HOUR_OF_AMPM, ChronoField.MINUTE_OF_HOUR)
          .noneMatch(parsed::isSupported)) {
        return date.toString();
      }
      if (name != null) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
            parsed.query(TemporalQueries.offset()) != null
                ? ZonedDateTime.from(parsed)
                : zones.resolve(LocalDateTime.from(parsed), name.group().toUpperCase(Locale.ROOT)));
      }
      return parsed.query(TemporalQueries.zone()) == null
          ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(date.atTime(LocalTime.from(parsed)))
          : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(ZonedDateTime.from(parsed));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("want a date that exists, as " + pattern, e);
    }
  }
}
