package io.parley.bench;

import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Measures the latency of small writes, with and without concurrent large ones. {@code
 * src/jmh/mixed.sh} runs it from its source, so it uses nothing but Java.
 */
public final class MixedWrites {
  private static final Duration DEADLINE = Duration.ofMinutes(2);

  /** The pause before retrying a refused write. */
  private static final Executor PAUSE = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

  private static final Clients SMALL =
      new Clients("450 clients with 200 B", 450, "text/plain", "x".repeat(200));

  /** As many entries as one append may have. */
  private static final Clients MANY_LINES =
      new Clients("50 with 10,000 lines of 180 B", 50, "application/x-ndjson", lines(10_000, 180));

  /** Entries close to the size limit. */
  private static final Clients LONG_LINES =
      new Clients("50 with 9 lines of 200 kB", 50, "application/x-ndjson", lines(9, 200_000));

  private final ExecutorService threads = Executors.newFixedThreadPool(2);
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(threads).build();
  private final String authorization;
  private final URI log;
  private final ProcessHandle node;

  private MixedWrites(String password, String node, long process) {
    this.authorization =
        "Basic "
            + Base64.getEncoder()
                .encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8));
    this.log = URI.create(node + "/parley/api/v1/log/entries");
    this.node = ProcessHandle.of(process).orElseThrow();
  }

  /** Each client writes, waits for the answer, and writes again. */
  private record Clients(String name, int count, String mediaType, String body) {}

  private static String lines(int count, int bytes) {
    return ('"' + "x".repeat(bytes - 3) + "\"\n").repeat(count);
  }

  /**
   * Prints a table.
   *
   * @param args the address of the node, its process, and the seconds that each measurement takes;
   *     the password of {@code admin} is read from the standard input
   */
  public static void main(String[] args) throws Exception {
    String password = new String(System.in.readAllBytes(), StandardCharsets.UTF_8).strip();
    MixedWrites measurement = new MixedWrites(password, args[0], Long.parseLong(args[1]));
    Duration duration = Duration.ofSeconds(Long.parseLong(args[2]));
    System.out.println(
        "| | Writes | Median | 99th percentile | Answers | Processors |\n"
            + "| --- | ---: | ---: | ---: | --- | --- |");
    for (String round : new String[] {"Warming: ", ""}) {
      measurement.run(round + "alone: ", duration, SMALL);
      measurement.run(round + "together: ", duration, SMALL, MANY_LINES);
      measurement.run(round + "together: ", duration, SMALL, LONG_LINES);
    }
    measurement.threads.shutdown();
  }

  private void run(String name, Duration duration, Clients... groups) throws InterruptedException {
    var system =
        (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    system.getCpuLoad();
    long begin = System.nanoTime();
    double nodeBefore = seconds(node);
    double ownBefore = seconds(ProcessHandle.current());
    Run[] runs = new Run[groups.length];
    for (int i = 0; i < groups.length; i++) {
      runs[i] = new Run(groups[i], begin, duration);
      runs[i].start();
    }
    for (Run run : runs) {
      run.running.await();
    }
    double all = (System.nanoTime() - begin) / 1e9 * system.getAvailableProcessors();
    double busy = system.getCpuLoad();
    double nodes = (seconds(node) - nodeBefore) / all;
    double own = (seconds(ProcessHandle.current()) - ownBefore) / all;
    for (Run run : runs) {
      System.out.printf(
          "| %s%s | %s | node %.0f %%, clients %.0f %%, others %.0f %% |%n",
          name, run.clients.name(), run, 100 * nodes, 100 * own, 100 * (busy - nodes - own));
    }
  }

  private static double seconds(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos() / 1e9;
  }

  /**
   * The writes of a group of clients. A write's latency includes all retries. Each client's first
   * write does not count, because it meets no load yet.
   */
  private final class Run {
    final Clients clients;
    final CountDownLatch running;
    private final HttpRequest request;
    private final long begin;
    private final long end;
    private final Queue<Long> nanos = new ConcurrentLinkedQueue<>();
    private final Map<String, Integer> answers = new ConcurrentSkipListMap<>();

    Run(Clients clients, long begin, Duration duration) {
      this.clients = clients;
      this.running = new CountDownLatch(clients.count());
      this.request =
          HttpRequest.newBuilder(log)
              .header("Authorization", authorization)
              .header("Content-Type", clients.mediaType())
              .timeout(DEADLINE)
              .POST(HttpRequest.BodyPublishers.ofString(clients.body()))
              .build();
      this.begin = begin;
      this.end = begin + duration.toNanos();
    }

    void start() {
      for (int i = 0; i < clients.count(); i++) {
        write(begin);
      }
    }

    private void write(long since) {
      var unused =
          http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
              .whenComplete((answer, failure) -> answered(since, answer, failure));
    }

    private void answered(long since, HttpResponse<Void> answer, Throwable failure) {
      long now = System.nanoTime();
      boolean accepted = failure == null && answer.statusCode() == 201;
      answers.merge(
          failure == null ? Integer.toString(answer.statusCode()) : "none", 1, Integer::sum);
      if (accepted && since != begin) {
        nanos.add(now - since);
      }
      if (now > end) {
        running.countDown();
      } else if (accepted) {
        write(now);
      } else {
        PAUSE.execute(() -> write(since));
      }
    }

    @Override
    public String toString() {
      long[] sorted = nanos.stream().mapToLong(Long::longValue).sorted().toArray();
      return sorted.length == 0
          ? "0 | | | " + answers
          : "%d | %.0f ms | %.0f ms | %s"
              .formatted(
                  sorted.length,
                  sorted[sorted.length / 2] / 1e6,
                  sorted[sorted.length * 99 / 100] / 1e6,
                  answers);
    }
  }
}
