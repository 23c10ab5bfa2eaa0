package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The routes of groups on two nodes. JSON has single quotes here. */
class GroupRoutesTest {
  private final MemoryNodes nodes = new MemoryNodes(List.of("n1", "n2"));
  private String node = "n1";

  private JsonObject call(int status, String route, String body, String... headers) {
    String[] parts =
        route.replace(" G", " groups/g").replace(" M", " groups/g/members/a").split(" ", 2);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(MemoryNodes.address(node).resolve("/parley/api/v1/" + parts[1]))
            .method(parts[0], HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    Reply reply =
        assertDoesNotThrow(
            () -> nodes.serve(new Call(request.build(), body.replace('\'', '"').getBytes(UTF_8))));
    String text = new String(reply.body(), UTF_8);
    assertEquals(status, reply.statusCode(), text);
    return Json.createReader(new StringReader(text.isEmpty() ? "{}" : text)).readObject();
  }

  private JsonObject ok(String route) {
    return call(200, route, "");
  }

  private void refused(int status, String type, String route, String body) {
    assertEquals("urn:parley:problem:" + type, call(status, route, body).getString("type"));
  }

  /** The values at these space-separated paths. */
  private static String at(JsonObject json, String paths) {
    return Stream.of(paths.split(" ", -1))
        .map(path -> json.getValue("/" + path).toString().replace("\"", ""))
        .collect(Collectors.joining(" "));
  }

  private static List<String> column(JsonObject page, String field) {
    return page.getJsonArray("items").getValuesAs(item -> at(item.asJsonObject(), field));
  }

  /** Returns the epoch. */
  private String createAndJoin() {
    call(201, "PUT G", "{'streams':['s'],'partitions':2,'lease':'1h','maxTries':2}");
    return ok("PUT M").getString("epoch");
  }

  private void append(String text) {
    call(
        200,
        "POST batch",
        "{'op':'append','stream':'s','entryKey':'k','text':'%s'}".formatted(text));
  }

  private static String ack(JsonObject page) {
    return Json.createObjectBuilder(page).remove("items").remove("more").build().toString();
  }

  @Test
  void aRepeatedPutKeepsTheStartAndAbsentFields() {
    String fields = "streams partitions start lease maxTries keep";
    JsonObject created = call(201, "PUT G", "{'streams':['b','a.*'],'keep':7}");
    assertEquals("[a.*,b] 16 beginning PT15S 2147483647 7", at(created, fields));
    node = "n2";
    JsonObject changed = call(200, "PUT G", "{'streams':['a.*','b'],'start':'now','lease':'1m'}");
    assertEquals("[a.*,b] 16 beginning PT1M 2147483647 7", at(changed, fields));
    assertEquals(created.get("epoch"), changed.get("epoch"));
    refused(409, "merge-conflict", "PUT G", "{'streams':['b']}");
    refused(409, "merge-conflict", "PUT G", "{'partitions':8}");
    call(204, "DELETE G", "");
    refused(404, "unknown-name", "PUT M", "");
    assertNotEquals(
        created.get("epoch"), call(201, "PUT G", "{'streams':['b','a.*']}").get("epoch"));
  }

  @Test
  void listsPagesByName() {
    List.of("c", "a", "b").forEach(name -> call(201, "PUT groups/" + name, ""));
    append("one");
    JsonObject first = ok("GET groups?limit=2");
    assertEquals(List.of("a 1", "b 1"), column(first, "name lag/entries"));
    JsonObject last = ok("GET groups?limit=2&after=" + first.getString("next"));
    assertEquals(List.of("c"), column(last, "name"));
    assertFalse(last.containsKey("next"));
  }

  @Test
  void aPartitionMovesAsPreviewedOnceItIsReleased() {
    createAndJoin();
    assertEquals(
        "[{partition:1,from:a,to:b,bytes:0,reason:joined}] 0",
        at(ok("GET G/rebalance?join=b"), "moves bytes"));
    assertEquals("[] [1]", at(ok("PUT G/members/b"), "partitions pending"));
    assertEquals("[0] [1]", at(call(200, "PUT M", "{'holding':[0,1]}"), "partitions revoked"));
    assertEquals("a b", at(ok("GET G"), "assignments/1/owner assignments/1/target"));
    assertEquals("[0] []", at(ok("PUT M"), "partitions revoked"));
    assertEquals("[1] []", at(ok("PUT G/members/b"), "partitions pending"));
    call(204, "DELETE M", "");
    ok("PUT G/members/b");
    assertEquals(
        List.of("0 b left", "1 b joined", "0 a unowned", "1 a unowned"),
        column(ok("GET G/moves"), "partition to reason"));
    nodes.advance(Duration.ofHours(2));
    assertEquals("[] 4", at(ok("GET G"), "members statistics/moves"));
  }

  @Test
  void assignsAPartitionAndRequestsACheckpoint() {
    createAndJoin();
    ok("PUT G/members/b");
    assertEquals(
        "0 assigned", at(ok("GET G/rebalance?assign=0:b"), "moves/0/partition moves/0/reason"));
    call(204, "PUT G/partitions/0/owner", "{'member':'b'}");
    assertEquals("b b", at(ok("GET G"), "assignments/0/assigned assignments/0/target"));
    call(204, "DELETE G/partitions/0/owner", "");
    assertEquals("a", at(ok("GET G"), "assignments/0/target"));
    String field = "checkpointRequested";
    assertFalse(ok("PUT M").containsKey(field));
    assertEquals(at(call(202, "POST G/checkpoints", ""), field), at(ok("PUT M"), field));
  }

  @Test
  void aConsumerContinuesAtAnotherNodeAndWritesNothingWhileIdle() {
    createAndJoin();
    append("one");
    append("two");
    call(204, "POST M/acks", ack(ok("POST M/poll?limit=1")), "Parley-Nodes", "2");
    node = "n2";
    assertEquals("1 true", at(ok("GET G"), "lag/entries lag/exact"));
    JsonObject page = ok("POST M/poll");
    assertEquals(List.of("two"), column(page, "text"));
    call(204, "POST M/acks", ack(page));
    JsonObject before = ok("GET replica");
    ok("PUT G");
    ok("PUT M");
    call(204, "POST M/acks", ack(ok("POST M/poll")));
    assertEquals(before, ok("GET replica"));
  }

  @Test
  void inASplitALevelIsMissedAndAForeignCursorMustWait() {
    createAndJoin();
    nodes.split(List.of(Set.of("n1"), Set.of("n2")));
    append("one");
    String ack = ack(ok("POST M/poll"));
    call(202, "POST M/acks", ack, "Parley-Nodes", "2");
    node = "n2";
    refused(503, "behind", "POST M/acks", ack);
    nodes.split(List.of());
    call(204, "POST M/acks", ack);
  }

  @Test
  void startsAndRewindsToNowATimeOrTheBeginning() {
    append("one");
    call(201, "PUT G", "{'start':'now','lease':'1h'}");
    append("two");
    ok("PUT M");
    JsonObject page = ok("POST M/poll");
    assertEquals(List.of("two"), column(page, "text"));
    assertEquals(List.of("one", "two"), afterRewind("beginning"));
    refused(409, "stale-epoch", "POST M/acks", ack(page));
    assertEquals(List.of("two"), afterRewind(at(page, "items/0/timestamp")));
    assertEquals(List.of(), afterRewind("now"));
  }

  private List<String> afterRewind(String start) {
    String body = "{'start':'" + start + "'}";
    String epoch = call(200, "POST G/rewind", body, "Idempotency-Key", start).getString("epoch");
    call(200, "POST G/rewind", body, "Idempotency-Key", start);
    JsonObject page = ok("POST M/poll");
    assertEquals(epoch, page.getString("epoch"));
    return column(page, "text");
  }

  @Test
  void parksListsReplaysAndDiscards() {
    String epoch = createAndJoin();
    append("one");
    append("two");
    JsonObject page = ok("POST M/poll");
    List<String> refs = column(page, "ref");
    for (String ref : refs) {
      String failure = "{'epoch':'%s','ref':'%s','error':'no\\ntea'}".formatted(epoch, ref);
      refused(409, "not-owner", "POST G/members/b/failures", failure);
      call(200, "POST M/failures", failure, "Idempotency-Key", ref);
      assertEquals(
          "1 false",
          at(call(200, "POST M/failures", failure, "Idempotency-Key", ref), "tries parked"));
      assertEquals("2 true", at(call(200, "POST M/failures", failure), "tries parked"));
    }
    call(204, "POST M/acks", ack(page));
    JsonObject first = ok("GET G/parked?limit=1");
    assertEquals(
        List.of("no tea 2 false s k 0"), column(first, "error tries replay stream key sequence"));
    assertEquals(
        refs.subList(1, 2), column(ok("GET G/parked?after=" + first.getString("next")), "ref"));

    String chosen = "{'refs':['" + refs.get(0) + "']}";
    assertEquals(1, call(200, "POST G/parked/replay", chosen).getInt("count"));
    assertEquals(List.of("true", "false"), column(ok("GET G/parked"), "replay"));
    assertEquals(refs.get(0), at(ok("PUT M"), "replay/0/ref"));
    call(204, "POST M/acks", "{'epoch':'%s','replayed':['%s']}".formatted(epoch, refs.get(0)));
    refused(404, "unknown-name", "POST G/parked/replay", chosen);
    assertEquals(1, call(200, "POST G/parked/discard", "{'all':true}").getInt("count"));
    assertEquals(refs.get(1), at(ok("PUT M"), "discard/0/ref"));
    assertEquals(List.of(), column(ok("GET G/parked"), "ref"));
  }

  @Test
  void aParkedEntryIsListedHeldAndReplayedAfterARewindPastIt() {
    String epoch = createAndJoin();
    append("one");
    String ref = column(ok("POST M/poll"), "ref").get(0);
    String failure = "{'epoch':'%s','ref':'%s','error':'no'}";
    call(200, "POST M/failures", failure.formatted(epoch, ref));
    call(200, "POST M/failures", failure.formatted(epoch, ref));
    call(200, "POST G/parked/replay", "{'all':true}");
    epoch = call(200, "POST G/rewind", "{'start':'now'}").getString("epoch");
    assertEquals(
        List.of("no 2 true s k"), column(ok("GET G/parked"), "error tries replay stream key"));

    append("two");
    call(200, "PATCH streams/s?confirm=true", "{'retention':{'entries':1}}");
    assertEquals("parked", at(ok("GET streams/s"), "heldBy/0/kind"));
    assertEquals(List.of("one", "two"), column(ok("POST M/poll"), "text"));
    call(200, "POST M/failures", failure.formatted(epoch, ref));
    call(200, "POST G/parked/replay", "{'all':true}");
    call(204, "POST M/acks", ack(ok("POST M/poll")));
    assertEquals(List.of(), column(ok("GET G/parked"), "ref"));
    assertEquals(List.of(), column(ok("POST M/poll"), "ref"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      PUT groups/a%20b | {} | group:
      PUT G | {'stream':['s']} | field
      PUT G | {'streams':'s'} | streams:
      PUT G | {'streams':[]} | streams:
      PUT G | {'streams':['s*']} | stream:
      PUT G | {'partitions':4294967298} | partitions:
      PUT G | {'lease':15} | lease:
      PUT G | {'lease':'2h'} | lease:
      PUT G | {'maxTries':0} | maxTries:
      PUT G | {'keep':1.5} | keep:
      PUT G | {'start':'2026-03-01'} | start:
      POST G/rewind | {} | start:
      PUT G/members/-a | {} | member:
      PUT M | {'holding':[-1]} | holding:
      POST M/acks | {'cursors':{}} | epoch:
      POST M/acks | {'epoch':'EPOCH'} | cursors:
      POST M/acks | {'epoch':'EPOCH','cursors':{'0':null}} | cursors:
      POST M/acks | {'epoch':'EPOCH','cursors':{'0':'x'}} | cursors.0:
      POST M/acks | {'epoch':'EPOCH','cursors':{'01':'AQ'}} | partition:
      POST M/acks | {'epoch':'EPOCH','cursors':{'2':'AQ'}} | partition:
      POST M/failures | {'epoch':'EPOCH','ref':'7'} | ref:
      POST G/parked/discard | {'all':false} | body: got neither
      POST G/parked/discard | {'all':true,'refs':[]} | body: got both
      PUT G/partitions/x/owner | {'member':'a'} | partition:
      PUT G/partitions/0/owner | {'member':'b'} | member:
      GET G/rebalance?assign=a | "" | assign:
      GET G/rebalance?join=b&assign=0:a&assign=0:b | "" | assign:
      GET G/rebalance?leave=b | "" | leave:
      GET G/parked?after=x | "" | after:
      GET groups?limit=0 | "" | limit:
      """)
  void badInputIsNamedAndChangesNothing(String route, String body, String start) {
    String epoch = createAndJoin();
    JsonObject before = ok("GET replica");
    String detail = call(400, route, body.replace("EPOCH", epoch)).getString("detail");
    assertTrue(detail.startsWith(start), detail);
    assertEquals(before, ok("GET replica"));
  }
}
