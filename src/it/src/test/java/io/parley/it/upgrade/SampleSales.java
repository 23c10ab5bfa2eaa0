package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.download;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.items;
import static io.parley.it.upgrade.Calls.post;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.cli.Run;
import io.parley.it.support.NodeClient;
import io.parley.replica.internal.stream.StatementStreams;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Trade between the shop berlin and its headquarters. Sales go up, and catalog items and a price
 * come down. Both are numbered from 1, and sale n is of n cents by {@code customer-n}.
 */
@NullMarked
record SampleSales(NodeClient hq, NodeClient shop) {
  static final String DAY = "2020-01-05";
  static final String PERIOD = "/views/sales/periods/" + DAY;
  static final String SITE = "/sites/berlin";
  static final String SALES = "/log/entries?stream=sales.berlin";
  static final String CATALOG = "/log/entries?stream=catalog";
  static final String MANIFESTS = "/log/entries?stream=" + StatementStreams.MANIFESTS;

  void enrol(Path tokenFile) throws IOException {
    String rules =
        "{'up':{'streams':['sales.{site}']},'down':{'streams':['catalog'],'registers':['price/']}}";
    send(hq, "PUT", "/site-templates/shop", rules).expect(201);
    JsonObject site = send(hq, "PUT", SITE, "{'template':'shop'}").expect(201).json();
    Files.writeString(tokenFile, site.getString("token"));
    defineView(hq);
    awaitState("connected");
  }

  static void defineView(NodeClient node) {
    String view =
        """
        {'streams':['sales.*'],'time':'/at','period':'day',
         'values':{'cents':{'sum':'/n'},'amounts':{'unique':'/n'}}}
        """;
    send(node, "PUT", "/views/sales", view).expect(201);
  }

  void sell(int first, int last) {
    IntStream.rangeClosed(first, last).forEach(n -> sell(shop, n));
  }

  /** Even sales have no id, which could hide that they were sent twice. */
  static void sell(NodeClient node, int n) {
    List<String> headers = new ArrayList<>(List.of("Parley-Key", "customer-" + n));
    if (n % 2 == 1) {
      headers.addAll(List.of("Parley-Id", "sale-" + n));
    }
    String sale = "{'at':'%sT12:00:00Z','n':%d}".formatted(DAY, n);
    send(node, "POST", "/streams/sales.berlin/entries", sale, headers.toArray(String[]::new))
        .expect(201);
  }

  void publish(int n) {
    send(hq, "POST", "/streams/catalog/entries", "{'n':" + n + "}").expect(201);
    hq.put("price/tea", Integer.toString(n));
  }

  void pause() {
    post(shop, "/link/pause");
    awaitState("paused");
  }

  void resume() {
    post(shop, "/link/resume");
  }

  void awaitState(String state) {
    eventually(
        "the link is " + state + " at both ends",
        () -> List.of(get(shop, "/link"), get(hq, SITE)),
        ends -> ends.stream().allMatch(end -> end.getString("state").equals(state)));
  }

  /** Waits for the sales and catalog items up to these numbers. */
  void assertEachArrivesOnce(int sales, int published) {
    assertArrive(hq, "sales.berlin", sales);
    assertArrive(shop, "catalog", published);
    eventually(
        "the price",
        () -> shop.register("price/tea").orElse(""),
        Integer.toString(published)::equals);
    eventually(
        "the shop has no lag",
        () -> get(shop, "/link"),
        link -> link.getJsonObject("lag").getInt("entries") == 0);
    awaitState("connected");
  }

  private static void assertArrive(NodeClient node, String stream, int last) {
    List<Integer> numbers =
        eventually(
            "entry " + last + " of " + stream,
            () ->
                feed(node, stream).stream()
                    .map(item -> item.getJsonObject("json").getInt("n"))
                    .toList(),
            arrived -> arrived.contains(last));
    assertEquals(IntStream.rangeClosed(1, last).boxed().toList(), numbers, stream);
    // The feed would skip a second copy.
    assertEquals(last, get(node, "/streams/" + stream).getInt("entries"), "copies in " + stream);
  }

  /** Closes the day, which needs the shop's report that it has sent everything. */
  void assertStatementBills(int number, int firstSale, int lastSale) {
    JsonObject statement = Periods.close(hq, PERIOD, number);
    assertEquals(
        Integer.toString(IntStream.rangeClosed(firstSale, lastSale).sum()),
        statement.getJsonObject("values").getString("cents"));
    assertFalse(statement.getBoolean("partial"));
  }

  /** Waits for a manifest of each closing. A chain that began again would list everything anew. */
  void assertOneChainOfManifests(int closings) {
    List<JsonObject> manifests =
        eventually(
            "the manifests",
            () ->
                items(get(hq, MANIFESTS)).stream()
                    .map(entry -> entry.getJsonObject("json"))
                    .filter(json -> json.getString("type").equals("manifest"))
                    .toList(),
            all -> all.size() >= closings);
    assertEquals(
        1,
        manifests.stream().filter(json -> json.get("previous").toString().equals("0")).count(),
        manifests::toString);
  }

  void assertTheShopsKeyProvesEachSale(Path folder) throws IOException {
    Path policy = download(shop, "/tlog/policy?quorum=none", folder.resolve("shop-policy"));
    for (JsonObject copy : feed(hq, "sales.berlin")) {
      Path receipt = download(hq, path(copy) + "/receipt?of=original", folder.resolve("sale"));
      Run.of("verify", receipt, "--policy", policy).expect(0, copy.getString("key"));
    }
  }

  /** Headquarters erases the first sale, and the shop erases the second. */
  void assertErasuresCross() {
    String original = path(feed(shop, "sales.berlin").get(0));
    String copy = path(feed(hq, "sales.berlin").get(1));
    String billed = "{'key':'customer-1','reason':'asked'}";
    // Only today's headquarters asks about the statement's line, and only it knows the parameter.
    NodeClient.Answer answer = send(hq, "POST", "/log/erasures", billed);
    (answer.status() == 409 ? send(hq, "POST", "/log/erasures?confirm=true", billed) : answer)
        .expect(200);
    send(shop, "POST", "/log/erasures", "{'key':'customer-2','reason':'asked'}").expect(200);
    eventually("the original is erased", () -> shop.call("GET", original, null, null).expect(410));
    eventually("the copy is erased", () -> hq.call("GET", copy, null, null).expect(410));
  }

  private static List<JsonObject> feed(NodeClient node, String stream) {
    return items(get(node, "/log/feed?stream=" + stream));
  }

  static String path(JsonObject entry) {
    return "/log/entries/" + entry.getString("origin") + "/" + entry.get("sequence");
  }
}
