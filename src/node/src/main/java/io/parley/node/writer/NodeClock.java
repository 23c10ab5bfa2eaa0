package io.parley.node.writer;

import io.parley.gossip.ClockReading;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * This node's clocks and the time that it uses. That is its own time, unless most live nodes agree
 * on a different one. Thread-safe.
 */
public final class NodeClock {
  /** The last microsecond that RFC 3339 can write: years have four digits. */
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999Z");

  private static final long DAY = TimeUnit.DAYS.toMicros(1);

  /** A pause of up to this length is an ordinary restart, and counts at once. */
  private static final long RESTART = TimeUnit.MINUTES.toMicros(5);

  /**
   * The lowest {@link NodeClock#base} of the current day and of the previous day. These are periods
   * of elapsed time, not calendar days. Together they always cover at least the last 24 hours.
   *
   * @param since when the current day began, in elapsed microseconds
   */
  private record Earliest(long since, long today, long yesterday) {
    Earliest with(long elapsed, long base) {
      return elapsed - since >= DAY
          ? new Earliest(elapsed, base, today)
          : base >= today ? this : new Earliest(since, base, yesterday);
    }

    long base() {
      return Math.min(today, yesterday);
    }
  }

  /**
   * What the next process needs to continue {@link #surelyPassed}, in microseconds.
   *
   * @param time the node's time when this was taken
   * @param age how much of the current day of {@link Earliest} had elapsed
   * @param todayLag how far that day's earliest clock setting was behind the time
   * @param yesterdayLag the same for the previous day
   */
  public record Memory(long time, long age, long todayLag, long yesterdayLag) {
    /** Of a clock that has not jumped lately. */
    public static Memory at(long time) {
      return new Memory(time, 0, 0, 0);
    }
  }

  private final LongSupplier wall;
  private final LongSupplier elapsed;

  /** The time that this node uses, minus the elapsed time. */
  private volatile long base;

  private volatile Earliest earliest;

  /**
   * The base that an earlier process was sure of. Until the current day ends, a clock that is
   * behind it adds no doubt.
   */
  private long floor = Long.MIN_VALUE;

  /**
   * @param wall microseconds since the epoch
   * @param elapsed microseconds; only goes forward
   */
  public NodeClock(LongSupplier wall, LongSupplier elapsed) {
    this.wall = wall;
    this.elapsed = elapsed;
    this.base = wall.getAsLong() - elapsed.getAsLong();
    this.earliest = new Earliest(elapsed.getAsLong(), base, base);
  }

  /** The clocks of this process. */
  public static NodeClock system() {
    return new NodeClock(
        () -> micros(Instant.now()), () -> TimeUnit.NANOSECONDS.toMicros(System.nanoTime()));
  }

  /** Converts to microseconds. Any real clock's time fits in a long. */
  static long micros(Instant instant) {
    return Math.addExact(
        Math.multiplyExact(instant.getEpochSecond(), 1_000_000L), instant.getNano() / 1_000);
  }

  /** Both clocks now. */
  public ClockReading read() {
    return new ClockReading(wall.getAsLong(), elapsed.getAsLong());
  }

  /** Microseconds that have passed since some moment of this process. */
  public long elapsed() {
    return elapsed.getAsLong();
  }

  /** The time that this node goes by, microseconds since the epoch. */
  public long time() {
    return base + elapsed.getAsLong();
  }

  /**
   * The current time by the earliest clock setting that this node used in the last day. Anything a
   * day old by this time really is that old, even if the clock was wrong for a while. For example,
   * if the clock jumps a year ahead, this time ignores the jump for at least a day. A clock that is
   * corrected within that day thus makes nothing look old. The same holds for a jump between two
   * processes; see {@link #resume}.
   */
  public long surelyPassed() {
    return Math.min(base, earliest.base()) + elapsed.getAsLong();
  }

  /** What {@link #resume} takes. */
  public synchronized Memory memory() {
    long now = elapsed.getAsLong();
    return new Memory(
        base + now, now - earliest.since(), base - earliest.today(), base - earliest.yesterday());
  }

  /**
   * Continues {@link #surelyPassed} from an earlier process. A node cannot tell downtime from a
   * clock that is ahead, so downtime counts only once the node has run for a day. That day may span
   * several processes: further restarts neither end the doubt, nor prolong it for ever.
   */
  public synchronized void resume(Memory memory) {
    long now = elapsed.getAsLong();
    long pause = base + now - memory.time();
    long then = pause >= 0 && pause <= RESTART ? base : base - pause;
    boolean wasSure =
        Math.max(Math.abs(memory.todayLag()), Math.abs(memory.yesterdayLag())) <= RESTART;
    earliest =
        wasSure
            ? new Earliest(now, Math.max(base, then), then)
            : new Earliest(
                now - memory.age(), then - memory.todayLag(), then - memory.yesterdayLag());
    floor = earliest.base();
  }

  /** The same as {@link #time}, to the microsecond. */
  public Instant instant() {
    return Instant.EPOCH.plus(time(), ChronoUnit.MICROS);
  }

  /**
   * Sets the time that this node uses from now on. The writer calls it in each commit and gossip
   * round. Between two calls, {@link #time} advances with the monotonic clock, so a jump of the
   * wall clock has no effect until the next call.
   *
   * @param reading the clocks at the moment for which {@code time} was chosen
   * @param time microseconds since the epoch: the wall clock's time, or the one that most live
   *     nodes agree on
   */
  synchronized void goBy(ClockReading reading, long time) {
    base = time - reading.elapsed();
    if (reading.elapsed() - earliest.since() >= DAY) {
      floor = Long.MIN_VALUE;
    }
    earliest = earliest.with(reading.elapsed(), Math.max(base, floor));
  }

  /** Says why a time cannot be used as a timestamp; empty if it can. */
  public static Optional<String> fault(long time) {
    return time >= 0 && time <= micros(LAST)
        ? Optional.empty()
        : Optional.of(
            "clock: this node's says "
                + Instant.EPOCH.plus(time, ChronoUnit.MICROS)
                + ", want "
                + Instant.EPOCH
                + " to "
                + LAST);
  }
}
