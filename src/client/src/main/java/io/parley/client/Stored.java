package io.parley.client;

import java.time.Instant;
import java.util.Optional;

/**
 * A register's content, or one of the values under a map's key.
 *
 * @param value what was written last
 * @param stamp uniquely identifies the write
 * @param timestamp when it was written
 * @param expires when it disappears; empty for never
 * @since 1.0.0
 */
public record Stored<T>(T value, String stamp, Instant timestamp, Optional<Instant> expires) {
  /** A value that does not expire. */
  public Stored(T value, String stamp, Instant timestamp) {
    this(value, stamp, timestamp, Optional.empty());
  }
}
