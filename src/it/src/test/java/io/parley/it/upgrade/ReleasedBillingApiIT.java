package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import io.parley.it.support.Receiver;
import io.parley.it.support.SinkTargets;
import jakarta.json.JsonObject;
import java.net.URLEncoder;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** As {@link ReleasedApiIT}, for loads, formulas, corrections, links, and the repair of sinks. */
@NullMarked
@Tag(Tier.FULL)
class ReleasedBillingApiIT extends ApiTest {
  private static final String BYTES = "application/octet-stream";
  private static final String PERIOD = "/views/@/periods/2020-01";
  private static final String VIEW =
      """
      {'streams':['@'],'time':'/day','period':'month','since':'2020-01','filter':'qty > 0',
       'computed':{'amount':'qty * %d'},'text':['/item'],
       'values':{'total':{'sum':'amount','unit':'EUR','decimals':2},'mean':{'avg':'amount'}}}
      """;

  @Test
  void everyResponseHasWhatTheReleaseHad() throws Exception {
    removeAbsentMembers();
    ResponseShapes shapes = new ResponseShapes(server, RUN + "-billing");
    loads(shapes);
    try {
      formulas(shapes);
      formulasOverTotals(shapes);
      narrowLink(shapes);
      corrections(shapes);
      checkedTable(shapes);
      stoppedWebhook(shapes);
    } finally {
      shapes.call("DELETE", "/sinks/@?confirm=true", null, null);
      shapes.call("DELETE", "/sinks/@.hook", null, null);
      shapes.call("DELETE", "/views/@?confirm=true", null, null);
    }
    shapes.json("POST", "/streams/@/loads/undo", "{'load':'{load}'}").is(200);
    replacedLoad(shapes);
    shapes.assertCover("responses-of-billing.txt");
  }

  private static void loads(ResponseShapes shapes) {
    String load = "/streams/@/loads?file=a.csv&options={options}";
    String rows =
        "id,who,day,item,qty\n1,k,2020-01-05,tea,2\n2,k,2020-01-06,mug,3\n3,k,2020-01-07,pot,1\n";
    shapes.let("options", URLEncoder.encode("{\"idField\":\"id\",\"keyField\":\"who\"}", UTF_8));
    shapes.call("POST", load + "&dryRun=true", BYTES, rows).is(200);
    shapes.call("POST", load + "#faulty", BYTES, rows + "4,k,2020-01-08,too,many,cells\n");
    shapes.let("load", shapes.call("POST", load, BYTES, rows).is(200).json().getString("load"));
    shapes.json("PATCH", "/streams/@/loads/columns", "{'keyField':'who'}").is(200);
    shapes.get("/streams/@/loads").is(200);
  }

  private static void replacedLoad(ResponseShapes shapes) {
    String loads = "/streams/@.costs/loads";
    shapes.let("supersede", URLEncoder.encode("{\"supersede\":\"old.csv\"}", UTF_8));
    shapes.call("POST", loads + "?file=old.csv", BYTES, "item,cost\ntea,1\n").is(200);
    shapes
        .call("POST", loads + "?file=new.csv&options={supersede}", BYTES, "item,cost\ntea,2\n")
        .is(200);
    shapes.get(loads).is(200);
  }

  private static void formulas(ResponseShapes shapes) {
    shapes.json("PUT", "/views/@?dryRun=true", VIEW.formatted(2)).is(200);
    shapes.json("PUT", "/views/@", VIEW.formatted(2)).is(201);
    eventually("the view is filled", () -> shapes.peek(PERIOD).is(200));
    shapes.get("/views/@/totals?by=key&sort=-total&q=tea").is(200);
    shapes.get("/views/@/policy").is(200);
    shapes.get("/views/@/deletion").is(200);
    shapes.json("POST", "/tokens#link", "{'views':['@'],'keys':['k']}").is(201);
    shapes.call("POST", PERIOD + "/statements", null, null).is(201);
    awaitFinal(shapes, 1);
    shapes.json("PUT", "/views/@?from=2020-02", VIEW.formatted(3)).is(200);
  }

  private static void formulasOverTotals(ResponseShapes shapes) {
    String formula = "/views/@/formulas/net";
    shapes.json("PUT", formula, "{'formula':'total / 2','label':'Net','unit':'EUR'}").is(204);
    eventually("the view is filled", () -> shapes.peek(PERIOD).is(200));
    shapes.get("/views/@#formulas").is(200);
    shapes.get("/views/@/totals?by=key&values=net&derive=twice%3Dtotal*2&having=total%3E0").is(200);
    shapes.call("DELETE", formula, null, null).is(204);
  }

  private static void narrowLink(ResponseShapes shapes) {
    String link =
        "{'views':['@'],'keys':['k'],'shows':'totals','values':['total','mean'],'sellerName':'S','customerName':'C'}";
    String token = shapes.json("POST", "/tokens#narrow", link).is(201).json().getString("token");
    String[] login = {Admin.HEADER, "Bearer " + token};
    shapes.get("#narrow", login).is(200);
    shapes.get("/views/@/entries#narrow", login).is(403);
    shapes.get(PERIOD + "/statements/1/receipt?key=k#narrow", login).is(200);
  }

  private static void corrections(ResponseShapes shapes) {
    String path = "/streams/@/corrections";
    String replacement = "{'id':'1','reason':'typo','json':{'day':'2020-01-05','qty':5}}";
    shapes.json("POST", path + "?dryRun=true", replacement).is(200);
    shapes.json("POST", path, replacement).is(201);
    shapes.json("POST", path, replacement).is(200);
    shapes
        .call(
            "POST",
            path + "#lines",
            LINES,
            "{\"op\":\"void\",\"id\":\"2\",\"reason\":\"returned\"}\n")
        .is(200);
    shapes.json("POST", path + "#unknown", "{'op':'void','id':'9','reason':'typo'}");
    shapes.get(path).is(200);
    shapes.get("/log/feed?stream=@&changes=true").is(200);
    eventually("the view is filled", () -> shapes.peek(PERIOD + "/unbilled").is(200));
    shapes.get("/views/@").is(200);
    shapes.get("/views/@/entries").is(200);
    shapes.get(PERIOD + "/unbilled").is(200);
    shapes.call("POST", PERIOD + "/statements#credit", null, null).is(201);
    awaitFinal(shapes, 2);
    shapes.get(PERIOD + "/statements/2").is(200);
    shapes.get(PERIOD + "/statements/2/receipt?key=k&entries=true").is(200);
    shapes.get(PERIOD + "/statements/2/receipt?key=k&entries=true&corrections=true").is(200);
  }

  private static void awaitFinal(ResponseShapes shapes, int number) {
    eventually(
        "the statement is final",
        () -> shapes.peek(PERIOD + "/statements/" + number).json().getString("status"),
        "final"::equals);
  }

  private static void checkedTable(ResponseShapes shapes) {
    String sink = "{'view':'@','paused':true,'sql':{'dataSource':'%s','table':'@'}}";
    shapes.json("PUT", "/sinks/@", sink.formatted(SinkTargets.DATA_SOURCE)).is(201);
    shapes.call("POST", "/sinks/@/resume", null, null).is(200);
    eventually(
        "the sink has caught up",
        () -> shapes.peek("/sinks/@").json().getJsonObject("lag").getInt("entries"),
        lag -> lag == 0);
    shapes.call("POST", "/sinks/@/check", null, null).is(200);
  }

  private static void stoppedWebhook(ResponseShapes shapes) {
    Receiver.Hook hook = SinkTargets.hook();
    hook.respondWith(500);
    String sink = "{'streams':['@'],'paused':true,'webhook':{'url':'%s','secret':'%s'}}";
    shapes.json("PUT", "/sinks/@.hook", sink.formatted(hook.url(), SinkTargets.SECRET)).is(201);
    shapes.call("POST", "/sinks/@.hook/resume", null, null).is(200);
    JsonObject stopped =
        eventually(
            "the sink stops",
            () -> shapes.peek("/sinks/@.hook").json(),
            status -> status.containsKey("stoppedAt"));
    shapes
        .json(
            "POST",
            "/sinks/@.hook/parked",
            "{'ref':" + stopped.getJsonObject("stoppedAt").get("ref") + "}")
        .is(200);
  }
}
