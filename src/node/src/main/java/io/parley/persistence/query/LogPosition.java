package io.parley.persistence.query;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import java.util.Comparator;
import java.util.Objects;

/**
 * An entry's position in the log's total order: by timestamp, then origin, then sequence.
 *
 * <p>Positions compare in that order.
 */
public record LogPosition(long timestamp, Origin origin, long sequence)
    implements Comparable<LogPosition> {

  private static final Comparator<LogPosition> ORDER =
      Comparator.comparingLong(LogPosition::timestamp)
          .thenComparing(LogPosition::origin)
          .thenComparingLong(LogPosition::sequence);

  /** Refuses negative numbers. */
  public LogPosition {
    Objects.requireNonNull(origin, "origin");
    if (timestamp < 0) {
      throw new IllegalArgumentException("timestamp: got " + timestamp + ", want >= 0");
    }
    if (sequence < 0) {
      throw new IllegalArgumentException("sequence: got " + sequence + ", want >= 0");
    }
  }

  /** The position of an entry. */
  public static LogPosition of(Entry entry) {
    return new LogPosition(entry.timestamp(), entry.origin(), entry.sequence());
  }

  @Override
  public int compareTo(LogPosition other) {
    return ORDER.compare(this, other);
  }
}
