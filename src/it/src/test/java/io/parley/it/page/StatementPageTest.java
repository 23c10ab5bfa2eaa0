package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Shows the page periods and statements that only a cluster in trouble has. */
@NullMarked
@Tag(Tier.FULL)
class StatementPageTest {
  private static final String STATEMENTS = "/api/v1/views/usage/periods/2027-01/statements";
  private static final String SHOW = "&show=statement&period=2027-01&number=2";
  private static final String DEFINITION =
      """
      'definition':{'streams':['usage'],'zone':'Europe/Berlin','period':'month','grace':'P3D',
       'fields':{'model':'/model'},'values':{'tokens':{'sum':'/n','unit':'k','decimals':2}}}\
      """;
  private static final String STATEMENT =
      """
      'view':'usage','period':'2027-01','number':2,'status':'provisional','id':'n1~0000000000000001~9',
      'start':'2027-01-01T00:00:00+01:00','end':'2027-02-01T00:00:00+01:00','node':'n1',
      'closed':'2027-02-04T10:00:00Z','forced':true,'missing':['n3'],'partial':true,
      'entries':777,'keys':555,'rejected':333,'values':{'tokens':'999.985'}\
      """;

  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  StatementPageTest() throws IOException {
    // Only the WAR has the chart library.
    respond("uPlot.esm.js", "export default {}");
    respond("v1", "{'node':'n1','playground':[],'caller':{'roles':['parley-admin']}}");
    respond(
        "usage",
        """
        {'name':'usage','defined':'2027-01-01T00:00:00Z','progress':1,'state':'ready',%s,
         'entries':0,'duplicates':0,'conflicts':0,'rejected':0}
        """
            .formatted(DEFINITION));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aRefusedClosingIsForcedAndAwaited() throws IOException {
    respond(
        "periods",
        """
        {'items':[{'period':'2027-01','state':'closed','billed':777,'unbilled':4,'rejected':1,
          'due':'2027-02-03T23:00:00Z','overdue':true,'missing':['n3'],'statements':[{%s}]}]}
        """
            .formatted(STATEMENT));
    reply(
        "POST " + STATEMENTS,
        409,
        "{'type':'urn:parley:problem:period-waiting','detail':'n3 has not reported','missing':['n3']}");
    reply(
        "POST " + STATEMENTS + "?force=true",
        409,
        "{'type':'urn:parley:problem:incomplete','omission':'It would leave out 1 entry.'}");
    reply("POST " + STATEMENTS + "?force=true&partial=true", 202, "{}");
    reply("POST " + STATEMENTS + "?force=true&partial=true", 201, "{" + STATEMENT + "}");
    logIn("&show=periods");
    page.seeMatch(
        keyed("2027-01"),
        ".*Closed\\s+Overdue\\s+Waits for n3\\s+Statement 2\\s+Provisional\\s+Forced\\s+Partial.*2027-02-04 00:00.*");
    assertEquals(List.of(), page.accessibilityViolations());
    page.press("Add supplement");
    page.press("Close period");
    page.see("[aria-label='Force closing?']", "not received from n3 go into a supplement");
    assertEquals(1, posts());
    page.press("Force closing");
    page.see("[aria-label='Close without them?']", "It would leave out 1 entry.");
    assertEquals(2, posts());
    page.press("Close without them");
    page.see(".toasts", "Statement 2 of 2027-01 is provisional.");
    assertEquals(4, posts());

    respond("unbilled", "{'partial':true,'omitted':{'rejected':1},'items':[" + lines(0, 1) + "]}");
    page.click("a[href*=unbilled]");
    page.seeMatch(keyed("Unbilled in 2027-01") + " tbody", "key-0\\s+2\\s+1.50\\s*");
    page.see(keyed("Unbilled in 2027-01"), "Partial");
    assertTrue(node.requests.stream().anyMatch(one -> one.matches(".*/unbilled\\?.*partial=true")));
  }

  @Test
  void theAccountIsShownBeforeAClosing() throws IOException {
    String counts =
        "'received':null,'billed':0,'unbilled':4,'repeated':0,'rejected':0,'conflicts':2,'erased':0,'lost':null";
    String period =
        """
        {'period':'2027-01','start':'2027-01-01','end':'2027-02-01','state':'waiting','billed':0,
         'unbilled':4,'rejected':0,'partial':true,'missing':[],'statements':[],'account':{%s}}""";
    respond("periods", "{'items':[" + period.formatted(counts) + "]}");
    String warnings = "{'warnings':['2027-01 may lack 3 entries','it has an unknown number'],";
    String bySite = period.formatted(counts + ",'sites':[{'site':'berlin'," + counts + "}]");
    respond("2027-01", warnings + bySite.substring(1));
    logIn("&show=periods");
    page.see(keyed("2027-01"), "Not billed: 2 conflicting");
    page.press(keyed("2027-01"), "Close");
    page.seeMatch("dialog", ".*berlin\\s+unknown\\s+0\\s+4.*may lack 3 entries.*unknown number.*");
    assertEquals(List.of(), page.accessibilityViolations());
    assertEquals(0, posts());
  }

  @Test
  void anUnknownCountIsNamedInTheList() throws IOException {
    String period =
        """
        {'period':'2027-01','start':'2027-01-01','end':'2027-02-01','state':'waiting','billed':0,
         'unbilled':4,'rejected':0,'partial':false,'missing':[],'statements':[],
         'account':{'repeated':0,'erased':null%s}}""";
    respond("periods", "{'items':[" + period.formatted("") + "]}");
    logIn("&show=periods");
    page.see(keyed("2027-01"), "Not billed: an unknown number erased");
  }

  @Test
  void aStatementPrintsAllItsLinesAndMarks() throws IOException {
    respond("2", statement(lines(0, 60), ",'next':'60'"));
    reply("GET " + STATEMENTS + "/2?limit=10000&after=60", 200, statement(lines(60, 120), ""));
    logIn(SHOW);
    page.seeMatch(keyed("Lines"), ".*key-0\\s.*key-119\\s.*");
    page.see(keyed("/Lines erased"), "2 erased");
    page.seeMatch(keyed("Totals of all keys"), ".*tokens \\(k\\).*999.99\\s*");
    assertEquals(List.of(), page.accessibilityViolations());
    page.emulatePhone();
    assertTrue(page.fitsPhone());

    page.browser().executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", "print"));
    page.see(keyed("Lines") + " thead", "statement 2 · Provisional · Forced · Partial");
    assertFalse(page.find("nav").isDisplayed());
    assertFalse(page.find(keyed("/csv")).isDisplayed());

    respond("2", statement(lines(0, 1), "").replace("provisional", "final"));
    page.see(".heading", "Final");
  }

  @Test
  void aKeysPageShowsNothingOfTheOthers() {
    respond("2", statement(lines(7, 8), ""));
    logIn(SHOW + "&key=key-7");
    page.see(keyed("Lines"), "key-7");
    assertTrue(node.requests.contains("GET " + STATEMENTS + "/2?key=key-7&limit=10000"));
    String shown = page.text("main");
    for (String figure : List.of("777", "555", "333", "999.99", "erased")) {
      assertFalse(shown.contains(figure), figure);
    }
    respond("receipt", "{'receipts':{},'entryReceipts':['one',");
    page.press("Download file with entries");
    page.see(".toasts", "no file was saved");

    respond("receipt", "{\n  'entries': 2,\n  'entryReceipts': [\n    'c2sp'\n  ]\n}");
    String read =
        "const seen = []; return import('/page/views/views/requests.js').then(m => m.readFile({}, 'k', 'entries', text => seen.push(text))).then(() => seen)";
    assertEquals(List.of("1 of 2 entries"), page.browser().executeScript(read));
    page.press("Download it as .gz");
    page.see(".toasts", ".statement.json.gz");
  }

  @Test
  void totalsSayThatExpiredEntriesAreMissing() {
    respond(
        "totals",
        "{'items':[],'more':false,'partial':true,'omitted':{'rejected':3,'expired':true}}");
    logIn("");
    page.see(keyed("Totals"), "leave out 3 entries that the view cannot read");
    page.see(keyed("Totals"), "may lack entries that have expired");
    page.see(keyed("Totals"), "Partial");
  }

  @Test
  void theEditorKeepsPeriodAndGrace() {
    respond("streams", "{'items':[]}");
    logIn("&show=editor");
    page.see("only its grace can change");
    page.fill(keyed("/parts"), "Key", "/user");
    String json = String.valueOf(page.find("[name=json]").getDomProperty("value"));
    assertTrue(
        json.matches("(?s).*\"period\": \"month\",\\s+\"grace\": \"P3D\",\\s+\"key\": \"/user\".*"),
        json);
  }

  private long posts() {
    return node.requests.stream().filter(request -> request.startsWith("POST")).count();
  }

  private static String statement(String lines, String more) {
    return "{%s,%s,'hash':'%s','erased':1,'items':[%s]%s}"
        .formatted(STATEMENT, DEFINITION, "ab".repeat(32), lines, more);
  }

  private static String lines(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj("{'key':'key-%s','entries':2,'fields':{},'values':{'tokens':'1.50'}}"::formatted)
        .collect(joining(","));
  }

  private void logIn(String query) {
    page.browser().get("http://127.0.0.1:" + node.port() + "/index.html#views?view=usage" + query);
    page.fill(".login", "Password", "any token");
    page.press("Log in");
  }

  private void respond(String path, String json) {
    node.responses.put(path, json.replace('\'', '"'));
  }

  private void reply(String request, int status, String json) {
    node.replyOnce(request, status, json.replace('\'', '"'));
  }
}
