package io.parley.replica;

import org.jspecify.annotations.Nullable;

/**
 * The position in a log after {@code size} entries, with the version and timestamp of the last one.
 */
public record LogMark(long size, long version, long timestamp) {
  /** The beginning. */
  public static final LogMark ZERO = new LogMark(0, 0, 0);

  /** The position after an entry. */
  public static LogMark after(Entry entry) {
    return new LogMark(entry.sequence() + 1, entry.version(), entry.timestamp());
  }

  /** The position of a cut; null stands for none. */
  public static LogMark of(@Nullable LogStart start) {
    return start == null ? ZERO : new LogMark(start.size(), start.version(), start.timestamp());
  }

  /** The later of both. */
  public LogMark max(LogMark other) {
    return other.size > size ? other : this;
  }

  static LogMark read(FieldReader in) {
    return new LogMark(in.natural(), in.natural(), in.natural());
  }

  FieldWriter write(FieldWriter to) {
    return to.number(size).number(version).number(timestamp);
  }
}
