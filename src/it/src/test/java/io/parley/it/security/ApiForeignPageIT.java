package io.parley.it.security;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import io.parley.it.page.Browser;
import io.parley.it.page.NameProxy;
import io.parley.it.support.Admin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * Attacks a node from a hostile page in a logged-in administrator's browser. Each attack also runs
 * against an undefended server, where it succeeds.
 */
@Tag(Tier.DEFAULT)
class ApiForeignPageIT extends ApiTest {
  private static final String BASE = "/parley/api/v1";

  /** This page runs when displayed and writes with the viewer's credentials. */
  private static final String PAGE =
      """
      <!DOCTYPE html><title>shown</title><body>page<script>
      document.title = 'ran';
      fetch('/parley/api/v1/log/entries', {method: 'POST', body: 'by a stored script'});
      </script>""";

  /** Fetches an address as the page would, and reports the visible part of the response. */
  private static final String FETCH =
      """
      const [url, method, mode, done] = arguments;
      fetch(url, {method, mode, credentials: 'include', body: method === 'GET' ? null : 'forged'})
        .then(async answer => done(answer.type + ' ' + answer.status + ' ' + await answer.text()))
        .catch(error => done('refused'));""";

  private static final String SUBMIT =
      """
      const form = document.createElement('form');
      form.method = 'post';
      form.enctype = 'text/plain';
      form.action = arguments[0];
      document.body.append(form);
      form.submit();""";

  private final AtomicInteger written = new AtomicInteger();
  private HttpServer attacker;
  private HttpServer open;
  private NameProxy names;
  private ChromeDriver browser;

  @BeforeEach
  void anAdministratorIsLoggedIn() throws IOException {
    names = new NameProxy();
    attacker = serve(exchange -> answer(exchange, 200, PAGE));
    open = serve(this::withoutDefences);
    browser = Browser.start(names);
    names.lead("attacker.example:80", attacker.getAddress().getPort());
    String password = URLEncoder.encode(Admin.password(), UTF_8);
    String who = "http://" + Admin.NAME + ":" + password + "@localhost:";
    browser.get(who + port() + BASE + "/stats");
    assertTrue(browser.getPageSource().contains("entries"), browser::getPageSource);
    browser.get(who + open.getAddress().getPort() + "/");
  }

  @AfterEach
  void stop() throws IOException {
    if (browser != null) {
      browser.quit();
    }
    attacker.stop(0);
    open.stop(0);
    names.close();
  }

  private int port() {
    return api.uri("").getPort();
  }

  private interface Handler {
    void handle(HttpExchange exchange) throws IOException;
  }

  private static HttpServer serve(Handler handler) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", handler::handle);
    server.start();
    return server;
  }

  /** This server authenticates callers and assumes that they intended each call. */
  private void withoutDefences(HttpExchange exchange) throws IOException {
    if (!Admin.authorization().equals(exchange.getRequestHeaders().getFirst(Admin.HEADER))) {
      exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"open\"");
      answer(exchange, 401, "who?");
      return;
    }
    if (exchange.getRequestMethod().equals("POST")) {
      written.incrementAndGet();
    }
    answer(exchange, 200, "taken");
  }

  /** Makes the next call open a new connection and resolve the name again. */
  private static void answer(HttpExchange exchange, int status, String page) throws IOException {
    exchange.getRequestBody().readAllBytes();
    exchange.getResponseHeaders().add("Connection", "close");
    exchange.getResponseHeaders().add("Content-Type", "text/html");
    byte[] body = page.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private String fetch(String url, String method, String mode) {
    return (String) browser.executeAsyncScript(FETCH, url, method, mode);
  }

  @Test
  void itCanNeitherWriteNorRead() {
    long before = entries();
    String here = "http://localhost:" + port() + BASE;
    browser.get("http://attacker.example/");
    assertEquals("refused", fetch(here + "/stats", "GET", "cors"));
    assertEquals("refused", fetch(here + "/log/entries", "POST", "cors"));
    assertEquals("refused", fetch(here + "/stats", "GET", "no-cors"));
    fetch(here + "/log/entries", "POST", "no-cors");
    browser.executeScript(SUBMIT, here + "/log/entries");
    eventually("why", browser::getPageSource, page -> page.contains("Origin: got"));
    assertEquals(before, entries());

    browser.get("http://attacker.example/");
    browser.executeScript(SUBMIT, "http://localhost:" + open.getAddress().getPort() + "/");
    eventually("a server without defences takes it", written::get, posts -> posts == 1);
  }

  @Test
  @Tag(Tier.FULL)
  void itReachesNothingByANameThatLeadsHereLater() {
    long before = entries();
    String here = "http://attacker.example:" + port();
    names.lead("attacker.example:" + port(), attacker.getAddress().getPort());
    browser.get(here + "/");
    assertEquals("ran", browser.getTitle());
    names.lead("attacker.example:" + port(), port());
    assertTrue(fetch(here + BASE + "/stats", "GET", "cors").startsWith("basic 421 "));
    assertTrue(fetch(here + BASE + "/log/entries", "POST", "cors").startsWith("basic 421 "));
    assertEquals(before, entries());
  }

  @Test
  void aPageThatIsStoredRunsNoScript() {
    String path = "/registers/page-of-" + RUN;
    api.call("PUT", path, bytes(PAGE), "Content-Type", "text/html").is(200);
    long before = entries();
    browser.get("http://localhost:" + port() + BASE + path);
    assertEquals("shown", browser.getTitle());
    assertEquals(before, entries());
    browser.get("http://attacker.example/");
    assertEquals("ran", browser.getTitle());
  }
}
