package io.parley.client;

import io.parley.client.internal.json.JsonObject;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * Why an {@link Entry} has no payload.
 *
 * @param cause what removed it
 * @param time when that happened
 * @param reason what the administrator gave for an erasure
 * @since 1.0.0
 */
public record Absence(Cause cause, Instant time, Optional<String> reason) {
  /**
   * What removed a payload.
   *
   * @since 1.0.0
   */
  public enum Cause {
    /** An administrator; see {@link Erasures}. */
    ERASED,
    /** The stream's {@linkplain StreamRetention retention}. */
    EXPIRED,
    /** Neither, but no node has it. */
    LOST;

    private final String word = name().toLowerCase(Locale.ROOT);
  }

  static Optional<Absence> of(JsonObject entry) {
    for (Cause cause : Cause.values()) {
      if (entry.has(cause.word)) {
        JsonObject absence = entry.object(cause.word);
        return Optional.of(
            new Absence(cause, Instant.parse(absence.text("time")), absence.find("reason")));
      }
    }
    return Optional.empty();
  }

  /** For messages, such as {@code erased at 2026-01-01T00:00:00Z: ticket 7}. */
  @Override
  public String toString() {
    return cause.word + " at " + time + reason.map(text -> ": " + text).orElse("");
  }
}
