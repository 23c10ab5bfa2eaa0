package io.parley.bench.metering;

import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Calls a node up to five times a second, and records each call's time. It never retries. */
final class Probe implements AutoCloseable {
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Queue<Double> millis = new ConcurrentLinkedQueue<>();
  final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

  Probe(Callable<?> call) {
    var _ = thread.scheduleWithFixedDelay(() -> time(call), 0, 200, TimeUnit.MILLISECONDS);
  }

  private void time(Callable<?> call) {
    long start = System.nanoTime();
    try {
      call.call();
    } catch (Exception | AssertionError e) {
      failures.add(e);
    }
    millis.add(1000 * Load.secondsSince(start));
  }

  /** The quantile of the calls' times, in milliseconds. */
  double quantile(double share) {
    return millis.stream()
        .sorted()
        .skip((long) (share * Math.max(0, millis.size() - 1)))
        .findFirst()
        .orElse(0.0);
  }

  String summary() {
    return "%d of %d failed, median %.0f ms, slowest %.0f ms"
        .formatted(failures.size(), millis.size(), quantile(0.5), quantile(1));
  }

  /** Waits for the last call, which may be the slowest. */
  @Override
  public void close() {
    CompletableFuture.runAsync(thread::shutdown, thread).join();
  }
}
