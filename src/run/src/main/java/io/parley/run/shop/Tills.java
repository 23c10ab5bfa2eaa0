package io.parley.run.shop;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/**
 * Writes sample sales in the demonstration shops, at the prices that each last got from
 * headquarters.
 */
public final class Tills implements Runnable {
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final String VIEW =
      """
      {"streams":["sales.*"],"time":"/time","period":"day","fields":{"good":"/good"},
       "values":{"sales":{"count":true},"pieces":{"sum":"/pieces"},"revenue":{"sum":"/total"}}}""";

  private final List<Shop> shops;
  private final Random random = new Random();

  /** Takes at least one shop. */
  public Tills(List<Shop> shops) {
    this.shops = List.copyOf(shops);
  }

  /** Creates the prices and the view {@code sales} at headquarters, unless they exist. */
  public static void prepare(Api headquarters) throws IOException, InterruptedException {
    for (int i = 0; i < Demonstration.GOODS.size(); i++) {
      String price = BigDecimal.valueOf(149 + 50L * i, 2).toPlainString();
      headquarters.create(priceOf(Demonstration.GOODS.get(i)), "text/plain", price);
    }
    headquarters.create("/views/sales", Api.JSON, VIEW);
  }

  private static String priceOf(String good) {
    return "/registers/price%2F" + good;
  }

  /** Goes on until its thread is interrupted. */
  @Override
  public void run() {
    try {
      while (true) {
        Thread.sleep(PAUSE.toMillis());
        sell(
            shops.get(random.nextInt(shops.size())),
            Demonstration.GOODS.get(random.nextInt(Demonstration.GOODS.size())),
            1 + random.nextInt(9));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  static void sell(Shop shop, String good, int pieces) throws InterruptedException {
    try {
      String text = shop.api().call("GET", priceOf(good)).requireSuccess().body();
      BigDecimal price = new BigDecimal(text.strip());
      String sale =
          "{\"time\":\"%s\",\"good\":\"%s\",\"pieces\":%s,\"price\":%s,\"total\":%s}"
              .formatted(
                  Instant.now(), good, pieces, price, price.multiply(BigDecimal.valueOf(pieces)));
      shop.api().call("POST", "/streams/sales." + shop.name() + "/entries", Api.JSON, sale);
    } catch (IOException | NumberFormatException e) {
      // The shop is down, or has no valid price for this good. The next sale may work.
      return;
    }
  }
}
