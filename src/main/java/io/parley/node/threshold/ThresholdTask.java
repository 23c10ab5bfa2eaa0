package io.parley.node.threshold;

import io.parley.concurrent.SerialTask;
import io.parley.node.writer.Reports;
import io.parley.node.writer.Writes;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Checks the thresholds in the background. Thread-safe. */
public final class ThresholdTask {
  private static final System.Logger LOG = System.getLogger(ThresholdTask.class.getName());

  /** It pauses so many times as long as it has worked, which limits its share of a processor. */
  private static final int PAUSE_FACTOR = 20;

  private static final long MAX_PAUSE_SECONDS = 60;

  /**
   * The reachable node with the lowest id checks most often, so that copies of a notice are rare.
   */
  private static final long STANDBY_SECONDS = 10;

  private final Thresholds thresholds;
  private final Notifier notifier;
  private final SerialTask task;
  private final AtomicLong ticksLeft = new AtomicLong();

  public ThresholdTask(Thresholds.Parts parts, Executor executor) {
    this.thresholds = new Thresholds(parts);
    this.notifier = new Notifier(thresholds);
    // Readiness reports an unavailable store, and the notifier reports its own failures.
    this.task =
        new SerialTask(
            executor,
            this::run,
            e -> LOG.log(System.Logger.Level.DEBUG, "The thresholds will be read again", e));
  }

  public Thresholds thresholds() {
    return thresholds;
  }

  public Notifier notifier() {
    return notifier;
  }

  private void run() {
    // A tick during the last run has asked for this one.
    if (ticksLeft.get() > 0) {
      return;
    }
    long start = System.nanoTime();
    notifier.advance();
    long pause = TimeUnit.NANOSECONDS.toSeconds(PAUSE_FACTOR * (System.nanoTime() - start));
    Writes writer = thresholds.parts.writer();
    boolean leads =
        new Reports(writer.status(), () -> 1).rank(writer.state().current().node()) == 0;
    ticksLeft.set(Math.min(pause, MAX_PAUSE_SECONDS) + (leads ? 1 : STANDBY_SECONDS));
  }

  /** Call it once a second; never waits. */
  public void tick() {
    if (ticksLeft.decrementAndGet() <= 0) {
      task.ask();
    }
  }

  public void stop(Duration deadline) {
    task.stop(deadline);
  }
}
