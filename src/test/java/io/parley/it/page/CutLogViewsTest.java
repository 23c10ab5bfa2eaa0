package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.it.Tier;
import io.parley.retention.Hold;
import java.io.IOException;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Shows the page a cut log, which a server that other tests share never has. */
@NullMarked
@Tag(Tier.FULL)
class CutLogViewsTest {
  private static final String ORIGIN = "n1~0000000000000001";
  private static final String TIME = "2024-12-31T23:59:59.999999Z";

  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  CutLogViewsTest() throws IOException {
    // Only the WAR has the chart library.
    respond("uPlot.esm.js", "export default {}");
    respond("v1", "{'node':'n1','playground':[],'caller':{'roles':['parley-reader']}}");
    Stream.of("streams", "keys", "evidence")
        .forEach(path -> respond(path, "{'items':[],'witnesses':[]}"));
    String hold = "{'stream':'orders','kind':'%s','since':'" + TIME + "'}";
    respond(
        "retention",
        "{'heldBy':%s,'logs':[{'origin':'%s','firstSequence':512}],'pendingErasures':2}"
            .formatted(
                Stream.of(Hold.Kind.values())
                    .map(kind -> hold.formatted(kind.name().toLowerCase(Locale.ROOT)))
                    .toList(),
                ORIGIN));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void theLogGoesOnWhenItsPositionIsCut() {
    node.gone.add("log/events");
    node.gone.add("before=");
    latest("'text':'the payload'");
    logIn("log");
    page.see("Retention has cut 512 older entries");
    page.see("the payload");
    latest("'lost':{'time':'" + TIME + "'}");
    page.see("No node has the payload");
    assertFalse(page.find(".banner").isDisplayed());

    page.press("Older");
    page.see("Page 2");
    latest("'erased':{'time':'" + TIME + "','reason':'out of sight'}");
    page.press("Newer");
    page.seeMatch("main", ".*out of sight.*Page 1.*");
    String requests = "performance.getEntriesByType('resource').map(one => one.name).join()";
    assertEquals(
        true,
        page.browser()
            .executeScript(
                "return " + requests + ".includes('to=2025-01-01T00%3A00%3A00.000000Z')"));
  }

  @Test
  void everyKindOfHoldAndTheStartOfEachLogAreShown() {
    respond(
        "tlog",
        "{'items':[{'origin':'%s','size':600,'firstIndex':512,'witnesses':[]}]}".formatted(ORIGIN));
    logIn("storage");
    page.see("Applying 2 erasures");
    page.see(keyed("Cut logs"), "512");
    page.find(keyed("Holds") + " tr:nth-child(" + Hold.Kind.values().length + ")");
    assertFalse(page.text(keyed("Holds")).contains("undefined"));
    page.open("tlog", "512");
    page.press("Verify entry");
    page.see("dialog", "Entries 512 to 599 are signed. Retention has cut the earlier ones.");
  }

  private void logIn(String view) {
    page.browser().get("http://127.0.0.1:" + node.port() + "/index.html#" + view);
    page.fill(".login", "Password", "any token");
    page.press("Log in");
  }

  private void latest(String body) {
    respond(
        "latest",
        """
        {'more':true,'feed':'f','items':[{'origin':'%s','sequence':512,'timestamp':'%s',
          'stream':'orders','mediaType':'text/plain','size':11,%s}]}
        """
            .formatted(ORIGIN, TIME, body));
  }

  private void respond(String path, String json) {
    node.responses.put(path, json.replace('\'', '"'));
  }
}
