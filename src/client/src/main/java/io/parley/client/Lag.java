package io.parley.client;

import io.parley.client.internal.json.JsonObject;
import java.time.Duration;

/**
 * How far a consumer is behind the node that answers.
 *
 * @param entries entries that it has not handled yet
 * @param age how long ago the first of them was written; zero if there is none
 * @since 1.0.0
 */
public record Lag(long entries, Duration age) {
  static Lag of(JsonObject lag) {
    return new Lag(Long.parseLong(lag.json("entries")), Duration.parse(lag.text("age")));
  }
}
