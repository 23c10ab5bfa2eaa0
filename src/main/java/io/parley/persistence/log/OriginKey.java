package io.parley.persistence.log;

import io.parley.replica.Limits;

/**
 * A row's key: an origin's number, then a version or a sequence. So the rows of one origin lie
 * together, in order, and a new one comes at their end; no other index is needed for that.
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
