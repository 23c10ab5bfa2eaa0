package io.parley.view;

import static io.parley.view.DefinitionJson.members;
import static io.parley.view.DefinitionJson.texts;
import static io.parley.view.DefinitionJson.wrong;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.StatementStreams;
import io.parley.text.Durations;
import io.parley.view.ViewDefinition.Condition;
import io.parley.view.ViewDefinition.Field;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a {@link ViewDefinition}. Each error names the field. */
final class DefinitionParser {
  private static final List<String> KNOWN =
      List.of("streams", "where", "time", "zone", "key", "fields", "values", "period", "grace");

  /** Queries and the columns of CSV use these beside the names of fields and values. */
  private static final List<String> RESERVED =
      List.of("key", "stream", "site", "start", "end", "time", "origin", "sequence", "payload");

  private static final List<String> KINDS =
      Arrays.stream(Measure.Kind.values()).map(Measure.Kind::label).toList();
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,62}");
  private static final String OPTIONAL = "optional";

  private DefinitionParser() {}

  static ViewDefinition parse(String json) {
    Map<String, @Nullable Object> all = DefinitionJson.parse(json, KNOWN);
    List<Field> fields = fields(all.get("fields"));
    List<StreamPattern> streams = DefinitionJson.streams(all.get("streams"));
    Window period = period(all.get("period"), streams);
    return new ViewDefinition(
        streams,
        conditions(all.get("where")),
        all.get("time") == null ? null : pointer("time", all.get("time")),
        zone(all.get("zone")),
        all.get("key") == null ? null : pointer("key", all.get("key")),
        fields,
        measures(all.get("values"), fields),
        period,
        grace(all.get("grace"), period),
        ClosedBounds.NONE);
  }

  private static @Nullable Window period(@Nullable Object value, List<StreamPattern> streams) {
    if (value == null) {
      return null;
    }
    if (!"day".equals(value) && !"month".equals(value)) {
      throw wrong("period", value, "day or month");
    }
    for (StreamPattern pattern : streams) {
      if (StatementStreams.includes(pattern.text())) {
        throw wrong("streams", pattern.text(), "no stream of statements in a view with a period");
      }
    }
    return "day".equals(value) ? Window.DAY : Window.MONTH;
  }

  private static @Nullable Duration grace(@Nullable Object value, @Nullable Window period) {
    if (value == null) {
      return null;
    }
    if (period == null) {
      throw wrong("grace", value, "it only together with a period");
    }
    try {
      Duration grace = Durations.parse(value.toString());
      if (!grace.isNegative() && grace.compareTo(Duration.ofDays(ViewLimits.GRACE_DAYS)) <= 0) {
        return grace;
      }
    } catch (DateTimeException e) {
      // As for one that is too long.
    }
    throw wrong(
        "grace",
        value,
        "a duration of up to %s days, such as P3D or 12h".formatted(ViewLimits.GRACE_DAYS));
  }

  private static List<Condition> conditions(@Nullable Object value) {
    List<Condition> conditions = new ArrayList<>();
    members("where", value, ViewLimits.CONDITIONS)
        .forEach(
            (path, anyOf) ->
                conditions.add(
                    new Condition(
                        pointer("where", path),
                        texts("where." + path, anyOf, ViewLimits.ELEMENTS, "values"))));
    return List.copyOf(conditions);
  }

  private static ZoneId zone(@Nullable Object value) {
    try {
      return ZoneId.of(value == null ? "UTC" : value.toString());
    } catch (DateTimeException e) {
      throw wrong("zone", value, "a time zone such as Europe/Berlin or UTC");
    }
  }

  private static List<Field> fields(@Nullable Object value) {
    List<Field> fields = new ArrayList<>();
    members("fields", value, ViewLimits.FIELDS)
        .forEach(
            (name, path) ->
                fields.add(new Field(name("fields", name), pointer("fields." + name, path))));
    return List.copyOf(fields);
  }

  private static List<Measure> measures(@Nullable Object value, List<Field> fields) {
    Map<String, @Nullable Object> all = members("values", value, ViewLimits.VALUES);
    if (all.isEmpty()) {
      all.put("count", Map.of("count", true));
    }
    List<Measure> measures = new ArrayList<>();
    all.forEach(
        (name, how) -> {
          if (fields.stream().anyMatch(field -> field.name().equals(name))) {
            throw wrong("values", name, "a name that no field has");
          }
          measures.add(measure(name("values", name), how));
        });
    return List.copyOf(measures);
  }

  private static Measure measure(String name, @Nullable Object value) {
    String field = "values." + name;
    if (!(value instanceof Map)) {
      throw wrong(field, value, "an object such as {\"sum\":\"/amount\"} or {\"count\":true}");
    }
    Map<String, @Nullable Object> how = members(field, value, Integer.MAX_VALUE);
    Object optional = how.remove(OPTIONAL);
    if (optional != null && !(optional instanceof Boolean)) {
      throw wrong(field + "." + OPTIONAL, optional, "true or false");
    }
    if (how.size() != 1 || !KINDS.containsAll(how.keySet())) {
      throw new InvalidInputException(
          "%s: got %s, want exactly one of %s"
              .formatted(field, how.keySet().stream().map(JsonTree::shown).toList(), KINDS));
    }
    String label = how.keySet().iterator().next();
    Measure.Kind kind = Measure.Kind.valueOf(label.toUpperCase(Locale.ROOT));
    if (kind != Measure.Kind.COUNT) {
      return new Measure(
          name, kind, pointer(field + "." + label, how.get(label)), Boolean.TRUE.equals(optional));
    }
    if (!Boolean.TRUE.equals(how.get(label))) {
      throw wrong(field + "." + label, how.get(label), "true");
    }
    return new Measure(name, kind, null, false);
  }

  private static String name(String field, String name) {
    if (!NAME.matcher(name).matches()) {
      throw wrong(field, name, "a name of up to 63 of A-Z a-z 0-9 _ -, beginning with a letter");
    }
    if (RESERVED.contains(name)) {
      throw wrong(field, name, "a name other than " + RESERVED);
    }
    return name;
  }

  private static Pointer pointer(String field, @Nullable Object value) {
    return (value instanceof String text ? Pointer.parse(text) : Optional.<Pointer>empty())
        .orElseThrow(() -> wrong(field, value, "a JSON Pointer such as /data/amount"));
  }
}
