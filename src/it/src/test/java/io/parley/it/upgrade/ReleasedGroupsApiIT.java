package io.parley.it.upgrade;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import jakarta.json.JsonObject;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** As {@link ReleasedApiIT}, for consumer groups with and without state. */
@NullMarked
@Tag(Tier.DEFAULT)
class ReleasedGroupsApiIT extends ApiTest {
  private static final String GROUP =
      "{'streams':['@'],'partitions':1,'start':'now','lease':'1h','maxTries':1}";

  @Test
  void everyResponseHasWhatTheReleaseHad() throws Exception {
    ResponseShapes shapes = new ResponseShapes(server, RUN + ".released-groups");
    try {
      shapes.json("PUT", "/groups/@.plain", GROUP);
      shapes.json("PUT", "/groups/@.plain", GROUP);
      shapes.json("PUT", "/groups/@.state", GROUP);
      shapes.call("POST", "/streams/@/entries", LINES, "{}\n{}\n{}\n", "Parley-Key", "k");
      withoutState(shapes);
      withState(shapes);
      shapes.getOwn("/groups?limit=1000");
      shapes.next("/groups");
      administration(shapes);
      stateValues(shapes);
    } finally {
      shapes.call("DELETE", "/groups/@.plain", null, null);
      shapes.call("DELETE", "/groups/@.state", null, null);
      shapes.call("DELETE", "/groups/@.values", null, null);
    }
    shapes.assertCover("responses-of-groups.txt");
  }

  private static void withoutState(ResponseShapes shapes) {
    String member = "/groups/@.plain/members/a";
    shapes.let("epoch", shapes.json("PUT", member, "{}").json().getString("epoch"));
    JsonObject page = shapes.json("POST", member + "/poll", "{}").json();
    for (int i = 0; i < 2; i++) {
      shapes.let("ref", page.getJsonArray("items").getJsonObject(i).getString("ref"));
      shapes.json("POST", member + "/failures", "{'epoch':'{epoch}','ref':'{ref}','error':'no'}");
    }
    shapes.let("cursors", page.get("cursors"));
    shapes.json("POST", member + "/acks", "{'epoch':'{epoch}','cursors':{cursors}}");
    shapes.get("/groups/@.plain/parked?limit=1");
    shapes.json("POST", "/groups/@.plain/parked/replay", "{'refs':['{ref}']}");
    shapes.json("POST", member + "/poll#replay", "{}");
    shapes.json("POST", "/groups/@.plain/parked/discard", "{'all':true}");
    shapes.json("POST", "/groups/@.plain/rewind", "{'start':'now'}");
    shapes.json("POST", member + "/acks", "{'epoch':'{epoch}','cursors':{cursors}}");
    shapes.call("DELETE", member, null, null);
  }

  private static void withState(ResponseShapes shapes) {
    String member = "/groups/@.state/members/a";
    String partition = "/groups/@.state/partitions/0";
    shapes.json("PUT", member, "{'holding':[]}");
    JsonObject start = shapes.get(partition + "/restore#empty").json();
    shapes.let("epoch", start.getString("epoch"));
    shapes.let("cursor", start.getString("cursor"));
    JsonObject page =
        shapes
            .json("POST", member + "/poll", "{'epoch':'{epoch}','cursors':{'0':'{cursor}'}}")
            .json();
    shapes.let("cursor", page.getJsonObject("cursors").getString("0"));
    shapes.let("ref", page.getJsonArray("items").getJsonObject(0).getString("ref"));
    JsonObject state =
        shapes.call("POST", partition + "/states", "application/octet-stream", "state").json();
    shapes.let("root", state.getString("root"));
    String checkpoint =
        """
        {'epoch':'{epoch}','member':'%s','cursor':'{cursor}','durationMillis':5,
         'states':[{'name':'totals','format':1,'size':5,'root':'{root}'}],
         'parked':[{'ref':'{ref}','tries':1,'error':'no'}]}
        """;
    shapes.json("POST", partition + "/checkpoints", checkpoint.formatted("a"));
    shapes.json("POST", partition + "/checkpoints", checkpoint.formatted("other"));
    shapes.get(partition + "/checkpoints");
    shapes.get(partition + "/restore");
    shapes.get(partition + "/states/totals?root={root}");
    shapes.json("POST", "/groups/@.state/parked/replay", "{'all':true}");
    shapes.call("POST", "/groups/@.state/checkpoints", null, null);
    shapes.json("PUT", member + "#replay", "{'holding':[0]}");
    shapes.json("POST", "/groups/@.state/parked/discard", "{'all':true}");
    shapes.json("PUT", member + "#discard", "{'holding':[0]}");
  }

  private static void stateValues(ResponseShapes shapes) {
    String partition = "/groups/@.values/partitions/0";
    shapes.json("PUT", "/groups/@.values", GROUP);
    shapes.json("PUT", "/groups/@.values/members/a", "{'holding':[]}");
    JsonObject start = shapes.peek(partition + "/restore").json();
    JsonObject state =
        shapes.call("POST", partition + "/states", "application/octet-stream", "PKV1\2\1k7").json();
    shapes.json(
        "POST",
        partition + "/checkpoints",
        "{'epoch':'%s','member':'a','cursor':'%s','states':[{'name':'totals','size':8,'root':'%s'}]}"
            .formatted(
                start.getString("epoch"), start.getString("cursor"), state.getString("root")));
    shapes.get("/groups/@.values/states/totals").is(200);
    shapes.get("/groups/@.values/states/totals#csv", "Accept", "text/csv").is(200);
    byte[] file = shapes.get("/groups/@.values/savepoint").is(200).body();
    shapes.send("POST", "/groups/@.values/savepoint", "application/octet-stream", file).is(200);
  }

  private static void administration(ResponseShapes shapes) {
    shapes.get("/groups/@.state/rebalance?join=b&leave=a");
    shapes.json("PUT", "/groups/@.state/members/b", "{'holding':[]}");
    shapes.json("PUT", "/groups/@.state/partitions/0/owner", "{'member':'b'}");
    shapes.get("/groups/@.state");
    shapes.json("PUT", "/groups/@.state/members/a#release", "{'holding':[]}");
    shapes.json("PUT", "/groups/@.state/members/b#take", "{'holding':[]}");
    shapes.get("/groups/@.state/moves");
    shapes.call("DELETE", "/groups/@.state/partitions/0/owner", null, null);
  }
}
