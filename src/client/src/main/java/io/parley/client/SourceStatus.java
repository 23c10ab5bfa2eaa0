package io.parley.client;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.util.List;

/**
 * Which sequence numbers of a source the responding node has.
 *
 * @param highWater it has all up to this one; 0 for an unknown source
 * @param gaps the missing ranges above that, in order
 * @since 1.0.0
 */
public record SourceStatus(long highWater, List<Gap> gaps) {
  /** Copies the list. */
  public SourceStatus {
    gaps = List.copyOf(gaps);
  }

  /**
   * Missing sequence numbers.
   *
   * @param from the first
   * @param to the last
   * @since 1.0.0
   */
  public record Gap(long from, long to) {}

  static SourceStatus of(JsonObject source) {
    return new SourceStatus(
        source.number("highWater"),
        Json.items(source.json("gaps")).stream()
            .map(Json::members)
            .map(gap -> new Gap(gap.number("from"), gap.number("to")))
            .toList());
  }
}
