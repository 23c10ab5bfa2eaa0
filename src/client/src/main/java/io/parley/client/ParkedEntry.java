package io.parley.client;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.util.Optional;

/**
 * An entry on which a {@link Processor}'s handler has failed too often, so that its group went on
 * without it.
 *
 * @param ref identifies it for {@link ConsumerGroup#replay} and {@link ConsumerGroup#discard}
 * @param error the first 200 characters of the last failure
 * @param stream empty if the node no longer has the entry
 * @since 1.0.0
 */
public record ParkedEntry(
    String ref,
    int partition,
    int tries,
    String error,
    boolean replayRequested,
    Optional<String> stream,
    Optional<String> key) {
  static ParkedEntry of(String item) {
    JsonObject json = Json.members(item);
    return new ParkedEntry(
        json.text("ref"),
        (int) json.number("partition"),
        (int) json.number("tries"),
        json.text("error"),
        json.isTrue("replay"),
        json.find("stream"),
        json.find("key"));
  }
}
