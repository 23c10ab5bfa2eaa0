package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.it.support.JsonText;
import jakarta.json.JsonObject;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes that a server shares with the in-memory cluster. JSON has single quotes. */
class CorrectionRoutesTest {
  private static final String PATH = "streams/sales/corrections";
  private static final String LINES = "application/x-ndjson";

  private final MemoryNodes nodes = new MemoryNodes(List.of("n1", "n2"));
  private JsonObject first;

  @BeforeEach
  void sell() {
    is(201, call("PUT", "views/sales", "{'streams':'sales','values':{'n':{'sum':'/n'}}}"));
    first = append("'id':'1','entryKey':'acme','json':{'n':91.00}");
    append("'source':'till','sourceSequence':1,'json':{'n':10.00}");
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private Reply call(String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(MemoryNodes.address("n1") + "/parley/api/v1/" + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .header("Content-Type", "application/json");
    for (int i = 0; i < headers.length; i += 2) {
      request.setHeader(headers[i], headers[i + 1]);
    }
    try {
      return nodes.serve(new Call(request.build(), body.replace('\'', '"').getBytes(UTF_8)));
    } catch (ConnectException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JsonObject is(int status, Reply reply) {
    String body = new String(reply.body(), UTF_8);
    assertEquals(status, reply.statusCode(), body);
    return JsonText.object(body);
  }

  private static List<JsonObject> items(JsonObject page) {
    return page.getJsonArray("items").getValuesAs(JsonObject.class);
  }

  private JsonObject get(String path) {
    return is(200, call("GET", path, ""));
  }

  private JsonObject append(String fields) {
    String line = "{'op':'append','stream':'sales',%s}".formatted(fields);
    return items(is(200, call("POST", "batch?atomic=false", line))).get(0).getJsonObject("body");
  }

  private JsonObject correct(int status, String fields) {
    return is(status, call("POST", PATH, "{'reason':'typo',%s}".formatted(fields)));
  }

  private Reply lines(String query, String... lines) {
    return call("POST", PATH + query, String.join("\n", lines), "Content-Type", LINES);
  }

  private static String place(JsonObject entry) {
    return "'origin':'%s','sequence':%s"
        .formatted(entry.getString("origin"), entry.get("sequence"));
  }

  private static String outcome(JsonObject result) {
    return (result.getString("outcome") + " " + result.getString("was", "")).strip();
  }

  private static List<String> outcomes(Reply reply) {
    return items(is(200, reply)).stream().map(CorrectionRoutesTest::outcome).toList();
  }

  private String total() {
    return items(get("views/sales/totals")).get(0).getJsonObject("values").getString("n");
  }

  @Test
  void anOpThatContradictsThePayloadChangesNothing() {
    for (String op : List.of("'replace'", "'void','json':null", "'void','text':''", "'erase'")) {
      correct(400, "'id':'1','op':" + op);
    }
    assertEquals(
        "replaced original", outcome(correct(201, "'id':'1','op':'replace','json':{'n':0}")));
    assertEquals("voided replaced", outcome(correct(201, "'id':'1','op':'void'")));
  }

  @Test
  void anEventIsReplacedVoidedAndBroughtBack() {
    JsonObject replaced = correct(201, "'id':'1','json':{'n':19.00}");
    assertEquals("replaced original", outcome(replaced));
    assertEquals(place(first), place(replaced.getJsonObject("corrects")));
    assertEquals("29.00", total());

    JsonObject again = correct(200, place(first) + ",'json':{'n':19.00}");
    assertEquals("unchanged replaced", outcome(again));
    assertEquals(place(replaced), place(again));
    assertEquals("typo", again.getString("reason"));
    assertEquals(place(replaced), place(again.getJsonObject("replaces")));

    assertEquals("voided replaced", outcome(correct(201, place(replaced) + ",'op':'void'")));
    assertEquals("10.00", total());
    assertEquals("unchanged voided", outcome(correct(200, "'id':'1','op':'void'")));
    assertEquals("replaced voided", outcome(correct(201, "'id':'1','json':{'n':91.00}")));
    assertEquals("101.00", total());
    correct(201, "'source':'till','sourceSequence':1,'op':'void'");
    assertEquals("91.00", total());
  }

  @Test
  void anEventWithoutAnIdIsNamedByItsPlace() {
    JsonObject plain = append("'json':{'n':5}");
    JsonObject replaced = correct(201, place(plain) + ",'text':'{\\'n\\':6}'");
    assertEquals("107.00", total(), "the text has the event's media type");
    assertEquals("voided replaced", outcome(correct(201, place(replaced) + ",'op':'void'")));
    correct(200, place(plain) + ",'op':'void'");
    assertEquals("101.00", total());
  }

  @Test
  void theKeyStaysUnlessItIsGiven() {
    correct(200, "'id':'1','key':'acme','json':{'n':91.00}");
    correct(201, "'id':'1','key':'bob','json':{'n':91.00}");
    correct(201, "'id':'1','json':{'n':7}");
    assertEquals(1, items(get("views/sales/entries?key=bob")).size());
    correct(201, "'id':'1','key':null,'json':{'n':7}");
    assertEquals(0, items(get("views/sales/entries?key=bob")).size());
  }

  @Test
  void linesAreAppliedInTurnAndADryRunPredictsThem() {
    String[] all = {
      "{'id':'1','reason':'a','json':{'n':1}}",
      "{%s,'reason':'b','json':{'n':1}}".formatted(place(first)),
      "{'id':'1','reason':'c','json':{'n':91.00}}",
      "{'id':'1','reason':'d','op':'void'}"
    };
    List<String> expected =
        List.of("replaced original", "unchanged replaced", "replaced replaced", "voided replaced");
    assertEquals(expected, outcomes(lines("?dryRun=true", all)));
    assertEquals("101.00", total());
    assertEquals(expected, outcomes(lines("", all)));
    assertEquals("10.00", total());
  }

  @Test
  void anUnknownEventFailsAllLinesButNoDryRun() {
    String[] all = {"{'id':'1','reason':'a','op':'void'}", "{'id':'9','reason':'a','op':'void'}"};
    assertEquals(List.of("voided original", "unknown"), outcomes(lines("?dryRun=true", all)));
    String detail = is(404, lines("", all)).getString("detail");
    assertTrue(detail.startsWith("line 2: ") && detail.contains("origin and sequence"), detail);
    assertEquals("101.00", total());
    is(
        404,
        call(
            "POST",
            "streams/other/corrections",
            "{'reason':'a','op':'void',%s}".formatted(place(first))));
  }

  @Test
  void aRepeatWithAnIdempotencyKeyDoesNotUndoALaterCorrection() {
    String body = "{'id':'1','reason':'a','op':'void'}";
    JsonObject voided = is(201, call("POST", PATH, body, "Idempotency-Key", "k"));
    correct(201, "'id':'1','json':{'n':1}");
    assertEquals(voided, is(201, call("POST", PATH, body, "Idempotency-Key", "k")));
    assertEquals("11.00", total());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'id':'1'}                                       | needs a reason
          {'reason':'a'}                                   | exactly one way
          {'reason':'a','id':'1','sequence':0}             | exactly one way
          {'reason':'a','id':'1','key':'k'}                | no payload
          {'reason':'a','id':'1','key':'k','op':'void'}    | need a payload
          {'reason':'a','id':'1','jsno':1}                 | unknown
          {'reason':'a','id':'1','json':1,'text':'a'}      | want one of
          {'reason':'a','id':'1','text':'no JSON'}         | JSON
          {'reason':'a','id':'1','json':1,'mediaType':'application/vnd.parley.correction+json'} | reserved
          """)
  void badInputIsRefused(String body, String detail) {
    JsonObject problem = is(400, call("POST", PATH, body));
    assertTrue(problem.getString("detail").contains(detail), problem.toString());
  }

  @Test
  void noUserAppendsTheReservedMediaType() {
    JsonObject problem =
        append("'json':{},'mediaType':'application/vnd.parley.correction+json; event=AA'");
    assertTrue(problem.getString("detail").contains("reserved"), problem.toString());
  }

  @Test
  void aFeedStopsAtACorrectionAndItsLagLeavesItOut() {
    String cursor = get("log/feed").getString("next");
    correct(201, "'id':'1','op':'void'");
    assertEquals(0, get("log/lag?after=" + cursor).getInt("entries"));
    assertEquals(2, items(get("log/feed")).size());
    is(409, call("GET", "log/feed?after=" + cursor, ""));
    assertFalse(get("log/feed?corrections=false&after=" + cursor).getBoolean("more"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"log/feed", "log/entries", "log/latest"})
  void aReaderGetsCorrectionsOnlyOnRequest(String path) {
    correct(201, "'id':'1','json':{'n':1}");
    correct(201, "'id':'1','op':'void'");
    assertEquals(
        2,
        items(get(path + "?limit=2")).stream()
            .filter(one -> !one.containsKey("correction"))
            .count());
    List<JsonObject> all = items(get(path + "?corrections=true"));
    assertEquals(2, all.stream().filter(one -> one.containsKey("correction")).count());
    assertFalse(all.stream().anyMatch(one -> one.containsKey("conflict")));
    is(400, call("GET", path + "?corrections=yes", ""));
  }

  @Test
  void aGroupGetsCorrectionsOnlyOnRequest() {
    is(201, call("PUT", "groups/g", "{'streams':['sales'],'partitions':1}"));
    assertTrue(call("PUT", "groups/g/members/m", "{}").statusCode() < 300);
    correct(201, "'id':'1','op':'void'");
    String poll = "groups/g/members/m/poll";
    assertEquals(2, items(is(200, call("POST", poll, ""))).size());
    assertEquals(3, items(is(200, call("POST", poll + "?corrections=true", ""))).size());
    assertEquals(2, get("groups/g").getJsonObject("lag").getInt("entries"));

    JsonObject page = is(200, call("POST", poll, ""));
    String position = "{'epoch':%s,'cursors':%s}".formatted(page.get("epoch"), page.get("cursors"));
    assertTrue(is(409, call("POST", poll, position)).getString("detail").contains("changes=true"));
    assertFalse(is(200, call("POST", poll + "?corrections=false", position)).getBoolean("more"));
  }

  @Test
  void theListShowsWhoChangedWhatNewestFirst() {
    JsonObject replaced = correct(201, "'id':'1','json':{'n':19.00}");
    append("'json':{'n':5}");
    JsonObject voided = correct(201, "'source':'till','sourceSequence':1,'op':'void'");
    JsonObject page = get("streams/*/corrections?limit=1");
    assertEquals(place(voided), place(items(page).get(0)));
    JsonObject item = items(get(PATH + "?limit=1&after=" + page.getString("next"))).get(0);
    assertEquals(place(replaced), place(item));
    assertEquals("{\"n\":19.00}", item.get("json").toString());
    assertEquals(place(first), place(item.getJsonObject("correction").getJsonObject("corrects")));
    assertEquals(List.of(item), items(get(PATH + "?key=acme")));
    assertEquals(List.of(), items(get("streams/other/corrections")));
  }

  @Test
  void aPolicyForbidsCorrectionsUntilItIsLifted() {
    assertFalse(
        is(200, call("PATCH", "streams/*", "{'correctable':false}")).getBoolean("correctable"));
    assertFalse(get("streams/sales").getBoolean("correctable"));
    assertEquals(1, get("streams").getJsonArray("policies").size());
    correct(403, "'id':'1','op':'void'");
    assertEquals(
        List.of("unchanged original", "refused original"),
        outcomes(
            lines(
                "?dryRun=true",
                "{'id':'1','reason':'a','json':{'n':91.00}}",
                "{'id':'1','reason':'a','op':'void'}")));
    is(409, call("PATCH", "streams/sales", "{'correctable':true}"));
    is(200, call("PATCH", "streams/*", "{'correctable':true}"));
    assertFalse(get("streams/sales").containsKey("correctable"));
    correct(201, "'id':'1','op':'void'");
  }

  @Test
  void aRepeatOfAnErasedEntrySaysSo() {
    String sale = "'id':'1','entryKey':'acme','json':{'n':91.00}";
    String events =
        "[{'specversion':'1.0','id':'e','source':'s','type':'t','partitionkey':'acme'}]";
    String[] headers = {"Content-Type", "application/cloudevents-batch+json"};
    is(201, call("POST", "streams/sales/events", events, headers));
    assertFalse(append(sale).containsKey("erased"));
    is(200, call("POST", "log/erasures?confirm=true", "{'key':'acme','reason':'asked'}"));
    for (int i = 0; i < 2; i++) {
      JsonObject repeat = append(sale + ",'key':'retry'");
      assertTrue(repeat.getBoolean("duplicate") && repeat.getBoolean("erased"));
    }
    assertEquals(
        1, is(200, call("POST", "streams/sales/events", events, headers)).getInt("erased"));
  }

  @Test
  void aCorrectionWithoutContentMustSayVoid() {
    assertTrue(correct(400, "'id':'1'").getString("detail").contains("\"op\": \"void\""));
    for (String empty :
        List.of(
            "'json':null",
            "'op':'replace','json':{ }",
            "'json':[]",
            "'text':'','mediaType':'text/plain'",
            "'base64':'bnVsbAo='")) {
      assertTrue(correct(400, "'id':'1'," + empty).getString("detail").contains("empty"), empty);
    }
    Reply some = lines("", "{'id':'1','reason':'a','json':{'n':1}}", "{'id':'1','reason':'a'}");
    assertTrue(is(400, some).getString("detail").startsWith("line 2: op:"));
    assertEquals("101.00", total());

    append("'id':'call','entryKey':'acme','json':{}");
    correct(201, "'id':'call','op':'void'");
    correct(201, "'id':'call','key':'zeta','json':{}");
  }

  @Test
  void anUnreadableReplacementIsRefused() {
    for (String payload :
        List.of(
            "'json':{'n':'19,00'}", "'json':{'m':1}", "'text':'n=19','mediaType':'text/plain'")) {
      assertTrue(correct(400, "'id':'1'," + payload).getString("detail").contains("view sales"));
    }
    String[] both = {
      "{'id':'1','reason':'a','json':{'n':1}}", "{'id':'1','reason':'a','json':{'n':'x'}}"
    };
    assertEquals(
        List.of("replaced original", "refused replaced"), outcomes(lines("?dryRun=true", both)));
    assertTrue(is(400, lines("", both)).getString("detail").startsWith("line 2: The view"));
    assertEquals("101.00", total());
    correct(201, "'id':'1','op':'void'");
    correct(400, "'id':'1','json':{'n':'x'}");
  }

  @Test
  void aViewThatRejectsTheEventAnywayPreventsNoCorrection() {
    is(201, call("PUT", "views/other", "{'streams':'sales','values':{'m':{'sum':'/m'}}}"));
    correct(201, "'id':'1','json':{'n':19}");
    correct(400, "'id':'1','json':{'n':19,'m':'x'}");
    assertEquals("29.00", total());
  }

  private String totalOf(String key) {
    return items(get("views/sales/totals?key=" + key)).stream()
        .map(one -> one.getJsonObject("values").getString("n"))
        .findFirst()
        .orElse("none");
  }

  private static String sale(String customer, int amount) {
    return "'id':'2','json':{'Customer':'%s','n':%d}".formatted(customer, amount);
  }

  @Test
  void theKeyFollowsTheStreamsCustomerColumn() {
    String put = "{'op':'put','name':'append/sales/columns','json':{'keyField':'customer'}}";
    is(200, call("POST", "batch", put));
    append("'entryKey':'Ann'," + sale("Ann", 5));
    correct(201, sale("Bob", 5));
    assertEquals(List.of("none", "5"), List.of(totalOf("Ann"), totalOf("Bob")));
    correct(200, sale("Bob", 5));

    String line = "{'reason':'a',%s}";
    is(200, lines("", line.formatted(sale("Cy", 6)), line.formatted(sale("Bob", 7))));
    assertEquals(List.of("none", "7"), List.of(totalOf("Cy"), totalOf("Bob")));

    correct(201, "'id':'2','op':'void'");
    correct(201, sale("Cy", 8));
    assertEquals("8", totalOf("Cy"));
    correct(409, sale(" ", 8));

    // A key that somebody has set apart from the column stays, until the column changes too.
    correct(201, "'key':'Dee'," + sale("Cy", 8));
    correct(201, sale("Cy", 9));
    assertEquals("9", totalOf("Dee"));
    correct(409, sale("Ann", 9));
  }

  @Test
  void aChangeOfAMemberThatHadTheKeyNeedsAKey() {
    append("'entryKey':'Ann'," + sale("Ann", 5));
    assertTrue(correct(409, sale("Bob", 5)).getString("detail").contains("/Customer"));
    correct(201, sale("Ann", 6));
    correct(201, "'key':'Bob'," + sale("Bob", 6));
    assertEquals(List.of("none", "6"), List.of(totalOf("Ann"), totalOf("Bob")));
    correct(201, "'key':'Bob'," + sale("Robert", 7));
    assertEquals("7", totalOf("Bob"));

    append("'id':'3','entryKey':'42','json':{'to':[{'id':42.0}],'n':1}");
    correct(409, "'id':'3','json':{'to':[{'id':43}],'n':1}");
  }
}
