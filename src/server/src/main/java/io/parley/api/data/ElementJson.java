package io.parley.api.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.stream.Payloads;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.node.state.Element;
import io.parley.node.state.ElementService;
import io.parley.node.state.Precondition;
import io.parley.replica.ElementCell;
import jakarta.json.JsonObjectBuilder;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/**
 * The JSON of the elements of sets or maps. An element shows its latest value, and any others as
 * {@code rivals}.
 *
 * @param type the JSON field that names the collection
 * @param field the JSON field that names the element
 */
record ElementJson(String type, String field) {
  static final String VALUES = "values";
  static final String STAMP = "stamp";

  private static final byte[] RIVALS = ",\"rivals\":[".getBytes(UTF_8);

  JsonObjectBuilder named(String name) {
    return Json.object()
        .add(type, ElementCell.collectionOf(name))
        .add(field, ElementCell.keyOf(name));
  }

  /** For a list of one collection. */
  JsonObjectBuilder keyed(String name) {
    return Json.object().add(field, ElementCell.keyOf(name));
  }

  /** Adds the element's version, its number of values, and the latest value's stamp. */
  JsonObjectBuilder described(JsonObjectBuilder json, Element element) {
    return stamped(
        json.add("version", element.version()).add(VALUES, element.values().size()),
        element.latest());
  }

  private static JsonObjectBuilder stamped(JsonObjectBuilder json, ElementCell value) {
    json.add(STAMP, Precondition.stamp(value.origin(), value.version()))
        .add("origin", value.origin().toString())
        .add("timestamp", Times.rfc3339(value.timestamp()));
    if (value.expires() > 0) {
      json.add(WriteTerms.EXPIRES, Times.rfc3339(value.expires()));
    }
    return value.mediaType() == null
        ? json
        : json.add("mediaType", value.mediaType()).add("size", bytes(value).length);
  }

  private static byte[] bytes(ElementCell value) {
    return Objects.requireNonNull(value.value());
  }

  private static List<ElementCell> rivals(Element element) {
    return element.values().subList(1, element.values().size());
  }

  JsonObjectBuilder inBase64(String name, Element element) {
    JsonObjectBuilder json = inBase64(described(named(name), element), element.latest());
    return rivals(element).isEmpty()
        ? json
        : json.add(
            "rivals",
            Json.array(rivals(element), one -> inBase64(stamped(Json.object(), one), one)));
  }

  private static JsonObjectBuilder inBase64(JsonObjectBuilder json, ElementCell value) {
    return value.mediaType() == null
        ? json
        : json.add("base64", Base64.getEncoder().encodeToString(bytes(value)));
  }

  /** Adds the description and the values, as text or JSON where they are that. */
  byte[] withValues(JsonObjectBuilder head, Element element) {
    byte[] latest = withPayload(described(head, element), element.latest());
    if (rivals(element).isEmpty()) {
      return latest;
    }
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    // The payloads are already bytes, so the rivals are spliced in before the closing brace.
    json.write(latest, 0, latest.length - 1);
    byte[] separator = RIVALS;
    for (ElementCell rival : rivals(element)) {
      json.writeBytes(separator);
      json.writeBytes(withPayload(stamped(Json.object(), rival), rival));
      separator = new byte[] {','};
    }
    json.writeBytes("]}".getBytes(UTF_8));
    return json.toByteArray();
  }

  private static byte[] withPayload(JsonObjectBuilder head, ElementCell value) {
    String mediaType = value.mediaType();
    return mediaType == null ? Json.bytes(head) : Payloads.object(head, mediaType, bytes(value));
  }

  JsonObjectBuilder written(ElementService.Written written) {
    JsonObjectBuilder json =
        stamped(named(written.cell().name()), written.cell()).add(VALUES, written.values());
    return written.droppedExpiry() == 0
        ? json
        : json.add("droppedExpiry", Times.rfc3339(written.droppedExpiry()));
  }

  JsonObjectBuilder renewed(String name, int values) {
    return named(name).add("renewed", values);
  }

  JsonObjectBuilder removed(String name, ElementService.Removed removed) {
    return named(name).add("removed", removed.removed()).add(VALUES, removed.values());
  }
}
