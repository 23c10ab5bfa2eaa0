package io.parley.bench;

import io.parley.client.Codec;
import io.parley.client.EventLog;
import io.parley.client.Parley;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Measures an application's append rate through {@link Parley}. {@code src/jmh/client.sh} runs it
 * from its source, with the client's jar alone.
 */
public final class ClientAppends {
  private static final int[] CALLERS = {1, 16, 64, 256};

  private static final String PAYLOAD = "x".repeat(200);

  private ClientAppends() {}

  /**
   * Prints a table.
   *
   * @param args seconds of warming, seconds of each measurement, and the addresses of the nodes;
   *     the password of {@code admin} is read from the standard input
   */
  public static void main(String[] args) throws Exception {
    String password = new String(System.in.readAllBytes(), StandardCharsets.UTF_8).strip();
    List<URI> nodes = Arrays.stream(args).skip(2).map(URI::create).toList();
    try (Parley parley =
        Parley.at(nodes.get(0), nodes.stream().skip(1).toArray(URI[]::new))
            .login("admin", password)
            .connect()) {
      EventLog log = parley.log();
      run(log, CALLERS[CALLERS.length - 1], Long.parseLong(args[0]));
      System.out.println("| Callers | Appends/s | Median | 99th percentile |");
      System.out.println("| ---: | ---: | ---: | ---: |");
      long seconds = Long.parseLong(args[1]);
      for (int callers : CALLERS) {
        long[] times = run(log, callers, seconds);
        System.out.printf(
            "| %d | %,d | %.1f ms | %.1f ms |%n",
            callers,
            times.length / seconds,
            times[times.length / 2] / 1e6,
            times[(int) (times.length * 0.99)] / 1e6);
      }
    }
  }

  /** Returns the latencies in nanoseconds, in ascending order. */
  private static long[] run(EventLog log, int callers, long seconds)
      throws InterruptedException, ExecutionException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    Callable<long[]> caller =
        () -> {
          LongStream.Builder times = LongStream.builder();
          for (long now = System.nanoTime(); now - end < 0; ) {
            log.append(PAYLOAD, Codec.text());
            long answered = System.nanoTime();
            times.add(answered - now);
            now = answered;
          }
          return times.build().toArray();
        };
    ExecutorService threads = Executors.newFixedThreadPool(callers);
    try {
      List<Future<long[]>> all = new ArrayList<>();
      for (int i = 0; i < callers; i++) {
        all.add(threads.submit(caller));
      }
      LongStream.Builder times = LongStream.builder();
      for (Future<long[]> one : all) {
        Arrays.stream(one.get()).forEach(times);
      }
      return times.build().sorted().toArray();
    } finally {
      threads.shutdown();
    }
  }
}
