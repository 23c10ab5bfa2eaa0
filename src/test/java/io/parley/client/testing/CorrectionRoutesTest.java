package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
    assertEquals("replaced original", outcome(correct(201, "'id':'1','op':'replace','json':{}")));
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

    assertEquals("voided replaced", outcome(correct(201, place(replaced))));
    assertEquals("10.00", total());
    assertEquals("unchanged voided", outcome(correct(200, "'id':'1'")));
    assertEquals("replaced voided", outcome(correct(201, "'id':'1','json':{'n':91.00}")));
    assertEquals("101.00", total());
    correct(201, "'source':'till','sourceSequence':1");
    assertEquals("91.00", total());
  }

  @Test
  void anEventWithoutAnIdIsNamedByItsPlace() {
    JsonObject plain = append("'json':{'n':5}");
    JsonObject replaced = correct(201, place(plain) + ",'text':'{\\'n\\':6}'");
    assertEquals("107.00", total(), "the text has the event's media type");
    assertEquals("voided replaced", outcome(correct(201, place(replaced))));
    correct(200, place(plain));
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
      "{'id':'1','reason':'d'}"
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
    String[] all = {"{'id':'1','reason':'a'}", "{'id':'9','reason':'a'}"};
    assertEquals(List.of("voided original", "unknown"), outcomes(lines("?dryRun=true", all)));
    String detail = is(404, lines("", all)).getString("detail");
    assertTrue(detail.startsWith("line 2: ") && detail.contains("origin and sequence"), detail);
    assertEquals("101.00", total());
    is(404, call("POST", "streams/other/corrections", "{'reason':'a',%s}".formatted(place(first))));
  }

  @Test
  void aRepeatWithAnIdempotencyKeyDoesNotUndoALaterCorrection() {
    String body = "{'id':'1','reason':'a'}";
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
          {'reason':'a','id':'1','key':'k'}                | need a payload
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
    correct(201, "'id':'1'");
    assertEquals(0, get("log/lag?after=" + cursor).getInt("entries"));
    assertEquals(2, items(get("log/feed")).size());
    is(409, call("GET", "log/feed?after=" + cursor, ""));
    assertFalse(get("log/feed?corrections=false&after=" + cursor).getBoolean("more"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"log/feed", "log/entries", "log/latest"})
  void aReaderGetsCorrectionsOnlyOnRequest(String path) {
    correct(201, "'id':'1','json':{'n':1}");
    correct(201, "'id':'1'");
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
    correct(201, "'id':'1'");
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
    JsonObject voided = correct(201, "'source':'till','sourceSequence':1");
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
    correct(403, "'id':'1'");
    assertEquals(
        List.of("unchanged original", "refused original"),
        outcomes(
            lines(
                "?dryRun=true",
                "{'id':'1','reason':'a','json':{'n':91.00}}",
                "{'id':'1','reason':'a'}")));
    is(409, call("PATCH", "streams/sales", "{'correctable':true}"));
    is(200, call("PATCH", "streams/*", "{'correctable':true}"));
    assertFalse(get("streams/sales").containsKey("correctable"));
    correct(201, "'id':'1'");
  }

  @Test
  void aRepeatOfAnErasedEntrySaysSo() {
    String sale = "'id':'1','entryKey':'acme','json':{'n':91.00}";
    String events =
        "[{'specversion':'1.0','id':'e','source':'s','type':'t','partitionkey':'acme'}]";
    String[] headers = {"Content-Type", "application/cloudevents-batch+json"};
    is(201, call("POST", "streams/sales/events", events, headers));
    assertFalse(append(sale).containsKey("erased"));
    is(200, call("POST", "log/erasures", "{'key':'acme','reason':'asked'}"));
    for (int i = 0; i < 2; i++) {
      JsonObject repeat = append(sale + ",'key':'retry'");
      assertTrue(repeat.getBoolean("duplicate") && repeat.getBoolean("erased"));
    }
    assertEquals(
        1, is(200, call("POST", "streams/sales/events", events, headers)).getInt("erased"));
  }

  @Test
  void aCorrectionThatTakesAnEventOutOfTheTotalsWarnsUnlessItSaysVoid() {
    assertEquals("void-without-op", correct(201, "'id':'1'").getString("warningCode"));
    assertEquals("void-without-op", correct(200, "'id':'1'").getString("warningCode"));
    assertEquals("10.00", total());
    for (String empty :
        List.of(
            "'json':null",
            "'op':'replace','json':{ }",
            "'json':[]",
            "'text':'','mediaType':'text/plain'",
            "'base64':'bnVsbAo='")) {
      assertEquals(
          "replacement-empty", correct(201, "'id':'1'," + empty).getString("warningCode"), empty);
    }
    JsonObject rejected = correct(201, "'id':'1','json':{'n':'many'}");
    assertEquals("replacement-rejected", rejected.getString("warningCode"));
    assertTrue(rejected.getString("warning").contains("the view sales"));
    assertFalse(correct(201, "'id':'1','json':{'n':0}").containsKey("warning"));
    assertFalse(correct(201, "'id':'1','op':'void'").containsKey("warning"));
  }

  @Test
  void linesDryRunsAndRepeatsHaveTheSameWarnings() {
    String body = "{'id':'1','reason':'a','json':{'n':1}}\n{'id':'1','reason':'a'}";
    for (String query : List.of("?dryRun=true", "", "")) {
      Reply reply = call("POST", PATH + query, body, "Content-Type", LINES, "Idempotency-Key", "k");
      assertEquals(
          List.of("", "void-without-op"),
          items(is(200, reply)).stream().map(one -> one.getString("warningCode", "")).toList());
    }
  }

  @Test
  void aStreamCanDemandTheOpOfACorrectionWithoutContent() {
    assertTrue(is(200, call("PATCH", "streams/*", "{'requireOp':true}")).getBoolean("requireOp"));
    assertTrue(get("streams/sales").getBoolean("requireOp"));
    assertFalse(get("streams/sales").containsKey("correctable"));
    assertEquals(1, get("streams").getJsonArray("policies").size());
    correct(400, "'id':'1'");
    correct(400, "'id':'1','json':null");
    Reply some = lines("", "{'id':'1','reason':'a','json':{'n':1}}", "{'id':'1','reason':'a'}");
    assertTrue(is(400, some).getString("detail").startsWith("line 2: op:"));
    assertEquals("101.00", total());

    correct(201, "'id':'1','json':{'n':1}");
    correct(201, "'id':'1','op':'void'");
    is(409, call("PATCH", "streams/sales", "{'requireOp':false}"));
    is(200, call("PATCH", "streams/*", "{'requireOp':null}"));
    assertFalse(get("streams/sales").containsKey("requireOp"));
    correct(200, "'id':'1'");
  }
}
