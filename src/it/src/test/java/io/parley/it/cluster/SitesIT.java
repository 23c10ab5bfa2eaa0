package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.Run;
import io.parley.it.Tier;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.it.support.Relay;
import io.parley.run.Secrets;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A day of two shops behind TLS proxies. Every node's id is n1, as it is in real shops. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(Tier.FULL)
@NullMarked
class SitesIT {
  /**
   * A site under test.
   *
   * @param line the first proxy on its way to headquarters
   */
  private record Shop(String name, Server server, Relay line, Till till) {
    NodeClient node() {
      return server.client();
    }

    JsonObject link() {
      return get(node(), "/link").json();
    }
  }

  @ArquillianResource private ContainerController containers;
  @TempDir Path folder;

  private final LocalDate day = LocalDate.now(ZoneOffset.UTC).minusDays(1);
  private final String statements = "/views/sales/periods/" + day + "/statements";
  private final List<Server> servers = new ArrayList<>();
  private final List<Relay> relays = new ArrayList<>();
  private Server headquarters;
  private NodeClient hq;
  private Shop berlin;
  private Shop paris;

  @AfterEach
  void stop() throws IOException {
    servers.stream().filter(Server::isAlive).forEach(Server::stop);
    for (Relay relay : relays) {
      relay.close();
    }
  }

  @Test
  void theStatementOfTheDayEqualsTheTillsOwnSums() throws Exception {
    open();
    pricesAndTheCatalogComeDown();
    Path backup = theShopsSellWhileConnected();
    theShopsSellWhileCutOff(backup);
    assertEquals(List.of("site:berlin", "site:paris"), missing());
    headquartersIsKilledDuringAnUpload();
    eventually("only berlin is missing", this::missing, List.of("site:berlin")::equals);
    theRestoredShopIsResynced();
    theDayCloses();
    theStatementVerifiesDownToTheShops();
    aReceiptVerifiesWithOnlyTheShopsKey();
    anErasureReachesAShopThatReturnsLater();
    aRevokedShopIsRefused();
  }

  private void open() throws Exception {
    headquarters = start("n1", "wildfly", Map.of());
    hq = headquarters.client();
    send(
            "PUT",
            "/site-templates/shop",
            "{'up':{'streams':['sales.{site}']},'down':{'streams':['catalog'],'registers':['price/']}}")
        .expect(201);
    SSLContext identity = Relay.identity(folder, folder.resolve("hq.pem"));
    int port = Ports.of("n1", "http");
    Relay direct = kept(Relay.tls(identity, port));
    Relay behind = kept(Relay.tls(identity, port));
    berlin = shop("berlin", "n2", "wildfly", direct, direct);
    paris = shop("paris", "n3", "payara", behind, kept(Relay.forward(behind.port())));
    awaitState(berlin, "connected");
    awaitState(paris, "connected");
  }

  private Relay kept(Relay relay) {
    relays.add(relay);
    return relay;
  }

  private Shop shop(String name, String container, String product, Relay tls, Relay line)
      throws IOException {
    JsonObject site = send("PUT", "/sites/" + name, "{'template':'shop'}").expect(201).json();
    Map<String, String> settings = new HashMap<>();
    settings.put("parley.link.url", "https://127.0.0.1:" + tls.port() + "/parley");
    settings.put("parley.link.token-file", save(site.getString("token")).toString());
    settings.put("parley.link.authorities", folder.resolve("hq.pem").toString());
    if (line.port() != tls.port()) {
      settings.put("parley.link.proxy", "http://127.0.0.1:" + line.port());
    }
    Server server = start(container, product, settings);
    return new Shop(name, server, line, new Till(name, server.client(), day));
  }

  /** Starts a cluster of one node. */
  private Server start(String container, String product, Map<String, String> given)
      throws IOException {
    Path archive = Files.createDirectories(folder.resolve(container).resolve("archive"));
    Map<String, String> settings = new HashMap<>(given);
    settings.put("parley.node-id", "n1");
    settings.put("parley.hazelcast.members", "127.0.0.1:" + Ports.of(container, "hazelcast"));
    settings.put(
        "parley.cluster.secret-file", Secrets.file(archive.resolveSibling("secret")).toString());
    settings.put("parley.archive.url", archive.toString());
    ServerSetup setup = new ServerSetup(product, ServerSetup.of(product).installation(), settings);
    Server server = new Server(container, setup, containers);
    servers.add(server);
    Cluster.started(List.of(server));
    return server;
  }

  private void pricesAndTheCatalogComeDown() {
    String item = "{\"good\":\"tea\"}";
    hq.put("price/tea", "349");
    hq.call("POST", "/streams/catalog/entries", NodeClient.JSON, item, "Parley-Key", "tea")
        .expect(201);
    for (Shop shop : List.of(berlin, paris)) {
      NodeClient node = shop.node();
      eventually("the price", () -> node.register("price/tea"), Optional.of("349")::equals);
      JsonObject copy =
          eventually("the catalog", () -> withKey(node, "tea"), all -> all.size() == 1).get(0);
      assertEquals("site:hq", copy.getString("writer"));
      assertEquals(item, get(node, path(copy)).body());
      node.call("PUT", "/registers/price%2Ftea", "text/plain", "1").expect(403);
    }
  }

  /** Returns a copy of berlin's database, which lacks sales that headquarters has. */
  private Path theShopsSellWhileConnected() throws IOException {
    paris.till().sell("customer-42", 1);
    berlin.till().sell("early", 5);
    awaitDelivery(berlin);
    Path backup = folder.resolve("backup");
    berlin.server().copyDatabase(backup);
    berlin.till().sell("after-the-backup", 5);
    awaitDelivery(berlin);
    awaitDelivery(paris);
    return backup;
  }

  private void theShopsSellWhileCutOff(Path backup) throws IOException {
    cut(berlin);
    cut(paris);
    // A connected shop would report at once that it has sent all of yesterday.
    send(
            "PUT",
            "/views/sales",
            "{'streams':['sales.*'],'time':'/time','period':'day','values':{'sales':{'count':true},'cents':{'sum':'/cents'}}}")
        .expect(201);

    // More than one page.
    for (int batch = 0; batch < 30; batch++) {
      paris.till().sell("batch-" + batch, 50);
    }
    assertTrue(paris.till().send(0, 20).stream().allMatch(sale -> sale.getBoolean("duplicate")));
    assertEquals(1500, lag(paris));

    berlin.server().kill();
    berlin.server().restoreSnapshot(backup);
    berlin.server().start();
    assertEquals(List.of(), withKey(berlin.node(), "after-the-backup"));
    berlin.till().sell("after-the-restore", 200);
    berlin.till().sell("disputed", 1);
    // The shop has forgotten these two, so only headquarters can tell that they are repeats.
    assertFalse(berlin.till().send(5, 7).stream().anyMatch(sale -> sale.getBoolean("duplicate")));
  }

  private void headquartersIsKilledDuringAnUpload() {
    // Only a page is that large.
    paris.line().cutAfterRequestOf(10_000);
    paris.line().mend();
    eventually("the response to a page is lost", paris.line()::isCut, cut -> cut);
    int received = received(paris);
    assertTrue(received > 1 && received < paris.till().count(), "received: " + received);
    assertEquals(1, received % 50, "each batch arrives whole");
    headquarters.kill();
    paris.line().mend();
    headquarters.start();
    awaitDelivery(paris);
  }

  private void theRestoredShopIsResynced() {
    berlin.line().mend();
    awaitState(berlin, "forked");
    assertEquals(List.of(), withKey(hq, "disputed"));
    assertEquals(List.of("site:berlin"), missing());
    hq.call("POST", "/sites/berlin/resync", null, null).expect(200);
    awaitDelivery(berlin);
    assertEquals(5, withKey(hq, "after-the-backup").size());
  }

  private void theDayCloses() {
    eventually("the day closes", this::close, response -> response.status() <= 201);
    JsonObject statement = get(hq, statements + "/1?by=site").json();
    Map<String, Map<String, String>> bySite = new HashMap<>();
    for (JsonObject group : statement.getJsonArray("items").getValuesAs(JsonObject.class)) {
      JsonObject values = group.getJsonObject("values");
      // There is an item for each key and site.
      Map<String, String> sums =
          bySite.computeIfAbsent(group.getString("site"), site -> new HashMap<>());
      for (String name : values.keySet()) {
        sums.merge(
            name,
            values.getString(name),
            (one, other) -> Long.toString(Long.parseLong(one) + Long.parseLong(other)));
      }
    }
    assertEquals(Map.of("berlin", berlin.till().sums(), "paris", paris.till().sums()), bySite);
  }

  private void theStatementVerifiesDownToTheShops() throws IOException {
    Object[] login = {"--user", Admin.NAME, "--password-file", Admin.file()};
    String keys = get(hq, "/views/sales/policy").body();
    assertEquals(
        keys, Run.of("policy", "--sites", "--url", headquarters.url(), login).expect(0).out());
    assertFalse(get(hq, "/tlog/policy").body().contains("berlin"));
    Object[] strictly = {"--policy", save(keys), "--require-sites"};
    Path file = save(get(hq, statements + "/1/receipt?key=after-the-backup&entries=true").body());
    Run.of("verify", file, strictly).expect(0, "5 entries signed by site berlin");
    eventually(
            "the whole statement is signed",
            () ->
                Run.of("recompute", headquarters.url(), "sales", day, strictly, "--partial", login),
            run -> run.code() == 0)
        .expect(0, "signed by site berlin", "signed by site paris");
  }

  private void aReceiptVerifiesWithOnlyTheShopsKey() throws IOException {
    JsonObject copy = withKey(hq, "disputed").get(0);
    JsonObject from = copy.getJsonObject("from");
    assertEquals("berlin", from.getString("site"));
    Path receipt = save(get(hq, path(copy) + "/receipt?of=original").body());
    Path sale = save(get(berlin.node(), path(from)).body());
    for (Path policy :
        List.of(policy(berlin.node()), save(get(hq, "/sites/berlin/policy").body()))) {
      Run.of("verify", receipt, "--policy", policy, "--payload", sale).expect(0);
    }
    for (NodeClient other : List.of(hq, paris.node())) {
      Run.of("verify", receipt, "--policy", policy(other)).expect(1);
    }
  }

  private void anErasureReachesAShopThatReturnsLater() throws IOException {
    String original = path(withKey(paris.node(), "customer-42").get(0));
    String copy = path(withKey(hq, "customer-42").get(0));
    cut(paris);
    send("POST", "/log/erasures?confirm=true", "{'key':'customer-42','reason':'Request 17'}")
        .expect(200);
    hq.call("GET", copy, null, null).expect(410);
    eventually("only paris has yet to confirm", this::unconfirmed, List.of("paris")::equals);
    get(paris.node(), original);
    paris.line().mend();
    eventually("paris confirms", this::unconfirmed, List::isEmpty);
    paris.node().call("GET", original, null, null).expect(410);
  }

  private void aRevokedShopIsRefused() {
    hq.call("POST", "/sites/paris/revoke", null, null).expect(200);
    paris.till().sell("too-late", 1);
    eventually(
        "paris is refused",
        () -> paris.link().getJsonObject("error").getString("type"),
        "unauthenticated"::equals);
    assertEquals("revoked", site(paris).getString("state"));
    berlin.till().sell("still-open", 1);
    awaitDelivery(berlin);
    assertEquals(1, lag(paris));
    assertEquals(List.of(), withKey(hq, "too-late"));
  }

  private static void cut(Shop shop) throws IOException {
    shop.line().cut();
    eventually(
        shop.name() + " is offline", shop::link, link -> link.getString("state").equals("offline"));
  }

  private void awaitState(Shop shop, String state) {
    eventually(
        shop.name() + " is " + state + " at both ends",
        () -> List.of(shop.link(), site(shop)),
        ends -> ends.stream().allMatch(end -> end.getString("state").equals(state)));
  }

  private void awaitDelivery(Shop shop) {
    awaitState(shop, "connected");
    eventually(shop.name() + " has sent everything", () -> lag(shop), lag -> lag == 0);
    int sold = shop.till().count();
    assertEquals(sold, eventually("the sales arrive", () -> held(shop), held -> held >= sold));
  }

  private static int lag(Shop shop) {
    return shop.link().getJsonObject("lag").getInt("entries");
  }

  private JsonObject site(Shop shop) {
    return get(hq, "/sites/" + shop.name()).json();
  }

  private int received(Shop shop) {
    return site(shop).getJsonObject("received").getInt("entries");
  }

  private int held(Shop shop) {
    return get(hq, "/streams/sales." + shop.name()).json().getInt("entries");
  }

  private NodeClient.Answer close() {
    return hq.call("POST", statements, null, null);
  }

  private List<String> missing() {
    return close().expect(409).json().getJsonArray("missing").getValuesAs(JsonString::getString);
  }

  private List<String> unconfirmed() {
    JsonObject erasures = get(hq, "/status").json().getJsonObject("erasures");
    return erasures
        .getJsonObject("sites")
        .getJsonArray("unconfirmed")
        .getValuesAs(JsonString::getString);
  }

  private static List<JsonObject> withKey(NodeClient node, String key) {
    return get(node, "/log/entries?key=" + key)
        .json()
        .getJsonArray("items")
        .getValuesAs(JsonObject.class);
  }

  private static String path(JsonObject entry) {
    return "/log/entries/" + entry.getString("origin") + "/" + entry.getInt("sequence");
  }

  private Path policy(NodeClient node) throws IOException {
    return save(get(node, "/tlog/policy?quorum=none").body());
  }

  private static NodeClient.Answer get(NodeClient node, String path) {
    return node.call("GET", path, null, null).expect(200);
  }

  /** Sends JSON, written with single quotes, to headquarters. */
  private NodeClient.Answer send(String method, String path, String json) {
    return hq.call(method, path, NodeClient.JSON, json.replace('\'', '"'));
  }

  /** Only its owner can read the file. */
  private Path save(String text) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "", ""), text);
  }
}
