package io.parley.persistence.log;

import io.parley.replica.Limits;

/**
 * Packs an origin's number and a version or sequence into the {@code long} key of a row. The rows
 * of one origin thus lie together and in order, without a further index.
 */
public final class OriginKey {
  private OriginKey() {}

  /**
   * The key of a version or sequence.
   *
   * @param number 0 to {@link Limits#MAX_VERSION}; larger numbers are clamped
   */
  public static long of(int originNo, long number) {
    return (long) originNo << Limits.VERSION_BITS | Math.min(number, Limits.MAX_VERSION);
  }

  public static int originNo(long key) {
    return (int) (key >>> Limits.VERSION_BITS);
  }

  public static long number(long key) {
    return key & Limits.MAX_VERSION;
  }
}
