package io.parley.view;

import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a view takes from which entries.
 *
 * @param where an entry must meet all of them
 * @param time null: the time at which the entry was appended
 * @param key null: the entry's own key
 * @param period what a statement closes; null: the view has no statements
 * @param grace how long after its end a period closes by itself; null: only on request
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
    @Nullable Duration grace) {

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
    return Period.at(at, Objects.requireNonNull(period), zone);
  }

  /** As {@link Period#parse}. The view must have periods. */
  public Period periodNamed(String name) {
    return Period.parse(name, Objects.requireNonNull(period), zone);
  }

  /** All that decides what a statement holds. */
  public ViewDefinition withoutGrace() {
    return new ViewDefinition(streams, where, time, zone, key, fields, values, period, null);
  }

  /** Whether it reads anything from payloads, which must then be JSON. */
  boolean readsPayload() {
    return !where.isEmpty()
        || time != null
        || key != null
        || !fields.isEmpty()
        || values.stream().anyMatch(one -> one.path() != null);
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
