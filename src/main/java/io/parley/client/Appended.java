package io.parley.client;

import java.time.Instant;

/**
 * Identifies an entry.
 *
 * @param origin the node and its incarnation
 * @param sequence its number there, from 0
 * @param timestamp when it was written, in the order of the log
 */
public record Appended(String origin, long sequence, Instant timestamp) {
  static Appended of(JsonObject entry) {
    return new Appended(
        entry.text("origin"),
        Long.parseLong(entry.json("sequence")),
        Instant.parse(entry.text("timestamp")));
  }
}
