package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.field.Checks;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Who wrote a cell, and when. At one origin, versions and timestamps grow together and both are
 * unique; so a stamp names one cell.
 *
 * @param version the number of the write at its origin, 1 to {@link Limits#MAX_VERSION}
 * @param timestamp hybrid: microseconds since the epoch, from 0
 */
public record Stamp(Origin origin, long version, long timestamp) {
  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public Stamp {
    Objects.requireNonNull(origin, "origin");
    Checks.version(version, 1);
    Checks.atLeast("timestamp", timestamp, 0);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Stamp that
        && version == that.version
        && timestamp == that.timestamp
        && origin.equals(that.origin);
  }

  /**
   * Within a commit, version and timestamp rise together. A record's own hash would then rise in
   * steps of 32, and put the commit's cells into one bucket.
   */
  @Override
  public int hashCode() {
    return Long.hashCode(31 * origin.incarnation() + version);
  }
}
