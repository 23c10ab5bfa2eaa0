package io.parley.it;

import static io.parley.it.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

/** Tests the web page in a browser. */
@Tag(Tier.DEFAULT)
@Order(0) // It expects its own data on the first page of each list.
class PageIT extends ClusterTest {
  private static final String AXE = "/META-INF/resources/webjars/axe-core/4.6.3/axe.min.js";

  /** Each part of the page, and what it shows once loaded. */
  private static final Map<String, String> VIEWS =
      Map.of(
          "cluster", "Up for",
          "events", "n2 is there",
          "log", "for the page",
          "counters", "activity",
          "registers", "0-of-the-page",
          "checkpoints", "of-the-page",
          "administration", "parley-admin",
          "split", "with all others");

  /** Finds obstacles for screen readers and keyboards, with an example element for each. */
  private static final String LOOK =
      """
      const done = arguments[0];
      axe.run().then(result => done(result.violations
        .filter(one => one.impact === 'serious' || one.impact === 'critical')
        .map(one => `${one.id}: ${one.nodes[0].html}`)));\
      """;

  /** Fetches a chunk and its proof as the page does, and reports the result of tampering. */
  private static final String VERIFY =
      """
      const [id, bend, done] = arguments;
      const bent = async () => {
        const client = await import('/parley/page/client.js');
        const {verify} = await import('/parley/page/proof.js');
        const {combinedRoot} = await client.get(`checkpoints/${id}`);
        const proof = await client.get(`checkpoints/${id}/nodes/n2/proofs/0`);
        const state = await client.call('GET', `checkpoints/${id}/nodes/n2/state`);
        const chunk = new Uint8Array(await state.arrayBuffer()).slice(0, 65536);
        if (bend === 'state') chunk[0] ^= 1;
        if (bend === 'proof') proof.header.logicalTime = '7';
        await verify(proof, chunk, {id, node: 'n2', index: 0, combinedRoot});
        return 'proved';
      };
      bent().then(done, failure => done(failure.message));\
      """;

  private NameProxy names;
  private ChromeDriver browser;

  @BeforeEach
  void open() throws IOException {
    names = new NameProxy();
    browser = Browser.start(names);
  }

  @AfterEach
  void close() throws IOException {
    if (browser != null) {
      browser.quit();
    }
    names.close();
  }

  private void logIn(Server server, String password) {
    browser.get(server.url() + "/parley/");
    WebElement name = eventually("the form", () -> browser.findElement(By.name("name")), e -> true);
    name.clear();
    name.sendKeys(Admin.NAME);
    browser.findElement(By.name("secret")).sendKeys(password);
    browser.findElement(By.cssSelector(".login button")).click();
  }

  private void see(String view, String text) {
    browser.executeScript("location.hash = arguments[0]", view);
    see(text);
  }

  private void see(String text) {
    eventually(text, this::text, shown -> shown.contains(text));
  }

  private String text() {
    return browser.findElement(By.tagName("main")).getText();
  }

  private void awaitTile(String node, String text) {
    eventually(node, () -> tile(node), shown -> shown.contains(text));
  }

  private String tile(String node) {
    return browser.findElement(By.cssSelector(".tile[data-key=" + node + "]")).getText();
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void whatIsWrittenElsewhereAppearsAsItWasWritten(String product) {
    Server shown = cluster.on(product);
    logIn(shown, "wrong-password-12");
    see("user name or password: wrong");
    logIn(shown, Admin.password());
    for (Server server : cluster.servers()) {
      awaitTile(server.name(), "ready");
    }

    see("log", "New entry");
    String markup = "{\"page\":\"<img src=x onerror=document.title='ran'> " + product + "\"}";
    cluster.without(shown).get(0).client().append(markup);
    see("onerror=document.title='ran'> " + product);
    assertEquals("Parley · " + shown.name(), browser.getTitle());

    see("counters", "Counters");
    browser.findElement(By.name("name")).sendKeys("page." + product);
    browser.findElement(By.cssSelector("form button")).click();
    see("page." + product + " is 1 now.");
    String counter = "tr[data-key='page." + product + "'] summary";
    eventually("its row", () -> browser.findElement(By.cssSelector(counter)), e -> true).click();
    see(shown.name() + ": +1, −0");
    see("events", "claims to be admin at 127.0.0.1 was refused (401)");
  }

  @Test
  void anOpenRegisterFollowsItsValueButKeepsWhatIsTyped() {
    NodeClient other = cluster.client(1);
    other.put("0-edited", "first");
    logIn(cluster.server(0), Admin.password());
    see("registers", "0-edited");
    browser.findElement(By.cssSelector("li[data-key='0-edited'] summary")).click();
    By field = By.tagName("textarea");
    eventually(
        "its value", () -> browser.findElement(field).getDomProperty("value"), "first"::equals);
    other.put("0-edited", "second");
    eventually(
        "the next", () -> browser.findElement(field).getDomProperty("value"), "second"::equals);

    browser.findElement(field).sendKeys(" thoughts");
    other.put("0-edited", "the third");
    see("9 B written by n2");
    see("5 B written by n2");
    browser.findElement(By.cssSelector("form[data-key='0-edited'] button")).click();
    see("exists at this node with stamp");
    assertEquals("second thoughts", browser.findElement(field).getDomProperty("value"));
  }

  @Test
  @Tag(Tier.FULL)
  void aNodeThatIsKilledIsNamedAndComesBackByItself() {
    Server victim = cluster.server(2);
    logIn(cluster.server(0), Admin.password());
    awaitTile("n3", "ready");
    victim.kill();
    see("n3 is gone, last heard of");
    awaitTile("n3", "gone since");
    awaitEvents("left");
    victim.start();
    awaitTile("n3", "Up for");
    awaitEvents("back", "left");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  @Tag(Tier.FULL)
  void whoeverLagsHasAWrongClockOrCannotWriteIsNamedWithTheReason(String product) {
    Server wrong = cluster.on(product);
    logIn(cluster.server(0), Admin.password());
    awaitTile(wrong.name(), "ready");

    wrong
        .clock()
        .ifPresent(
            clock -> {
              clock.by(Duration.ofHours(2));
              see(wrong.name() + " is not ready: clock: this node's is PT");
              clock.by(Duration.ZERO);
              awaitTile(wrong.name(), "ready");
            });

    wrong.client().append("{\"so\":\"that there is something to lock\"}");
    StoreFailureIT.withoutStore(
        wrong,
        "lock",
        () -> {
          wrong.client().call("POST", "/log/entries", NodeClient.JSON, "{}").expect(503);
          see(wrong.name() + " is not ready: the store: ");
          cluster.client(0).append("{\"for\":\"all but one\"}");
          eventually("it lacks that", () -> tile(wrong.name()), text -> !text.contains("nothing"));
        });
    awaitTile(wrong.name(), "nothing");
    cluster.awaitEqual();
  }

  /** Waits for n3's latest events, given newest first. */
  private void awaitEvents(String... kinds) {
    eventually(
        "events of n3",
        () ->
            cluster
                .client(0)
                .call("GET", "/events", null, null)
                .expect(200)
                .json()
                .getJsonArray("items")
                .getValuesAs(JsonObject.class)
                .stream()
                .filter(event -> event.getString("node").equals("n3"))
                .map(event -> event.getString("kind"))
                .toList(),
        // A slow start adds "silent", and "back" again, in between.
        newestFirst ->
            newestFirst.indexOf(kinds[0]) == 0 && newestFirst.containsAll(List.of(kinds)));
  }

  @Test
  @Tag(Tier.FULL)
  void aSplitIsMadeAndHealsBeforeOnesEyes() {
    logIn(cluster.server(0), Admin.password());
    see("split", "A split, and how it heals");
    // A freshly started node may answer the page last, and the demo needs all.
    cluster.servers().forEach(server -> awaitTile(server.name(), "with all others"));
    // Captions change every few seconds, so a slow test could miss one.
    browser.executeScript(
        """
        const main = document.querySelector('main');
        window.shown = new Set();
        new MutationObserver(() => shown.add(main.innerText))
          .observe(main, {subtree: true, childList: true, characterData: true});
        """);
    browser.findElement(By.cssSelector(".actions button")).click();
    for (String caption : List.of("n3 is cut off: nothing goes to it", "Their states part.")) {
      eventually(
          caption,
          () ->
              browser.executeScript(
                  "return [...shown].some(text => text.includes(arguments[0]))", caption),
          Boolean.TRUE::equals);
    }
    eventually(
        "n3 writes for itself",
        () -> List.of(cluster.client(0).digest(), cluster.client(2).digest()),
        digests -> !digests.get(0).equals(digests.get(1)));
    awaitTile("n3", "cut off");
    see("n3 is back. Nothing was lost");
    cluster.awaitEqual();
    awaitTile("n3", "with all others");
  }

  @Test
  void aStateIsProvedInTheBrowserAndABentOneIsNot() {
    logIn(cluster.server(0), Admin.password());
    see("checkpoints", "Open one now");
    String id = "page-" + System.nanoTime();
    cluster
        .client(0)
        .call("POST", "/checkpoints", NodeClient.JSON, "{\"id\":\"" + id + "\"}")
        .expect(201);
    String row = "details[data-key='" + id + "']";
    eventually(
        "it is complete",
        () -> browser.findElement(By.cssSelector(row)).getText(),
        shown -> shown.contains("complete"));
    new CheckpointClient(cluster.server(0)).read(id, "n2");
    browser.findElement(By.cssSelector(row + " summary")).click();
    eventually(
        "the state of n2 is here",
        () -> browser.findElement(By.cssSelector(row + " li[data-key=n2]")).getText(),
        shown -> shown.contains("of it new"));
    browser.findElement(By.cssSelector(row + " li[data-key=n2] button")).click();
    see("Proved in this browser");
    Map.of("", "proved", "state", "hash of the chunk", "proof", "combined root: got")
        .forEach(
            (bent, verdict) -> {
              Object said = browser.executeAsyncScript(VERIFY, id, bent);
              assertTrue(said.toString().startsWith(verdict), bent + ": " + said);
            });
  }

  @Test
  void everyViewCanBeUsedWithoutEyesOrAMouse() throws IOException {
    String axe;
    try (InputStream in = PageIT.class.getResourceAsStream(AXE)) {
      axe = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
    NodeClient node = cluster.client(0);
    node.append("{\"written\":\"for the page\"}");
    node.call("PUT", "/registers/0-of-the-page", "text/plain", "x").expect(200);
    node.call("POST", "/checkpoints", NodeClient.JSON, "{\"id\":\"of-the-page\"}").expect(201);
    logIn(cluster.server(0), Admin.password());
    awaitTile("n1", "ready");
    browser.executeScript(axe);
    for (Map.Entry<String, String> view : VIEWS.entrySet()) {
      see(view.getKey(), view.getValue());
      assertEquals(List.of(), browser.executeAsyncScript(LOOK), view.getKey());
    }
  }
}
