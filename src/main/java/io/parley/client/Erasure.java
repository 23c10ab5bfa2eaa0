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
 * @param skippedPatterns the patterns that forbid erasure, also in streams that the node lacks
 */
public record Erasure(
    Instant time,
    String reason,
    long entries,
    boolean more,
    List<String> skippedStreams,
    List<String> skippedPatterns) {
  /** Copies the lists. */
  public Erasure {
    skippedStreams = List.copyOf(skippedStreams);
    skippedPatterns = List.copyOf(skippedPatterns);
  }

  /** An erasure that has skipped no pattern. */
  public Erasure(
      Instant time, String reason, long entries, boolean more, List<String> skippedStreams) {
    this(time, reason, entries, more, skippedStreams, List.of());
  }

  static Erasure of(JsonObject erasure) {
    return new Erasure(
        Instant.parse(erasure.text("time")),
        erasure.text("reason"),
        erasure.number("entries"),
        erasure.isTrue("more"),
        erasure.items("skippedStreams").stream().map(Json::text).toList(),
        erasure.items("skippedPatterns").stream().map(Json::text).toList());
  }
}
