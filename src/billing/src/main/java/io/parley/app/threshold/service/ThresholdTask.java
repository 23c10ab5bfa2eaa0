package io.parley.app.threshold.service;

import io.parley.concurrent.SerialTask;
import io.parley.node.Component;
import io.parley.node.Metrics;
import io.parley.node.Platform;
import io.parley.node.erasure.ErasureStep;
import io.parley.node.writer.Reports;
import io.parley.node.writer.Writes;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Checks the thresholds in the background. Thread-safe. */
public final class ThresholdTask {
  private static final System.Logger LOG = System.getLogger(ThresholdTask.class.getName());

  /** The task pauses so many times as long as it has worked, to limit its share of a processor. */
  private static final int PAUSE_FACTOR = 20;

  private static final long MAX_PAUSE_SECONDS = 60;

  /**
   * The least pause of all nodes but the reachable one with the lowest id. That node checks most
   * often, so that two nodes rarely write the same notice.
   */
  private static final long STANDBY_SECONDS = 10;

  private final Thresholds thresholds;
  private final Notifier notifier;
  private final SerialTask task;

  /** The seconds until the next check. Each tick, once a second, counts it down. */
  private final AtomicLong ticksLeft = new AtomicLong();

  private ThresholdTask(Thresholds thresholds, Notifier notifier, Executor executor) {
    this.thresholds = thresholds;
    this.notifier = notifier;
    // Readiness reports an unavailable store, and the notifier reports its own failures.
    this.task =
        new SerialTask(
            executor,
            this::run,
            e -> LOG.log(System.Logger.Level.DEBUG, "The thresholds will be read again", e));
  }

  public static Component component(Thresholds thresholds, Notifier notifier, Platform node) {
    ThresholdTask task = new ThresholdTask(thresholds, notifier, node.executor());
    return new Component("thresholds")
        .metrics(all -> register(all, notifier))
        .tick(task::tick)
        .work(
            () -> {
              notifier.advance();
              return false;
            })
        .erasure(
            ErasureStep.then(
                ErasureStep.Stage.LOG,
                "thresholds",
                "The node is removing an erased key's thresholds and notices.",
                one -> thresholds.erase(one, node.stable().get())))
        .warnings("threshold-problem", () -> notifier.status().warnings())
        .stop(task.task::stop);
  }

  private void run() {
    // A tick during the last run may have queued this one, although the pause has just begun.
    if (ticksLeft.get() > 0) {
      return;
    }
    long start = System.nanoTime();
    notifier.advance();
    long pause = TimeUnit.NANOSECONDS.toSeconds(PAUSE_FACTOR * (System.nanoTime() - start));
    Writes writer = thresholds.parts.writer();
    // The assumed number of nodes, 1, has no effect on the rank.
    boolean leads =
        new Reports(writer.status(), () -> 1).rank(writer.state().current().node()) == 0;
    ticksLeft.set(Math.min(pause, MAX_PAUSE_SECONDS) + (leads ? 1 : STANDBY_SECONDS));
  }

  private void tick() {
    if (ticksLeft.decrementAndGet() <= 0) {
      task.ask();
    }
  }

  private static void register(Metrics metrics, Notifier notifier) {
    metrics.gauge(
        "parley.thresholds",
        "Thresholds of all views",
        notifier::status,
        Notifier.Status::thresholds);
    metrics.gauge(
        "parley.thresholds.unchecked",
        "Thresholds that do not fit their views, or whose checks keep failing",
        notifier::status,
        Notifier.Status::unchecked);
    metrics.count(
        "parley.threshold.checks",
        "Comparisons of a period's totals with its thresholds",
        () -> notifier,
        Notifier::checks);
    metrics.count(
        "parley.threshold.notices",
        "Notices that this node has appended",
        () -> notifier,
        Notifier::written);
  }
}
