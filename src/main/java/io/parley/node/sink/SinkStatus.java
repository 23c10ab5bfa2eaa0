package io.parley.node.sink;

import io.parley.group.Group;
import io.parley.node.group.GroupLag;
import io.parley.replica.internal.Definition;
import io.parley.sink.SinkDefinition;
import org.jspecify.annotations.Nullable;

/**
 * A sink as one node sees it. Times are in microseconds since the epoch.
 *
 * @param definition null if this release cannot read it
 * @param group has its cursor, its start and its parked entries; null if that is missing
 * @param node the node that delivers now
 * @param failure the last one since the sink was created or rewound
 * @param problem why this node cannot deliver, or cannot erase in the sink's table
 * @param overrun when entries were last found to be gone before their delivery; or 0
 * @param delivered the entries that this node has handed over since it started
 * @param failures the deliveries that have failed at this node since it started
 */
public record SinkStatus(
    Definition stored,
    @Nullable SinkDefinition definition,
    @Nullable Group group,
    State state,
    @Nullable String node,
    GroupLag.Lag lag,
    int parked,
    @Nullable Failure failure,
    @Nullable String problem,
    long overrun,
    long delivered,
    long failures) {

  public enum State {
    RUNNING,
    /** No node has taken it yet. */
    WAITING,
    PAUSED,
    FAILING
  }

  /**
   * A delivery that has failed.
   *
   * @param since the time of the outage's first failure
   * @param tries the failures in a row; 0 once a delivery has succeeded
   * @param retry when the next try is due
   */
  public record Failure(
      String message, String node, long time, long since, long tries, long retry) {
    public boolean isCurrent() {
      return tries > 0;
    }
  }
}
