package io.parley.node.monitor;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Figures of the last hour, kept only in memory and in constant space. Thread-safe. */
public final class History {
  /** The time that one sample covers; a sample may run slightly longer. */
  public static final Duration STEP = Duration.ofSeconds(5);

  /** Samples of an hour. */
  static final int KEPT = 720;

  private static final long STEP_MICROS = TimeUnit.MICROSECONDS.convert(STEP);
  private static final double MICROS_PER_SECOND = 1e6;
  private static final double MICROS_PER_MILLI = 1e3;

  /** Longer durations are capped at this value. */
  private static final long MAX_MICROS = TimeUnit.HOURS.toMicros(1);

  /** The significant decimal digits that the histograms keep. */
  private static final int DIGITS = 2;

  /**
   * Figures of one step.
   *
   * @param number from 1, without gaps
   * @param time when the step ended, in microseconds since the epoch
   * @param figures omits figures that had no data in this step
   * @param refused messages refused per second, for the reasons that occurred
   */
  public record Sample(
      long number, long time, Map<Figure, Double> figures, Map<String, Double> refused) {}

  private final Recorder answered = new Recorder(MAX_MICROS, DIGITS);
  private final Recorder committed = new Recorder(MAX_MICROS, DIGITS);
  private final Recorder converged = new Recorder(MAX_MICROS, DIGITS);
  private final LongAdder written = new LongAdder();
  private final Deque<Sample> samples = new ArrayDeque<>();
  private Traffic before = new Traffic(0, 0, 0, 0, Map.of());
  private long since;
  private long number;
  private long writes;

  /**
   * Begins with an empty step.
   *
   * @param elapsed as for {@link #look}
   */
  History(long elapsed) {
    since = elapsed;
  }

  /** Records the latency of a local write. */
  public void answered(long nanos) {
    answered.recordValue(micros(nanos));
  }

  /** Records a commit's duration and its number of local writes. */
  public void committed(long localWrites, long nanos) {
    written.add(localWrites);
    committed.recordValue(micros(nanos));
  }

  /** Records the delay from an entry's timestamp at another node to its commit here. */
  public void converged(long micros) {
    converged.recordValue(Math.min(Math.max(0, micros), MAX_MICROS));
  }

  private static long micros(long nanos) {
    return Math.min(TimeUnit.NANOSECONDS.toMicros(nanos), MAX_MICROS);
  }

  /**
   * Ends the step if it is long enough.
   *
   * @param elapsed monotonic time in microseconds
   * @param time microseconds since the epoch
   */
  synchronized void look(long elapsed, long time, Traffic traffic) {
    if (elapsed - since < STEP_MICROS) {
      return;
    }
    double seconds = (elapsed - since) / MICROS_PER_SECOND;
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    Histogram answers = answered.getIntervalHistogram();
    double rate = written.sumThenReset() / seconds;
    figures.put(Figure.WRITES, rate);
    writes = Math.round(rate);
    times(figures, answers, Figure.ANSWER_MEDIAN, Figure.ANSWER_P99);
    times(figures, committed.getIntervalHistogram(), Figure.COMMIT_MEDIAN, Figure.COMMIT_P99);
    times(
        figures,
        converged.getIntervalHistogram(),
        Figure.CONVERGENCE_MEDIAN,
        Figure.CONVERGENCE_P99);
    figures.put(Figure.SENT, (traffic.sent() - before.sent()) / seconds);
    figures.put(Figure.SENT_BYTES, (traffic.sentBytes() - before.sentBytes()) / seconds);
    figures.put(Figure.RECEIVED, (traffic.received() - before.received()) / seconds);
    figures.put(
        Figure.RECEIVED_BYTES, (traffic.receivedBytes() - before.receivedBytes()) / seconds);
    Map<String, Double> refused = traffic.refusedSince(before, seconds);
    figures.put(Figure.REFUSED, refused.values().stream().mapToDouble(one -> one).sum());
    before = traffic;
    since = elapsed;
    if (samples.size() == KEPT) {
      samples.removeFirst();
    }
    samples.add(new Sample(++number, time, Map.copyOf(figures), refused));
  }

  private static void times(
      Map<Figure, Double> figures, Histogram times, Figure median, Figure percentile) {
    if (times.getTotalCount() > 0) {
      figures.put(median, times.getValueAtPercentile(50) / MICROS_PER_MILLI);
      figures.put(percentile, times.getValueAtPercentile(99) / MICROS_PER_MILLI);
    }
  }

  /** Local writes per second in the last step; 0 until the first step ends. */
  synchronized long writes() {
    return writes;
  }

  /**
   * Samples with a number above {@code after}, oldest first. Returns all samples if that number has
   * not been reached, because the caller then got it before this node restarted.
   */
  public synchronized List<Sample> after(long after) {
    return after > number
        ? List.copyOf(samples)
        : samples.stream().filter(sample -> sample.number() > after).toList();
  }
}
