package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.support.NodeClient.JSON;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.released.SavedFiles;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes every kind of data that a release stores, and records how n1 then shows it. */
final class SampleData {
  /** More than one tile of the Merkle tree. */
  private static final int ENTRIES = 300;

  private static final String UNICODE = "%C3%A4%2F%F0%9F%98%80";

  private final NodeClient n1;
  private final String url;
  private final NodeClient n2;
  private final SampleStreams streams;
  private final SampleViews views;
  private final Responses responses;
  private final SavedFiles saved;
  private JsonObject keyed = JsonValue.EMPTY_JSON_OBJECT;

  /** The sequence at which n1's numbered entries in the default stream begin. */
  private int first;

  SampleData(NodeClient n1, String url, NodeClient n2, SavedFiles saved) {
    this.n1 = n1;
    this.url = url;
    this.n2 = n2;
    this.saved = saved;
    this.responses = new Responses(n1);
    this.views = new SampleViews(n1, n2);
    this.streams = new SampleStreams(n1, n2, saved.archive());
  }

  /** Writes at both nodes, and waits until n1 has everything. */
  void writeAtBothNodes() throws IOException {
    eventually("n2 is live", () -> assertEquals("live", n1.peer("n2").getString("state")));
    eventually("n1 is live", () -> assertEquals("live", n2.peer("n1").getString("state")));

    streams.writeWhatIsArchived();
    first = n1.append("{\"id\":\"first\"}").getInt("sequence") + 1;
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
    n2.call("POST", "/maxima/high", JSON, "{\"value\":42}").expect(200);
    String user = "{\"password\":\"%s\",\"roles\":[\"parley-reader\"]}";
    n1.call("PUT", "/users/" + Recording.USER, JSON, user.formatted(Recording.PASSWORD))
        .expect(201);
    clusterUsers();
    tenant();
    resetsAndExpiry();
    viewsAndPatterns();
    sites();
    setsAndMaps();
    series();
    streams.writeWhatStaysLocal();
    checkpoints();
    streams.writeGroups();
    new SampleRecovery(n1, url, saved).write();
    views.define();
    streams.expireAndErase();
    new SampleTraces(n1).write();
    new SampleInvoices(n1).write();
    new SampleCustomers(n1, url, saved).write();
    new SampleLosses(n1).write();
    new SampleCosts(n1).write();
    new SampleCustomers(n1, url, saved).writeNarrowLinks();
    views.writeAndClose();
    n1.call("PATCH", "/checkpoints/policy", JSON, "{\"retain\":7}").expect(200);
    n1.call("PATCH", "/gossip", JSON, "{\"fanout\":2}").expect(200);
    n1.call("PUT", "/peers/retired", null, null).expect(200);
    n1.call("DELETE", "/peers/retired", null, null).expect(200);
    mark();
    awaitEqual();
  }

  /** A mark ends after ten minutes, so it is written last. */
  private void mark() {
    String time =
        n1.call("GET", "/status", null, null).headers().firstValue("Parley-Time").orElseThrow();
    String deadline = Long.toString(Long.parseLong(time) + 100_000_000);
    String[] headers = {"Parley-Lane", "sample/1", "Parley-Deadline", deadline};
    String lines = "[{'op':'increment','name':'marked'}]";
    send(n1, "POST", "/batch?atomic=false", lines, headers).expect(200);
  }

  /** A restricted user owns the streams that they create. */
  private void tenant() {
    String user =
        "{'password':'%s','roles':['parley-writer'],'rights':{'appendStreams':['tenant.*']}}";
    send(n1, "PUT", "/users/tenant?scope=cluster", user.formatted(Recording.PASSWORD)).expect(201);
    String[] login = {Admin.HEADER, Admin.basic("tenant", Recording.PASSWORD)};
    String entries = url + "/parley/api/v1/streams/tenant.a/entries";
    eventually("the tenant appends", () -> send(n1, "POST", entries, "{}", login).expect(201));
  }

  private void clusterUsers() {
    String user =
        "{'password':'%s','roles':['parley-reader'],'rights':{'readStreams':['orders.*']}}";
    for (String name : List.of(Recording.RESTRICTED_USER, "dismissed")) {
      send(n1, "PUT", "/users/" + name + "?scope=cluster", user.formatted(Recording.PASSWORD))
          .expect(201);
    }
    n1.call("DELETE", "/users/dismissed", null, null).expect(204);
  }

  private void resetsAndExpiry() {
    n2.increment("metered", 9);
    send(n2, "POST", "/maxima/peak", "{'value':9}").expect(200);
    awaitEqual();
    n1.call("DELETE", "/counters/metered", null, null).expect(204);
    n1.call("DELETE", "/maxima/peak", null, null).expect(204);
    awaitEqual();
    n2.increment("metered", 4);
    send(n2, "POST", "/maxima/peak", "{'value':4}").expect(200);
    send(n1, "PUT", "/registers/lease", "{}", "Parley-Expires", "2200-01-01T00:00:00Z").expect(200);
    send(n1, "PUT", "/registers/expired", "{}", "Parley-Expires", "1s").expect(200);
  }

  /** The last write names a value that is gone, so the entry keeps two. */
  private void setsAndMaps() {
    for (String member : List.of("ann", "gone", UNICODE)) {
      n2.call("PUT", "/sets/online/members/" + member, null, null).expect(200);
    }
    n2.call("DELETE", "/sets/online/members/gone", null, null).expect(200);
    String tea = "/maps/cart/entries/tea";
    String first = send(n1, "PUT", tea, "1").expect(200).json().getString("stamp");
    send(n1, "PUT", tea, "2").expect(200);
    send(n1, "PUT", tea, "3", "Parley-Replaces", first).expect(200);
    send(n1, "PUT", "/counter-expiries/idle.", "{'idle':'3650d'}").expect(200);
  }

  private void viewsAndPatterns() {
    for (String view : List.of("sales", "dropped")) {
      send(n1, "PUT", "/views/" + view, "{'streams':['orders.*'],'values':{'n':{'count':true}}}")
          .expect(201);
    }
    n1.call("DELETE", "/views/dropped", null, null).expect(204);
    send(n1, "PATCH", "/streams/books.*", "{'retention':{'age':'P3650D'},'erasable':false}")
        .expect(200);
    send(n1, "PATCH", "/streams/books.forever", "{'inherit':false}").expect(200);
    send(n1, "PATCH", "/streams/dropped.*", "{'retention':{'entries':1}}").expect(200);
    n1.call("DELETE", "/streams/dropped.*", null, null).expect(200);
  }

  private void sites() {
    String rules = "{'up':{'streams':['sales.{site}']},'down':{'registers':['price/']}}";
    send(n1, "PUT", "/site-templates/shop", rules).expect(201);
    send(n1, "PUT", "/sites/berlin", "{'template':'shop'}").expect(201);
    for (String site : List.of("revoked", "closed")) {
      send(n1, "PUT", "/sites/" + site, rules).expect(201);
    }
    n1.call("POST", "/sites/revoked/revoke", null, null).expect(200);
    n1.call("DELETE", "/sites/closed", null, null).expect(204);
  }

  private void series() {
    for (String id : List.of("shop-1", "shop-2")) {
      String opening = "{\"series\":\"shop\",\"id\":\"%s\",\"expectedNodes\":[\"till\"]}";
      n1.call("POST", "/checkpoints", JSON, opening.formatted(id)).expect(201);
      n1.call("PUT", "/checkpoints/" + id + "/nodes/till?logicalTime=1", "text/plain", id)
          .expect(201);
    }
    n1.call("DELETE", "/checkpoints/shop-1", null, null).expect(200);
    n1.call("PATCH", "/checkpoints/policy?series=shop", JSON, "{\"retain\":3}").expect(200);
  }

  private void checkpoints() {
    for (String id : List.of("automatic", "submitted", "aborted", "removed")) {
      String opening = "{\"id\":\"%s\",\"automatic\":%s,\"expectedNodes\":[\"n1\",\"n2\"]}";
      n1.call("POST", "/checkpoints", JSON, opening.formatted(id, id.equals("automatic")))
          .expect(201);
    }
    // The first DELETE aborts a checkpoint, and the second removes it.
    for (String id : List.of("aborted", "removed", "removed")) {
      n1.call("DELETE", "/checkpoints/" + id, null, null).expect(200);
    }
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

  void awaitEqual() {
    eventually("both nodes are equal", () -> assertEquals(n1.digest(), n2.digest()));
  }

  /** Call it once n2 is down. Tombstones that a peer lacks are not purged. */
  void writeAlone() {
    n1.put("buried", "soon gone");
    n1.call("DELETE", "/registers/buried", null, null).expect(200);
    n1.increment("reset", 3);
    n1.call("DELETE", "/counters/reset", null, null).expect(204);
    streams.awaitWipe();
  }

  /** With a redo log, these writes are not yet in the database's file when it returns. */
  void writeLast() {
    keyed = n1.append(Recording.KEYED, Recording.KEY);
    writeWithKeys(n1);
    n1.increment("visits", 100);
    n1.put("motd", "the last one");
    n1.put("late", "written just before the kill");
    streams.writeLast();
    views.writeLast();
    n1.append("{\"id\":\"last\"}");
  }

  /** Writes other than appends under idempotency keys, so a repetition changes nothing. */
  static void writeWithKeys(NodeClient node) {
    send(node, "POST", "/counters/visits/increments", "{'by':7}", "Idempotency-Key", "increment")
        .expect(200);
    String batch = "[{'op':'append','json':{}},{'op':'increment','name':'visits','by':2}]";
    send(node, "POST", "/batch?atomic=false", batch, "Idempotency-Key", "batch").expect(200);
  }

  /** Reads everything. */
  Recording record() {
    SampleViews.awaitFilled(n1);
    recordLog(n1.feed(null, 2 * ENTRIES).getString("next"));
    for (String name : List.of("visits", "large", "events", "activity", "metered", "reset")) {
      responses.record("/counters/" + name);
    }
    for (String name :
        List.of("motd", "late", "empty", "deleted", "buried", "lease", "expired", UNICODE)) {
      responses.record("/registers/" + name);
    }
    List.of("/counters", "/registers", "/checkpoints", "/checkpoints/policy")
        .forEach(responses::record);
    for (String node : List.of("n1", "n2")) {
      responses.record("/checkpoints/submitted/nodes/" + node + "/state");
      responses.record("/checkpoints/submitted/nodes/" + node + "/proofs/0");
      responses.record("/checkpoints/automatic/nodes/" + node + "/proofs/0");
    }
    List.of("/sets", "/sets/online", "/maps", "/maps/cart/entries/tea/values", "/conflicts")
        .forEach(responses::record);
    responses.record("/counter-expiries");
    responses.record("/checkpoints?series=shop");
    responses.record("/checkpoints/shop-2/nodes/till/proofs/0");
    responses.record("/gossip", "fanout");
    responses.record("/peers/n2", "node");
    responses.record("/peers/retired", "state");
    List.of("/replica", "/maxima", "/users", "/audit?limit=1000", "/events?limit=1000")
        .forEach(responses::record);
    streams.paths().forEach(responses::record);
    SampleViews.PATHS.forEach(responses::record);
    responses.record("/views/sales", "definition", "defined");
    responses.record(
        "/views/usage", "definition", "entries", "duplicates", "conflicts", "rejected");
    List.of("/views/dropped", "/streams/books.*", "/streams/dropped.*").forEach(responses::record);
    List.of("/sites", "/site-templates").forEach(responses::record);
    Stream.of(SampleTraces.PATHS, SampleInvoices.PATHS, SampleCustomers.PATHS)
        .flatMap(List::stream)
        .forEach(responses::record);
    responses.record("/views/bill", "definition", "defined", "entries");
    Stream.of(SampleLosses.PATHS, SampleCosts.PATHS)
        .flatMap(List::stream)
        .forEach(responses::record);
    responses.record(SampleCosts.VIEW, "definition", "entries", "formulas");
    responses.record("/tlog/keys");
    return responses.recording(keyed);
  }

  private void recordLog(String cursor) {
    responses.record("/stats", "log");
    responses.record("/log/entries?limit=1000");
    responses.record("/log/feed?after=" + cursor, "items", "more");
    for (int sequence : List.of(0, ENTRIES, ENTRIES + 1)) {
      responses.record("/log/entries/" + n1.origin() + "/" + (first + sequence));
    }
  }

  private JsonObject get(String path) {
    return Replay.summary(n1.call("GET", path, null, null).expect(200));
  }
}
