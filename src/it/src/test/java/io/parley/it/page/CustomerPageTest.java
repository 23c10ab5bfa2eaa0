package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The customer's page with incomplete figures, failing requests and faulty links. */
@NullMarked
class CustomerPageTest {
  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  CustomerPageTest() throws IOException {
    // Only the WAR has the chart library.
    respond("uPlot.esm.js", "export default {}");
    respond(
        "v1",
        """
        {'issuer':'Northwind','caller':{'scope':
          {'views':['plans','seats'],'keys':['acme'],'sites':[],'shows':'everything','expires':'2099-01-01T00:00:00Z'}}}
        """);
    respond("plans", "{'definition':{'zone':'UTC','values':{'plan':{'latest':'plan'}}}}");
    respond(
        "totals",
        """
        {'items':[{'start':'2020-01-01T00:00:00Z','end':'2020-02-01T00:00:00Z','values':{'plan':'Gold'}}],
         'partial':true,'omitted':{'rejected':2,'conflicts':1,'expired':true,'unknownKey':true}}
        """);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void incompleteFiguresSaySoAndOutlastAFailingPart() {
    open("#token=any&period=2020-01");
    page.seeMatch(
        keyed("/summary"),
        "January 2020.*may be incomplete.*no longer stored.*3 entries.*customer is not known.*Gold.*");
    page.see("The entries cannot be shown");
    assertEquals("Plans · Northwind", page.browser().getTitle());
    assertFalse(page.text("main").contains("Statements"));

    page.click(".masthead a:last-child");
    page.see("cannot be loaded right now");
    respond("seats", "{'definition':{'zone':'UTC','values':{'size':{'latest':'size'}}}}");
    page.press("Try again");
    page.see(keyed("/figures"), "Size");
  }

  @Test
  void aStatementSaysWhatItsPeriodLeavesOut() throws IOException {
    String definition =
        "'definition':{'zone':'UTC','period':'month','values':{'plan':{'latest':'plan'}}}";
    String statement =
        """
        'view':'plans','period':'2020-01','number':1,'status':'final','partial':false,'entries':1,
        'id':'n1~0000000000000001~9','start':'2020-01-01T00:00:00Z','end':'2020-02-01T00:00:00Z',
        'closed':'2020-02-04T10:00:00Z','values':{'plan':'Gold'}""";
    respond("plans", "{" + definition + "}");
    respond(
        "periods",
        "{'items':[{'period':'2020-01','rejected':2,'statements':[{" + statement + "}]}]}");
    respond("1", "{" + statement + "," + definition + ",'items':[]}");
    open("#token=any&period=2020-01");
    page.seeMatch(keyed("2020-01/1"), ".*Final\\s+Entries left out.*");

    page.click(keyed("2020-01/1") + " a");
    page.see(keyed("/Entries left out"), "leave out 3 entries that could not be counted");
    page.see(keyed("/Entries may be left out"), "whose customer is not known yet");
    assertEquals(List.of(), page.accessibilityViolations());

    node.responses.remove("totals");
    page.browser().navigate().refresh();
    page.see("Whether entries were left out cannot be shown");
    page.see(keyed("/statement"), "Gold");
  }

  @Test
  void anAddressWithoutATokenUsesNoLoginAndAStaffTokenShowsNothing() {
    open("");
    page.see("This link is incomplete");
    assertEquals(List.of(), node.requests);

    respond("v1", "{'caller':{'roles':['parley-admin']}}");
    open("#token=any");
    page.see("This is not a customer’s link");
    assertEquals(List.of("GET /api/v1/"), node.requests);
  }

  private void open(String fragment) {
    page.browser().get("http://127.0.0.1:" + node.port() + "/page/customer.html" + fragment);
  }

  private void respond(String path, String json) {
    node.responses.put(path, json.replace('\'', '"'));
  }
}
