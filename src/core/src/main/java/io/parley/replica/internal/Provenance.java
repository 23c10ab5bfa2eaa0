package io.parley.replica.internal;

import io.parley.crdt.Origin;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says that an entry is a copy from another cluster, and names its original there.
 *
 * @param site the sender's name; {@link #HQ} at a site
 * @param timestamp the original's, in microseconds since the epoch
 * @param time when the event was first written, by the sender's clock. It differs from {@code
 *     timestamp} if the sender has written the entry again, as after a fork
 * @param skew how far the sender's clock was ahead of the receiver's, in microseconds
 * @param proof the further data that is needed to rebuild the original's receipt. The array is
 *     shared, so nobody may change it
 */
public record Provenance(
    String site, Origin origin, long sequence, long timestamp, long time, long skew, byte[] proof) {

  /** What a site calls its headquarters. */
  public static final String HQ = "hq";

  /**
   * Limits an erasure to what has outlived one sender's copies, such as the rows that a sink has
   * written to a SQL table. Once a copy has expired, nothing in the log says where it is from, so
   * the erasure itself must say which rows it means.
   *
   * <p>An erasure with an empty span (both ends 0) covers no row. It only carries a request on to
   * other sites, or lets sinks warn of one.
   *
   * @param site the sender whose copies are meant
   * @param ofEntry whether the erasure's target is the hash of a copy's identity, and not of a key
   * @param time when the sender wrote that entry, or erased that key, by the sender's clock
   * @param from the start of the span in which the copy was appended here, inclusive. The span
   *     tells the erased entry from other events with the same id. It is too late if the sender's
   *     clock was ahead then, and has been set back since
   * @param to the end of that span, exclusive. For a key, the erasure covers the rows that were
   *     first written before it
   */
  public record Scope(String site, boolean ofEntry, long time, long from, long to) {

    /**
     * The time before which the covered copies have arrived for certain. For an entry, {@link #to}
     * is only an estimate: if the link was down, the copy arrived after the next use of its id.
     *
     * @param recorded when this cluster recorded the erasure. An erased entry is not sent, so its
     *     copy cannot have arrived later
     */
    public long latestEnd(long recorded) {
      return ofEntry && to > 0 ? Math.max(to, recorded) : to;
    }
  }

  /** The {@link #time} by the receiver's clock, with which its erasures compare. */
  public long localTime() {
    return Math.max(0, time - skew);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Provenance that
        && site.equals(that.site)
        && origin.equals(that.origin)
        && sequence == that.sequence
        && timestamp == that.timestamp
        && time == that.time
        && skew == that.skew
        && Arrays.equals(proof, that.proof);
  }

  @Override
  public int hashCode() {
    return Objects.hash(site, origin, sequence, timestamp);
  }

  @Override
  public String toString() {
    return site + " " + origin + "/" + sequence;
  }
}
