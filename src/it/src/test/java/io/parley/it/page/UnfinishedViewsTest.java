package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Shows the page views and downloads that do not finish, as a healthy server's soon would. */
@NullMarked
@Tag(Tier.FULL)
class UnfinishedViewsTest {
  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  UnfinishedViewsTest() throws IOException {
    // Only the WAR has the chart library.
    respond("uPlot.esm.js", "export default {}");
    respond("v1", "{'node':'n1','playground':[],'caller':{'roles':['parley-reader']}}");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aReaderLearnsWhoDefinesViews() {
    respond("views", "{'items':[]}");
    logIn("");
    page.see("Ask an administrator");
  }

  @Test
  void resultsArePartialUntilTheViewIsReady() throws IOException {
    state("'filling'");
    respond("totals", "{'items':[],'more':false,'partial':true}");
    logIn("?view=usage");
    page.seeMatch(keyed("/state"), "Filling\\s+42%");
    page.seeMatch(keyed("Totals"), ".*Partial.*Nothing so far.*");
    page.find(keyed("/csv") + " button:disabled");
    assertEquals(List.of(), page.accessibilityViolations());

    state("'failing','problem':'The archive is unavailable'");
    page.see(keyed("/failing"), "The archive is unavailable");
    state("'ready'");
    respond("totals", "{'items':[],'more':false}");
    page.see("No totals");
    page.find(keyed("/csv") + " button:enabled");
  }

  @Test
  void aViewShowsItsConflict() {
    state("'ready','definitionConflict':'view usage has a conflict'");
    respond("totals", "{'items':[],'more':false}");
    logIn("?view=usage");
    page.see(keyed("/conflict"), "View usage has a conflict.");
  }

  @Test
  void aDownloadThatEndsInMidLineIsRefused() {
    state("'ready'");
    respond("totals", "{'items':[],'more':false}");
    logIn("?view=usage");
    page.see("No totals");
    respond("totals", "start,count\r\n2027-01,2\r\n'INCOMPLETE");
    page.press("Download CSV");
    page.see(".toasts", "no file was saved");
  }

  @Test
  void aHeaderSortsEntriesAndARefusedUrlIsExplained() {
    state("'ready'");
    respond(
        "entries",
        "{'items':[{'origin':'n1~1','sequence':0,'stream':'usage','mediaType':'text/plain','text':'a','eventTime':'2027-01-05T10:00:00Z','values':{'net':'60'}}]}");
    logIn("?view=usage&show=entries&filter=" + "%D1%8F".repeat(3400));
    page.press("thead", "net");
    page.see("Largest net first");
    String sorted =
        node.requests.stream().filter(one -> one.contains("sort=-net")).findAny().orElseThrow();
    node.replyOnce(sorted.replace("sort=-net", "sort=net"), 414, "Too long");
    page.press("thead", "net");
    page.see("16 KiB");
  }

  private void logIn(String query) {
    page.browser().get("http://127.0.0.1:" + node.port() + "/index.html#views" + query);
    page.fill(".login", "Password", "any token");
    page.press("Log in");
  }

  private void state(String state) {
    respond(
        "usage",
        """
        {'name':'usage','defined':'2027-01-01T00:00:00Z','progress':0.42,'state':%s,
         'definition':{'streams':['usage'],'zone':'UTC','values':{'count':{'count':true},'net':{'sum':'/n'}}},
         'entries':0,'duplicates':0,'conflicts':0,'rejected':0}
        """
            .formatted(state));
  }

  private void respond(String path, String json) {
    node.responses.put(path, json.replace('\'', '"'));
  }
}
