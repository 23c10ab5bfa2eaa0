package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.api.text.Json;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.tlog.Bundle;
import io.parley.tlog.Policy;
import io.parley.tlog.Receipt;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The routes that a server shares with the in-memory cluster. JSON has single quotes. */
class StatementRoutesTest {
  private static final String DEFINITION =
      """
      {'streams':['usage.*'],'time':'/at','zone':'Europe/Berlin','period':'month','fields':{'model':'/model'},
       'values':{'calls':{'count':true},'tokens':{'sum':'/tokens'},'models':{'unique':'/model'}}}""";
  private static final String PERIODS = "views/usage/periods";
  private static final String JANUARY = PERIODS + "/2020-01";
  private static final String STATEMENTS = JANUARY + "/statements";

  private final MemoryNodes nodes = new MemoryNodes(List.of("n1", "n2", "n3"));

  @BeforeEach
  void define() {
    is(201, call("n1", "PUT", "views/usage", DEFINITION));
    append("n1", "acme", "2020-01-05", "'x'", "1.25");
    append("n2", "acme", "2020-01-06", "['x','y']", "2");
    append("n3", "zeta", "2020-01-07", "'=z'", "4");
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private Reply call(String node, String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(MemoryNodes.address(node) + "/parley/api/v1/" + path))
            .method(method, HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    try {
      return nodes.serve(new Call(request.build(), body.replace('\'', '"').getBytes(UTF_8)));
    } catch (ConnectException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String is(int status, Reply reply) {
    String body = new String(reply.body(), UTF_8);
    assertEquals(status, reply.statusCode(), body);
    return body;
  }

  private static JsonObject parse(String json) {
    try (JsonReader reader = Json.PROVIDER.createReader(new StringReader(json))) {
      return reader.readObject();
    }
  }

  private static void assertJson(String expected, JsonValue actual) {
    assertEquals(expected.replace('\'', '"'), actual.toString());
  }

  private String text(String path, String... headers) {
    return is(200, call("n2", "GET", path, "", headers));
  }

  private JsonObject get(String path) {
    return parse(text(path));
  }

  private List<String> csv(String path) {
    return text(path, "Accept", "text/csv")
        .substring(1)
        .replaceAll(",2020-01-01T[^,]*,[^,]*", "")
        .lines()
        .toList();
  }

  private JsonObject post(int status, String node, String path) {
    return parse(is(status, call(node, "POST", path, "")));
  }

  private void assertRefused(int status, String detail, String path) {
    String problem = parse(is(status, call("n2", "GET", path, ""))).getString("detail");
    assertTrue(problem.contains(detail), problem);
  }

  private static List<String> column(JsonObject page, String pointer) {
    return page.getJsonArray("items").getValuesAs(JsonObject.class).stream()
        .map(item -> item.getValue(pointer).toString().replace("\"", ""))
        .toList();
  }

  private static String line(String key, String day, String model, String tokens) {
    return "{'op':'append','stream':'usage.eu','entryKey':'%s','json':{'at':'%sT10:00:00Z','model':%s,'tokens':%s}}\n"
        .formatted(key, day, model, tokens);
  }

  private void append(String node, String key, String day, String model, String tokens) {
    is(200, call(node, "POST", "batch", line(key, day, model, tokens)));
  }

  @Test
  void aPeriodClosesOnceAndALateEntryMakesASupplement() {
    assertEquals("waiting", get(JANUARY).getString("state"));
    Reply created = call("n1", "POST", STATEMENTS, "");
    JsonObject first = parse(is(201, created));
    assertEquals(
        List.of("http://n1.invalid/parley/api/v1/" + STATEMENTS + "/1"),
        created.headers().allValues("Location"));
    assertEquals("final", first.getString("status"));
    assertEquals("2020-01-01T00:00:00+01:00", first.getString("start"));
    assertJson("{'calls':'3','tokens':'7.25','models':null}", first.get("values"));
    assertEquals(first, post(200, "n3", STATEMENTS));

    append("n3", "acme", "2020-01-31", "'w'", "1000");
    assertEquals(1, get(JANUARY).getInt("unbilled"));
    assertEquals(List.of("1000"), column(get(JANUARY + "/unbilled"), "/values/tokens"));
    assertEquals("2020-01,,unbilled,acme,1,1000,1", csv(JANUARY + "/unbilled").get(1));
    assertEquals(2, post(201, "n2", STATEMENTS).getInt("number"));
    assertEquals(first, get(STATEMENTS).getValue("/items/0"));
    assertEquals(4, get(JANUARY).getInt("billed"));
    assertEquals(List.of(), column(get(JANUARY + "/unbilled"), "/key"));
  }

  @Test
  void aClosingSaysWhatItWaitsForAndRivalsAreSuperseded() {
    assertEquals(
        "urn:parley:problem:period-open",
        post(409, "n1", PERIODS + "/2200-01/statements").getString("type"));
    nodes.split(List.of(Set.of("n3")));
    JsonObject problem = post(409, "n1", STATEMENTS);
    assertEquals("urn:parley:problem:period-waiting", problem.getString("type"));
    assertJson("['n3']", problem.get("missing"));

    assertEquals("provisional", post(201, "n1", STATEMENTS + "?force=true").getString("status"));
    assertFalse(
        get(STATEMENTS + "/1/receipt?key=acme").getJsonObject("receipts").containsKey("seal"));
    post(201, "n3", STATEMENTS + "?force=true");
    String stale =
        parse(is(200, call("n3", "GET", STATEMENTS + "/1?limit=1", ""))).getString("next");
    nodes.split(List.of());
    assertEquals(List.of("final"), column(get(STATEMENTS), "/status"));
    assertJson("'superseded'", get(STATEMENTS).getValue("/superseded/0/status"));
    assertRefused(400, "start again", STATEMENTS + "/1?after=" + stale);
  }

  @Test
  void periodsWithAGraceCloseByThemselvesAndAreListedInPages() {
    append("n1", "acme", "2020-02-05", "'x'", "1");
    append("n1", "acme", "2200-01-05", "'x'", "1");
    is(
        200,
        call("n1", "PUT", "views/usage", DEFINITION.replace("'period'", "'grace':'P3D','period'")));
    nodes.advance(Duration.ofHours(2));
    JsonObject page = get(PERIODS + "?limit=2");
    assertEquals(List.of("open", "closed"), column(page, "/state"));
    JsonObject rest = get(PERIODS + "?after=" + page.getString("next"));
    assertEquals(List.of("final"), column(rest, "/statements/0/status"));
    assertFalse(rest.getBoolean("more"));
    assertEquals(List.of("2020-02", "2020-01"), column(get(PERIODS + "?state=closed"), "/period"));
    assertFalse(get(STATEMENTS + "/1").containsKey("by"));
    assertJson("[]", get(STATEMENTS).get("superseded"));
    is(409, call("n1", "PUT", "views/usage", DEFINITION.replace("Berlin", "London")));
  }

  @Test
  void linesArePagedSplitAndShownAsGoneAfterAnErasure() {
    JsonObject unbilled = get(JANUARY + "/unbilled?limit=1");
    assertEquals(
        List.of("zeta"),
        column(get(JANUARY + "/unbilled?after=" + unbilled.getString("next")), "/key"));
    post(201, "n1", STATEMENTS);
    JsonObject page = get(STATEMENTS + "/1?limit=1");
    assertJson("{'calls':'2','tokens':'3.25','models':'2'}", page.getValue("/items/0/values"));
    assertEquals(3, page.getJsonArray("logs").size());
    assertEquals(
        List.of("zeta"), column(get(STATEMENTS + "/1?after=" + page.getString("next")), "/key"));
    assertEquals(List.of("usage.eu"), column(get(STATEMENTS + "/1?key=zeta&by=stream"), "/stream"));
    assertEquals(
        List.of(
            "period,number,status,start,end,key,model,calls,tokens,models",
            "2020-01,1,final,acme,x,2,3.25,",
            "2020-01,1,final,acme,y,1,2,",
            "2020-01,1,final,zeta,'=z,1,4,"),
        csv(STATEMENTS + "/1?by=model,key&limit=1"));

    assertEquals(
        2,
        call(
                    "n1",
                    "POST",
                    "log/erasures",
                    "{'key':'acme','stream':'_statements.usage','reason':'asked'}")
                .statusCode()
            / 100);
    assertEquals(1, get(STATEMENTS + "/1").getInt("erased"));
    assertEquals("2020-01,1,erased,,,,", csv(STATEMENTS + "/1").get(2));
    assertRefused(404, "no line", STATEMENTS + "/1/receipt?key=acme");
  }

  @Test
  void aKeyWithTooManyGroupsIsNamed() {
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i <= 1000; i++) {
      lines.append(line("big", "2020-01-09", "'m" + i + "'", "1"));
    }
    is(200, call("n1", "POST", "batch", lines.toString()));
    assertRefused(400, "key \"big\"", JANUARY + "/unbilled?by=model");
    assertEquals(
        List.of("2", "1001", "1"), column(get(JANUARY + "/unbilled?by=stream"), "/entries"));
  }

  @Test
  void aCustomersFileVerifiesAndShowsNoOtherKey() {
    post(201, "n1", STATEMENTS);
    Policy policy = Policy.parse(text("tlog/policy?quorum=2"));
    Function<JsonValue, String> payload =
        proof ->
            new String(
                Receipt.parse(((JsonString) proof).getString()).verify(policy).payload(), UTF_8);
    JsonObject file = get(STATEMENTS + "/1/receipt?key=acme&entries=true");
    assertEquals(
        "[format, view, period, number, start, end, status, key, entries, values, receipts, entryReceipts]",
        file.keySet().toString());
    file.getJsonObject("receipts")
        .forEach(
            (part, proof) -> {
              assertEquals(part, parse(payload.apply(proof)).getString("type"));
              assertFalse(payload.apply(proof).contains("zeta"));
            });
    assertEquals(
        parse(payload.apply(file.getValue("/receipts/line"))).get("values"), file.get("values"));
    assertEquals(
        List.of("2", "1.25"),
        file.getJsonArray("entryReceipts").stream()
            .map(proof -> parse(payload.apply(proof)).get("tokens").toString())
            .toList());

    call(
        "n1",
        "POST",
        "log/erasures?partial=true&confirm=true",
        "{'key':'acme','reason':'asked','mentions':false}");
    JsonObject erased = get(STATEMENTS + "/1/receipt?key=acme&entries=true");
    assertJson("[]", erased.get("entryReceipts"));
    assertEquals(2, erased.getInt("entries"));
    assertRefused(503, "witnesses", STATEMENTS + "/1/receipt?key=acme&witnesses=9");
  }

  @Test
  void bodiesHashToTheirLeavesOrSayWhyTheyAreAbsent() {
    append("n1", "gone", "2020-01-08", "'x'", "1");
    call("n1", "POST", "log/erasures?confirm=true", "{'key':'gone','reason':'asked'}");
    String tile = "tlog/" + post(201, "n1", STATEMENTS).getString("origin") + "/tile/";
    List<JsonObject> bodies =
        text(tile + "bodies/000.p/3?stream=usage.*")
            .lines()
            .map(StatementRoutesTest::parse)
            .toList();
    assertEquals(2, bodies.size());
    assertEquals(
        Entry.decode(Bundle.decode(call("n2", "GET", tile + "entries/000.p/3", "").body()).get(0))
            .digest(),
        Hash.sha256(
            Base64.getDecoder().decode(bodies.get(0).getString("prefix")),
            Base64.getDecoder().decode(bodies.get(0).getString("payload"))));
    assertJson("{'sequence':1,'absent':'erased'}", bodies.get(1));
    assertEquals(3, text(tile + "bodies/000.p/3").lines().count());
    assertRefused(404, "tile", tile + "bodies/001");
  }

  @Test
  void retentionWaitsForTheStatementAndTotalsOutliveIt() {
    is(
        200,
        call(
            "n1",
            "PATCH",
            "streams/usage.eu?confirm=true",
            "{'retention':{'age':'P1D'}}",
            "Content-Type",
            "application/merge-patch+json"));
    nodes.advance(Duration.ofDays(30));
    assertEquals(3, get("views/usage").getInt("entries"));
    post(201, "n1", STATEMENTS);
    nodes.advance(Duration.ofDays(1));
    assertEquals(0, get("views/usage").getInt("entries"));
    JsonObject totals = get("views/usage/totals?window=month&values=tokens");
    assertEquals(List.of("7.25"), column(totals, "/values/tokens"));
    assertFalse(totals.containsKey("partial"));
    assertRefused(409, "expired", "views/usage/totals?window=day&values=tokens");
    assertTrue(
        get("views/usage/totals?window=day&values=tokens&partial=true").getBoolean("partial"));
  }

  @Test
  void badRequestsNameTheirCause() {
    post(201, "n1", STATEMENTS);
    is(201, call("n1", "PUT", "views/plain", "{'streams':['a']}"));
    assertRefused(400, "want \"period\"", "views/plain/periods");
    assertRefused(404, "unknown", "views/none/periods");
    assertRefused(400, "period: got", PERIODS + "/2020-13");
    assertRefused(400, "state: got", PERIODS + "?state=late");
    assertRefused(400, "after: got", PERIODS + "?after=x");
    assertRefused(400, "statement: got", STATEMENTS + "/one");
    assertRefused(404, "statement: got 2", STATEMENTS + "/2");
    assertRefused(400, "by: got", STATEMENTS + "/1?by=colour");
    assertRefused(400, "limit: got", STATEMENTS + "/1?limit=10001");
    assertRefused(400, "key: got", STATEMENTS + "/1?key=");
    assertRefused(400, "key: got", "views/usage/totals?key=");
    assertRefused(400, "key: got none", STATEMENTS + "/1/receipt");
    assertTrue(post(400, "n1", STATEMENTS + "?force=yes").getString("detail").startsWith("force"));
  }

  @Test
  void anAppendToAStreamOfStatementsIsRefused() {
    String result =
        new String(
            call(
                    "n1",
                    "POST",
                    "batch?atomic=false",
                    "{'op':'append','stream':'_statements.usage','json':{}}")
                .body(),
            UTF_8);
    assertTrue(
        result.contains("\"status\":403") && result.contains("reserved for statements"), result);
  }
}
