package io.parley.app.sink.service;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.Target;
import io.parley.group.Group;
import io.parley.node.group.GroupLag;
import io.parley.node.group.Skipped;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.kind.Definition;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.Optional;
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
 * @param skipped the entries that rewinds have passed over
 * @param loss what its table has kept of writes that the log has lost
 * @param doubts why its table is unverified; empty if it is not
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
    Skipped skipped,
    Target.Loss loss,
    List<Warning> doubts,
    long delivered,
    long failures) {

  /** Whether its table may be wrong, until a {@link Repair} has passed. */
  public boolean isUnverified() {
    return !doubts.isEmpty();
  }

  /** The entry at which it has stopped, if it has. */
  public Optional<Blocker> blocker() {
    return Optional.ofNullable(failure).filter(Failure::isCurrent).map(Failure::entry);
  }

  public enum State {
    RUNNING,
    /** No node has taken it yet. */
    WAITING,
    PAUSED,
    FAILING
  }

  /** The entry at which a sink has stopped. */
  public record Blocker(EntryRef ref, String stream, long sequence) {}

  /**
   * A delivery that has failed.
   *
   * @param since the time of the outage's first failure
   * @param tries the failures in a row; 0 once a delivery has succeeded
   * @param retry when the next try is due
   * @param entry the one that the target has failed to take when it was sent alone
   */
  public record Failure(
      String message,
      String node,
      long time,
      long since,
      long tries,
      long retry,
      @Nullable Blocker entry) {
    public boolean isCurrent() {
      return tries > 0;
    }
  }
}
