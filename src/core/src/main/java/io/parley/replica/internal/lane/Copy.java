package io.parley.replica.internal.lane;

import io.parley.crdt.Origin;
import io.parley.replica.Cell;
import io.parley.replica.Stamp;

/**
 * The cells that one attempt has written for a line. Later writes may have replaced them.
 *
 * @param version of the first cell
 * @param cells how many there were; 0 if the line had nothing to change
 * @param timestamp of the first cell. It is some microseconds too late if the attempt has undone a
 *     refused group after the line
 */
public record Copy(Origin origin, long version, int cells, long timestamp) {

  public boolean has(Cell cell) {
    return cell.version() >= version
        && cell.version() < version + cells
        && cell.origin().equals(origin);
  }

  /** The stamp of the first cell. */
  public Stamp stamp() {
    return new Stamp(origin, version, timestamp);
  }
}
