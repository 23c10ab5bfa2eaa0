package io.parley.run.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.parley.app.site.SiteDefinition;
import io.parley.app.view.ViewDefinition;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One mock node stands for both ends, whose routes differ. */
@NullMarked
class ShopTest {
  private static final String CONNECTED = "{\"state\":\"connected\"}";
  private static final String REFUSED =
      "{\"state\":\"failing\",\"error\":{\"type\":\"unauthenticated\",\"message\":\"It is used\"}}";

  @TempDir Path folder;

  /** Bodies by path. */
  private final Map<String, String> readable = new ConcurrentHashMap<>();

  private final Map<String, String> written = new ConcurrentHashMap<>();
  private volatile int writeStatus = 201;
  private HttpServer server;
  private Api api;
  private Shop shop;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
    api = new Api("http://127.0.0.1:" + server.getAddress().getPort(), "pw", Eventually.DEADLINE);
    shop = new Shop("berlin", api, folder.resolve("token"));
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    int status = readable.containsKey(path) ? 200 : 404;
    String body = readable.getOrDefault(path, "{}");
    if (!exchange.getRequestMethod().equals("GET")) {
      written.put(path, new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      status = writeStatus;
      body = "{\"token\":\"berlin.new\"}";
      if (path.endsWith("/token")) {
        readable.put("/link", CONNECTED);
      }
    }
    byte[] bytes = body.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    try (exchange) {
      exchange.getResponseBody().write(bytes);
    }
  }

  private String startAgain(String atHeadquarters, String link) throws Exception {
    readable.put("/site-templates/shop", "{}");
    readable.put("/sites/berlin", "{\"state\":\"" + atHeadquarters + "\"}");
    readable.put("/link", link);
    shop.invite(api);
    return shop.awaitLink(api, Duration.ZERO);
  }

  @Test
  void theFirstStartCreatesTheSiteAndAPrivateTokenFile() throws Exception {
    shop.invite(api);
    assertEquals(
        List.of("sales.berlin"),
        SiteDefinition.parseTemplate(written.get("/site-templates/shop"))
            .rules("berlin")
            .getUpList());
    assertEquals("shop", SiteDefinition.parse(written.get("/sites/berlin")).template());
    assertEquals("berlin.new\n", Files.readString(shop.tokenFile()));
    assertEquals(
        PosixFilePermissions.fromString("rw-------"),
        Files.getPosixFilePermissions(shop.tokenFile()));
  }

  @Test
  void aLaterStartChangesNothing() throws Exception {
    Files.writeString(shop.tokenFile(), "berlin.old");
    assertEquals("connected", startAgain("offline", CONNECTED));
    assertEquals("paused", startAgain("paused", "{\"state\":\"paused\"}"));
    assertEquals("revoked", startAgain("revoked", REFUSED));
    assertEquals(
        "offline: No route",
        startAgain("offline", "{\"state\":\"offline\",\"error\":{\"message\":\"No route\"}}"));
    assertEquals(Map.of(), written);
    assertEquals("berlin.old", Files.readString(shop.tokenFile()));
  }

  @Test
  void aMissingOrRefusedTokenIsReplaced() throws Exception {
    assertEquals("connected", startAgain("offline", "{\"state\":\"failing\"}"));
    assertEquals("berlin.new\n", Files.readString(shop.tokenFile()));
    Files.writeString(shop.tokenFile(), "berlin.old");
    assertEquals("connected", startAgain("offline", REFUSED));
    assertEquals("berlin.new\n", Files.readString(shop.tokenFile()));
  }

  @Test
  void aRefusalNamesTheRequest() {
    writeStatus = 403;
    String message = assertThrows(IOException.class, () -> shop.invite(api)).getMessage();
    assertTrue(message.contains("/site-templates/shop failed with status 403"), message);
  }

  @Test
  void theDemoKeepsAPriceThatTheUserHasSet() throws Exception {
    readable.put("/registers/price/tea", "9.99");
    Tills.prepare(api);
    assertFalse(written.containsKey("/registers/price/tea"));
    assertEquals("1.49", written.get("/registers/price/apples"));
    assertEquals(
        "[sales.*]", ViewDefinition.parse(written.get("/views/sales")).streams().toString());
  }

  @Test
  void aTillSellsOnlyAtAPriceThatItsShopHas() throws Exception {
    Tills.sell(shop, "tea", 3);
    readable.put("/registers/price/tea", "ask us");
    Tills.sell(shop, "tea", 3);
    assertEquals(Map.of(), written);
    readable.put("/registers/price/tea", "2.10\n");
    Tills.sell(shop, "tea", 3);
    String sale = written.get("/streams/sales.berlin/entries");
    assertTrue(sale.endsWith("\"pieces\":3,\"price\":2.10,\"total\":6.30}"), sale);
  }
}
