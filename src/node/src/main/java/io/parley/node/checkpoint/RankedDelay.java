package io.parley.node.checkpoint;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Picks the node that does a job, without coordination. The first live node acts at once. Each
 * later node waits one more step after the job becomes due. So a live node that hangs or has a full
 * disk delays the job by one step. Two nodes may both think that it is their turn. For one thread.
 */
final class RankedDelay {
  /** Long enough for one node's action to reach all nodes, and short compared with an interval. */
  static final Duration STEP = Duration.ofSeconds(5);

  private boolean wasDue;
  private long dueSince;

  /**
   * Whether it is this node's turn now.
   *
   * @param due whether the job is due
   * @param before how many live nodes rank before this one
   * @param elapsed microseconds that have passed
   */
  boolean mine(boolean due, int before, long elapsed) {
    if (!due || !wasDue) {
      wasDue = due;
      dueSince = elapsed;
    }
    return due && elapsed - dueSince >= before * TimeUnit.MICROSECONDS.convert(STEP);
  }
}
