package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.load.option.JsonText;
import io.parley.app.view.EventTime;
import io.parley.app.view.Measure;
import io.parley.app.view.PeriodStart;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.Window;
import io.parley.app.view.aggregate.NumberAggregate;
import io.parley.app.view.payload.Decimals;
import io.parley.app.view.rows.Bytes;
import jakarta.json.JsonObjectBuilder;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The totals of some events that share a key, fields and a time window, and that become one entry
 * in Parley. A single event is a roll-up too. Its encoding names each value, so that stored
 * roll-ups outlive a change of the view. For one thread.
 */
final class RollUp {
  /** What the events share. It is the key in the store. The times are in microseconds. */
  record Group(
      long start, long end, @Nullable String key, List<String> names, List<List<String>> fields) {
    static Group of(ViewDefinition view, Window window, Reading reading) {
      long time = reading.time();
      long start = view.start(window, time);
      long end = view.end(window, time);
      if (!view.calendar().begins().equals(PeriodStart.USUAL)) {
        // With a custom period start, a day may begin in the middle of an hour. Periods begin where
        // days do, so cutting the window at the day's bounds keeps a roll-up within one period.
        start = Math.max(start, view.start(Window.DAY, time));
        end = Math.min(end, view.end(Window.DAY, time));
      }
      return new Group(
          start,
          end,
          reading.key(),
          view.fields().stream().map(ViewDefinition.Field::name).toList(),
          reading.fields().subList(0, view.fields().size()));
    }

    byte[] encode() {
      return new Bytes.Writer()
          .fixed(start)
          .fixed(end)
          .text(key)
          .texts(names)
          .lists(fields)
          .toBytes();
    }

    /** The start of an encoded group's window. */
    static long startMillis(byte[] bytes) {
      return TimeUnit.MICROSECONDS.toMillis(new Bytes.Reader(bytes).fixed());
    }

    static Group decode(byte[] bytes) {
      Bytes.Reader in = new Bytes.Reader(bytes);
      return new Group(in.fixed(), in.fixed(), in.text(), in.texts(), in.lists());
    }
  }

  // A value holds one text, except that a UNIQUE measure holds all its different texts.
  private record Value(Measure.Kind kind, List<String> texts) {}

  private record Range(long first, long last) {
    Range span(Range other) {
      return new Range(Math.min(first, other.first), Math.max(last, other.last));
    }
  }

  /**
   * A sum of at most this many characters is always readable by a view. Only a longer one is parsed
   * to check that.
   */
  private static final int SAFE_DIGITS = 38;

  private static final Value ONE = new Value(Measure.Kind.SUM, List.of("1"));

  private final Map<String, Value> values = new LinkedHashMap<>();

  /** The first and last offset of the records that were added up, by topic and partition. */
  private final Map<String, Map<Integer, Range>> offsets = new TreeMap<>();

  private long events;

  /** The time of the latest event, in microseconds. */
  private long last;

  private RollUp(long events, long last) {
    this.events = events;
    this.last = last;
  }

  static RollUp of(ViewDefinition view, Reading reading, Place place) {
    RollUp single = new RollUp(1, reading.time());
    single
        .offsetsIn(place.topic())
        .put(place.partition(), new Range(place.offset(), place.offset()));
    for (int i = 0; i < view.values().size(); i++) {
      Measure measure = view.values().get(i);
      List<String> texts = reading.values().get(i);
      if (measure.kind() == Measure.Kind.COUNT) {
        single.values.put(measure.name(), ONE);
      } else if (measure.kind() == Measure.Kind.AVG && !texts.isEmpty()) {
        single.values.put(measure.name() + RollUpView.SUM, new Value(Measure.Kind.SUM, texts));
        single.values.put(measure.name() + RollUpView.COUNT, ONE);
      } else if (!texts.isEmpty()) {
        single.values.put(measure.name(), new Value(measure.kind(), texts));
      }
    }
    return single;
  }

  /**
   * Adds another roll-up of the same group. It changes nothing and returns false if no view could
   * read the result, or if a change of the view has given a value another kind.
   */
  boolean add(RollUp more, byte[] group) {
    Map<String, Value> merged = new LinkedHashMap<>(values);
    // Parts arrive in any order. Of events with one time, the later record wins, as in a view.
    boolean isLater = more.last > last || (more.last == last && !more.endsBefore(this));
    for (Map.Entry<String, Value> one : more.values.entrySet()) {
      if (merged.getOrDefault(one.getKey(), one.getValue()).kind() != one.getValue().kind()) {
        return false;
      }
      merged.merge(one.getKey(), one.getValue(), (own, other) -> merge(own, other, isLater));
    }
    if (!fits(merged.values(), group)) {
      return false;
    }
    values.putAll(merged);
    more.offsets.forEach(
        (topic, ranges) ->
            ranges.forEach(
                (partition, range) -> offsetsIn(topic).merge(partition, range, Range::span)));
    events += more.events;
    last = Math.max(last, more.last);
    return true;
  }

  /** Whether the other has a later record in a partition that both have. */
  private boolean endsBefore(RollUp other) {
    for (var topic : offsets.entrySet()) {
      Map<Integer, Range> others = other.offsets.getOrDefault(topic.getKey(), Map.of());
      for (var own : topic.getValue().entrySet()) {
        Range range = others.get(own.getKey());
        if (range != null && own.getValue().last() < range.last()) {
          return true;
        }
      }
    }
    return false;
  }

  /** The time of its latest event. */
  Instant last() {
    return EventTime.instant(last);
  }

  private Map<Integer, Range> offsetsIn(String topic) {
    return offsets.computeIfAbsent(topic, first -> new TreeMap<>());
  }

  private static Value merge(Value own, Value other, boolean isLater) {
    if (own.kind().aggregate() instanceof NumberAggregate numbers) {
      BigDecimal result =
          numbers.apply(new BigDecimal(own.texts().get(0)), new BigDecimal(other.texts().get(0)));
      return new Value(own.kind(), List.of(result.toPlainString()));
    }
    if (own.kind() == Measure.Kind.LATEST) {
      return isLater ? other : own;
    }
    return own.texts().containsAll(other.texts())
        ? own
        : new Value(
            own.kind(),
            Stream.concat(own.texts().stream(), other.texts().stream()).distinct().toList());
  }

  /**
   * Whether a view could still read these values. The length of the encoded group serves as an
   * upper bound for the characters in its fields.
   */
  private static boolean fits(Collection<Value> values, byte[] group) {
    int chars = group.length;
    for (Value value : values) {
      String first = value.texts().get(0);
      if (value.kind() == Measure.Kind.SUM
          && first.length() > SAFE_DIGITS
          && Decimals.orNull(first) == null) {
        return false;
      }
      if (value.texts().size() > 1) {
        chars += value.texts().stream().mapToInt(String::length).sum();
        if (chars > ViewLimits.ROW_CHARS || value.texts().size() > ViewLimits.ELEMENTS) {
          return false;
        }
      }
    }
    return true;
  }

  byte[] encode() {
    Bytes.Writer out = new Bytes.Writer(256).natural(events).fixed(last).natural(values.size());
    values.forEach((name, value) -> out.text(name).text(value.kind().name()).texts(value.texts()));
    offsets.forEach(
        (topic, ranges) -> {
          out.text(topic).natural(ranges.size());
          ranges.forEach(
              (partition, range) ->
                  out.natural(partition).natural(range.first()).natural(range.last()));
        });
    return out.toBytes();
  }

  static RollUp decode(byte[] bytes) {
    Bytes.Reader in = new Bytes.Reader(bytes);
    RollUp read = new RollUp(in.natural(), in.fixed());
    for (int left = in.count(); left > 0; left--) {
      read.values.put(in.name(), new Value(Measure.Kind.valueOf(in.name()), in.texts()));
    }
    while (in.hasMore()) {
      Map<Integer, Range> ranges = read.offsetsIn(in.name());
      for (int left = in.count(); left > 0; left--) {
        ranges.put(in.count(), new Range(in.natural(), in.natural()));
      }
    }
    return read;
  }

  /** The payload of its entry. */
  byte[] json(Group group) {
    JsonObjectBuilder fields = JsonText.builder();
    for (int i = 0; i < group.names().size(); i++) {
      put(fields, group.names().get(i), group.fields().get(i));
    }
    JsonObjectBuilder totals = JsonText.builder();
    values.forEach((name, value) -> put(totals, name, value.texts()));
    JsonObjectBuilder ranges = JsonText.builder();
    offsets.forEach(
        (topic, all) ->
            all.forEach(
                (partition, range) ->
                    ranges.add(
                        topic + "/" + partition,
                        JsonText.array(List.of(range.first(), range.last())))));
    return JsonText.object(
            "key",
            group.key(),
            "start",
            EventTime.instant(group.start()),
            "end",
            EventTime.instant(group.end()),
            "last",
            last(),
            "events",
            events,
            "fields",
            fields.build(),
            "values",
            totals.build(),
            "offsets",
            ranges.build())
        .toString()
        .getBytes(UTF_8);
  }

  private static void put(JsonObjectBuilder json, String name, List<String> texts) {
    if (texts.size() == 1) {
      json.add(name, texts.get(0));
    } else if (!texts.isEmpty()) {
      json.add(name, JsonText.array(texts));
    }
  }
}
