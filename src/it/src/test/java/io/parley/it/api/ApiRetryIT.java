package io.parley.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Idempotency keys, lanes, binding to a node, and the headers that a route refuses. */
@Tag(Tier.DEFAULT)
class ApiRetryIT extends ApiTest {
  private static final String KEY = "Idempotency-Key";
  private static final String DEADLINE = "Parley-Deadline";
  private static final String LANE = "Parley-Lane";
  private static final String TARGET = "Parley-Target";

  private final String name = "retry-" + UUID.randomUUID();
  private final String counter = "/counters/" + name;

  private Answer send(String method, String path, String body, String key) {
    return api.call(
        method,
        path,
        body.isEmpty() ? null : bytes(body),
        "Content-Type",
        path.startsWith("/batch") ? LINES : JSON,
        KEY,
        name + key);
  }

  /** The repeat must get the first response and write nothing. */
  private Answer twice(String method, String path, String body, String key) {
    Answer first = send(method, path, body, key);
    Answer again = send(method, path, body, key).is(first.status());
    assertEquals(first.text(), again.text());
    for (String header : List.of("ETag", "Location", "Parley-Timestamp", "Parley-Cursor")) {
      assertEquals(first.header(header), again.header(header), header);
    }
    return first;
  }

  private String count() {
    return api.get(counter).is(200).json().getString("value");
  }

  @Test
  void countsHappenOnce() {
    Answer first = twice("POST", counter + "/increments", "{\"by\":5}", "up").is(200);
    twice("POST", counter + "/decrements", "", "down").is(200);
    assertEquals(first.text(), send("POST", counter + "/increments", "{\"by\":5}", "up").text());
    send("POST", counter + "/increments", "{\"by\":6}", "up").is(409);
    send("POST", counter + "/decrements", "{\"by\":5}", "up").is(409);
    send("POST", "/log/entries", "{\"by\":5}", "up").is(409);
    someAtOnce(
        Collections.nCopies(16, "race"),
        key -> send("POST", counter + "/increments", "", key).is(200));
    assertEquals("5", count());
    twice("POST", "/log/removals", "", "removal").is(200);
  }

  @Test
  void aLateRepeatDoesNotUndoALaterValue() {
    String register = "/registers/" + name;
    twice("PUT", register, "1", "put").is(200);
    twice("DELETE", register, "", "delete").is(200);
    api.call("PUT", register, bytes("2"), "If-Match", "*", KEY, name).is(412);
    api.call("PUT", register, bytes("2"), "If-None-Match", "*", KEY, name).is(200);
    api.call("PUT", register, bytes("2"), "If-None-Match", "*", KEY, name).is(200);
    send("PUT", register, "1", "put").is(200);
    send("DELETE", register, "", "delete").is(200);
    assertEquals("2", api.get(register).is(200).text());
  }

  @Test
  void aWriteThatChangesNothingUsesItsKey() {
    twice("POST", "/maxima/" + name, "{\"value\":7}", "high").is(200);
    twice("POST", "/maxima/" + name, "{\"value\":3}", "low").is(200);
    send("POST", "/maxima/" + name, "{\"value\":9}", "low").is(409);
  }

  @Test
  void aCheckpointIsOpenedAndAbortedOnce() {
    String path =
        "/checkpoints/"
            + twice("POST", "/checkpoints", "{\"automatic\":false}", "open")
                .is(201)
                .json()
                .getString("id");
    twice("DELETE", path, "", "abort").is(200);
    api.get(path).is(200);
    twice("DELETE", path, "", "remove").is(200);
    int retain = api.get("/checkpoints/policy").json().getInt("retain");
    twice("PATCH", "/checkpoints/policy", "{\"retain\":" + retain + "}", "policy").is(200);
  }

  @Test
  void everyKindOfLineTakesAKey() {
    String lines =
        """
    {"op":"increment","name":"@","by":5,"key":"@1"}
    {"op":"decrement","name":"@","key":"@2"}
    {"op":"raise","name":"@","value":1,"key":"@3"}
    {"op":"put","name":"@","text":"é","key":"@4"}
    {"op":"delete","name":"@","ifMatch":"*","key":"@5"}
    """
            .replace("@", name);
    assertEquals(
        api.post("/batch", LINES, lines).is(200).text(),
        api.post("/batch?atomic=true", LINES, lines).is(200).text());
    assertEquals("4", count());
  }

  @Test
  void oneKeyCoversAMixedBatch() {
    String lines =
        """
    {"op":"append","json":1}
    {"op":"delete","name":"@","ifMatch":"*"}
    {"op":"increment","name":"@","key":"@line"}
    """
            .replace("@", name);
    send("POST", "/batch?atomic=true", lines, "all").is(412);
    assertEquals(
        List.of(201, 412, 200),
        twice("POST", "/batch?atomic=false", lines, "all")
            .is(200)
            .json()
            .getJsonArray("items")
            .getValuesAs((JsonObject item) -> item.getInt("status")));
    send("POST", "/batch?atomic=false", lines + lines, "all").is(409);
    assertEquals("1", count());
  }

  @Test
  void aLaneRepeatsOnlyItsLastResponse() {
    String path = counter + "/increments";
    assertNull(fault(api.post(path, JSON, "{}", LANE, name + "/2"), 409, "unknown-lane"));
    api.post(path, JSON, "{}", LANE, name + "/1").is(200);
    Answer second = api.post(path, JSON, "{}", LANE, name + "/2").is(200);
    assertEquals(second.text(), api.post(path, JSON, "{}", LANE, name + "/2").is(200).text());
    assertNull(fault(api.post(path, JSON, "{}", LANE, name + "/1"), 409, "stale-state"));
    api.post(path, JSON, "{}", LANE, name + "/3", KEY, name).is(400);
    assertEquals("2", count());
  }

  @Test
  void aFailoverGetsItsResultFromTheMark() {
    String path = "/batch?atomic=false";
    String line = "{\"op\":\"increment\",\"name\":\"" + name + "\"}";
    String lane = name + "/1";
    Answer missed = api.post(path, LINES, line, LANE, lane, DEADLINE, "1");
    assertNull(fault(missed, 409, "deadline-missed"));
    String deadline = Long.toString(Long.parseLong(missed.header("Parley-Time")) + 60_000_000);
    Answer first = api.post(path, LINES, line, LANE, lane, DEADLINE, deadline).is(200);

    // Naming the real deadline would move the node's timestamps ahead for the other tests.
    String earlier = "n1@" + first.header("Parley-Time");
    Answer second =
        api.post(path, LINES, line, LANE, lane, DEADLINE, deadline, "Parley-Failover", earlier);

    assertEquals(first.text(), second.is(200).text());
    assertEquals("1", count());
    api.post(counter + "/increments", JSON, "{}", LANE, name + "/2", DEADLINE, deadline).is(400);
  }

  @Test
  void onlyTheTargetTakesAWrite() {
    String path = counter + "/increments";
    String origin = api.post(path, JSON, "{}", TARGET, "n1").is(200).header("Parley-Served-By");
    api.post(path, JSON, "{}", TARGET, origin).is(200);
    for (String other : List.of("n2", "n1~0000000000000001")) {
      Answer refused = api.post(path, JSON, "{}", TARGET, other);
      assertNull(fault(refused, 421, "wrong-node"));
      assertEquals("close", refused.header("Connection"));
    }
    api.post(path, JSON, "{}", TARGET, "n1", TARGET, "n2").is(400);
    assertEquals("2", count());
  }

  @Test
  void theAdvertisedHostIsServed() throws IOException {
    String request =
        "GET BASE/status HTTP/1.1\nHost: %s\nAuthorization: " + Admin.authorization() + "\n\n";
    assertEquals(List.of(200), api.raw(request.formatted("n1.localhost")));
    assertEquals(List.of(421), api.raw(request.formatted("n2.localhost")));
  }

  @Test
  void aRouteRefusesWhatItCannotHonour() {
    byte[] user =
        bytes("{\"password\":\"" + UUID.randomUUID() + "\",\"roles\":[\"parley-reader\"]}");
    for (String header : List.of("Parley-Nodes", "Parley-Root", "Parley-Node")) {
      Answer refused =
          api.call("PUT", "/users/" + name, user, "Content-Type", JSON, header, "all").is(400);
      assertTrue(refused.text().contains("cannot honour"), refused.text());
    }
    api.get("/users/" + name, "Parley-Cursor", api.get("/status").header("Parley-Cursor")).is(404);
    api.get("/counters", "Parley-Nodes", "all").is(400);
    api.get("/counters", KEY, name).is(200);
  }
}
