package io.parley.embedded.internal;

import io.parley.node.RunningNode;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Drives a node's gossip rounds and its beats, as the EJB timers do at a server. */
final class NodeTimers {
  private static final System.Logger LOG = System.getLogger(NodeTimers.class.getName());

  private static final Duration BEAT = Duration.ofSeconds(1);

  /** A new node should not wait long to learn what its peers know about it. */
  private static final Duration JOINING = Duration.ofMillis(500);

  private final RunningNode node;
  private final ScheduledExecutorService timers;
  private volatile boolean stopped;

  NodeTimers(RunningNode node, ScheduledExecutorService timers) {
    this.node = node;
    this.timers = timers;
  }

  void start() {
    round();
    var _ = timers.scheduleWithFixedDelay(this::beat, 0, BEAT.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void round() {
    if (!stopped) {
      Duration interval =
          node.writer.status().writable() ? node.administration.interval() : JOINING;
      var _ = timers.schedule(this::round, interval.toNanos(), TimeUnit.NANOSECONDS);
      node.writer.roundDue();
    }
  }

  private synchronized void beat() {
    try {
      if (!stopped) {
        node.beat();
      }
    } catch (RuntimeException | Error e) {
      // An exception would end all beats.
      LOG.log(
          System.Logger.Level.WARNING,
          "The node's background work has failed, and will be tried again",
          e);
    }
  }

  /** Returns once no beat is running. */
  synchronized void stop() {
    stopped = true;
  }
}
