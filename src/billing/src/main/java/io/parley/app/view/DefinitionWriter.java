package io.parley.app.view;

import static io.parley.json.DefinitionJson.object;
import static io.parley.json.DefinitionJson.strings;

import io.parley.json.JsonTree;
import io.parley.json.Pointer;
import io.parley.replica.StreamPattern;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Writes a {@link ViewDefinition} as JSON. Statements and indexes are compared by the text, so an
 * optional member must not appear unless it is used.
 */
final class DefinitionWriter {
  private DefinitionWriter() {}

  static JsonObjectBuilder json(ViewDefinition view) {
    JsonObjectBuilder json =
        object().add("streams", strings(view.streams().stream().map(StreamPattern::text).toList()));
    if (!view.formulas().computed().isEmpty()) {
      JsonObjectBuilder computed = object();
      view.formulas().computed().forEach(one -> computed.add(one.name(), one.formula().text()));
      json.add("computed", computed);
    }
    if (!view.where().isEmpty()) {
      JsonObjectBuilder conditions = object();
      view.where().forEach(one -> conditions.add(one.path().text(), strings(one.anyOf())));
      json.add("where", conditions);
    }
    addText(json, "filter", view.formulas().filter());
    addText(json, "time", view.time());
    json.add("zone", view.zone().getId());
    addPeriods(json, view);
    addText(json, "key", view.key());
    JsonObjectBuilder fields = object();
    view.fields().forEach(field -> fields.add(field.name(), field.path().text()));
    json.add("fields", fields);
    if (!view.texts().isEmpty()) {
      json.add("text", strings(view.texts().stream().map(Pointer::text).toList()));
    }
    JsonObjectBuilder values = object();
    view.values().forEach(value -> values.add(value.name(), json(value)));
    return json.add("values", values);
  }

  static JsonObjectBuilder stored(ViewDefinition view) {
    JsonObjectBuilder json = json(view);
    if (view.rules() != ViewDefinition.STRICT_RULES) {
      json.add("rules", view.rules());
    }
    if (!view.earlier().isEmpty()) {
      JsonArrayBuilder earlier = JsonTree.PROVIDER.createArrayBuilder();
      view.earlier()
          .forEach(
              one ->
                  earlier.add(
                      object()
                          .add("until", one.until())
                          .add("definition", stored(one.definition()))));
      JsonObjectBuilder kept = object();
      view.closed().versions().forEach((period, index) -> kept.add(period, index.intValue()));
      json.add(Versions.MEMBER, object().add("earlier", earlier).add("kept", kept));
    }
    return json;
  }

  private static void addPeriods(JsonObjectBuilder json, ViewDefinition view) {
    Window period = view.period();
    addText(json, "period", period == null ? null : period.label());
    if (!view.calendar().begins().equals(PeriodStart.USUAL)) {
      json.add("periodStart", view.calendar().begins().json());
    }
    addText(json, "since", view.since());
    Duration grace = view.grace();
    if (grace != null) {
      boolean days = !grace.isZero() && grace.equals(Duration.ofDays(grace.toDays()));
      json.add("grace", days ? "P" + grace.toDays() + "D" : grace.toString());
    }
  }

  private static JsonObjectBuilder json(Measure value) {
    Pointer path = value.path();
    JsonObjectBuilder json =
        path == null
            ? object().add(value.kind().label(), true)
            : object().add(value.kind().label(), path.text());
    if (value.optional()) {
      json.add("optional", true);
    }
    addText(json, "unit", value.unit());
    Integer decimals = value.decimals();
    return decimals == null ? json : json.add("decimals", decimals.intValue());
  }

  private static void addText(JsonObjectBuilder json, String name, @Nullable Object value) {
    if (value != null) {
      json.add(name, value.toString());
    }
  }
}
