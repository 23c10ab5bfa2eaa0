package io.parley.app.correction.http;

import io.parley.api.data.ValueFields;
import io.parley.api.http.JsonFields;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.app.correction.service.Change;
import io.parley.app.correction.service.EventName;
import io.parley.crdt.Origin;
import io.parley.node.config.Settings;
import io.parley.node.state.EventLog;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses and validates the JSON of one correction in a request. */
final class ChangeFields {
  private static final List<String> BY_IDENTITY = List.of("id", "source", "sourceSequence", "site");
  private static final List<String> BY_PLACE = List.of("origin", "sequence");
  private static final List<String> PAYLOADS = List.of("json", "text", "base64");
  private static final List<String> ALL =
      Stream.of(BY_IDENTITY, BY_PLACE, List.of("op", "reason", "key", "mediaType"), PAYLOADS)
          .flatMap(List::stream)
          .toList();

  private ChangeFields() {}

  static Change read(byte[] json, Settings settings) {
    JsonFields fields = JsonFields.ofLine(json, "json");
    fields.requireOnly(ALL);
    EventName event = event(fields);
    String reason = text(fields, "reason");
    if (reason == null || reason.isBlank()) {
      throw RequestException.invalid(
          "A correction needs a reason. Say in the member \"reason\" why the event changes.");
    }
    if (voids(fields)) {
      // The caller may want to change only the key, and must not void the event by mistake.
      if (fields.has("key") || fields.has("mediaType")) {
        throw RequestException.invalid(
            "key and mediaType need a payload in json, text or base64. To void the event, leave them out.");
      }
      return new Change(event, reason, true, null, null);
    }
    EventLog.requireUnreserved(ValueFields.read(fields, settings).mediaType());
    return new Change(
        event,
        reason,
        !fields.has("key"),
        fields.isNull("key") ? null : text(fields, "key"),
        eventType -> ValueFields.read(fields, settings, eventType));
  }

  /**
   * Whether the correction is a void. That needs {@code op}, so that a payload which a serializer
   * has left out cannot void the event.
   */
  private static boolean voids(JsonFields fields) {
    boolean voids = PAYLOADS.stream().noneMatch(fields::has);
    if (voids && !fields.has("op")) {
      throw RequestException.invalid(
          "op: got none, and no payload. Add the whole payload in json, text or base64. Since 2.0.0, a void needs \"op\": \"void\"");
    }
    String implied = voids ? "void" : "replace";
    String op = fields.text("op", "void or replace").orElse(implied);
    if (!op.equals(implied)) {
      throw RequestException.invalid(
          "op: got %s %s a payload, want replace with json, text or base64, or void without"
              .formatted(Quoted.of(op), voids ? "without" : "with"));
    }
    return voids;
  }

  private static EventName event(JsonFields fields) {
    if (BY_IDENTITY.stream().noneMatch(fields::has) && BY_PLACE.stream().allMatch(fields::has)) {
      return new EventName.ByPlace(
          Origin.parse(fields.text("origin", "an origin in a string").orElseThrow()),
          fields.whole("sequence", 0, Long.MAX_VALUE - 1).orElseThrow());
    }
    String id = text(fields, "id");
    String source = text(fields, "source");
    Optional<Long> number = fields.whole("sourceSequence", 1, Long.MAX_VALUE);
    // An identity is an id, with or without a source, or else a source with its number.
    boolean named = number.isEmpty() ? id != null : id == null && source != null;
    if (!named || BY_PLACE.stream().anyMatch(fields::has)) {
      throw RequestException.invalid(
          "Name the event in exactly one way: by id, by source and sourceSequence, or by origin and sequence.");
    }
    // "site": null means only this cluster. Without the member, the sites are searched too.
    return new EventName.ByIdentity(
        new Identity(id, source, number.orElse(0L)),
        fields.isNull("site") ? null : text(fields, "site"),
        !fields.has("site"));
  }

  private static @Nullable String text(JsonFields fields, String name) {
    String text = fields.text(name, "a string").orElse(null);
    EntryAttributes.check(name, text);
    return text;
  }
}
