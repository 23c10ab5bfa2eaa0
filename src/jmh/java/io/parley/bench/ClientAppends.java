package io.parley.bench;

import io.parley.client.Codec;
import io.parley.client.EventLog;
import io.parley.client.Parley;
import io.parley.client.ReplicationLevel;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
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
  private static final String LENGTH = "Content-Length: ";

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
      EventLog safe = log.withLevel(ReplicationLevel.MAJORITY);
      Callable<?> append = () -> log.append(PAYLOAD, Codec.text());
      int most = CALLERS[CALLERS.length - 1];
      long warming = Long.parseLong(args[0]);
      long seconds = Long.parseLong(args[1]);
      // Many callers share so few requests that the code for a request would stay cold.
      inFlight(log, most, warming / 2);
      run(append, 1, warming - warming / 2);
      System.out.println("| Through | Callers | Appends/s | Median | 99th percentile |");
      System.out.println("| --- | ---: | ---: | ---: | ---: |");
      try (Socket socket = new Socket(nodes.get(0).getHost(), nodes.get(0).getPort())) {
        Callable<?> plain = plainAppend(socket, nodes.get(0), password);
        run(plain, 1, seconds);
        print("Plain HTTP, no key", plain, 1, seconds);
      }
      for (int callers : CALLERS) {
        print("Client", append, callers, seconds);
      }
      print("Client, asynchronous", most, seconds, inFlight(log, most, seconds));
      for (int callers : new int[] {1, most}) {
        print("Client, majority", () -> safe.append(PAYLOAD, Codec.text()), callers, seconds);
      }
    }
  }

  private static void print(String name, Callable<?> append, int callers, long seconds)
      throws InterruptedException, ExecutionException {
    print(name, callers, seconds, run(append, callers, seconds));
  }

  private static void print(String name, int callers, long seconds, long[] times) {
    System.out.printf(
        "| %s | %d | %,d | %.1f ms | %.1f ms |%n",
        name,
        callers,
        times.length / seconds,
        times[times.length / 2] / 1e6,
        times[(int) (times.length * 0.99)] / 1e6);
  }

  /** An append on a bare socket, which costs the caller next to nothing. */
  private static Callable<?> plainAppend(Socket socket, URI node, String password)
      throws IOException {
    String login =
        Base64.getEncoder().encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8));
    byte[] request =
        String.join(
                "\r\n",
                "POST /parley/api/v1/log/entries HTTP/1.1",
                "Host: " + node.getAuthority(),
                "Authorization: Basic " + login,
                "Content-Type: text/plain",
                LENGTH + PAYLOAD.length(),
                "",
                PAYLOAD)
            .getBytes(StandardCharsets.UTF_8);
    BufferedReader in =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    return () -> {
      socket.getOutputStream().write(request);
      String status = in.readLine();
      if (status == null || !status.startsWith("HTTP/1.1 201")) {
        throw new IOException("status: got " + status + ", want 201");
      }
      long length = 0;
      for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
        if (line.startsWith(LENGTH)) {
          length = Long.parseLong(line.substring(LENGTH.length()));
        }
      }
      return in.skip(length);
    };
  }

  /** As {@link #run}, with one thread that keeps this many appends in flight. */
  private static long[] inFlight(EventLog log, int count, long seconds)
      throws InterruptedException, ExecutionException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    Queue<CompletableFuture<Long>> open = new ArrayDeque<>();
    LongStream.Builder times = LongStream.builder();
    while (System.nanoTime() - end < 0) {
      long begun = System.nanoTime();
      open.add(log.appendAsync(PAYLOAD, Codec.text()).thenApply(done -> System.nanoTime() - begun));
      if (open.size() == count) {
        times.add(open.remove().get());
      }
    }
    for (CompletableFuture<Long> last : open) {
      last.get();
    }
    return times.build().sorted().toArray();
  }

  /** Returns the latencies in nanoseconds, in ascending order. */
  private static long[] run(Callable<?> append, int callers, long seconds)
      throws InterruptedException, ExecutionException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    Callable<long[]> caller =
        () -> {
          LongStream.Builder times = LongStream.builder();
          for (long now = System.nanoTime(); now - end < 0; ) {
            append.call();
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
