package io.parley.client;

import io.parley.client.internal.json.JsonObject;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An entry, and what a view has read from it. Only a counted one has a time, a key, fields and
 * values.
 *
 * @param entry as it is in the log. For a correction, it has the replacement as its payload
 * @param outcome {@code counted}, {@code rejected} or {@code conflict}; in a dry run, {@code
 *     skipped} if it does not meet the view's conditions
 * @param reason why it is rejected or a conflict
 * @param time the event's own, in the view's time zone
 * @param key the view's key, which may differ from {@link Entry#key}
 * @param fields by name: one text, several for an array, or none
 * @param values likewise, without the counts
 * @param correction present if the entry replaces an event
 * @since 1.0.0
 */
public record ViewEntry(
    Entry entry,
    String outcome,
    Optional<String> reason,
    Optional<OffsetDateTime> time,
    Optional<String> key,
    Map<String, List<String>> fields,
    Map<String, List<String>> values,
    Optional<Correction> correction) {
  /** An entry that is no correction. */
  public ViewEntry(
      Entry entry,
      String outcome,
      Optional<String> reason,
      Optional<OffsetDateTime> time,
      Optional<String> key,
      Map<String, List<String>> fields,
      Map<String, List<String>> values) {
    this(entry, outcome, reason, time, key, fields, values, Optional.empty());
  }

  static ViewEntry of(JsonObject item) {
    return new ViewEntry(
        Entry.from(item),
        item.find("outcome").orElse("counted"),
        item.find("reason"),
        item.find("eventTime").map(OffsetDateTime::parse),
        item.find("viewKey"),
        byName(item.object("fields")),
        byName(item.object("values")),
        item.has("correction") ? Optional.of(new Correction(item)) : Optional.empty());
  }

  private static Map<String, List<String>> byName(JsonObject members) {
    Map<String, List<String>> all = new LinkedHashMap<>();
    members.names().forEach(name -> all.put(name, members.texts(name)));
    return Collections.unmodifiableMap(all);
  }
}
