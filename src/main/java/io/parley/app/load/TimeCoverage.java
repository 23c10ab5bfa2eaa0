package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.read.Line;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The time that a file covers, and whose rows it has. Its summary counts the rows in a few ranges
 * of days. A later file that spans a range, and finds fewer of its rows there known by id, lacks
 * some.
 */
final class TimeCoverage {
  private static final int MAX_TIME_COLUMNS = 4;
  private static final int MAX_RANGES = 32;
  private static final int MAX_OWNERS = 16;
  private static final int DAY = 86_400;
  private static final Pattern TIME =
      Pattern.compile(
          "(\\d{4})-(0[1-9]|1[0-2])-(\\d\\d)(?:[T ](\\d\\d):(\\d\\d)(?::(\\d\\d))?.*)?");

  /**
   * @param lacking how many of the earlier file's rows in that time this file does not have by id
   * @param whole whether this file spans all the time of the earlier one
   */
  record Overlap(LocalDate from, LocalDate to, long lacking, boolean whole) {}

  /** One column's times in seconds, and by day its rows and those of them that were new. */
  private record Times(
      LongSummaryStatistics span, NavigableMap<Long, Long> rows, NavigableMap<Long, Long> added) {}

  private final Map<String, Times> columns = new LinkedHashMap<>();
  private @Nullable List<String> shops;

  /** Hashes of the rows' keys and shops, which are too short to reveal an erased one. */
  private final BitSet owners = new BitSet();

  static boolean isTime(Object value) {
    return value instanceof String text && TIME.matcher(text).matches();
  }

  static boolean isShop(String column) {
    return IdColumns.words(column)
        .matches("(shop|store|branch|location|site|till|host|account) ?(id|name)?");
  }

  /** The files of one exporter share their zone, so it is ignored. */
  private static OptionalLong seconds(@Nullable Object value) {
    Matcher time = TIME.matcher(value instanceof String text ? text : "");
    if (!time.matches()) {
      return OptionalLong.empty();
    }
    IntFunction<Integer> part = i -> time.group(i) == null ? 0 : Integer.parseInt(time.group(i));
    long day = LocalDate.of(part.apply(1), part.apply(2), 1).toEpochDay() + part.apply(3) - 1;
    return OptionalLong.of(((day * 24 + part.apply(4)) * 60 + part.apply(5)) * 60 + part.apply(6));
  }

  void see(Line line) {
    if (shops == null) {
      shops =
          line.fields().keySet().stream()
              .map(Object::toString)
              .filter(TimeCoverage::isShop)
              .toList();
      for (var cell : line.fields().entrySet()) {
        String name = cell.getKey().toString();
        if (isTime(cell.getValue())
            && IdColumns.isStable(name)
            && columns.size() < MAX_TIME_COLUMNS) {
          columns.put(
              name, new Times(new LongSummaryStatistics(), new TreeMap<>(), new TreeMap<>()));
        }
      }
    }
    if (line.key() != null || !shops.isEmpty()) {
      owners.set((line.key() + IdColumns.id(line.fields(), shops)).hashCode() & 0xffff);
    }
    count(line, Times::rows);
  }

  void countAsNew(Line line) {
    if (line.id() != null) {
      count(line, Times::added);
    }
  }

  private void count(Line line, Function<Times, Map<Long, Long>> days) {
    for (var column : columns.entrySet()) {
      OptionalLong time = seconds(line.fields().get(column.getKey()));
      if (time.isPresent()) {
        column.getValue().span.accept(time.getAsLong());
        days.apply(column.getValue()).merge(time.getAsLong() / DAY, 1L, Long::sum);
      }
    }
  }

  /** Uses the first time that varies, since a constant one may be that of a billing period. */
  JsonObject summary() {
    JsonObjectBuilder json = JsonText.builder();
    for (var column : columns.entrySet()) {
      Times times = column.getValue();
      List<Long> days = List.copyOf(times.rows.keySet());
      List<Long> ranges = new ArrayList<>();
      for (int i = 0, step = days.size() / MAX_RANGES + 1; i < days.size(); i += step) {
        long last = days.get(Math.min(i + step, days.size()) - 1);
        ranges.addAll(List.of(days.get(i), last, sum(times.rows, days.get(i), last)));
      }
      json.add("column", column.getKey()).add("days", JsonText.array(ranges));
      json.add("from", times.span.getMin()).add("to", times.span.getMax());
      if (times.span.getMin() < times.span.getMax()) {
        break;
      }
    }
    return json.add("owners", JsonText.array(owners.stream().limit(MAX_OWNERS).boxed().toList()))
        .build();
  }

  private static long sum(NavigableMap<Long, Long> days, long first, long last) {
    return days.subMap(first, true, last, true).values().stream().mapToLong(Long::longValue).sum();
  }

  boolean sharesOwners(JsonObject summary) {
    return owners.isEmpty()
        || !(summary.get("owners") instanceof JsonArray others)
        || others.isEmpty()
        || others.getValuesAs(JsonNumber::intValue).stream().anyMatch(owners::get);
  }

  /**
   * Whether it begins on a later day than the other file and ends later, as a rolling window does.
   */
  boolean hasMovedOnFrom(JsonObject summary) {
    Times times = columns.get(summary.getString("column", ""));
    return times != null
        && times.span.getMin() / DAY > JsonText.number(summary, "from") / DAY
        && times.span.getMax() > JsonText.number(summary, "to");
  }

  boolean endsBefore(JsonObject summary) {
    Times times = columns.get(summary.getString("column", ""));
    return times != null && times.span.getMax() < JsonText.number(summary, "to");
  }

  /**
   * Null also for files that only touch, or that overlap by a few stray rows.
   *
   * @param restated whether files of one and the same date are versions, and not parts of that day
   */
  @Nullable Overlap overlap(JsonObject summary, boolean restated) {
    Times times = columns.get(summary.getString("column", ""));
    long from = JsonText.number(summary, "from");
    long to = JsonText.number(summary, "to");
    boolean equal = times != null && times.span.getMin() == from && times.span.getMax() == to;
    if (times == null
        || !((restated && equal) || (times.span.getMin() < to && times.span.getMax() > from))) {
      return null;
    }
    long start = Math.max(from, times.span.getMin());
    long end = Math.min(to, times.span.getMax());
    long earlier = 0;
    long lacking = 0;
    List<Long> days = summary.getJsonArray("days").getValuesAs(JsonNumber::longValue);
    for (int i = 0; i < days.size(); i += 3) {
      long first = days.get(i);
      long last = days.get(i + 1);
      earlier += last >= start / DAY && first <= end / DAY ? days.get(i + 2) : 0;
      // A window may begin or end in the middle of a day.
      if ((start == from || first > start / DAY) && (end == to || last < end / DAY)) {
        lacking += days.get(i + 2) - sum(times.rows, first, last) + sum(times.added, first, last);
      }
    }
    long own = sum(times.rows, start / DAY, end / DAY);
    long shorter = Math.min(to - from, times.span.getMax() - times.span.getMin());
    if (end - start < Math.min(DAY, shorter / 20)
        || 5 * Math.min(own, earlier) < Math.max(own, earlier)) {
      return null;
    }
    return new Overlap(
        LocalDate.ofEpochDay(start / DAY),
        LocalDate.ofEpochDay(end / DAY),
        lacking,
        start == from && end == to);
  }
}
