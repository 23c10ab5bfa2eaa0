package io.parley.node.writer;

import io.parley.replica.Changes;
import io.parley.replica.ReplicaState;

/**
 * Observes the writer. Its methods run on the writer's thread, so they must return at once and
 * never throw.
 */
public interface WriterObserver {
  /** A batch has committed and is visible. */
  void committed(Changes changes, ReplicaState state, int writes, long commitNanos);

  /** The state between commits, which has changed if the writer has read the store again. */
  default void refreshed(ReplicaState state) {}

  /** A write succeeded or failed, {@code nanos} after it was queued. */
  void answered(long nanos);
}
