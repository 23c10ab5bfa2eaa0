package io.parley.it.cluster;

import static java.util.stream.Collectors.joining;

import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/** Sells at a shop, and keeps its own sums. All tills use the same ids. */
@NullMarked
final class Till {
  private final String shop;
  private final NodeClient node;
  private final LocalDate day;
  private final Random random;
  private final List<String> sales = new ArrayList<>();
  private long cents;

  Till(String shop, NodeClient node, LocalDate day) {
    this.shop = shop;
    this.node = node;
    this.day = day;
    this.random = new Random(shop.hashCode());
  }

  /** Writes an atomic batch of sales of about 1 KB, which hardly compress. */
  List<JsonObject> sell(String customer, int count) {
    long price = Long.parseLong(node.register("price/tea").orElseThrow());
    int first = sales.size();
    for (int i = 0; i < count; i++) {
      long total = price * (1 + random.nextInt(9));
      byte[] note = new byte[750];
      random.nextBytes(note);
      cents += total;
      sales.add(
          "{'op':'append','stream':'sales.%s','entryKey':'%s','id':'sale-%d','json':{'time':'%sT12:00:00Z','cents':%d,'note':'%s'}}"
              .formatted(
                  shop,
                  customer,
                  sales.size(),
                  day,
                  total,
                  Base64.getEncoder().encodeToString(note))
              .replace('\'', '"'));
    }
    return send(first, sales.size());
  }

  /** Sends sales by their numbers, also ones that it has sent before. Returns their results. */
  List<JsonObject> send(int from, int to) {
    String lines = sales.subList(from, to).stream().collect(joining("\n", "", "\n"));
    return node
        .call("POST", "/batch?atomic=true", "application/x-ndjson", lines)
        .expect(200)
        .json()
        .getJsonArray("items")
        .getValuesAs(JsonObject.class)
        .stream()
        .map(item -> item.getJsonObject("body"))
        .toList();
  }

  int count() {
    return sales.size();
  }

  /** Its sums, as a statement writes them. */
  Map<String, String> sums() {
    return Map.of("sales", Integer.toString(count()), "cents", Long.toString(cents));
  }
}
