package io.parley.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Measures how long a write takes to show on a second node, before and after a third one is killed.
 * {@code src/jmh/kill.sh} runs it from its source, so it uses nothing but Java.
 */
public final class AfterKill {
  private static final int SECONDS = 15;
  private static final Duration DEADLINE = Duration.ofMinutes(1);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String authorization;
  private final URI writer;
  private final URI reader;
  private long number;

  private AfterKill(String password, String writer, String reader) {
    this.authorization =
        "Basic "
            + Base64.getEncoder()
                .encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8));
    this.writer = URI.create(writer + "/parley/api/v1/registers/after-kill");
    this.reader = URI.create(reader + "/parley/api/v1/registers/after-kill");
  }

  /**
   * Prints the median and the longest time of each second.
   *
   * @param args the address of the node that is written to, that of the one that is read, and the
   *     process to kill; the password of {@code admin} is read from the standard input
   */
  public static void main(String[] args) throws Exception {
    String password = new String(System.in.readAllBytes(), StandardCharsets.UTF_8).strip();
    AfterKill measurement = new AfterKill(password, args[0], args[1]);
    for (int i = 0; i < SECONDS; i++) {
      measurement.second();
    }
    System.out.println("| | Writes | Median | Longest |\n| --- | ---: | ---: | ---: |");
    for (int i = -3; i < SECONDS; i++) {
      if (i == 0) {
        ProcessHandle.of(Long.parseLong(args[2])).orElseThrow().destroyForcibly();
      }
      long[] times = measurement.second();
      System.out.printf(
          "| Second %d after the kill | %d | %.1f ms | %.1f ms |%n",
          i, times.length, times[times.length / 2] / 1e6, times[times.length - 1] / 1e6);
    }
  }

  /** Returns the sorted latencies of one second, in nanoseconds. */
  private long[] second() throws IOException, InterruptedException {
    LongStream.Builder times = LongStream.builder();
    long begin = System.nanoTime();
    for (long now = begin; now - begin < TimeUnit.SECONDS.toNanos(1); ) {
      long before = now;
      boolean seen;
      String value = Long.toString(number++);
      HttpRequest.Builder put =
          HttpRequest.newBuilder(writer).PUT(HttpRequest.BodyPublishers.ofString(value));
      send(put.header("Content-Type", "text/plain"));
      do {
        if (now - before > DEADLINE.toNanos()) {
          throw new IOException(reader + " does not show " + value + " after " + DEADLINE);
        }
        String shown = send(HttpRequest.newBuilder(reader));
        now = System.nanoTime();
        seen = shown.equals(value);
      } while (!seen);
      times.add(now - before);
    }
    long[] all = times.build().toArray();
    Arrays.sort(all);
    return all;
  }

  private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> answer =
        http.send(
            request.header("Authorization", authorization).timeout(DEADLINE).build(),
            HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() >= 400 && answer.statusCode() != 404) {
      throw new IOException(answer + ": " + answer.body());
    }
    return answer.body();
  }
}
