package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The time from a file's earliest row to its latest one, in seconds since 1970. The rows' time is
 * read from a column of ISO dates or times, which is found by its values. A separate column may add
 * the time of day.
 */
final class TimeCoverage {
  static final int DAY = 86_400;

  private static final int MAX_TIME_COLUMNS = 4;
  private static final Pattern TIME =
      Pattern.compile(
          "(\\d{4})-(0[1-9]|1[0-2])-(\\d\\d)(?:[T ](\\d\\d):(\\d\\d)(?::(\\d\\d))?.*)?");
  private static final Pattern CLOCK = Pattern.compile("([01]?\\d|2[0-3]):\\d\\d(:\\d\\d)?");

  /** A duration looks like a time of day, so the column's name must tell. */
  private static final Pattern CLOCK_NAME =
      Pattern.compile(
          "((start|begin|order|sale|payment|transaction|local) ?)?(time|hora|heure|zeit|uhrzeit|ora|tijd|tid|время)|start|time of day");

  /** A column of dates or times, and perhaps another one with the time of day. */
  private record Column(String name, @Nullable String clock, LongSummaryStatistics span) {
    /** The files of one exporter share their zone, so it is ignored. */
    OptionalLong seconds(Map<?, ?> row) {
      String text = row.get(name) instanceof String value ? value : "";
      if (text.length() == "2026-01-31".length()
          && clock != null
          && row.get(clock) instanceof String ofDay
          && CLOCK.matcher(ofDay).matches()) {
        text += (ofDay.indexOf(':') == 1 ? " 0" : " ") + ofDay;
      }
      Matcher time = TIME.matcher(text);
      if (!time.matches()) {
        return OptionalLong.empty();
      }
      IntFunction<Integer> part = i -> time.group(i) == null ? 0 : Integer.parseInt(time.group(i));
      // Counting from the first of the month keeps an impossible day, such as 30 February, from
      // throwing.
      long day = LocalDate.of(part.apply(1), part.apply(2), 1).toEpochDay() + part.apply(3) - 1;
      return OptionalLong.of(
          ((day * 24 + part.apply(4)) * 60 + part.apply(5)) * 60 + part.apply(6));
    }
  }

  private final List<Column> columns = new ArrayList<>();

  static boolean isTime(Object value) {
    return value instanceof String text && TIME.matcher(text).matches();
  }

  /** Whether a column's name suggests that it tells producers apart, such as shops or tills. */
  static boolean isShop(String column) {
    return IdColumns.words(column)
        .matches("(shop|store|branch|location|site|till|host|account) ?(id|name)?");
  }

  void see(Map<?, ?> row) {
    if (columns.isEmpty()) {
      row.forEach(
          (name, value) -> {
            if (isTime(value)
                && IdColumns.isStable(name.toString())
                && columns.size() < MAX_TIME_COLUMNS) {
              columns.add(new Column(name.toString(), clockOf(row), new LongSummaryStatistics()));
            }
          });
    }
    for (Column column : columns) {
      column.seconds(row).ifPresent(column.span);
    }
  }

  private static @Nullable String clockOf(Map<?, ?> row) {
    return row.keySet().stream()
        .map(Object::toString)
        .filter(name -> CLOCK_NAME.matcher(IdColumns.words(name)).matches())
        .filter(name -> CLOCK.matcher(String.valueOf(row.get(name))).matches())
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the column that gives rows their time. It is the first one whose time varies, since a
   * constant time may be that of a billing period, or else the last one.
   */
  private Column main() {
    for (Column column : columns) {
      if (column.span.getMin() < column.span.getMax()) {
        return column;
      }
    }
    return columns.get(columns.size() - 1);
  }

  /** Whether the rows have no time. The file then covers none. */
  boolean isEmpty() {
    return columns.isEmpty();
  }

  long from() {
    return isEmpty() ? Long.MAX_VALUE : main().span.getMin();
  }

  long to() {
    return isEmpty() ? Long.MIN_VALUE : main().span.getMax();
  }

  /** The time of any row with this file's columns. */
  OptionalLong of(Map<?, ?> row) {
    return isEmpty() ? OptionalLong.empty() : main().seconds(row);
  }

  /** The row without the columns of its time. */
  Map<?, ?> without(Map<?, ?> row) {
    Map<?, ?> rest = new HashMap<>(row);
    columns.forEach(column -> rest.keySet().removeAll(Arrays.asList(column.name, column.clock)));
    return rest;
  }

  /** Returns what {@link RecentFiles} stores of this coverage. */
  JsonObject summary() {
    return isEmpty()
        ? JsonValue.EMPTY_JSON_OBJECT
        : JsonText.object("column", main().name, "from", from(), "to", to());
  }

  /** Whether a {@link #summary} has a part of this time. */
  static boolean meets(JsonObject summary, long from, long to) {
    return summary.containsKey("from")
        && JsonText.number(summary, "from") <= to
        && JsonText.number(summary, "to") >= from;
  }

  /** Whether it shares no time with the other file; empty unless both have the same column. */
  Optional<Boolean> isApartFrom(JsonObject summary) {
    return columns.stream()
        .filter(
            column ->
                summary.containsKey("from")
                    && column.name.equals(summary.getString("column", null)))
        .findFirst()
        .map(
            column ->
                column.span.getMin() > JsonText.number(summary, "to")
                    || column.span.getMax() < JsonText.number(summary, "from"));
  }

  /**
   * Whether it begins on a later day than the other file and ends later, as a rolling window does.
   */
  boolean hasMovedOnFrom(JsonObject summary) {
    String name = summary.getString("column", "");
    return columns.stream()
        .anyMatch(
            column ->
                column.name.equals(name)
                    && column.span.getMin() / DAY > JsonText.number(summary, "from") / DAY
                    && column.span.getMax() > JsonText.number(summary, "to"));
  }
}
