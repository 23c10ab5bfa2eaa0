package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.support.NodeClient.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.support.NodeClient;
import io.parley.released.Released;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/** Writes every kind of data that a release stores, and records how n1 then shows it. */
final class SampleData {
  /** More than one tile of the Merkle tree. */
  private static final int ENTRIES = 300;

  private static final String UNICODE = "%C3%A4%2F%F0%9F%98%80";

  private final NodeClient n1;
  private final NodeClient n2;
  private final boolean format1;
  private final JsonObjectBuilder responses = Json.createObjectBuilder();

  SampleData(Released release, NodeClient n1, NodeClient n2) {
    this.n1 = n1;
    this.n2 = n2;
    this.format1 = release == Released.FORMAT_1;
  }

  /** Writes at both nodes, and waits until n1 has everything. */
  void writeAtBothNodes() {
    eventually("n2 is live", () -> assertEquals("live", n1.peer("n2").getString("state")));
    for (NodeClient node : List.of(n1, n2)) {
      node.appendLines(IntStream.range(0, ENTRIES).mapToObj(i -> "{\"n\":" + i + "}").toList());
      node.call("POST", "/log/entries", "text/plain", "grüße 😀").expect(201);
      node.call("POST", "/log/entries", "application/octet-stream", "\0\1\2").expect(201);
      node.increment("visits", 5);
      node.call("POST", "/counters/visits/decrements", JSON, "{\"by\":2}").expect(200);
      node.increment("large", Long.MAX_VALUE / 2);
      node.call("POST", "/log/removals", null, null).expect(200);
      node.put("motd", "from " + node.origin());
      awaitEqual();
    }
    n2.call("PUT", "/registers/" + UNICODE, JSON, "{\"ü\":true}").expect(200);
    n2.put("empty", "");
    n2.put("deleted", "soon gone");
    n2.call("DELETE", "/registers/deleted", null, null).expect(200);
    if (!format1) {
      n2.call("POST", "/maxima/high", JSON, "{\"value\":42}").expect(200);
      String user = "{\"password\":\"%s\",\"roles\":[\"parley-reader\"]}";
      n1.call("PUT", "/users/" + Recording.USER, JSON, user.formatted(Recording.PASSWORD))
          .expect(201);
    }
    checkpoints();
    n1.call("PATCH", "/checkpoints/policy", JSON, "{\"retain\":7}").expect(200);
    n1.call("PATCH", "/gossip", JSON, "{\"fanout\":2}").expect(200);
    n1.call("PUT", "/peers/retired", null, null).expect(200);
    n1.call("DELETE", "/peers/retired", null, null).expect(200);
    awaitEqual();
  }

  private void checkpoints() {
    for (String id : List.of("automatic", "submitted", "aborted")) {
      String opening = "{\"id\":\"%s\",\"automatic\":%s,\"expectedNodes\":[\"n1\",\"n2\"]}";
      n1.call("POST", "/checkpoints", JSON, opening.formatted(id, id.equals("automatic")))
          .expect(201);
    }
    n1.call("DELETE", "/checkpoints/aborted", null, null).expect(200);
    awaitEqual();
    String states = "/checkpoints/submitted/nodes/";
    n1.call("PUT", states + "n1?logicalTime=7", "text/plain", "two chunks ".repeat(8000))
        .expect(200);
    awaitEqual();
    n2.call("PUT", states + "n2?logicalTime=9", "text/plain", "the state of n2").expect(201);
    for (String id : List.of("automatic", "submitted")) {
      eventually(id + " is complete", () -> get("/checkpoints/" + id + "/nodes/n2/proofs/0"));
      eventually(id + " is at n1", () -> get("/checkpoints/" + id + "/nodes/n2/state"));
    }
  }

  private void awaitEqual() {
    eventually("both nodes are equal", () -> assertEquals(n1.digest(), n2.digest()));
  }

  /** Makes the last writes, which only n1 gets, and reads everything. */
  Recording finish() {
    String cursor = n1.feed(null, 2 * ENTRIES).getString("next");
    JsonObject keyed = n1.append(Recording.KEYED, Recording.KEY);
    n1.append("{\"id\":\"last\"}");
    n1.increment("visits", 100);
    n1.put("motd", "the last one");
    n1.put("late", "written just before the kill");
    recordLog(cursor);
    for (String name : List.of("visits", "large", "events", "activity")) {
      record("/counters/" + name);
    }
    for (String name : List.of("motd", "late", "empty", "deleted", UNICODE)) {
      record("/registers/" + name);
    }
    List.of("/counters", "/registers", "/checkpoints", "/checkpoints/policy").forEach(this::record);
    for (String node : List.of("n1", "n2")) {
      record("/checkpoints/submitted/nodes/" + node + "/state");
      record("/checkpoints/submitted/nodes/" + node + "/proofs/0");
      record("/checkpoints/automatic/nodes/" + node + "/proofs/0");
    }
    record("/gossip", "fanout");
    record("/peers/n2", "node");
    record("/peers/retired", "state");
    if (format1) {
      // Format 2 hashes cells differently, so digests and the roots of logs change.
      record("/replica", "origin");
    } else {
      List.of("/replica", "/maxima", "/users", "/audit?limit=1000", "/events?limit=1000")
          .forEach(this::record);
    }
    return new Recording(Instant.now(), responses.build(), keyed);
  }

  private void recordLog(String cursor) {
    record("/stats", "log");
    record("/log/entries?limit=1000");
    record("/log/feed?after=" + cursor, "items", "more");
    for (int sequence : List.of(0, ENTRIES, ENTRIES + 1)) {
      record("/log/entries/" + n1.origin() + "/" + sequence);
    }
  }

  private JsonObject get(String path) {
    return Recording.summary(n1.call("GET", path, null, null).expect(200));
  }

  private void record(String path) {
    responses.add(path, Recording.summary(n1.call("GET", path, null, null)));
  }

  /** Records only these fields. The others change when a node starts. */
  private void record(String path, String... fields) {
    JsonObject whole = get(path);
    JsonObjectBuilder kept = Json.createObjectBuilder();
    for (String field : fields) {
      kept.add(field, whole.getJsonObject("json").get(field));
    }
    responses.add(path, Json.createObjectBuilder(whole).add("json", kept));
  }
}
