package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Receiver;
import io.parley.it.support.SinkTargets;
import io.parley.tlog.Tile;
import jakarta.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * As {@link ReleasedApiIT}, for streams, CloudEvents, signed logs, policies, views, sinks and
 * erasure.
 */
@NullMarked
@Tag(Tier.DEFAULT)
class ReleasedStreamsApiIT extends ApiTest {
  private static final String EVENT =
      "{\"specversion\":\"1.0\",\"source\":\"/shop\",\"id\":\"%s\",\"type\":\"sold\"}";
  private static final String EVENTS = "application/cloudevents-batch+json";

  @Test
  void everyResponseHasWhatTheReleaseHad() throws Exception {
    ResponseShapes shapes = new ResponseShapes(server, RUN + ".released-streams");
    shapes.let("cursor", shapes.peek("/log/latest?limit=1").json().getString("feed"));
    appends(shapes);
    reads(shapes);
    cloudEvents(shapes);
    signedLogs(shapes);
    policies(shapes);
    views(shapes);
    removeAbsentMembers();
    statements(shapes);
    sinks(shapes);
    erasures(shapes);
    shapes.assertCover("responses-of-streams.txt");
  }

  private static void appends(ResponseShapes shapes) {
    String[] identity = {"Parley-Key", "@", "Parley-Id", "1"};
    JsonObject entry = shapes.json("POST", "/streams/@.a/entries", "{}", identity).json();
    shapes.let("origin", entry.getString("origin"));
    shapes.let("sequence", entry.getInt("sequence"));
    shapes.json("POST", "/streams/@.a/entries", "{}", identity);
    shapes.json("POST", "/streams/@.a/entries", "{'other':1}", identity);
    String[] source = {"Parley-Key", "@", "Parley-Source", "@", "Parley-Source-Sequence", "3"};
    shapes.call("POST", "/streams/@.a/entries#lines", LINES, "{}\n{}\n", source);
    shapes.call("POST", "/streams/@.a/entries#lines", LINES, "{}\n{}\n", source);
    shapes.json("POST", "/streams/@.b/entries", "{}", "Parley-Nodes", "2", "Prefer", "wait=1");
    shapes.get("/sources/@");
  }

  private static void reads(ResponseShapes shapes) throws Exception {
    shapes.get("/streams/@.a");
    shapes.get("/streams/@.unknown");
    shapes.get("/streams?stream=@.*&limit=1");
    shapes.get("/log/entries/{origin}/{sequence}");
    shapes.get("/log/entries?stream=@.a&key=@&order=desc&limit=2");
    shapes.get("/log/latest?stream=@.a&limit=2");
    shapes.get("/log/feed?stream=@.a&after={cursor}");
    shapes.get("/log/lag?stream=@.a&after={cursor}");
    shapes.events("/log/events?stream=@.a&after={cursor}", 2);
    shapes.call("POST", "/streams/@.b/entries#many", LINES, "{}\n".repeat(300));
    shapes.let(
        "many",
        shapes
            .peek("/log/latest?stream=@.b&limit=1")
            .json()
            .getJsonArray("items")
            .getJsonObject(0)
            .getInt("sequence"));
    shapes.events("/log/events?stream=@.unknown&after={cursor}", 1);
  }

  private static void cloudEvents(ResponseShapes shapes) {
    String[] binary = {
      "ce-specversion", "1.0", "ce-source", "/shop", "ce-id", "1", "ce-type", "sold"
    };
    shapes.json("POST", "/streams/@.c/events#binary", "{}", binary);
    shapes.json("POST", "/streams/@.c/events#binary", "{}", binary);
    shapes.json("POST", "/log/entries#event", "{}", binary);
    shapes.call("POST", "/streams/@.c/events", "application/cloudevents+json", EVENT.formatted(2));
    shapes.call("POST", "/streams/@.c/events#batch", EVENTS, "[" + EVENT.formatted(3) + "]");
    shapes.get("/log/feed?stream=@.c&after={cursor}#events", "Accept", EVENTS);
    shapes.get("/log/feed?stream=@.a&after={cursor}#events", "Accept", EVENTS);
  }

  private static void signedLogs(ResponseShapes shapes) {
    String receipt = "/log/entries/{origin}/{sequence}/receipt";
    eventually("the entry is signed", () -> shapes.peek(receipt).is(200));
    shapes.value(
        "a receipt's format", shapes.get(receipt).text().lines().findFirst().orElseThrow());
    shapes.getOwn("/tlog?limit=100", "{origin}");
    shapes.get("/tlog/keys");
    shapes.get("/tlog/policy");
    shapes.get("/tlog/evidence");
    // Otherwise the last tile can begin with an entry that another test has erased.
    eventually(
        "the many entries are signed",
        () -> shapes.peek("/log/entries/{origin}/{many}/receipt").is(200));
    long last =
        Long.parseLong(shapes.get("/tlog/{origin}/checkpoint").text().split("\n", -1)[1]) - 1;
    Tile tile = new Tile(0, last / Tile.WIDTH, (int) (last % Tile.WIDTH) + 1);
    shapes.let("index", tile.path().substring("tile/0/".length()));
    shapes.get("/tlog/{origin}/tile/0/{index}");
    shapes.get("/tlog/{origin}/tile/bodies/{index}");
    shapes.get("/tlog/{origin}/tile/entries/{index}", "Accept-Encoding", "gzip");
  }

  /**
   * No entry reaches these limits. {@link ReleasedArchiveApiIT} has the responses for one that
   * does.
   */
  private static void policies(ResponseShapes shapes) {
    String limits = "{'age':'3650d','entries':1000000,'bytes':1000000000}";
    shapes.json(
        "PATCH",
        "/streams/@.b",
        "{'retention':%1$s,'hardLimit':%1$s,'archive':%1$s}".formatted(limits));
    shapes.get("/streams/@.b");
    shapes.json("PATCH", "/streams/@.b", "{'hardLimit':{'entries':1}}");
    shapes.json("PATCH", "/streams/@.b#none", "{'retention':null,'hardLimit':null,'archive':null}");
    shapes.json("PATCH", "/streams/@.c", "{'erasable':false}");
    shapes.json("PATCH", "/streams/@.d#removed", "{'hardLimit':{'entries':1}}");
    shapes.call("DELETE", "/streams/@.d", null, null);
    shapes.json("POST", "/log/erasures", "{'key':'@','stream':'@.c','reason':'@'}");
  }

  private static void views(ResponseShapes shapes) {
    String definition =
        "{'streams':['@.v'],'fields':{'model':'/model'},'values':{'tokens':{'sum':'/tokens'}}}";
    String counted = "{\"model\":\"x\",\"tokens\":2}\n";
    shapes.call(
        "POST", "/streams/@.v/entries", LINES, counted + counted + "{}\n", "Parley-Key", "k");
    shapes.json("PUT", "/views/@?dryRun=true", definition);
    try {
      shapes.json("PUT", "/views/@", definition);
      eventually("the view is filled", () -> shapes.peek("/views/@/entries").is(200));
      shapes.json("PUT", "/views/@", definition);
      shapes.get("/views/@");
      shapes.getOwn("/views");
      shapes.getPartial("/views/@/totals?window=year&by=key,stream,model");
      shapes.get("/views/@/entries?field.model=x&limit=1");
      shapes.get("/views/@/rejected");
      for (String path :
          List.of(
              "/views/@/totals?window=year&by=key,model",
              "/views/@/entries",
              "/views/@/rejected",
              "/log/feed?stream=@.v&after={cursor}")) {
        String[] accept = {"Accept", "text/csv"};
        String csv =
            (path.contains("/totals")
                    ? shapes.getPartial(path + "#csv", accept)
                    : shapes.get(path + "#csv", accept))
                .is(200)
                .text();
        shapes.value("the columns of " + path, csv.substring(1, csv.indexOf('\r')));
      }
    } finally {
      shapes.call("DELETE", "/views/@", null, null);
    }
  }

  private static void statements(ResponseShapes shapes) {
    String period = "/views/@.s/periods/2020-01";
    shapes.json("POST", "/streams/@.s/entries", "{'at':'2020-01-05T10:00:00Z'}", "Parley-Key", "k");
    try {
      shapes.json("PUT", "/views/@.s", "{'streams':['@.s'],'time':'/at','period':'month'}");
      eventually("the view is filled", () -> shapes.peek(period).is(200));
      shapes.get(period + "/unbilled");
      shapes.json("PUT", "/views/@.s/thresholds/t", "{'value':'count','at':'5'}").is(201);
      shapes.get("/views/@.s/thresholds");
      shapes.get("/views/@.s/usage?key=k");
      shapes.call("DELETE", "/views/@.s/thresholds/t", null, null);
      shapes.call("POST", "/views/@.s/periods/2200-01/statements", null, null);
      shapes.call("POST", period + "/statements", null, null).is(201);
      shapes.call("POST", period + "/statements", null, null).is(200);
      shapes.get("/views/@.s/periods");
      shapes.metrics("parley_view_");
      shapes.get(period);
      shapes.get(period + "/statements");
      shapes.get(period + "/statements/1?by=key,stream");
      shapes.get(period + "/statements/1/receipt?key=k&entries=true");
      String csv = shapes.get(period + "/statements/1#csv", "Accept", "text/csv").is(200).text();
      shapes.value("the columns of a statement", csv.substring(1, csv.indexOf('\r')));
    } finally {
      shapes.call("DELETE", "/views/@.s", null, null);
    }
  }

  private static void sinks(ResponseShapes shapes) {
    Receiver.Hook hook = SinkTargets.hook();
    String definition =
        "{'streams':['@.k'],'paused':true,'park':true,'webhook':{'url':'%s','secret':'%s'}}"
            .formatted(hook.url(), SinkTargets.SECRET);
    shapes.json("POST", "/streams/@.k/entries", "{}", "Parley-Key", "k");
    try {
      shapes.json("PUT", "/sinks/@", definition).is(201);
      shapes.json("PUT", "/sinks/@", definition).is(200);
      shapes.getOwn("/sinks");
      shapes.call("POST", "/sinks/@/pause", null, null).is(200);
      shapes.call("POST", "/sinks/@/test", null, null).is(200);
      shapes.json("POST", "/sinks/@/rewind", "{'start':'2020-01-01T00:00:00Z'}").is(200);
      hook.respondWith(422);
      shapes.call("POST", "/sinks/@/resume", null, null).is(200);
      eventually(
          "the entry is parked",
          () -> shapes.peek("/sinks/@").json(),
          sink -> sink.getInt("parked") == 1);
      shapes.get("/sinks/@/parked");
      hook.respondWith(503);
      shapes.json("POST", "/sinks/@/parked/replay", "{'all':true}").is(200);
      eventually(
          "the sink fails",
          () -> shapes.peek("/sinks/@").json(),
          sink -> sink.containsKey("error"));
      shapes.get("/sinks/@");
      shapes.metrics("parley_sink_");
      shapes.json("POST", "/sinks/@/parked/discard", "{'all':true}").is(200);
    } finally {
      shapes.call("DELETE", "/sinks/@", null, null);
    }
  }

  private static void erasures(ResponseShapes shapes) {
    shapes.call("DELETE", "/log/entries/{origin}/{sequence}/payload?reason=@", null, null);
    shapes.json("POST", "/log/erasures", "{'key':'@','stream':'@.a','reason':'@'}");
    shapes.get("/log/entries/{origin}/{sequence}");
    shapes.get("/log/feed?stream=@.a&limit=1&after={cursor}#erased");
    shapes.get("/log/feed?stream=@.a&limit=1&after={cursor}#erased-events", "Accept", EVENTS);
    shapes.getOwn("/log/erasures?limit=1000");
    shapes.next("/log/erasures");
  }
}
