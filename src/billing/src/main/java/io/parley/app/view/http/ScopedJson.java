package io.parley.app.view.http;

import io.parley.api.text.Json;
import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.query.Columns;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The JSON of a definition or an entry for a caller who has come with a customer link. Members are
 * copied from an allowlist, so that one which is added later stays hidden.
 */
public final class ScopedJson {
  /** The members of an entry that every link with entries shows. */
  private static final String[] READ = {
    "eventTime", "viewKey", "fields", "values", "site", "origin", "sequence", "timestamp", "stream"
  };

  private ScopedJson() {}

  /**
   * A definition without its streams, paths, formulas and conditions, which may name other
   * customers. Each field and value that is shown has its own name in place of its path.
   */
  public static JsonObjectBuilder definition(
      ViewDefinition view, Columns shown, boolean showsPayloads) {
    JsonObject whole = view.json();
    JsonObjectBuilder fields = Json.object();
    shown.fields(view).forEach(field -> fields.add(field.name(), field.name()));
    JsonObjectBuilder values = Json.object();
    for (Measure value : shown.values(view)) {
      JsonObjectBuilder kind =
          Json.object()
              .add(
                  value.kind().label(),
                  value.path() == null ? JsonValue.TRUE : Json.PROVIDER.createValue(value.name()));
      values.add(
          value.name(),
          kind.addAll(
              only(
                  whole.getJsonObject("values").getJsonObject(value.name()),
                  "optional",
                  "unit",
                  "decimals")));
    }
    JsonObjectBuilder json =
        Json.object()
            .add("streams", Json.array())
            .addAll(only(whole, "zone", "period", "periodStart", "since"))
            .add("fields", fields)
            .add("values", values);
    // One empty path says that the view can be searched by words, without revealing the real
    // paths.
    return showsPayloads && view.isSearchable() ? json.add("text", Json.array().add("")) : json;
  }

  /**
   * An entry without the names of users. A correction's reason is left out too, and so is an own
   * key that differs from the view's, because both may name the customer who had the event before.
   */
  static JsonObjectBuilder entry(JsonObjectBuilder members) {
    JsonObject whole = members.build();
    JsonObjectBuilder json =
        only(whole, READ)
            .addAll(only(whole, "id", "source", "sourceSequence", "mediaType", "size"));
    if (Objects.equals(whole.get("key"), whole.get("viewKey"))) {
      json.addAll(only(whole, "key"));
    }
    if (whole.get("correction") instanceof JsonObject correction) {
      json.add("correction", only(correction, "time", "void"));
    }
    if (whole.get("from") instanceof JsonObject from) {
      json.add(
          "from",
          only(from, "site", "origin", "sequence", "timestamp", "id", "source", "sourceSequence"));
    }
    return json;
  }

  /**
   * An entry for a link that shows only the view's fields. An id or a source may be a column of the
   * payload, so those are left out too. Clients require a payload, and get an empty one.
   */
  static JsonObjectBuilder withoutPayload(JsonObjectBuilder members) {
    JsonObject shown = entry(members).build();
    JsonObjectBuilder json = only(shown, READ).addAll(only(shown, "key", "correction"));
    if (shown.get("from") instanceof JsonObject from) {
      json.add("from", only(from, "site", "origin", "sequence", "timestamp"));
    }
    return json.add("mediaType", "text/plain").add("size", 0).add("text", "");
  }

  private static JsonObjectBuilder only(JsonObject whole, String... names) {
    JsonObjectBuilder json = Json.object();
    Stream.of(names).filter(whole::containsKey).forEach(name -> json.add(name, whole.get(name)));
    return json;
  }
}
