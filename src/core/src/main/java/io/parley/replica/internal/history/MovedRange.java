package io.parley.replica.internal.history;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;

/**
 * A range of an origin's versions that no longer name the writes that a consumer may have read. A
 * cursor in the range would skip or repeat entries unless it is corrected. There are two causes:
 *
 * <ul>
 *   <li>One side of a fork is given up, and the other side's writes take its versions.
 *   <li>Entries are <b>restamped</b>: their timestamps were too far ahead, so they are copied to a
 *       new incarnation with earlier ones.
 * </ul>
 *
 * <p>The range is replicated in a {@code MovedCell}, called its <b>record</b>, which is version 1
 * of a new incarnation. A cursor <b>covers</b> the record if it includes that version. A cursor can
 * do so without passing any entry, so covering it marks the cursor as already corrected.
 *
 * <p>For example, two sides share versions 1 to 10, then change different counters up to 14, and
 * append different entries at 15. Then {@code common} is 10 and {@code after} is 14: a consumer of
 * entries at 12 is not affected, but an export of all writes is.
 *
 * @param common the last version up to which all writes are known to be the same as before
 * @param after the last version up to which the log's entries are the same; at least {@code common}
 * @param upTo the last version that may be affected
 * @param since the timestamp of the first write that was given up, so a cursor that was stored
 *     earlier cannot have passed one; 0 if it is unknown, or after restamping
 * @param restamped whether the entries were restamped ({@link #copyOf}). Otherwise another side of
 *     a fork has these versions now
 */
public record MovedRange(
    Origin origin, long common, long after, long upTo, long since, boolean restamped) {

  /** Whether a cursor from before the move has passed entries that are not in their place now. */
  public boolean affects(VersionVector cursor) {
    return includes(cursor.get(origin));
  }

  /** Whether a version is in the range. */
  public boolean includes(long version) {
    return after < version && version <= upTo;
  }

  /**
   * The version of a restamped entry's copy, in the record's origin. The first one follows the
   * record, at 2.
   */
  public long copyOf(long version) {
    return version - after + 1;
  }
}
