package io.parley.replica.internal.fork;

import io.parley.crdt.Origin;
import io.parley.replica.Cell;
import io.parley.replica.EntryRef;
import io.parley.replica.ForkComparison;
import io.parley.replica.ForkComparison.Bounds;
import io.parley.replica.Stamp;

/**
 * Narrows down where the two sides of a fork part. A {@link ForkComparison} reports each write that
 * it finds to be the same or different. The sides part after the last common version, and no later
 * than the first different one.
 */
public final class ForkPoint {
  private final Origin origin;
  private long common;
  private long commonTimestamp;
  private long different;
  private long peerTimestamp = Long.MAX_VALUE;

  public ForkPoint(Origin origin, Bounds known) {
    this.origin = origin;
    this.common = known.common();
    this.commonTimestamp = known.timestamp();
    this.different = known.different();
  }

  /** Notes that the sides have parted at this version or before it. */
  public void differsAt(long version) {
    different = Math.min(different, version);
  }

  /** Notes a write that only the peer's side has. */
  public void onlyThere(Cell cell) {
    differsAt(cell.version());
    peerTimestamp = Math.min(peerTimestamp, cell.timestamp());
  }

  /**
   * Notes a write that both sides have. One after a known difference is ignored, because a node
   * takes whatever fits the end of its history, even from the other side.
   */
  public void sameAt(Stamp write) {
    if (write.version() > common && write.version() < different) {
      common = write.version();
      commonTimestamp = write.timestamp();
    }
  }

  /** As {@link Bounds#common}. */
  public long common() {
    return common;
  }

  /** As {@link Bounds#different}. */
  public long different() {
    return different;
  }

  public Bounds bounds() {
    return new Bounds(common, commonTimestamp, different);
  }

  /** The timestamp of the first write that is known to be only the peer's. */
  public long peerTimestamp() {
    return peerTimestamp;
  }

  /** Whether a write is of this origin, and after the common history. */
  public boolean isForked(EntryRef write) {
    return write.origin().equals(origin) && write.version() > common;
  }
}
