package io.parley.api.log;

import io.parley.api.text.Json;
import io.parley.node.group.EventChanges;
import io.parley.node.group.PollService;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import jakarta.json.JsonObjectBuilder;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * The JSON of an entry in a feed with {@code changes=true}: the entry, and the events before and
 * after it, which differ if it is a correction. The parts are joined as text, which keeps their
 * payloads as they were written.
 */
public final class ChangeJson {
  private ChangeJson() {}

  /** An item that begins with the fields of {@code json}. */
  public static byte[] of(PollService.Item item, JsonObjectBuilder json) {
    EventChanges.Effect effect = item.effect();
    if (effect == null) {
      return EntryJson.of(item.entry(), item.conflict(), json);
    }
    String entry =
        text(
            item.entry(),
            item.conflict(),
            effect.incomplete() ? json.add("incomplete", true) : json);
    // Replace the entry's closing brace with a further member, which holds the changes.
    return effect.changes().stream()
        .map(ChangeJson::text)
        .collect(
            Collectors.joining(
                ",", entry.substring(0, entry.length() - 1) + ",\"changes\":[", "]}"))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static String text(EventChanges.ValueChange change) {
    StringJoiner members = new StringJoiner(",", "{", "}");
    Entry before = change.before();
    Entry after = change.after();
    if (before != null) {
      JsonObjectBuilder json = Json.object();
      members.add(
          "\"before\":"
              + text(
                  before,
                  false,
                  change.undoes() ? json.add("ref", EntryRef.of(before).toString()) : json));
    }
    if (after != null) {
      members.add("\"after\":" + text(after, false, Json.object()));
    }
    return members.toString();
  }

  private static String text(Entry entry, boolean conflict, JsonObjectBuilder json) {
    return new String(EntryJson.of(entry, conflict, json), StandardCharsets.UTF_8);
  }
}
