package io.parley.app.statement;

import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Cell;
import io.parley.app.view.index.Sums;
import io.parley.replica.Entry;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The totals of one key, such as a customer, in one statement. To compare two lines, compare their
 * {@link #json}.
 *
 * @param key null for the entries without one
 * @param values in a supplement, {@code unique} counts only new values. It is null if that count is
 *     unknown
 * @param entries those that it bills
 * @param groups the same entries again, without {@code unique}. Each is in one group
 * @param credited the entries of earlier statements that it takes back; see {@link Sums#net}
 * @param credits the groups of those
 */
public record Line(
    @Nullable String key,
    long entries,
    List<@Nullable String> values,
    Detail detail,
    List<Cell> groups,
    long credited,
    List<Cell> credits) {

  /** What the groups tell apart. A key with too many groups gets less detail. */
  public enum Detail {
    /** The stream, the site and all fields. */
    FIELDS,
    /** The stream and the site. */
    STREAMS,
    /** There are no groups. */
    NONE
  }

  /** The members that do not depend on the statement. */
  public JsonObjectBuilder json(ViewDefinition view) {
    JsonObjectBuilder json =
        Records.object()
            .add("key", Records.value(key))
            .add("entries", entries)
            .add("values", Records.values(view.values(), values))
            .add("detail", detail.name().toLowerCase(Locale.ROOT))
            .add("groups", json(view, groups));
    return credited == 0
        ? json
        : json.add("credited", credited).add("credits", json(view, credits));
  }

  private static JsonArrayBuilder json(ViewDefinition view, List<Cell> groups) {
    JsonArrayBuilder all = Records.array();
    groups.forEach(group -> all.add(json(view, group)));
    return all;
  }

  private static JsonObjectBuilder json(ViewDefinition view, Cell group) {
    JsonObjectBuilder fields = Records.object();
    for (int i = 0; i < group.fields().size(); i++) {
      fields.add(view.fields().get(i).name(), Records.strings(group.fields().get(i)));
    }
    JsonObjectBuilder values = Records.object();
    Map<String, JsonObjectBuilder> parts = new TreeMap<>();
    for (int i = 0; i < view.values().size(); i++) {
      Measure measure = view.values().get(i);
      if (measure.kind() != Measure.Kind.UNIQUE) {
        values.add(measure.name(), Records.value(group.sums().text(i)));
      }
      String its = group.sums().parts(i);
      if (its != null) {
        parts
            .computeIfAbsent(measure.kind().partsMember(), first -> Records.object())
            .add(measure.name(), its);
      }
    }
    JsonObjectBuilder json = Records.object().add("stream", group.stream());
    String site = group.site();
    if (site != null) {
      json.add("site", site);
    }
    json.add("fields", fields).add("entries", group.sums().count()).add("values", values);
    parts.forEach(json::add);
    return json;
  }

  /**
   * The streams that a line bills or credits; none if it has no groups. Call it within {@link
   * Records#read}.
   */
  public static List<String> streams(JsonObject json) {
    return Stream.of(Records.member(json, "groups"), credits(json))
        .flatMap(groups -> groups.asJsonArray().stream())
        .map(group -> Records.name(group.asJsonObject(), "stream"))
        .toList();
  }

  private static JsonValue credits(JsonObject json) {
    return json.getOrDefault("credits", JsonValue.EMPTY_JSON_ARRAY);
  }

  /** Empty unless the entry is a line of this statement, and has its body. */
  public static Optional<Line> in(Entry entry, Summary statement) {
    return Records.in(
        entry, Records.LINE, statement, json -> parse(statement.heading().definition(), json));
  }

  /** Call it within {@link Records#read}. */
  public static Line parse(ViewDefinition view, JsonObject json) {
    String key = Records.text(json, "key");
    Detail detail = Detail.valueOf(Records.name(json, "detail").toUpperCase(Locale.ROOT));
    return new Line(
        key,
        Records.number(json, "entries"),
        Records.values(view.values(), Records.member(json, "values")),
        detail,
        Records.member(json, "groups")
            .asJsonArray()
            .getValuesAs((JsonObject group) -> group(view, key, detail, group)),
        json.containsKey("credited") ? Records.number(json, "credited") : 0,
        credits(json)
            .asJsonArray()
            .getValuesAs((JsonObject group) -> group(view, key, detail, group)));
  }

  private static Cell group(
      ViewDefinition view, @Nullable String key, Detail detail, JsonObject json) {
    JsonObject fields = Records.member(json, "fields").asJsonObject();
    List<@Nullable String> parts = new ArrayList<>();
    for (Measure measure : view.values()) {
      JsonValue member =
          json.getOrDefault(measure.kind().partsMember(), JsonValue.EMPTY_JSON_OBJECT);
      parts.add(Records.values(List.of(measure), member).get(0));
    }
    return new Cell(
        Records.name(json, "stream"),
        Records.text(json, "site"),
        key,
        detail == Detail.FIELDS
            ? view.fields().stream().map(field -> Records.strings(fields, field.name())).toList()
            : List.of(),
        Sums.of(
            view.values(),
            Records.number(json, "entries"),
            Records.values(view.values(), Records.member(json, "values")),
            parts));
  }
}
