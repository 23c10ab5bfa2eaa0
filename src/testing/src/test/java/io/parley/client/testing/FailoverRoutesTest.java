package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A request with a deadline, and its attempts at other nodes, as an HTTP caller sees them. */
@NullMarked
class FailoverRoutesTest {
  private static final String BATCH = "POST batch?atomic=false";
  private static final String LANE = "Parley-Lane";
  private static final String DEADLINE = "Parley-Deadline";
  private static final String FAILOVER = "Parley-Failover";
  private static final String ADD = "{'op':'increment','name':'c','by':5}\n";
  private static final String RAISE = "{'op':'raise','name':'x','value':9}\n";
  private static final String PUT = "{'op':'put','name':'r','text':'first','expires':'PT1H'}\n";
  private static final String MEMBER = "{'op':'add','name':'s','member':'a'}\n";
  private static final String ENTRY = "{'op':'putEntry','name':'m','entry':'k','text':'v'}\n";
  private static final String EVENT = "{'op':'append','stream':'e','id':'1','text':'t'}\n";
  private static final String APPEND = "{'op':'append','text':'t'}\n";
  private static final String FLOOR = "{'op':'decrement','name':'f','atLeast':-9}\n";
  private static final String CREATE = "{'op':'put','name':'q','text':'t','ifNoneMatch':'*'}\n";
  private static final String GROUP = "{'op':'atomic','lines':2}\n";
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  private final MemoryNodes nodes = new MemoryNodes(IDS);

  /** The attempts so far, as the header names them. */
  private final List<String> attempts = new ArrayList<>();

  private Reply send(String node, String route, String body, String... headers) {
    String[] parts = route.split(" ", 2);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(MemoryNodes.address(node).resolve("/parley/api/v1/" + parts[1]))
            .method(parts[0], HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return assertDoesNotThrow(
        () -> nodes.serve(new Call(request.build(), body.replace('\'', '"').getBytes(UTF_8))));
  }

  private static JsonObject json(int status, Reply reply) {
    String text = new String(reply.body(), UTF_8);
    assertEquals(status, reply.statusCode(), text);
    return Json.createReader(new StringReader(text)).readObject();
  }

  private static String header(Reply reply, String name) {
    return reply.headers().firstValue(name).orElseThrow();
  }

  private long timeIn(int seconds) {
    return Long.parseLong(header(send("n1", "GET status", ""), "Parley-Time"))
        + seconds * 1_000_000L;
  }

  private Reply send(String node, String body, long deadline) {
    List<String> headers = new ArrayList<>(List.of(LANE, "x/1", DEADLINE, Long.toString(deadline)));
    if (!attempts.isEmpty()) {
      headers.addAll(List.of(FAILOVER, String.join(", ", attempts)));
    }
    return send(node, BATCH, body, headers.toArray(String[]::new));
  }

  /** Makes the next attempt of one request, and returns its items. */
  private List<JsonObject> attempt(String node, String body) {
    long deadline = timeIn(5 * (attempts.size() + 1));
    Reply reply = send(node, body, deadline);
    attempts.add(node + "@" + deadline);
    return json(200, reply).getJsonArray("items").getValuesAs(JsonObject.class);
  }

  /** The status of each item that has succeeded, and the problem of each other. */
  private static List<String> outcomes(List<JsonObject> items) {
    return items.stream()
        .map(
            item ->
                item.getInt("status") < 300
                    ? item.get("status").toString()
                    : type(item.getJsonObject("body")))
        .toList();
  }

  private static String type(JsonObject problem) {
    return problem.getString("type").replace("urn:parley:problem:", "");
  }

  private void separateAll() {
    nodes.split(IDS.stream().map(Set::of).toList());
  }

  private JsonObject read(String node, String names) {
    return json(200, send(node, "POST reads", names));
  }

  private void assertCount(String name, String want) {
    for (String node : IDS) {
      assertEquals(want, json(200, send(node, "GET counters/" + name, "")).getString("value"));
    }
  }

  @Test
  void aNodeThatHasTheMarkRespondsWithTheFirstAttemptsResults() {
    send("n1", BATCH, MEMBER.replace("'a'", "'old'"));
    String removals =
        """
        {'op':'remove','name':'s','member':'old'}
        {'op':'remove','name':'s','member':'none'}
        {'op':'delete','name':'gone'}
        {'op':'resetCounter','name':'z'}
        """;
    String body =
        ADD + RAISE + PUT + MEMBER + EVENT + APPEND + FLOOR + GROUP + CREATE + ENTRY + removals;

    List<JsonObject> first = attempt("n1", body);

    assertEquals(first, attempt("n2", body));
    assertEquals(first, attempt("n1", body));
    assertCount("c", "5");
    assertCount("f", "-1");
    assertCount("events", "2");
  }

  @Test
  void aValueThatWasReplacedSinceKeepsItsOwnStamp() {
    List<JsonObject> first = attempt("n1", PUT + ENTRY + EVENT + EVENT);
    send("n1", BATCH, PUT + ENTRY);

    List<JsonObject> second = attempt("n2", PUT + ENTRY + EVENT + EVENT);

    for (int i = 0; i < 2; i++) {
      assertEquals(
          first.get(i).getJsonObject("body").get("stamp"),
          second.get(i).getJsonObject("body").get("stamp"));
    }
    assertEquals(first.subList(2, 4), second.subList(2, 4));
  }

  @Test
  void threeAttemptsThatKnowNothingOfEachOtherTakeEffectOnce() {
    separateAll();
    String body = RAISE + PUT + MEMBER + EVENT + GROUP + ADD + ENTRY;
    attempt("n1", body);
    attempt("n2", body);
    assertEquals(List.of("200", "200", "200", "201", "200"), outcomes(attempt("n3", body)));
    String names =
        "{'maxima':['x'],'registers':['r'],'sets':[{'name':'s','member':'a'}],'maps':[{'name':'m','key':'k'}]}";
    JsonObject last = read("n3", names);

    nodes.split(List.of());

    assertCount("c", "5");
    IDS.forEach(node -> assertEquals(last, read(node, names)));
  }

  @Test
  void aFirstAttemptThatArrivesLateUndoesNoLaterWrite() {
    separateAll();
    String body = ADD + RAISE + PUT + MEMBER + ENTRY;
    attempt("n1", body);
    attempt("n2", body);
    send(
        "n2",
        BATCH,
        """
        {'op':'resetCounter','name':'c'}
        {'op':'resetMaximum','name':'x'}
        {'op':'raise','name':'x','value':2}
        {'op':'delete','name':'r'}
        {'op':'remove','name':'s','member':'a'}
        {'op':'removeEntry','name':'m','entry':'k'}
        """);

    nodes.split(List.of());

    assertCount("c", "0");
    assertEquals("2", json(200, send("n1", "GET maxima/x", "")).getString("value"));
    Stream.of("registers/r", "sets/s/members/a", "maps/m/entries/k/values")
        .forEach(
            path -> assertEquals("unknown-name", type(json(404, send("n1", "GET " + path, "")))));
  }

  @Test
  void aResetThatHasNotSeenTheTakeBackLeavesNothingBehind() {
    separateAll();
    attempt("n1", ADD);
    attempt("n2", ADD);
    nodes.split(List.of(Set.of("n2", "n3"), Set.of("n1")));
    nodes.split(List.of(Set.of("n1", "n3"), Set.of("n2")));
    nodes.split(List.of(Set.of("n1", "n2"), Set.of("n3")));
    assertEquals("5", json(200, send("n2", "GET counters/c", "")).getString("value"));
    json(200, send("n3", BATCH, "{'op':'resetCounter','name':'c'}"));

    nodes.split(List.of());

    assertCount("c", "0");
  }

  @Test
  void whatCannotBeTakenBackIsRefusedLineByLine() {
    separateAll();
    String keyed = "{'op':'increment','name':'k','key':'one'}\n";
    String body =
        FLOOR
            + CREATE
            + APPEND
            + keyed
            + "{'op':'resetMaximum','name':'x'}\n"
            + GROUP
            + MEMBER
            + FLOOR
            + ADD;
    attempt("n1", body);

    List<String> outcomes = outcomes(attempt("n2", body));

    assertEquals(Set.of("no-failover"), Set.copyOf(outcomes.subList(0, 6)));
    assertEquals("200", outcomes.getLast());
    json(404, send("n2", "GET sets/s/members/a", ""));
    nodes.split(List.of());
    assertCount("f", "-2");
    assertCount("c", "5");
    assertCount("events", "1");
  }

  @Test
  void aLineThatTheFirstAttemptHasRefusedIsNotTakenBack() {
    separateAll();
    send("n1", BATCH, "{'op':'increment','name':'c','by':%d}".formatted(Long.MAX_VALUE));
    assertEquals(List.of("merge-conflict", "200"), outcomes(attempt("n1", ADD + MEMBER)));
    attempt("n2", ADD + MEMBER);

    nodes.split(List.of());

    assertCount("c", "9223372036854775812");
  }

  @Test
  void aNodeThatWakesRefusesTheFirstAttempt() {
    long deadline = timeIn(5);
    attempts.add("n1@" + deadline);
    attempt("n2", PUT);
    attempts.clear();

    Reply late = send("n1", PUT, deadline);

    assertEquals("deadline-missed", type(json(409, late)));
    assertTrue(Long.parseLong(header(late, "Parley-Time")) > deadline);
  }

  @Test
  void aRepeatedAttemptGetsItsResponseAfterItsDeadline() {
    separateAll();
    attempt("n1", ADD);
    long deadline = timeIn(10);
    JsonObject response = json(200, send("n2", ADD, deadline));
    nodes.advance(Duration.ofMinutes(1));

    assertEquals(response, json(200, send("n2", ADD, deadline)));
  }

  @Test
  void aRequestCannotFailOverOnceItsMarkMayHaveEnded() {
    attempt("n1", ADD);
    nodes.advance(Duration.ofMinutes(30));

    assertEquals(List.of("no-failover"), outcomes(attempt("n2", ADD)));
    assertCount("c", "5");
  }

  @Test
  void aRequestCannotFailOverFromAStrangerOrAWrongClockOrWithOtherLines() {
    for (String earlier : List.of("n9@" + timeIn(1), "n1@" + timeIn(100))) {
      attempts.add(earlier);
      Reply reply =
          send(
              "n2",
              BATCH,
              ADD,
              LANE,
              earlier.substring(0, 2) + "/1",
              DEADLINE,
              Long.toString(timeIn(110)),
              FAILOVER,
              earlier);
      assertEquals(
          List.of("no-failover"),
          outcomes(json(200, reply).getJsonArray("items").getValuesAs(JsonObject.class)));
      attempts.clear();
    }
    attempt("n1", ADD);

    assertEquals(List.of("no-failover", "no-failover"), outcomes(attempt("n2", ADD + ADD)));
    assertCount("c", "5");
  }

  @Test
  void aWriteFollowsTheCallersTimeUnlessThatIsFarAhead() {
    for (int seconds : List.of(3600, 20)) {
      long after = timeIn(seconds);
      Reply reply =
          send(
              "n1",
              BATCH,
              PUT,
              LANE,
              seconds + "/1",
              DEADLINE,
              Long.toString(timeIn(25)),
              "Parley-Time",
              Long.toString(after));

      json(200, reply);
      assertEquals(seconds == 20, Long.parseLong(header(reply, "Parley-Time")) > after);
    }
  }

  @Test
  void aWriteWaitsForACallersTimeThatAPeerMayHaveStamped() {
    String[] headers = {
      LANE, "x/1", DEADLINE, Long.toString(timeIn(60)), "Parley-Time", Long.toString(timeIn(50))
    };

    assertEquals("replication", type(json(503, send("n1", BATCH, ADD, headers))));
    nodes.advance(Duration.ofSeconds(25));
    json(200, send("n1", BATCH, ADD, headers));
    assertCount("c", "5");
  }

  @Test
  void wrongHeadersAreRefused() {
    String soon = Long.toString(timeIn(5));
    json(400, send("n1", BATCH, ADD, DEADLINE, soon));
    json(400, send("n1", BATCH, ADD, "Idempotency-Key", "k", DEADLINE, soon));
    json(400, send("n1", "POST batch", ADD, LANE, "x/1", DEADLINE, soon));
    json(400, send("n1", BATCH, ADD, LANE, "x/1", FAILOVER, "n2@1"));
    json(400, send("n1", BATCH, ADD, LANE, "x/1", DEADLINE, "-1"));
    for (String earlier :
        List.of("n2", "n2@", "n/2@1", "n2~x@1", "n2@1,", "n2@1,".repeat(15) + "n2@1")) {
      json(400, send("n1", BATCH, ADD, LANE, "x/1", DEADLINE, soon, FAILOVER, earlier));
    }
    assertEquals("deadline-missed", type(json(409, send("n1", ADD, timeIn(3600)))));
    json(404, send("n1", "GET counters/c", ""));
  }

  @Test
  void aNodeRefusesACursorThatItDoesNotCover() {
    separateAll();
    String cursor = header(send("n1", BATCH, ADD), "Parley-Cursor");
    assertNotEquals("", cursor);

    assertEquals(
        "behind", type(json(503, send("n2", "GET counters/c", "", "Parley-Cursor", cursor))));
    nodes.split(List.of());
    json(200, send("n2", "GET counters/c", "", "Parley-Cursor", cursor));
  }
}
