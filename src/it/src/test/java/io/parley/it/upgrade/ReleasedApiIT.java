package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.stream.FeedCursor;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import io.parley.it.support.CheckpointClient;
import io.parley.it.support.EventStream;
import io.parley.released.ReleasedClient;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.math.BigInteger;
import java.net.URI;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls the released routes of one node. No response may have lost a header or a field. */
@Tag(Tier.DEFAULT)
class ReleasedApiIT extends ApiTest {
  private static final String NAME = RUN + ".released-node";
  private static final String TEXT = "text/plain";

  private ResponseShapes shapes;

  @Test
  void everyResponseHasWhatTheReleaseHad() throws Exception {
    shapes = new ResponseShapes(server, NAME);
    log();
    countersAndMaxima();
    registers();
    floorsAndExpiries();
    setsAndMaps();
    batches();
    checkpoints();
    series();
    reverts();
    users();
    operations();
    shapes.assertCover("responses-of-a-node.txt");
  }

  @Test
  void theReleasedClientAppendsCountsAndWatches() throws Exception {
    String name = RUN + ".client";
    AtomicReference<BigInteger> watched = new AtomicReference<>();
    try (ReleasedClient client =
        new ReleasedClient(URI.create(server.url()), Admin.NAME, Admin.password())) {
      client.append(name);
      assertTrue(api.get("/log/latest?limit=1").text().contains(name));
      client.watch(name, watched::set);
      client.increment(name);
      assertEquals(BigInteger.ONE, client.value(name));
      eventually("the watch follows", watched::get, BigInteger.ONE::equals);
    }
  }

  private void log() throws Exception {
    String cursor = shapes.getOwn("/log/latest?limit=1").json().getString("feed");
    JsonObject entry =
        shapes.json("POST", "/log/entries", "{\"n\":1}", "Idempotency-Key", NAME).json();
    shapes.json("POST", "/log/entries", "{\"n\":2}", "Idempotency-Key", NAME);
    shapes.call("POST", "/log/entries", TEXT, "text");
    shapes.call("POST", "/log/entries", "application/octet-stream", "bytes");
    shapes.call("POST", "/log/entries", LINES, "{}\n{}\n");
    shapes.json("POST", "/log/entries", "{");
    String path = "/log/entries/" + entry.getString("origin") + "/" + entry.getInt("sequence");
    shapes.get(path, "If-None-Match", tag(shapes.get(path)));
    shapes.next("/log/entries");
    shapes.get("/log/latest?limit=5");
    shapes.get("/log/feed?after=" + cursor);
    shapes.call("POST", "/log/feed", TEXT, cursor);
    shapes.get("/log/lag?after=" + cursor);
    shapes.call("POST", "/log/lag", TEXT, cursor);
    shapes.call("POST", "/log/removals", null, null);
    firstEvent("log", "/log/events?after=" + cursor);
  }

  private void countersAndMaxima() throws Exception {
    shapes.json("POST", "/counters/@.a/increments", "{\"by\":5}");
    shapes.json("POST", "/counters/@.b/decrements", "{\"by\":\"2\"}");
    shapes.get("/counters/@.a");
    shapes.get("/counters/@.unknown");
    shapes.get("/counters?prefix=@&limit=1");
    firstEvent("counter", "/watch?counter=" + NAME + ".a");
    shapes.json("POST", "/maxima/@.a", "{\"value\":3}");
    shapes.json("POST", "/maxima/@.b", "{\"value\":\"4\"}");
    shapes.get("/maxima/@.a");
    shapes.get("/maxima?prefix=@&limit=1");
    shapes.events("/watch?counter=@.a", 2);
    shapes.events("/watch?maximum=@.a&synced=true", 2);
    shapes.let("unknown", FeedCursor.encode(VersionVector.EMPTY.with(new Origin("other", 1), 1)));
    shapes.events("/watch?counter=@.a&after={unknown}", 1);
    shapes.call("DELETE", "/counters/@.b", null, null);
    shapes.call("DELETE", "/maxima/@.b", null, null);
  }

  private void registers() throws Exception {
    String tag = tag(shapes.call("PUT", "/registers/@.a", TEXT, "a"));
    shapes.call("PUT", "/registers/@.a", TEXT, "again", "If-None-Match", "*");
    shapes.json("PUT", "/registers/@.b", "{}");
    shapes.get("/registers/@.a");
    shapes.get("/registers/@.a", "If-None-Match", tag);
    shapes.get("/registers?prefix=@&limit=1");
    firstEvent("register", "/watch?register=" + NAME + ".a");
    shapes.call("DELETE", "/registers/@.a", null, null, "If-Match", tag);
    shapes.call("PUT", "/registers/@.expiring", TEXT, "a", "Parley-Expires", "30d");
    shapes.get("/registers/@.expiring");
    shapes.get("/registers?prefix=@.expiring");
    shapes.events("/watch?register=@.expiring", 1);
    shapes.call("DELETE", "/registers/@.expiring", null, null);
    shapes.events("/watch?register=@.expiring#deleted", 1);
  }

  private void floorsAndExpiries() {
    enableFloors();
    shapes.json("POST", "/counters/@.a/decrements#floor", "{'atLeast':0}").is(200);
    shapes.json("POST", "/counters/@.a/decrements#refused", "{'by':9,'atLeast':0}").is(409);
    shapes.json("PUT", "/counter-expiries/@.idle.", "{'idle':'1h'}");
    shapes.getOwn("/counter-expiries");
    shapes.call("DELETE", "/counter-expiries/@.idle.", null, null);
    shapes.call("PUT", "/registers/@.renewed", TEXT, "a", "Parley-Expires", "30d");
    shapes.call("PUT", "/registers/@.renewed#dropped", TEXT, "b");
  }

  private void setsAndMaps() throws Exception {
    shapes.call("PUT", "/sets/@.a/members/a", null, null, "Parley-Expires", "30d");
    shapes.call("PUT", "/sets/@.a/members/b", null, null, "If-None-Match", "*");
    shapes.call("PUT", "/sets/@.b/members/a", null, null);
    shapes.get("/sets?prefix=@&limit=1");
    shapes.get("/sets/@.a?limit=1");
    shapes.get("/sets/@.a/members/a");
    shapes.events("/watch?set=@.b", 1);
    shapes.call("DELETE", "/sets/@.a/members/b", null, null);

    String entry = "/maps/@.a/entries/a";
    shapes.let("read", tag(shapes.call("PUT", entry, TEXT, "a")));
    shapes.json("PUT", entry + "#replaces", "{}", "Parley-Replaces", "{read}");
    shapes.call("PUT", entry + "#rival", TEXT, "b", "Parley-Replaces", "{read}");
    shapes.get(entry, "If-None-Match", tag(shapes.get(entry)));
    shapes.get(entry + "/values");
    shapes.get("/maps?prefix=@");
    shapes.get("/maps/@.a");
    shapes.get("/conflicts?prefix=@");
    shapes.events("/watch?map=@.a", 1);
    shapes.json(
        "POST",
        "/reads#elements",
        "{'sets':[{'name':'@.a','member':'a'}],'maps':[{'name':'@.a','key':'a'}]}");
    shapes.call("DELETE", entry, null, null);
    shapes.call(
        "POST",
        "/batch#elements",
        LINES,
        """
        {"op":"add","name":"@.c","member":"a"}
        {"op":"remove","name":"@.c","member":"a"}
        {"op":"putEntry","name":"@.c","entry":"a","text":"a"}
        {"op":"removeEntry","name":"@.c","entry":"a"}
        """);
  }

  private void batches() {
    String writes =
        """
        {"op":"append","json":{}}
        {"op":"increment","name":"@.c","by":2}
        {"op":"decrement","name":"@.c"}
        {"op":"raise","name":"@.c","value":1}
        {"op":"put","name":"@.c","text":"c"}
        {"op":"delete","name":"@.c"}
        """;
    shapes.call("POST", "/batch?atomic=true", LINES, writes);
    shapes.call("POST", "/batch", LINES, writes + "{\"op\":\"unknown\"}\n");
    shapes.json("POST", "/reads", "{'counters':['@.c'],'maxima':['@.c'],'registers':['@.c']}");
    shapes.json("POST", "/batch#append", "[{'op':'append','stream':'@','id':'1','text':'a'}]");
    shapes.json("POST", "/batch#counter", "[{'op':'resetCounter','name':'@.c'}]");
    shapes.json("POST", "/batch#maximum", "[{'op':'resetMaximum','name':'@.c'}]");
    shapes.json(
        "POST", "/batch#refused", "[{'op':'put','name':'@.b','text':'b','ifNoneMatch':'*'}]");
  }

  private void checkpoints() {
    for (String id : new String[] {"@.first", "@.second"}) {
      String opening = "{\"id\":\"" + id + "\",\"automatic\":false,\"expectedNodes\":[\"n1\"]}";
      shapes.json("POST", "/checkpoints", opening);
      shapes.json("POST", "/checkpoints", opening);
      shapes.call("PUT", "/checkpoints/" + id + "/nodes/n1?logicalTime=7", TEXT, "the state");
      new CheckpointClient(server).await(id.replace("@", NAME), "complete");
    }
    shapes.get("/checkpoints/@.second");
    shapes.get("/checkpoints/latest");
    shapes.get("/checkpoints?status=complete&limit=1");
    String state = "/checkpoints/@.second/nodes/n1/state";
    shapes.get(state, "If-None-Match", tag(shapes.get(state)));
    shapes.get(state, "Range", "bytes=0-3");
    shapes.get("/checkpoints/@.second/nodes/n1/proofs/0");
    shapes.get("/checkpoints/@.second/nodes/n1/increment");
    shapes.call("POST", "/checkpoints/@.second/verification", null, null);
    shapes.call("DELETE", "/checkpoints/@.first", null, null);
    shapes.call("DELETE", "/checkpoints/@.second", null, null);
    int retain = shapes.get("/checkpoints/policy").json().getInt("retain");
    shapes.json("PATCH", "/checkpoints/policy", "{\"retain\":" + retain + "}");
  }

  private void series() {
    String opening = "{'series':'@','id':'@.own','expectedNodes':['till']}";
    shapes.json("POST", "/checkpoints#series", opening).is(201);
    shapes.call("PUT", "/checkpoints/@.own/nodes/till?logicalTime=1", TEXT, "the state").is(201);
    new CheckpointClient(server).await(NAME + ".own", "complete");
    shapes.get("/checkpoints/latest?series=@").is(200);
    shapes.get("/checkpoints?series=@").is(200);
    shapes.get("/checkpoints/policy?series=@").is(200);
    shapes.call("DELETE", "/checkpoints/@.own", null, null).is(200);
  }

  private void reverts() {
    String checkpoint = "/checkpoints/@.snapshot";
    shapes.json("POST", "/counters/@.undone/increments", "{'by':1}").is(200);
    shapes.call("PUT", "/registers/@.undone", TEXT, "right").is(200);
    shapes.call("PUT", "/maps/@.undone/entries/a", TEXT, "right").is(200);
    shapes.json("POST", "/checkpoints#automatic", "{'id':'@.snapshot','expectedNodes':['n1']}");
    new CheckpointClient(server).await(NAME + ".snapshot", "complete");
    shapes.json("POST", "/counters/@.undone/increments", "{'by':1}").is(200);
    shapes.call("PUT", "/registers/@.undone", TEXT, "wrong").is(200);
    shapes.lines("GET", checkpoint + "/values?name=@.undone", null);
    shapes.let(
        "preview",
        shapes.lines("GET", checkpoint + "/diff?name=@.undone", null).getString("preview"));
    shapes.lines("POST", checkpoint + "/revert", "{'preview':'{preview}'}");
    shapes.call("DELETE", checkpoint, null, null).is(200);
  }

  private void users() {
    String user = "{\"password\":\"a password of the tests\",\"roles\":[\"parley-reader\"]}";
    shapes.json("PUT", "/users/@", user);
    shapes.json("PUT", "/users/@", "{\"roles\":[\"parley-writer\"]}");
    shapes.get("/users/@");
    shapes.get("/users?limit=1");
    shapes.call("DELETE", "/users/@", null, null);
    eventually(
        "the audit trail has the deletion",
        () -> api.get("/audit?limit=5").text(),
        trail -> trail.contains(NAME) && trail.contains("DELETE"));
    shapes.get("/audit?limit=5");
  }

  private void operations() {
    shapes.get("");
    for (JsonString feature :
        shapes.get("/status").json().getJsonArray("features").getValuesAs(JsonString.class)) {
      shapes.value("a feature", feature.getString());
    }
    shapes.get("/replica");
    shapes.call("POST", "/replica/verification", null, null);
    shapes.get("/replica/verification");
    shapes.call("POST", "/replica/restamping", null, null);
    int fanout = shapes.get("/gossip").json().getInt("fanout");
    shapes.json("PATCH", "/gossip", "{\"fanout\":" + fanout + "}");
    shapes.call("POST", "/gossip/rounds", null, null);
    shapes.call("PUT", "/peers/@", null, null);
    shapes.call("DELETE", "/peers/@", null, null);
    shapes.get("/stats");
    eventually(
        "the history has a sample",
        () -> api.get("/history").json().getJsonArray("time"),
        times -> !times.isEmpty());
    shapes.get("/history");
  }

  private static String tag(Answer response) {
    return response.header("ETag");
  }

  private void firstEvent(String name, String path) throws Exception {
    try (EventStream events = server.client().stream(path)) {
      shapes.fields("event of a " + name + " $", events.next().data());
    }
  }
}
