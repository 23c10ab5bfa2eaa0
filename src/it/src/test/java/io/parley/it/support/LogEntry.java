package io.parley.it.support;

import jakarta.json.JsonObject;

/**
 * An entry as a page of the log shows it.
 *
 * @param timestamp RFC 3339 with microseconds, in UTC: ordered as text
 * @param id empty if the entry has none
 * @param json the payload; null if it is not a JSON object
 */
public record LogEntry(String origin, long sequence, String timestamp, String id, JsonObject json) {
  public static LogEntry of(JsonObject item) {
    return new LogEntry(
        item.getString("origin"),
        item.getJsonNumber("sequence").longValueExact(),
        item.getString("timestamp"),
        item.getString("id", ""),
        item.get("json") instanceof JsonObject payload ? payload : null);
  }

  /** Identifies the entry on every node. */
  public String key() {
    return origin + "/" + sequence;
  }

  /** The payload's text field of this name; empty if it has none. */
  public String text(String field) {
    return json == null ? "" : json.getString(field, "");
  }
}
