package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** What a new user sees first: an empty node, the list of views, and small screens. */
@NullMarked
@Tag(Tier.FULL)
class FirstMinutePageTest {
  private static final String STEPS = keyed("First steps");
  private static final String ADMIN = "'roles':['parley-admin']";
  private static final String NET = "'values':{'net':{'sum':'/n','unit':'EUR','decimals':2}}";

  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  FirstMinutePageTest() throws IOException {
    // Only the WAR has the chart library.
    respond("uPlot.esm.js", "export default {}");
    respond("events", "{'items':[]}");
    cluster("'warnings':['backup: there is none'],'warningCodes':['backup-missing']", "n1");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void respond(String path, String json) {
    node.responses.put(path, json.replace('\'', '"'));
  }

  private void cluster(String warnings, String... names) {
    String member =
        """
        {'node':'%s','self':%s,'state':'live','ready':true,'lacks':0,'behind':'PT0S','versions':[],
         'writes':0,'queued':0,'started':'2027-01-01T00:00:00Z'}
        """;
    respond(
        "cluster",
        """
        {'node':'n1','nodes':%s,%s,'origins':[],'otherOrigins':0,
         'usage':{'entries':0,'storedBytes':0,'maxStoredBytes':9,'heapBytes':1,'maxHeapBytes':9}}
        """
            .formatted(
                List.of(names).stream().map(n -> member.formatted(n, n.equals("n1"))).toList(),
                warnings));
  }

  private String origin() {
    return "http://127.0.0.1:" + node.port();
  }

  private void logIn(String caller, String tab) {
    respond(
        "v1",
        "{'node':'n1','playground':['%s','http://127.0.0.1:8180'],'caller':{'name':'ada',%s}}"
            .formatted(origin(), caller));
    page.browser().get(origin() + "/index.html#" + tab);
    page.fill(".login", "Password", "any token");
    page.press("Log in");
  }

  private static String view(String name, String state, String definition) {
    return """
    {'name':'%s','state':'%s','progress':0.5,'entries':1,'duplicates':0,'rejected':0,'conflicts':0,
     'defined':'2027-01-01T00:00:00Z','definition':{'streams':['a'],'zone':'UTC',%s}}
    """
        .formatted(name, state, definition);
  }

  @Test
  void anEmptyNodeIsCalmUntilSomethingFails() throws IOException {
    logIn(ADMIN, "cluster");
    page.see(STEPS, "This node is alone");
    page.see(keyed("/advice"), "Backup: there is none");
    page.seeMatch(".heading", ".*Healthy\\s+No backup.*");
    assertEquals(List.of(), page.browser().findElements(By.cssSelector(".bad")));
    assertFalse(page.text("main").contains("Heap"));
    assertEquals(List.of(), page.accessibilityViolations());

    cluster("'warnings':['none','disk full'],'warningCodes':['backup-missing','new-code']", "n1");
    page.seeMatch(".heading + .notice.bad", "Alerts\\s+Disk full \\(reported by n1\\)");
    page.see(".heading", "Degraded");
    page.see(keyed("/advice"), "None");

    page.press("Show metrics");
    page.browser().navigate().refresh();
    page.see("Heap on n1");
    page.press("Show first steps");
    page.find(STEPS);
  }

  @Test
  void theCounterChangesAndShowsWhatAnotherNodeAdds() {
    String increment = "POST /api/v1/counters/hello/increments";
    cluster("'warnings':[]", "n1", "n2");
    node.replyOnce(increment, 200, "{}");
    logIn(ADMIN, "cluster");
    page.press("Add 1 at n1");
    eventually("the increment", () -> node.requests.contains(increment), sent -> sent);
    respond("hello", "{'value':'3','byNode':{'n1':{'increments':'1'},'n2':{'increments':'2'}}}");
    page.seeMatch(".trial", "hello 3\\s+1 added at n1, 2 added at n2.*");
    page.find(STEPS + " a[href='http://127.0.0.1:8180/parley/#cluster']");
  }

  @Test
  void theSampleOpensInTheLoadScreen() {
    logIn(ADMIN, "cluster");
    page.press("Load the sample");
    page.see("sample-orders.csv");
    assertEquals("sample-orders", page.find("[name=stream]").getDomProperty("value"));
  }

  @Test
  void aWriterIsOfferedOnlyWhatItsRightsAllow() {
    logIn(
        """
        'roles':['parley-writer'],
        'rights':{'readStreams':['**'],'readNames':['*'],'appendStreams':['a'],'writeNames':['a']}
        """,
        "cluster");
    page.see(STEPS, "An administrator can then define a view");
    assertEquals(
        List.of("Load a file"),
        page.browser().findElements(By.cssSelector(STEPS + " button")).stream()
            .map(button -> button.getText())
            .toList());
  }

  @Test
  void eachViewShowsItsMainFigureWhateverTheOthersDo() {
    String totals = "GET /api/v1/views/%s/totals?values=net&partial=true";
    String result = "{\"items\":[{\"values\":{\"net\":\"1234.5\"}}]%s}";
    node.replyOnce(totals.formatted("whole"), 200, result.formatted(""));
    node.replyOnce(totals.formatted("early"), 200, result.formatted(",\"partial\":true"));
    node.replyOnce(
        totals.formatted("gaps"),
        200,
        result.formatted(",\"omitted\":{\"rejected\":1,\"conflicts\":0}"));
    String whole = view("whole", "ready", NET);
    respond(
        "views",
        "{'items':%s}"
            .formatted(
                List.of(
                    view("broken", "failing", NET),
                    view("early", "filling", NET),
                    view("gaps", "ready", NET),
                    view("texts", "ready", "'values':{'last':{'latest':'/a'}}"),
                    whole)));
    logIn(ADMIN, "views");
    page.seeMatch(keyed("whole") + " .main-figure", "\\s*1,234.50\\s+net \\(EUR\\)");
    page.see(keyed("early") + " .main-figure", "Partial 1,234.50");
    page.see(keyed("gaps") + " .main-figure", "Partial 1,234.50");
    page.see(keyed("broken") + " .main-figure", "Unavailable");
    page.see(keyed("texts") + " .main-figure", "–");
    assertFalse(page.find(".banner").isDisplayed());

    // Only a view that has changed is read again.
    node.replyOnce(totals.formatted("whole"), 200, result.formatted("").replace("1234", "7"));
    node.responses.compute(
        "views",
        (path, json) ->
            json.replace(whole.replace('\'', '"'), whole.replace(":1,", ":2,").replace('\'', '"')));
    page.see(keyed("whole") + " .main-figure", "7.50");
    assertEquals(5, node.requests.stream().filter(one -> one.contains("/totals")).count());
  }

  @Test
  void theAmountOfAnEntryNeedsNoScrollingSideways() {
    String fields =
        IntStream.range(0, 20)
            .mapToObj("'a_long_field_%d':'/f'"::formatted)
            .collect(Collectors.joining(",", "'fields':{", "},"));
    respond("wide", view("wide", "ready", fields + NET));
    respond(
        "entries",
        """
        {'items':[{'origin':'n1~1','sequence':0,'timestamp':'2027-01-01T00:00:00.000000Z',
         'stream':'a','mediaType':'application/json','size':2,'json':{},'viewKey':'a customer',
         'eventTime':'2027-01-01T00:00:00Z','fields':{},'values':{'net':'12.5'}}]}
        """);
    logIn(ADMIN, "views?view=wide&show=entries");
    page.see("td.number", "12.50");
    for (int width : List.of(1366, 768, 360)) {
      page.emulateWindow(width, 1200);
      assertTrue(page.isInSight("td.number, .sorter"), "at " + width);
    }
  }

  @Test
  void theMenuAndADialogsButtonsStayInSight() {
    logIn(ADMIN, "cluster");
    page.find(STEPS);
    int[][] windows = {{1366, 768}, {768, 768}, {360, 640}};
    for (int[] window : windows) {
      page.emulateWindow(window[0], window[1]);
      assertTrue(page.isInSight("header a, header button"), "the menu at " + window[0]);
    }

    page.browser()
        .executeAsyncScript(
            """
            Promise.all([import('/page/view.js'), import('/page/dom.js')]).then(([{View}, {el}]) => {
              const content = Array.from({length: 60}, () => el('p', {}, 'A line'));
              new View(document.querySelector('main'), {}, () => {})
                .dialog({title: 'Long', verb: 'Save', content}, () => Promise.reject('Refused'));
              document.querySelector('dialog').scrollTop = 0;
            }).then(arguments[0]);
            """);
    for (int[] window : windows) {
      page.emulateWindow(window[0], window[1]);
      assertTrue(page.isInSight("dialog button"), "the buttons at " + window[0]);
    }
    page.press("dialog", "Save");
    page.see("dialog output", "Refused");
    assertTrue(page.isInSight("dialog output"));
  }
}
