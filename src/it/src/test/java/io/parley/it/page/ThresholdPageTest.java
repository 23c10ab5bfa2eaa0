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

/** The thresholds of a view on the page. */
@NullMarked
@Tag(Tier.FULL)
class ThresholdPageTest {
  private static final String PLAN = "/api/v1/views/calls/thresholds/plan";

  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  ThresholdPageTest() throws IOException {
    // Only the WAR has the chart library.
    respond("uPlot.esm.js", "export default {}");
    respond("v1", "{'node':'n1','playground':[],'caller':{'roles':['parley-admin']}}");
    respond(
        "calls",
        """
        {'name':'calls','defined':'2027-01-01T00:00:00Z','progress':1,'state':'ready',
         'entries':0,'duplicates':0,'conflicts':0,'rejected':0,
         'definition':{'streams':['use'],'period':'month',
          'values':{'mean':{'avg':'/n'},'cost':{'sum':'/n','unit':'EUR','decimals':2}}}}
        """);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void respond(String path, String json) {
    node.responses.put(path, json.replace('\'', '"'));
  }

  @Test
  void aThresholdIsAddedComparedWithAKeysUsageAndDeleted() throws IOException {
    respond("thresholds", "{'items':[],'more':false}");
    page.browser()
        .get("http://127.0.0.1:" + node.port() + "/index.html#views?view=calls&show=thresholds");
    page.fill(".login", "Password", "any token");
    page.press("Log in");
    page.see("No thresholds");

    node.replyOnce("PUT " + PLAN, 201, "{}");
    page.press("Add threshold");
    assertEquals("cost", page.text("dialog select").strip());
    page.fill("dialog", "Name", "plan");
    page.fill("dialog", "Level", "10");
    page.press("Save");
    respond("thresholds", "{'items':[{'name':'plan','value':'cost','at':'10'}],'more':false}");
    page.seeMatch(keyed("plan"), ".*Each key\\s+cost\\s+10.00 EUR.*");

    respond(
        "usage", "{'period':'2027-01','items':[{'name':'plan','total':'12.345','crossed':true}]}");
    page.find(".filter input").sendKeys("acme");
    page.seeMatch(keyed("plan"), ".*Reached\\s+12.35 EUR.*");
    assertEquals(List.of(), page.accessibilityViolations());

    node.replyOnce("DELETE " + PLAN, 200, "{}");
    page.click("[aria-label='Delete plan']");
    page.press("dialog", "Delete");
    respond("thresholds", "{'items':[],'more':false}");
    page.see("No thresholds for this key");
    assertEquals(2, node.requests.stream().filter(one -> one.contains(PLAN)).count());
  }
}
