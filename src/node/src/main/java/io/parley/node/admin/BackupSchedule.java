package io.parley.node.admin;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Decides when the next backup may start. Thread-safe.
 *
 * <p>A scheduled backup is due one interval after the newest one, but not during the pause that
 * follows the node's start, a success or a failure. A backup that is needed at once ignores those
 * pauses, and waits only for a shorter <b>backoff</b> after a failure.
 */
final class BackupSchedule {
  /** Lets a node catch up first, and keeps a node that restarts in a loop from trying each time. */
  private static final Duration AFTER_START = Duration.ofMinutes(1);

  private static final Duration AFTER_FAILURE = Duration.ofMinutes(10);

  /** The shortest backoff. A tick is a second. */
  private static final int RETRY_TICKS = 5;

  private final Optional<Duration> interval;
  private final Supplier<Instant> clock;

  /** The ticks that are left of the backoff. */
  private final AtomicInteger backoff = new AtomicInteger();

  /** The end of the current pause. */
  private volatile Instant notBefore;

  BackupSchedule(Optional<Duration> interval, Supplier<Instant> clock) {
    this.interval = interval;
    this.clock = clock;
    this.notBefore = after(AFTER_START);
  }

  /** Returns when the next scheduled backup starts, or empty if no interval is set. */
  Optional<Instant> next(Supplier<Optional<Backup>> newest) {
    return interval.map(
        period ->
            newest
                .get()
                .map(one -> one.started().plus(period))
                .filter(notBefore::isBefore)
                .orElse(notBefore));
  }

  boolean isBackingOff() {
    return backoff.get() != 0;
  }

  /** Counts the backoff down by one tick. */
  void countDown() {
    backoff.updateAndGet(left -> Math.max(0, left - 1));
  }

  /** Ends a pause that is longer than any pause can be, which means that the clock was set back. */
  void followClock() {
    if (notBefore.isAfter(clock.get().plus(AFTER_FAILURE))) {
      notBefore = clock.get();
    }
  }

  /**
   * Pauses after a backup. The database wipes erased data only between backups, and if each took
   * longer than the interval, there would be no time for that.
   */
  void succeeded() {
    notBefore = after(AFTER_START);
  }

  /** Pauses after a failure. The attempt is empty if the failure came before a backup began. */
  void failed(Optional<Backup> attempt) {
    notBefore = after(AFTER_FAILURE);
    // The backoff is four times the failed attempt's duration, up to ten minutes, so that a long
    // backup that keeps failing leaves the node most of its time. The duration is negative if the
    // clock was set back.
    long took =
        attempt.map(one -> ChronoUnit.SECONDS.between(one.started(), clock.get())).orElse(0L);
    backoff.set((int) Math.min(AFTER_FAILURE.toSeconds(), RETRY_TICKS + 4 * Math.abs(took)));
  }

  /** Sets the shortest backoff. */
  void retrySoon() {
    backoff.set(RETRY_TICKS);
  }

  /** Returns the end of a pause that begins now. No pause is longer than the interval. */
  private Instant after(Duration pause) {
    return clock.get().plus(interval.filter(period -> period.compareTo(pause) < 0).orElse(pause));
  }
}
