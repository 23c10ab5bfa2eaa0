package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches as a client sends them. */
@NullMarked
class BatchRoutesTest {
  private static final String LANE = "Parley-Lane";
  private static final String BATCH = "POST batch?atomic=false";
  private static final String ADD = "{'op':'increment','name':'c'}\n";

  private final MemoryNodes nodes = new MemoryNodes(List.of("n1"));

  private JsonObject call(int status, String route, String body, String... headers) {
    String[] parts = route.split(" ", 2);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(MemoryNodes.address("n1").resolve("/parley/api/v1/" + parts[1]))
            .method(parts[0], HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    Reply reply =
        assertDoesNotThrow(
            () -> nodes.serve(new Call(request.build(), body.replace('\'', '"').getBytes(UTF_8))));
    String text = new String(reply.body(), UTF_8);
    assertEquals(status, reply.statusCode(), text);
    return Json.createReader(new StringReader(text)).readObject();
  }

  private void assertConflict(String type, String body, String lane) {
    assertEquals(
        "urn:parley:problem:" + type, call(409, BATCH, body, LANE, lane).getString("type"));
  }

  private String count() {
    return call(200, "GET counters/c", "").getString("value");
  }

  @ParameterizedTest
  @ValueSource(strings = {ADD, "{'op':'append','text':'plain'}\n"})
  void aLaneRepeatsItsLastResponseUntilItExpires(String line) {
    assertConflict("unknown-lane", line, "x/2");
    call(200, BATCH, line, LANE, "x/1");
    JsonObject second = call(200, BATCH, line, LANE, "x/2");
    assertEquals(second, call(200, BATCH, line, LANE, "x/2"));
    assertConflict("merge-conflict", line + line, "x/2");
    assertConflict("stale-state", line, "x/1");

    nodes.advance(Duration.ofHours(25));
    assertConflict("unknown-lane", line, "x/2");
  }

  private static String group(String... lines) {
    return "{'op':'atomic','lines':%d}\n%s".formatted(lines.length, String.join("", lines));
  }

  private static List<JsonObject> items(JsonObject response) {
    return response.getJsonArray("items").getValuesAs(JsonObject.class);
  }

  private static List<Integer> statuses(JsonObject response) {
    return items(response).stream().map(item -> item.getInt("status")).toList();
  }

  private static JsonObject body(JsonObject response, int item) {
    return items(response).get(item).getJsonObject("body");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachAtomicGroupIsJudgedAlone(boolean inLane) {
    String[] headers = inLane ? new String[] {LANE, "x/1"} : new String[0];
    String append = "{'op':'append','text':'t','key':'k'}\n";
    String tooMuch = "{'op':'decrement','name':'c','by':9,'atLeast':0}\n";
    String lines = ADD + group(ADD, append, tooMuch) + group(ADD, append) + tooMuch + ADD;

    JsonObject response = call(200, BATCH, lines, headers);
    assertEquals(List.of(200, 409, 200, 409, 200), statuses(response));
    assertEquals(List.of(200, 201), statuses(body(response, 2)));
    assertEquals("2", body(body(response, 2), 0).getString("value"));
    assertEquals(0, body(body(response, 2), 1).getInt("sequence"));
    if (inLane) {
      assertEquals(response, call(200, BATCH, lines, headers));
    }
    assertEquals("3", count());
  }

  @Test
  void aGroupIsRefusedAsItsOwnAtomicBatchWouldBe() {
    String put = "{'op':'put','name':'r','text':'t','ifMatch':'*'}\n";
    JsonObject alone = call(412, "POST batch", ADD + put);
    assertEquals(alone, body(call(200, BATCH, ADD + group(ADD, put)), 1));

    call(200, "PATCH streams/default?confirm=true", "{'hardLimit':{'entries':1}}");
    String append = "{'op':'append','text':'t'}\n";
    JsonObject response = call(200, BATCH, group(append, append) + group(append) + group(append));
    assertEquals(call(413, "POST batch", append + append), body(response, 0));
    assertEquals(List.of(413, 200, 200), statuses(response));
  }

  @Test
  void theStoredRefusalOfAGroupQuotesNoId() {
    String append = "{'op':'append','id':'ann','text':'%s'}\n";
    call(200, BATCH, append.formatted("first"));
    JsonObject response = call(200, BATCH, group(ADD, append.formatted("other")), LANE, "x/1");
    assertEquals(
        "line 2: id: got one that was used for other content, want the first content again",
        body(response, 0).getString("detail"));
  }

  @Test
  void aClaimInAGroupLearnsWhetherItIsAlone() {
    String claim = "{'op':'putEntry','name':'m','entry':'k','text':'t','ifNoneMatch':'*'}\n";
    JsonObject response = call(200, BATCH, group(ADD, claim), "Parley-Nodes", "majority");
    assertTrue(body(body(response, 0), 1).getBoolean("alone"));
  }

  @Test
  void aMalformedGroupRefusesTheWholeRequest() {
    for (String group :
        List.of(
            "{'op':'atomic'}\n" + ADD,
            "{'op':'atomic','lines':0}\n" + ADD,
            "{'op':'atomic','lines':2}\n" + ADD,
            "{'op':'atomic','lines':1,'key':'k'}\n" + ADD,
            group(group(ADD)),
            group(ADD, "{'op':'increment'}\n"))) {
      call(400, BATCH, ADD + group);
    }
    call(400, "POST batch", group(ADD));
    call(413, BATCH, group(ADD).repeat(257));
    call(200, BATCH, group(ADD).repeat(256));
    assertEquals("256", count());
  }

  @Test
  void aMalformedLaneOrOneWithAKeyIsRefused() {
    for (String lane :
        List.of(
            "", "x", "x/", "/1", "x/0", "x/01", "x/-1", "a b/1", "x/1/1", "x/" + "9".repeat(19))) {
      call(400, BATCH, ADD, LANE, lane);
    }
    call(400, BATCH, ADD, LANE, "x/1", "Idempotency-Key", "k");
    call(200, BATCH, ADD, LANE, "x/1");
    assertEquals("1", count());
  }
}
