package io.parley.node;

import io.parley.node.admin.ClusterUsers;
import io.parley.node.writer.WriterObserver;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.ReplicaState;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** Tells the parts of a node, and any listeners, about the writer's commits. Thread-safe. */
final class CommitObserver implements WriterObserver {
  private final RunningNode node;
  private final ClusterUsers clusterUsers;
  private final CellFeed feed;
  private final Executor executor;
  private final List<Runnable> commitListeners = new CopyOnWriteArrayList<>();

  /**
   * @param node need not be complete before the first commit
   */
  CommitObserver(RunningNode node, ClusterUsers clusterUsers, CellFeed feed, Executor executor) {
    this.node = node;
    this.clusterUsers = clusterUsers;
    this.feed = feed;
    this.executor = executor;
  }

  @Override
  public void committed(Changes changes, ReplicaState state, int writes, long commitNanos) {
    // These come first, because neither the feed nor the sweep may miss a commit.
    feed.committed(changes, state);
    node.checkpoints.committed(changes);
    clusterUsers.committed(changes);
    node.platform.committed(changes);
    node.components.committed(changes);
    node.erasures.committed(changes);
    node.metrics.committed(writes, commitNanos);
    // Each count can be too low: several requested writes may share one cell, and one request may
    // write many cells. So the larger one is used.
    node.monitor.history().committed(Math.max(writes, changes.own()), commitNanos);
    long now = node.clock.time();
    for (Entry entry : changes.entries()) {
      if (!entry.origin().equals(changes.current())) {
        // The delay of a peer's entry is negative if that peer's clock is ahead.
        long micros = Math.max(0, now - entry.timestamp());
        node.metrics.converged(micros);
        node.monitor.history().converged(micros);
      }
    }
    commitListeners.forEach(Runnable::run);
  }

  @Override
  public void refreshed(ReplicaState state) {
    feed.refreshed(state);
  }

  @Override
  public void answered(long nanos) {
    node.metrics.answered(nanos);
    node.monitor.history().answered(nanos);
  }

  AutoCloseable onCommit(Runnable listener) {
    return onCommitQuickly(() -> executor.execute(listener));
  }

  AutoCloseable onCommitQuickly(Runnable listener) {
    commitListeners.add(listener);
    return () -> commitListeners.remove(listener);
  }
}
