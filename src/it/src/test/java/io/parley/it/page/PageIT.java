package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.support.Units;
import io.parley.it.Tier;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.cluster.StoreFailureIT;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.CheckpointClient;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the web page in a browser. */
@Tag(Tier.DEFAULT)
@Order(0) // It expects its own data on the first page of each list.
class PageIT extends ClusterTest {
  private static final String ENTRIES = keyed("Entries");
  private static final String ROW = ENTRIES + " tbody tr";

  /** Each part of the page, and what it shows once loaded. */
  private static final Map<String, String> VIEWS =
      Map.ofEntries(
          Map.entry("cluster", "In sync"),
          Map.entry("events", "n2 joined"),
          Map.entry("streams", "for the page"),
          Map.entry("views", "0-of-the-page"),
          Map.entry("groups", "0-of-the-page"),
          Map.entry("sinks", "As seen from n1"),
          Map.entry("sites", "One set of rules for many sites"),
          Map.entry("counters", "activity"),
          Map.entry("registers", "0-of-the-page"),
          Map.entry("sets", "0-of-the-page"),
          Map.entry("maps", "0-of-the-page"),
          Map.entry("checkpoints", "of-the-page"),
          Map.entry("storage", "For ever"),
          Map.entry("tlog", "parley/witness/n2+"),
          Map.entry("administration", "parley-admin"),
          Map.entry("audit", "POST /checkpoints"),
          Map.entry("split", "Connected"));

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

  /** Reports a size as it is shown, and the bytes that a form saves for it. */
  private static final String SIZE =
      """
      const [bytes, done] = arguments;
      import('/parley/page/text.js')
        .then(text => [text.size(+bytes), String(text.parseSize(text.exactSize(+bytes)))])
        .then(done, failure => done(failure.message));\
      """;

  /** The log of a cluster that tests share is never empty. */
  static final String EMPTY_LOG =
      """
      const realFetch = window.fetch;
      window.fetch = async (url, options) => {
        const response = await realFetch(url, options);
        if (!String(url).endsWith('/v1/cluster')) return response;
        const cluster = await response.json();
        return Response.json({...cluster, usage: {...cluster.usage, entries: 0}});
      };
      """;

  @RegisterExtension final WebPage page = new WebPage();

  private void awaitNode(String node, String text) {
    page.see(keyed(node), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void whatIsWrittenElsewhereAppearsAsItWasWritten(String product) {
    Server shown = cluster.on(product);
    page.logIn(shown, Admin.NAME, "wrong-password-12");
    page.see("user name or password: wrong");
    page.logIn(shown);
    for (Server server : cluster.servers()) {
      awaitNode(server.name(), "Ready");
    }

    page.open("streams", "Append entry");
    String markup = "{\"page\":\"<img src=x onerror=document.title='ran'> " + product + "\"}";
    cluster.without(shown).get(0).client().append(markup);
    page.see("onerror=document.title='ran'> " + product);
    assertEquals("Parley · " + shown.name(), page.browser().getTitle());

    page.open("counters", "Counters");
    page.press("Add to counter");
    page.fill("dialog", "Name", "page." + product);
    page.press("dialog", "Add");
    page.seeMatch(keyed("page." + product) + " .number", "1");
    page.click(keyed("page." + product));
    page.seeMatch(
        ".details" + keyed("page." + product + " by node"), ".*" + shown.name() + "\\s+1\\s+0\\s*");
    page.open("audit", "admin (unauthenticated)");
    page.open("events", "Message");
    assertFalse(page.text("main").contains("unauthenticated"));
  }

  @Test
  void theOverviewShowsLagUsageAndTheLatestValues() {
    cluster.client(0).append("{}");
    page.logIn(cluster.server(0));
    cluster.servers().forEach(server -> awaitNode(server.name(), "In sync"));
    page.seeMatch(keyed("Log entries") + " strong", "[1-9][0-9,]*");
    page.seeMatch(keyed("Storage on n1"), ".*B of [0-9.]+ [MGT]B.*");
    page.seeMatch(keyed("Heap on n1"), ".*[MG]B of [0-9.]+ [MG]B.*");
    page.seeMatch("figure:nth-child(2) .legend", "p50 [0-9.]+ m?s\\s+p99 [0-9.]+ m?s.*");
    assertFalse(page.text("main").contains("Follow a tutorial"));
  }

  @Test
  void anEmptyLogShowsTheFirstStepsForTheUsersRole() {
    page.browser()
        .executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", EMPTY_LOG));
    page.logIn(cluster.server(0));
    page.seeMatch(keyed("First steps"), ".*Add 1 at n1.*Load the sample.*Keep an audit trail.*");
    page.seeMatch("nav", "Data\\s+Streams.*Cluster\\s+Overview.*Administration\\s+Settings.*");

    page.press("Log out");
    page.logIn(cluster.server(0), Admin.READER, Admin.password());
    page.open("cluster", "Follow a tutorial");
    page.seeMatch(keyed("First steps"), ".*may not change this counter.*only read.*");
    assertFalse(page.text("main").contains("Load the sample"));

    page.browser().get(page.find("a[href$='audit-trail.md']").getDomProperty("href"));
    page.see("h1", "Tutorial");
    eventually(
        "the tutorial's picture",
        () -> page.find("main img").getDomProperty("naturalWidth"),
        width -> !"0".equals(width));
  }

  @Test
  void sizesReadAsInTheCommandAndSurviveAForm() {
    page.logIn(cluster.server(0));
    for (long bytes : List.of(0L, 999L, 1000L, 1150L, 999_949L, 999_950L, 1L << 30, 1L << 52)) {
      assertEquals(
          List.of(Units.bytes(bytes), Long.toString(bytes)),
          page.browser().executeAsyncScript(SIZE, Long.toString(bytes)));
    }
  }

  @Test
  void theCommandsRegistersAreHiddenUntilAskedFor() {
    NodeClient node = cluster.client(0);
    IntStream.rangeClosed(100, 150).forEach(i -> node.put("append/page/" + i, "bookmark"));
    node.put("apple", "the user's");
    page.logIn(cluster.server(0));
    page.open("registers", "Values");
    page.fill("main", "Filter", "app");
    page.seeMatch(keyed("Values"), "(?!.*(append/page|Page 1)).*Origin\\s+apple\\s.*");

    page.click("[name=bookmarks]");
    page.see("tbody tr", "append/page/100");
    page.press("Next");
    page.see("tbody tr:last-child", "apple");
  }

  @Test
  void anOldLinkToTheLogOpensEntriesThatPausePageAndIndentJson() {
    NodeClient node = cluster.client(0);
    cluster.awaitEqual();
    page.logIn(cluster.server(0));
    page.browser().get(cluster.server(0).url() + "/parley/#log");
    page.see("nav [aria-current]", "Streams");
    page.see("Live");
    node.appendLines(IntStream.rangeClosed(1, 150).mapToObj("{\"row\":%d}"::formatted).toList());
    page.see(ROW, "{\"row\":150}");
    page.seeMatch(ENTRIES + " thead", "Time\\s+Origin\\s+Stream\\s+Key\\s+Payload.*");
    page.press("Pause");
    node.append("{\"exact\":12345678901234567890}");
    page.see(ROW + ":last-child", "{\"row\":51}");
    page.press("Older");
    page.see(ROW, "{\"row\":50}");
    page.press("Newer");
    page.see(ROW, "{\"row\":150}");

    page.press("Resume");
    page.see(ROW, "exact");
    page.fill("main", "Filter", "EXACT");
    page.see("1 of 100 entries");
    page.click(ROW);
    assertEquals("{\n  \"exact\": 12345678901234567890\n}", page.text("pre"));
  }

  @Test
  @Tag(Tier.FULL)
  void aReaderPagesThroughRegistersAndTheirValues() {
    for (int i = 100; i <= 150; i++) {
      cluster.client(0).put("paged-" + i, "value " + i);
    }
    page.logIn(cluster.server(0), Admin.READER, Admin.password());
    page.open("registers", "Page 1");
    page.fill("main", "Filter", "paged-");
    page.see("tbody tr:last-child", "value 149");
    page.press("Next");
    page.see("tbody tr", "value 150");
    page.press("Previous");
    page.see("tbody tr", "value 100");
    page.fill("main", "Filter", "no such name");
    page.see("No matches");
    assertFalse(page.text("main").contains("New register"));
    assertFalse(page.text("nav").contains("Administration"));
  }

  @Test
  @Tag(Tier.FULL)
  void anOpenRegisterFollowsItsValueButKeepsWhatIsTyped() {
    NodeClient other = cluster.client(1);
    other.put("0-edited", "first");
    page.logIn(cluster.server(0));
    page.open("registers", "0-edited");
    page.click(keyed("0-edited"));
    eventually("its value", () -> page.find("textarea").getDomProperty("value"), "first"::equals);
    other.put("0-edited", "second");
    eventually("the next", () -> page.find("textarea").getDomProperty("value"), "second"::equals);

    page.find("textarea").sendKeys(" thoughts");
    other.put("0-edited", "the third");
    page.see("9 B written by n2");
    page.see("5 B written by n2");
    page.press("Save");
    page.see("has changed since you started editing");
    assertEquals("second thoughts", page.find("textarea").getDomProperty("value"));

    page.press("Discard");
    page.find("textarea").sendKeys(" try");
    page.press("Save");
    page.see(keyed("0-edited"), "the third try");
  }

  @Test
  @Tag(Tier.FULL)
  void aNodeThatIsKilledIsNamedAndComesBackByItself() {
    Server victim = cluster.server(2);
    page.logIn(cluster.server(0));
    awaitNode("n3", "Ready");
    victim.kill();
    page.see("n3 is unreachable, last seen");
    awaitNode("n3", "Unreachable");
    page.open("administration", "Unreachable");
    page.open("events", "n3 is unreachable");
    page.open("cluster", "Degraded");
    awaitEvents("left");
    victim.start();
    awaitNode("n3", "Ready");
    awaitEvents("back", "left");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  @Tag(Tier.FULL)
  void whoeverLagsHasAWrongClockOrCannotWriteIsNamedWithTheReason(String product) {
    Server wrong = cluster.on(product);
    page.logIn(cluster.server(0));
    awaitNode(wrong.name(), "Ready");

    wrong
        .clock()
        .ifPresent(
            clock -> {
              clock.by(Duration.ofHours(2));
              page.see(wrong.name() + " is not ready: clock: this node's is PT");
              clock.by(Duration.ZERO);
              awaitNode(wrong.name(), "Ready");
            });

    wrong.client().append("{\"so\":\"that there is something to lock\"}");
    StoreFailureIT.withoutStore(
        wrong,
        "lock",
        () -> {
          // A small write needs only H2's redo log until a failure is known.
          String lines = "{}\n".repeat(512);
          wrong.client().call("POST", "/log/entries", "application/x-ndjson", lines).expect(503);
          page.see(wrong.name() + " is not ready: the store: ");
          cluster.client(0).append("{\"for\":\"all but one\"}");
          eventually(
              "it lags", () -> page.text(keyed(wrong.name())), text -> !text.contains("In sync"));
        });
    awaitNode(wrong.name(), "In sync");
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
    page.logIn(cluster.server(0));
    page.open("split", "Partition demo");
    // A freshly started node may answer the page last, and the demo needs all.
    cluster.servers().forEach(server -> awaitNode(server.name(), "Connected"));
    // Captions change every few seconds, so a slow test could miss one.
    page.browser()
        .executeScript(
            """
        const main = document.querySelector('main');
        window.shown = new Set();
        new MutationObserver(() => shown.add(main.innerText))
          .observe(main, {subtree: true, childList: true, characterData: true});
        """);
    page.press("Run demo");
    for (String caption : List.of("n3 is disconnected", "their data diverges", "Lag: ")) {
      eventually(
          caption,
          () ->
              page.browser()
                  .executeScript(
                      "return [...shown].some(text => text.includes(arguments[0]))", caption),
          Boolean.TRUE::equals);
    }
    eventually(
        "n3 writes for itself",
        () -> List.of(cluster.client(0).digest(), cluster.client(2).digest()),
        digests -> !digests.get(0).equals(digests.get(1)));
    awaitNode("n3", "Disconnected");
    page.see("All nodes have converged");
    cluster.awaitEqual();
    awaitNode("n3", "Connected");
  }

  @Test
  @Tag(Tier.FULL)
  void disconnectedNodesAreApartAndTheWarningEndsWithTheSplit() {
    page.logIn(cluster.server(0));
    page.open("split", "Partition demo");
    cluster.servers().forEach(server -> awaitNode(server.name(), "Connected"));
    try {
      for (String node : List.of("n3", "n2")) {
        page.press(keyed(node), "Disconnect");
        awaitNode(node, "Disconnected");
      }
      awaitNode("n1", "Disconnected");
      page.press("Write on n2");
      awaitNode("n3", "Lag: ");
      assertTrue(cluster.client(2).call("GET", "/gossip", null, null).body().contains("\"n2\""));

      page.open("cluster", "n3 is unreachable");
      page.open("storage", "Set retention");
      page.press("Set retention");
      page.fill("dialog", "Stream", "during-a-split");
      page.press("Continue");
      page.click("[name=uncorrectable]");
      page.press("dialog", "Save");
      page.see(".pinned", "does not reach");
      page.open("split", "Disconnected");
    } finally {
      for (Server server : cluster.servers()) {
        server
            .client()
            .call("PATCH", "/gossip", "application/merge-patch+json", "{\"splitFrom\":[]}")
            .expect(200);
      }
    }
    awaitNode("n2", "Connected");
    page.seeMatch(".pinned", "");
    cluster.awaitEqual();
  }

  @Test
  void aStateIsProvedInTheBrowserAndABentOneIsNot() {
    page.logIn(cluster.server(0));
    page.open("checkpoints", "Trigger checkpoint");
    String id = "page-" + System.nanoTime();
    cluster
        .client(0)
        .call("POST", "/checkpoints", NodeClient.JSON, "{\"id\":\"" + id + "\"}")
        .expect(201);
    page.see(keyed(id), "Complete");
    new CheckpointClient(cluster.server(0)).read(id, "n2");
    page.click(keyed(id));
    page.see(keyed("n2") + " [data-label='New data']", "B");
    page.press(keyed("n2"), "Verify");
    page.see("Verified in this browser");
    Map.of("", "proved", "state", "hash of the chunk", "proof", "combined root: got")
        .forEach(
            (bent, verdict) -> {
              Object said = page.browser().executeAsyncScript(VERIFY, id, bent);
              assertTrue(said.toString().startsWith(verdict), bent + ": " + said);
            });
  }

  @Test
  void aSeriesIsListedAndProvedInTheBrowser() {
    String id = "page-" + System.nanoTime();
    NodeClient node = cluster.client(0);
    String opening = "{\"series\":\"web/shop\",\"id\":\"%s\",\"expectedNodes\":[\"till\"]}";
    node.call("POST", "/checkpoints", NodeClient.JSON, opening.formatted(id)).expect(201);
    node.call("PUT", "/checkpoints/" + id + "/nodes/till?logicalTime=1", "text/plain", "a state")
        .expect(201);
    page.logIn(cluster.server(0));
    page.open("checkpoints", "Trigger checkpoint");
    page.see(keyed(id), "web/shop");
    page.click(keyed(id));
    page.press(keyed("till"), "Verify");
    page.see("Verified in this browser");
    node.call("DELETE", "/checkpoints/" + id, null, null).expect(200);
  }

  @Test
  @Tag(Tier.FULL)
  void everyViewCanBeUsedWithoutEyesOrAMouseAndFitsAPhone() throws IOException {
    NodeClient node = cluster.client(0);
    node.append("{\"written\":\"for the page\"}");
    node.call("PUT", "/groups/0-of-the-page", NodeClient.JSON, "{\"streams\":[\"default\"]}")
        .expect(201);
    node.call("PUT", "/views/0-of-the-page", NodeClient.JSON, "{\"streams\":[\"default\"]}")
        .expect(201);
    node.call("PUT", "/registers/0-of-the-page", "text/plain", "x").expect(200);
    node.call("PUT", "/sets/0-of-the-page/members/x", null, null).expect(200);
    node.call("PUT", "/maps/0-of-the-page/entries/x", "text/plain", "x").expect(200);
    node.call("POST", "/checkpoints", NodeClient.JSON, "{\"id\":\"of-the-page\"}").expect(201);
    page.logIn(cluster.server(0));
    awaitNode("n1", "Ready");
    for (Map.Entry<String, String> view : VIEWS.entrySet()) {
      page.open(view.getKey(), view.getValue());
      assertEquals(List.of(), page.accessibilityViolations(), view.getKey());
    }
    page.emulatePhone();
    VIEWS.forEach(
        (view, text) -> {
          page.open(view, text);
          assertTrue(page.fitsPhone(), view);
        });
    page.open("administration", "Add user");
    page.press("Add user");
    assertEquals(List.of(), page.accessibilityViolations(), "a dialog");
    node.call("DELETE", "/groups/0-of-the-page", null, null).expect(204);
    node.call("DELETE", "/views/0-of-the-page", null, null).expect(204);
  }
}
