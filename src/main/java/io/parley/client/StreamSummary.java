package io.parley.client;

import java.time.Instant;

/**
 * A stream, as the responding node has it.
 *
 * @param name its name
 * @param entries how many are stored, including copies of duplicates
 * @param bytes the size of their payloads
 * @param firstWrite the earliest timestamp
 * @param lastWrite the latest timestamp
 */
public record StreamSummary(
    String name, long entries, long bytes, Instant firstWrite, Instant lastWrite) {
  static StreamSummary of(String json) {
    JsonObject stream = Json.members(json);
    return new StreamSummary(
        stream.text("name"),
        stream.number("entries"),
        stream.number("bytes"),
        Instant.parse(stream.text("firstWrite")),
        Instant.parse(stream.text("lastWrite")));
  }
}
