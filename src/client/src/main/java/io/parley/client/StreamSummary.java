package io.parley.client;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A stream, as the responding node has it.
 *
 * @param name its name
 * @param entries how many have a payload, including copies of duplicates
 * @param bytes the size of their payloads
 * @param firstWrite the earliest timestamp; null if it has no entries
 * @param lastWrite the latest timestamp; null if it has no entries
 * @param archivedEntries how many of the entries are in the archive
 * @param archivedBytes the size of their payloads
 * @since 1.0.0
 */
public record StreamSummary(
    String name,
    long entries,
    long bytes,
    @Nullable Instant firstWrite,
    @Nullable Instant lastWrite,
    long archivedEntries,
    long archivedBytes) {
  static StreamSummary of(String json) {
    JsonObject stream = Json.members(json);
    return new StreamSummary(
        stream.text("name"),
        stream.number("entries"),
        stream.number("bytes"),
        stream.find("firstWrite").map(Instant::parse).orElse(null),
        stream.find("lastWrite").map(Instant::parse).orElse(null),
        archived(stream, "entries"),
        archived(stream, "bytes"));
  }

  private static long archived(JsonObject stream, String field) {
    return stream.has("archived") ? stream.object("archived").number(field) : 0;
  }
}
