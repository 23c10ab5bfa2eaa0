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
 * @param time when it was first written. That differs if the sender has written it again
 * @param skew how far the sender's clock was ahead of the receiver's
 * @param proof what else rebuilds the original's receipt. It is not copied
 */
public record Provenance(
    String site, Origin origin, long sequence, long timestamp, long time, long skew, byte[] proof) {

  /** The first protocol version that knows such copies. */
  public static final int SINCE = 16;

  /** What a site calls its headquarters. */
  public static final String HQ = "hq";

  /**
   * Limits an erasure to what has outlived one sender's copies, such as a table's rows. Without its
   * body, nothing in the log says where a copy is from.
   *
   * @param ofEntry whether the erasure's target is the hash of a copy's identity, and not of a key
   * @param time by the sender's clock: when it wrote that entry, or erased that key
   * @param from the least timestamp of such a copy
   * @param to the copies' timestamps are below this
   */
  public record Scope(String site, boolean ofEntry, long time, long from, long to) {
    /** The first protocol version that knows such erasures. */
    public static final int SINCE = 17;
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
