package io.parley.view;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a view takes from which entries.
 *
 * @param where an entry must meet all of them
 * @param time null: the time at which the entry was appended
 * @param key null: the entry's own key
 * @param period what a statement closes; null: the view has no statements
 * @param grace how long after its end a period closes by itself; null: only on request
 * @param closed comes from the view's statements, and is not in its JSON
 */
public record ViewDefinition(
    List<StreamPattern> streams,
    List<Condition> where,
    @Nullable Pointer time,
    ZoneId zone,
    @Nullable Pointer key,
    List<Field> fields,
    List<Measure> values,
    @Nullable Window period,
    @Nullable Duration grace,
    ClosedBounds closed) {

  /** Met if the value, or an element of it, is one of these. */
  public record Condition(Pointer path, List<String> anyOf) {}

  /** A text by which entries can be grouped and found. */
  public record Field(String name, Pointer path) {}

  /**
   * Reads a definition.
   *
   * @throws io.parley.crdt.InvalidInputException naming the field that is wrong
   */
  public static ViewDefinition parse(String json) {
    return DefinitionParser.parse(json);
  }

  /** Selects the view's streams. */
  public EntryFilter filter() {
    return EntryFilter.ALL.inStreams(streams);
  }

  /** The position of a field in {@link #fields}, or -1. */
  public int fieldIndex(String name) {
    return fields.stream().map(Field::name).toList().indexOf(name);
  }

  /** The period that has this time. The view must have periods. */
  public Period periodAt(long at) {
    return closed.at(at, Objects.requireNonNull(period), zone);
  }

  /** As {@link Period#parse}. The view must have periods. */
  public Period periodNamed(String name) {
    Window unit = Objects.requireNonNull(period);
    return closed.adjusted(Period.parse(name, unit, zone), unit, zone);
  }

  /** The start of the window that has a time. A window that is made of periods has their bounds. */
  public long start(Window window, long at) {
    if (!isMadeOfPeriods(window)) {
      return window.start(at, zone);
    }
    return startOf(window.start(middleOf(periodAt(at)), zone));
  }

  /** The end of the window that has a time; see {@link #start}. */
  public long end(Window window, long at) {
    if (!isMadeOfPeriods(window)) {
      return window.end(at, zone);
    }
    // Two closed periods may leave a gap if an earlier release has closed them by different rules.
    return Math.max(at + 1, startOf(window.end(middleOf(periodAt(at)), zone)));
  }

  private boolean isMadeOfPeriods(Window window) {
    return !closed.isEmpty() && window.compareTo(Objects.requireNonNull(period)) >= 0;
  }

  private static long middleOf(Period of) {
    return of.start() + (of.end() - of.start()) / 2;
  }

  private long startOf(long midnight) {
    Window unit = Objects.requireNonNull(period);
    return closed.adjusted(Period.at(midnight, unit, zone), unit, zone).start();
  }

  /** The bounds of a period as text. A closed one keeps its signed text. */
  public ClosedBounds.Bounds bounds(Period of) {
    ClosedBounds.Bounds signed = closed.byName().get(of.name());
    return signed != null && signed.period(of.name()).equals(of)
        ? signed
        : new ClosedBounds.Bounds(
            EventTime.format(of.start(), zone), EventTime.format(of.end(), zone));
  }

  /** The same view, in which a period has these bounds whatever the zone's rules say. */
  public ViewDefinition withClosed(String name, ClosedBounds.Bounds bounds) {
    return bounds(periodNamed(name)).equals(bounds) ? this : with(closed.with(name, bounds));
  }

  public ViewDefinition with(ClosedBounds bounds) {
    return new ViewDefinition(
        streams, where, time, zone, key, fields, values, period, grace, bounds);
  }

  /** Reads the time of an event, or a bound of a query. */
  long readTime(@Nullable Object value) throws UnreadableException {
    long read = EventTime.parse(value, zone);
    return closed.isEmpty() || !EventTime.isLocal(value)
        ? read
        : closed.local(read, Objects.requireNonNull(period), zone);
  }

  /**
   * Reads a bound of a query, in any spelling that an event may have.
   *
   * @throws InvalidInputException naming the parameter
   */
  public long readBound(String parameter, String text) {
    try {
      return readTime(text);
    } catch (UnreadableException e) {
      throw new InvalidInputException(parameter + ": " + e.getMessage(), e);
    }
  }

  /** Whether it takes entries from this stream. */
  public boolean reads(String stream) {
    return streams.stream().anyMatch(one -> one.matches(stream));
  }

  /** All that decides what a statement holds. */
  public ViewDefinition withoutGrace() {
    return new ViewDefinition(
        streams, where, time, zone, key, fields, values, period, null, closed);
  }

  /** What makes a table's rows. The bounds of closed periods are no part of it. */
  public ViewDefinition forTables() {
    return withoutGrace().with(ClosedBounds.NONE);
  }

  /** What it reads from payloads, which must be JSON unless this is empty. */
  List<Pointer> paths() {
    return Stream.of(
            where.stream().map(Condition::path),
            Stream.of(time, key),
            fields.stream().map(Field::path),
            values.stream().map(Measure::path))
        .flatMap(paths -> paths)
        .filter(Objects::nonNull)
        .toList();
  }

  /** The form that {@link #parse} reads, with the defaults filled in. */
  public JsonObject json() {
    JsonObjectBuilder json = object();
    json.add(
        "streams",
        JsonTree.PROVIDER.createArrayBuilder(streams.stream().map(StreamPattern::text).toList()));
    if (!where.isEmpty()) {
      JsonObjectBuilder conditions = object();
      where.forEach(
          one ->
              conditions.add(one.path().text(), JsonTree.PROVIDER.createArrayBuilder(one.anyOf())));
      json.add("where", conditions);
    }
    if (time != null) {
      json.add("time", time.text());
    }
    json.add("zone", zone.getId());
    if (period != null) {
      json.add("period", period.label());
    }
    if (grace != null) {
      boolean days = !grace.isZero() && grace.equals(Duration.ofDays(grace.toDays()));
      json.add("grace", days ? "P" + grace.toDays() + "D" : grace.toString());
    }
    if (key != null) {
      json.add("key", key.text());
    }
    JsonObjectBuilder paths = object();
    fields.forEach(field -> paths.add(field.name(), field.path().text()));
    JsonObjectBuilder measures = object();
    values.forEach(value -> measures.add(value.name(), json(value)));
    return json.add("fields", paths).add("values", measures).build();
  }

  private static JsonObjectBuilder json(Measure value) {
    Pointer path = value.path();
    JsonObjectBuilder json =
        path == null
            ? object().add(value.kind().label(), true)
            : object().add(value.kind().label(), path.text());
    return value.optional() ? json.add("optional", true) : json;
  }

  private static JsonObjectBuilder object() {
    return JsonTree.PROVIDER.createObjectBuilder();
  }
}
