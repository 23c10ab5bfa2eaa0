package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.it.Tier;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the page says and does when logins, nodes and responses fail. */
@NullMarked
@Tag(Tier.FULL)
class PageStatesTest {
  /** Plays a local cluster of two in the browser. With {@code refuses}, n2 has another password. */
  private static final String TWO_NODES =
      """
      const addresses = [location.origin, location.origin.replace('127.0.0.1', 'localhost')];
      const splits = [[], []];
      window.refused = 0;
      window.polls = 0;
      window.fetch = async (url, {body}) => {
        const i = addresses.indexOf(url.origin);
        const route = url.pathname.split('/v1/')[1];
        polls += route === 'replica';
        if (i === 1 && window.refuses) {
          refused++;
          return Response.json({detail: 'user name or password: wrong'}, {status: 401});
        }
        splits[i] = body ? JSON.parse(body).splitFrom : splits[i];
        const caller = {name: 'ann', roles: ['parley-admin']};
        return Response.json(
          {node: `n${i + 1}`, playground: addresses, caller, splitFrom: splits[i], items: []});
      };
      """;

  /**
   * Runs the body of a function with the module {@code client}, and a node that {@code replies}.
   */
  private static final String WITH_CLIENT =
      """
      const sent = [];
      const replies = [];
      window.fetch = async (url, {headers}) => (sent.push(headers), replies.shift()());
      const reply = (status, node, type) => () =>
        Response.json({type}, {status, headers: {'Parley-Served-By': `${node}~a`}});
      return import('/page/client.js').then(async client => { %s });
      """;

  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  PageStatesTest() throws IOException {
    // Only the WAR has the chart library.
    node.responses.put("uPlot.esm.js", "export default {}");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void open(String file) {
    page.browser().get("http://127.0.0.1:" + node.port() + "/" + file);
  }

  private void logIn(String token) {
    page.fill(".login", "Password", token);
    page.press("Log in");
  }

  private void openDemo(String script) {
    page.browser()
        .executeCdpCommand(
            "Page.addScriptToEvaluateOnNewDocument", Map.of("source", TWO_NODES + script));
    open("index.html#split");
    logIn("token");
  }

  @Test
  void aTokenThatCannotBeSentFailsTheLogin() {
    open("index.html");
    logIn("€");
    page.see("This is not a token");
    page.browser().navigate().refresh();
    page.see("Log in");
    assertFalse(page.find(".banner").isDisplayed());
  }

  @Test
  void theDemoShowsTheTrueStateOfTwoNodes() {
    openDemo("");
    page.see(keyed("n2"), "Connected");
    page.press(keyed("n1"), "Disconnect");
    page.see(keyed("n1"), "Disconnected");
    page.see(keyed("n2"), "Disconnected");
    page.press(keyed("n2"), "Reconnect");
    page.see(keyed("n1"), "Connected");
    page.see(keyed("n2"), "Connected");
  }

  @Test
  void aNodeWithAnotherPasswordIsAskedOnceAndEndsNoLogin() {
    openDemo("window.refuses = true;");
    page.see("Your login does not work at http://localhost");
    eventually(
        "further polls",
        () -> page.browser().executeScript("return polls > 3"),
        Boolean.TRUE::equals);
    page.see(".user", "ann");
    assertEquals(1L, page.browser().executeScript("return refused"));
  }

  @Test
  void aRepeatedWriteKeepsItsKeyAndItsNodeUntilItIsSettled() {
    open("blank.html");
    String script =
        """
        const cut = () => new Response(new ReadableStream({pull: stream => stream.error()}),
          {headers: {'Content-Type': 'application/json'}});
        replies.push(reply(200, 'n1'), reply(502, 'n1'), cut, reply(429, 'n1', 'busy'),
          reply(421, 'n2', 'urn:parley:problem:wrong-node'), reply(200, 'n1'), reply(200, 'n1'));
        await client.get('.');
        while (replies.length > 0) {
          await client.send('POST', 'counters/hits/increments', {}).catch(() => {});
        }
        return sent.slice(1).map(one =>
          `${one['Parley-Target']} ${one['Idempotency-Key'] === sent[1]['Idempotency-Key']}`);
        """;
    assertEquals(
        List.of("n1 true", "n1 true", "n1 true", "n1 true", "n1 true", "n1 false"),
        page.browser().executeScript(WITH_CLIENT.formatted(script)));
  }

  @Test
  void aTabDoesNotRepeatAForbiddenRead() {
    open("blank.html");
    String script =
        """
        replies.push(reply(403, 'n1'), reply(200, 'n1'));
        const [tab, next] = [new AbortController(), new AbortController()];
        const outcomes = [];
        for (const {signal} of [tab, tab, next]) {
          outcomes.push(await client.get('sites', {signal}).then(() => 200, cause => cause.status));
        }
        return outcomes;
        """;
    assertEquals(
        List.of(403L, 403L, 200L), page.browser().executeScript(WITH_CLIENT.formatted(script)));
  }

  @Test
  void aSkippedItemBeyondTheLimitComesFirstAndARevertThatBreaksOffSaysSo() {
    String diff = "GET /api/v1/checkpoints/c/diff?prefix=";
    String first = "{'type':'counter','name':'a','before':[{'value':'1'}],'after':[]}\n";
    String last = "{'type':'counter','name':'z','skipped':'refused','detail':'Not yours.'}\n";
    String end = "{'end':{'node':'n1','items':2,'skipped':{'refused':1},'preview':'p'}}\n";
    node.replyOnce(diff + "&limit=100", 200, (first + end).replace('\'', '"'));
    node.replyOnce(diff, 200, (first + last + end).replace('\'', '"'));
    node.replyOnce("POST /api/v1/checkpoints/c/revert", 200, "{\"percent\":70}\n");
    open("blank.html");
    page.browser()
        .executeScript(
            """
            const modules = ['/page/view.js', '/page/views/checkpoint-values.js'];
            return Promise.all(modules.map(one => import(one))).then(([{View}, {openValues}]) =>
              openValues(new View(document.body, {may: () => true}, () => {}), 'c', []));
            """);
    page.press("Show");
    page.seeMatch("tbody tr", "z.*Not reverted: Not yours.*");
    page.press("Revert 1 item");
    page.press("dialog + dialog", "Revert");
    page.see("dialog", "may be partly done");
  }
}
