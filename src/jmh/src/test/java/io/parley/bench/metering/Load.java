package io.parley.bench.metering;

import io.parley.bench.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Sends all events to a target, and records when they were acknowledged and counted. */
final class Load {
  static final int CONNECTIONS = 2;
  static final int MILLION = 1_000_000;

  /** Asking a view costs the node time, so it is asked seldom until the last batch is in. */
  private static final double SAMPLE_SECONDS = 2;

  private final UsageEvents events;
  private final Target target;
  private final long countedBefore;
  private final AtomicInteger next = new AtomicInteger();
  private final AtomicLong sent = new AtomicLong();

  /** The second at which each number of events was first seen. */
  private final NavigableMap<Long, Double> acknowledged = new TreeMap<>(Map.of(0L, 0.0));

  private final NavigableMap<Long, Double> counted = new TreeMap<>(Map.of(0L, 0.0));

  private Load(UsageEvents events, Target target) throws Exception {
    this.countedBefore = target.counted();
    this.events = events;
    this.target = target;
  }

  /**
   * Returns when the target has counted all events.
   *
   * @param atMillion is called once the first million is counted, if the run {@link #isLong}
   */
  static Load run(UsageEvents events, Target target, Callable<?> atMillion) throws Exception {
    Load load = new Load(events, target);
    ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
    try {
      long start = System.nanoTime();
      List<Future<?>> senders = new ArrayList<>();
      for (int i = 0; i < CONNECTIONS; i++) {
        int connection = i;
        senders.add(threads.submit(() -> load.send(connection)));
      }
      load.watch(start, senders, atMillion);
      return load;
    } finally {
      threads.shutdownNow();
    }
  }

  private int send(int connection) throws Exception {
    for (int batch; (batch = next.getAndIncrement()) < events.batches(); ) {
      target.send(connection, events.batch(batch));
      sent.addAndGet(UsageEvents.BATCH);
    }
    return connection;
  }

  private void watch(long start, List<Future<?>> senders, Callable<?> atMillion) throws Exception {
    Deadline deadline = new Deadline("all events", Duration.ofHours(6));
    double sampled = 0;
    while (counted.lastKey() < events.count()) {
      deadline.pause(Duration.ofMillis(acknowledged.lastKey() < events.count() ? 20 : 100));
      for (Future<?> sender : senders) {
        if (sender.isDone()) {
          sender.get();
        }
      }
      acknowledged.putIfAbsent(sent.get(), secondsSince(start));
      if (acknowledged.lastKey() == events.count()
          || (isLong() && secondsSince(start) - sampled >= SAMPLE_SECONDS)) {
        boolean first = counted.lastKey() < MILLION;
        long count = target.counted() - countedBefore;
        sampled = secondsSince(start);
        counted.putIfAbsent(count, sampled);
        if (isLong() && first && count >= MILLION) {
          atMillion.call();
        }
      }
    }
  }

  /** Whether its first and its last million are different events. */
  boolean isLong() {
    return events.count() >= 2 * MILLION;
  }

  /** Events a second, until all were counted. */
  double rate() {
    return events.count() / secondsAt(counted, events.count());
  }

  /** Events a second, until all were acknowledged. */
  double acknowledgedRate() {
    return events.count() / secondsAt(acknowledged, events.count());
  }

  /** The slower rate counts, because a view that lags has the machine to itself in the end. */
  double rateOfMillion(long from) {
    return MILLION
        / Math.max(
            secondsAt(acknowledged, from + MILLION) - secondsAt(acknowledged, from),
            secondsAt(counted, from + MILLION) - secondsAt(counted, from));
  }

  private static double secondsAt(NavigableMap<Long, Double> samples, long count) {
    Map.Entry<Long, Double> before = Objects.requireNonNull(samples.floorEntry(count));
    Map.Entry<Long, Double> after = Objects.requireNonNull(samples.ceilingEntry(count));
    double share =
        (double) (count - before.getKey()) / Math.max(1, after.getKey() - before.getKey());
    return before.getValue() + share * (after.getValue() - before.getValue());
  }

  static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
