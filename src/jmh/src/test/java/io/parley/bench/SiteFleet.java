package io.parley.bench;

import io.parley.app.site.Secret;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** Simulated sites that share one thread. Their ticks are spread evenly over each second. */
final class SiteFleet implements AutoCloseable {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
  private final List<SimulatedSite> sites = new ArrayList<>();
  private final Recorder lags = new Recorder(3);
  private final AtomicInteger failures = new AtomicInteger();
  private final int port;
  private volatile String lastFailure = "none";
  private volatile boolean selling;
  private @Nullable SiteCalls calls;

  SiteFleet(int port, List<Secret> tokens) {
    this.port = port;
    SimulatedSite.Shared shared = new SimulatedSite.Shared(loop, lags::recordValue, this::failed);
    tokens.forEach(token -> sites.add(new SimulatedSite(shared, token, sites.size())));
    for (int i = 0; i < sites.size(); i++) {
      SimulatedSite site = sites.get(i);
      Future<?> _ =
          loop.scheduleAtFixedRate(
              () -> tick(site), SECOND * i / sites.size(), SECOND, TimeUnit.NANOSECONDS);
    }
  }

  private void tick(SimulatedSite site) {
    try {
      if (selling) {
        site.sell();
      }
      site.step();
    } catch (RuntimeException e) {
      // The executor would end this site's ticks without a word.
      failed(e);
    }
  }

  private void failed(Throwable failure) {
    failures.incrementAndGet();
    lastFailure = failure.toString();
  }

  /** Connects one site after the other, over this time. */
  void connect(Duration spread) {
    SiteCalls fresh = new SiteCalls(port, 2 * sites.size());
    calls = fresh;
    for (int i = 0; i < sites.size(); i++) {
      SimulatedSite site = sites.get(i);
      Future<?> _ =
          loop.schedule(
              () -> site.connect(fresh), spread.toNanos() * i / sites.size(), TimeUnit.NANOSECONDS);
    }
  }

  /** Cuts all connections. */
  void disconnect() {
    each(SimulatedSite::disconnect);
    if (calls != null) {
      calls.close();
      calls = null;
    }
  }

  /** Whether each site appends an entry a second. */
  void selling(boolean on) {
    selling = on;
  }

  /** Each site appends this many entries at once. */
  void sell(int count) {
    for (int i = 0; i < count; i++) {
      each(SimulatedSite::sell);
    }
  }

  /** The entries that headquarters has not confirmed. */
  int waiting() {
    return sum(SimulatedSite::waiting);
  }

  int reported(long time) {
    return sum(site -> site.hasReported(time) ? 1 : 0);
  }

  int polls() {
    return sum(site -> site.isPolling() ? 1 : 0);
  }

  /** By stream, how many entries were appended. */
  Map<String, Integer> sold() {
    Map<String, Integer> sold = new LinkedHashMap<>();
    each(site -> sold.put(SimulatedSite.stream(site.name()), site.sold()));
    return sold;
  }

  /** The lags, in microseconds, of the entries that were confirmed since the last call. */
  Histogram takeLags() {
    return lags.getIntervalHistogram();
  }

  /** How many requests have failed, and why the last one did. */
  String failures() {
    int count = failures.get();
    return count == 0 ? "0" : count + "; the last: " + lastFailure.replaceAll("[\\s|]+", " ");
  }

  private int sum(ToIntFunction<SimulatedSite> count) {
    return inLoop(() -> sites.stream().mapToInt(count).sum());
  }

  private void each(Consumer<SimulatedSite> action) {
    CompletableFuture.runAsync(() -> sites.forEach(action), loop).join();
  }

  private <T> T inLoop(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, loop).join();
  }

  @Override
  public void close() {
    disconnect();
    loop.shutdownNow();
  }
}
