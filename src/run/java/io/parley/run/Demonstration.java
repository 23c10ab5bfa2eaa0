package io.parley.run;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;

/**
 * A small shop that writes a little to all nodes, so that there is something to see: orders,
 * visits, the largest order so far, and an offer that changes. A node that does not answer is
 * skipped.
 */
final class Demonstration implements Runnable {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final int OFFER_EVERY = 40;
  private static final List<String> GOODS =
      List.of("apples", "bread", "cheese", "coffee", "honey", "olives", "rice", "tea");

  private final List<String> urls;
  private final String authorization;
  private final Random random = new Random();
  private final HttpClient client = HttpClient.newBuilder().connectTimeout(PATIENCE).build();

  /**
   * @param urls of the nodes' APIs
   * @param password of the user admin
   */
  Demonstration(List<String> urls, String password) {
    this.urls = List.copyOf(urls);
    this.authorization =
        "Basic "
            + Base64.getEncoder()
                .encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8));
  }

  /** Goes on until its thread is interrupted. */
  @Override
  public void run() {
    try {
      for (int order = 1; ; order++) {
        Thread.sleep(PAUSE.toMillis());
        write(urls.get(random.nextInt(urls.size())), order);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void write(String url, int order) throws InterruptedException {
    String good = GOODS.get(random.nextInt(GOODS.size()));
    int pieces = 1 + random.nextInt(9);
    StringBuilder lines = new StringBuilder();
    lines.append(
        "{\"op\":\"append\",\"json\":{\"order\":%d,\"good\":\"%s\",\"pieces\":%d}}%n"
            .formatted(order, good, pieces));
    lines.append("{\"op\":\"increment\",\"name\":\"visits\",\"by\":%d}%n".formatted(pieces));
    lines.append("{\"op\":\"increment\",\"name\":\"sold/%s\",\"by\":%d}%n".formatted(good, pieces));
    lines.append("{\"op\":\"raise\",\"name\":\"greatest-order\",\"value\":%d}%n".formatted(pieces));
    if (order % OFFER_EVERY == 1) {
      lines.append("{\"op\":\"put\",\"name\":\"offer\",\"text\":\"Today: %s\"}%n".formatted(good));
    }
    try {
      client.send(
          HttpRequest.newBuilder(URI.create(url + "/batch"))
              .timeout(PATIENCE)
              .header("Authorization", authorization)
              .header("Content-Type", "application/x-ndjson")
              .POST(BodyPublishers.ofString(lines.toString()))
              .build(),
          BodyHandlers.discarding());
    } catch (IOException e) {
      // Somebody has stopped that node to see what happens; the others go on.
      return;
    }
  }
}
