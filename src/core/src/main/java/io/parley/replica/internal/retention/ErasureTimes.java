package io.parley.replica.internal.retention;

/** The time that a record keeps when its erasure is written again, as after a fork or a restore. */
public final class ErasureTimes {
  private ErasureTimes() {}

  /**
   * The time that identifies an erasure, so that a narrowed record replaces only records of the
   * same one, and not a later erasure of the same key.
   *
   * <p>It differs from {@code time} only in a narrowed record whose timestamp is below {@code
   * original}. If a record of 10:00 is narrowed, and the narrowed one is restamped to 9:58, it
   * erases only entries before 9:58, but must still replace the record of 10:00.
   *
   * @param original the time of the erasure's first record
   * @param time the time before which this record erases
   */
  public static long identifying(boolean narrowed, long original, long time) {
    return narrowed ? original : time;
  }
}
