package io.parley.timer;

import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A bean's interval timer, with a check that it still fires. Each firing is a <b>beat</b>. Server
 * timers follow the wall clock. If the clock is set back, they stall for that long.
 *
 * <p>Only one thread may call {@link #look}, and it must hold no lock. A server that cancels a
 * timer waits for the running beat. The other methods are thread-safe and never block.
 */
final class IntervalTimer {
  private static final System.Logger LOG = System.getLogger(IntervalTimer.class.getName());

  /** A busy machine delays a beat by this much now and then. */
  private static final Duration GRACE = Duration.ofMillis(100);

  private final LongSupplier nanos;
  private volatile @Nullable Duration interval;
  private volatile long lastBeat;

  /** Whether the timer was set again for an overdue beat, and has not fired since. */
  private volatile boolean revived;

  private @Nullable Duration scheduledInterval;

  IntervalTimer() {
    this(System::nanoTime);
  }

  /**
   * @param nanos a clock that only goes forward
   */
  IntervalTimer(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Sets the interval, which takes effect at the next {@link #look}. */
  void every(Duration newInterval) {
    interval = newInterval;
  }

  /** Records a beat. */
  void beat() {
    lastBeat = nanos.getAsLong();
    revived = false;
  }

  /**
   * Sets the server's timer if the interval has changed or a beat is overdue. Returns whether a
   * beat was overdue, which the caller must then make up for.
   *
   * <p>A beat is overdue after the interval and {@link #GRACE}. If setting the timer again has not
   * helped, the clock keeps jumping, or shows a time at which no timer can be set. The grace is
   * then left out, so that these calls supply the beats at the right pace.
   */
  boolean look(TimerService timers) {
    Duration wanted = interval;
    if (wanted == null) {
      return false;
    }
    long now = nanos.getAsLong();
    boolean changed = !wanted.equals(scheduledInterval);
    Duration grace = revived ? Duration.ZERO : GRACE;
    if (!changed && now - lastBeat <= wanted.plus(grace).toNanos()) {
      return false;
    }
    lastBeat = now;
    revived = !changed;
    scheduledInterval = wanted;
    timers.getTimers().forEach(Timer::cancel);
    try {
      timers.createIntervalTimer(
          wanted.toMillis(), wanted.toMillis(), new TimerConfig(null, false));
    } catch (RuntimeException e) {
      // A server sets no timer before 1970. The calls to look() then supply all beats.
      LOG.log(System.Logger.Level.DEBUG, "The server could not create a timer", e);
    }
    return !changed;
  }
}
