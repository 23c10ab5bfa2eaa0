package io.parley.replica;

import io.parley.replica.internal.field.Checks;

/**
 * How much of a stream is kept. The oldest entries beyond any limit expire. 0 means no limit.
 *
 * @param age in microseconds
 * @param bytes of the payloads
 */
public record RetentionLimits(long age, long entries, long bytes) {

  /** For ever. */
  public static final RetentionLimits NONE = new RetentionLimits(0, 0, 0);

  /** Refuses negative numbers with an {@link IllegalArgumentException}. */
  public RetentionLimits {
    Checks.atLeast("age", age, 0);
    Checks.atLeast("entries", entries, 0);
    Checks.atLeast("bytes", bytes, 0);
  }

  /** Whether a stream's oldest entry is beyond a limit, given its age and the stream's totals. */
  public boolean isExceeded(long oldest, long allEntries, long allBytes) {
    return (age > 0 && oldest > age)
        || (entries > 0 && allEntries > entries)
        || (bytes > 0 && allBytes > bytes);
  }

  static RetentionLimits read(FieldReader in) {
    return new RetentionLimits(in.natural(), in.natural(), in.natural());
  }

  FieldWriter write(FieldWriter to) {
    return to.number(age).number(entries).number(bytes);
  }
}
