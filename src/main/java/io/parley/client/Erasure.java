package io.parley.client;

import java.time.Instant;
import java.util.List;

/**
 * An erasure that a node has stored. It reaches the others as any write does.
 *
 * @param time when it was recorded
 * @param reason as recorded
 * @param entries how many payloads that node has dropped at once
 * @param more whether it drops more in the background
 * @param skippedStreams the streams that forbid erasure, and so keep their entries
 */
public record Erasure(
    Instant time, String reason, long entries, boolean more, List<String> skippedStreams) {
  /** Copies the list. */
  public Erasure {
    skippedStreams = List.copyOf(skippedStreams);
  }

  static Erasure of(JsonObject erasure) {
    return new Erasure(
        Instant.parse(erasure.text("time")),
        erasure.text("reason"),
        erasure.number("entries"),
        erasure.isTrue("more"),
        erasure.items("skippedStreams").stream().map(Json::text).toList());
  }
}
