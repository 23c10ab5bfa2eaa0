package io.parley.replica;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives the cells of checkpoints new timestamps during a {@link Restamping}. Each such cell refers
 * to its checkpoint's opening, the {@link BarrierCell}, by timestamp. So when a barrier moves, the
 * references to it are updated too.
 */
final class RestampedCheckpoints {
  private final long latest;

  /** The barriers' new timestamps, by their old ones. */
  private final Map<Long, Long> opened = new HashMap<>();

  private final List<CheckpointCell> moved = new ArrayList<>();

  /**
   * @param latest the greatest timestamp that is left as it is
   */
  RestampedCheckpoints(long latest) {
    this.latest = latest;
  }

  /**
   * Returns the cell with its new stamp. Call it in the order of the versions, so that a barrier's
   * new timestamp is known before the cells that refer to it come.
   */
  CheckpointCell move(CheckpointCell cell, Stamp stamp) {
    if (cell instanceof BarrierCell) {
      opened.put(cell.timestamp(), stamp.timestamp());
    }
    CheckpointCell after = cell.at(stamp, opened(cell.opened(), stamp.timestamp()));
    moved.add(after);
    return after;
  }

  /**
   * The new timestamp of a barrier. One that was not too far ahead keeps its own. One that was, but
   * has been removed and so was not restamped, is placed just before the cell that refers to it.
   */
  private long opened(long barrier, long stamp) {
    return barrier <= latest ? barrier : opened.getOrDefault(barrier, stamp - 1);
  }

  List<CheckpointCell> moved() {
    return moved;
  }
}
