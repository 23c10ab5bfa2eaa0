package io.parley.run.shop;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * A small shop that writes a little to all nodes, so that there is something to see: orders,
 * visits, the largest order so far, and an offer that changes. A node that does not answer is
 * skipped.
 */
public final class Demonstration implements Runnable {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final int OFFER_EVERY = 40;
  static final List<String> GOODS =
      List.of("apples", "bread", "cheese", "coffee", "honey", "olives", "rice", "tea");

  private final List<Api> nodes;
  private final Random random = new Random();

  /** Takes the URLs of the nodes' APIs, and the password of the user admin. */
  public Demonstration(List<String> urls, String password) {
    this.nodes = urls.stream().map(url -> new Api(url, password, PATIENCE)).toList();
  }

  /** Goes on until its thread is interrupted. */
  @Override
  public void run() {
    try {
      for (int order = 1; ; order++) {
        Thread.sleep(PAUSE.toMillis());
        write(nodes.get(random.nextInt(nodes.size())), order);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void write(Api node, int order) throws InterruptedException {
    String good = GOODS.get(random.nextInt(GOODS.size()));
    int pieces = 1 + random.nextInt(9);
    StringBuilder lines = new StringBuilder();
    lines.append(
        "{\"op\":\"append\",\"json\":{\"order\":%s,\"good\":\"%s\",\"pieces\":%s}}%n"
            .formatted(order, good, pieces));
    lines.append("{\"op\":\"increment\",\"name\":\"visits\",\"by\":%s}%n".formatted(pieces));
    lines.append("{\"op\":\"increment\",\"name\":\"sold/%s\",\"by\":%s}%n".formatted(good, pieces));
    lines.append("{\"op\":\"raise\",\"name\":\"greatest-order\",\"value\":%s}%n".formatted(pieces));
    if (order % OFFER_EVERY == 1) {
      lines.append("{\"op\":\"put\",\"name\":\"offer\",\"text\":\"Today: %s\"}%n".formatted(good));
    }
    try {
      node.call("POST", "/batch", "application/x-ndjson", lines.toString());
    } catch (IOException e) {
      // Somebody has stopped that node to see what happens; the others go on.
      return;
    }
  }
}
