package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.it.Tier;
import io.parley.retention.Hold;
import java.io.IOException;
import java.util.List;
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
    Stream.of("streams", "keys", "evidence", "status")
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
    logIn("streams");
    page.see("512 older entries have expired");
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

  @Test
  void anOverdueErasureNamesWhoHoldsItUp() {
    respond(
        "status",
        """
        {'erasures':{'finished':false,'unfinished':2,'overdue':true,'since':'%s',
          'heldBy':[{'node':'n3','kind':'unreachable','detail':'The node is unreachable.'}]}}
        """
            .formatted(TIME));
    logIn("storage");
    page.seeMatch(keyed("Unfinished erasures"), ".*Overdue.*2 erasures since.*n3: The node is.*");
  }

  @Test
  void anUnavailableArchiveIsExplained() throws IOException {
    respond(
        "status",
        """
  {'archive':{'url':'s3://cold/parley','state':'unavailable','entries':1,'bytes':2048,
  'problem':'Archive s3://cold/parley: connection refused','failingSince':'%s'}}
  """
            .formatted(TIME));
    respond(
        "streams",
        """
  {'items':[{'name':'orders','entries':9,'bytes':9000,'heldBy':[],'archive':{'age':'P7D'},
  'archived':{'entries':1,'bytes':2048}}]}
  """);
    respond("latest", "{'type':'urn:parley:problem:archive-unavailable','detail':'It is down'}");
    logIn("storage");
    page.seeMatch(keyed("Archive"), ".*Writes go on.*connection refused.*Failing since.*");
    page.seeMatch(keyed("orders"), ".*7d\\s+1 entry \\(2.0 kB\\) archived.*");
    assertEquals(List.of(), page.accessibilityViolations());
    page.open("streams", "It is down. The page keeps trying.");
    respond("latest", "{'items':[],'more':false,'feed':'f','archived':true}");
    page.see("Older entries are in the archive");
  }

  @Test
  void failedBackupsAndUsersWithoutAPasswordAreMarked() {
    respond("v1", "{'node':'n1','playground':[],'caller':{'roles':['parley-admin']}}");
    Stream.of("peers", "gossip", "policy", "verification")
        .forEach(path -> respond(path, "{'items':[],'statistics':{'rounds':1}}"));
    respond("users", "{'items':[{'name':'ann','roles':[],'needsPassword':true}]}");
    respond(
        "backups",
        """
  {'available':true,'folder':'/b','keep':1,'overdue':true,'items':[
  {'name':'b','state':'failed','started':'%s','bytes':'0','error':'The disk is full'}]}
  """
            .formatted(TIME));
    logIn("administration");
    page.see(keyed("ann"), "Needs a password");
    page.seeMatch(keyed("Backups"), ".*1 backup in /b.*Overdue.*Failed\\s+The disk is full.*");
    respond("backups", "{'available':false,'reason':'Use pg_dump','items':[]}");
    page.see(keyed("Backups"), "Use pg_dump");
    respond("backups", "{'type':'any','detail':'The folder does not respond'}");
    page.see(keyed("Backups"), "does not respond");
  }
}
