package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.items;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The part of {@link SampleData} that has views and statements. In the view {@code usage}, January
 * has a statement, a supplement and an unbilled entry, and February is open. The entries of {@code
 * meter} have expired since their statement, and those of {@code history} are archived or erased.
 */
@NullMarked
record SampleViews(NodeClient n1, NodeClient n2) {
  static final String MONTH = "2020-01";
  static final String PERIOD = "/views/usage/periods/" + MONTH;

  /** The paths that show what was written. No response has a second page. */
  static final List<String> PATHS =
      List.of(
          "/views/usage/totals",
          "/views/usage/totals?window=month&by=key,stream",
          "/views/usage/totals?window=day&by=tag",
          "/views/usage/totals?window=hour&by=key&from=2020-01-06",
          "/views/usage/entries",
          "/views/usage/entries?key=acme&field.tag=ann",
          "/views/usage/rejected",
          "/views/usage/periods",
          PERIOD + "/unbilled",
          PERIOD + "/statements/1",
          PERIOD + "/statements/1?by=stream,tag",
          PERIOD + "/statements/2",
          "/views/meter/totals?window=month&by=key",
          "/views/meter/entries",
          "/views/history/totals?by=key,stream",
          "/views/history/entries?stream=Ledger",
          "/views/sales/totals?by=key");

  /** Call it before entries of the view {@code history} are erased or expire. */
  void define() {
    String usage =
        """
        {'streams':['usage.*'],'where':{'/type':['call']},'time':'/at','zone':'Europe/Berlin',
         'period':'month','fields':{'tag':'/tags'},
         'values':{'calls':{'count':true},'tokens':{'sum':'/tokens'},'least':{'min':'/tokens'},
                   'most':{'max':'/tokens'},'users':{'unique':'/user'},'last':{'latest':'/user'}}}
        """;
    send(n1, "PUT", "/views/usage", usage).expect(201);
    send(n1, "PUT", "/views/meter", "{'streams':['meter'],'time':'/at','period':'month'}")
        .expect(201);
    send(n1, "PUT", "/views/history", "{'streams':['history','Ledger','clicks','people']}")
        .expect(201);
    awaitFilled(n1);
  }

  void writeAndClose() {
    call(n1, "usage.eu", "acme", 5, "ann", "1.5").expect(201);
    call(n2, "usage.us", "acme", 6, "bob", "2").expect(201);
    call(n2, "usage.us", "zeta", 7, "zoë", "'10.25'").expect(201);
    call(n1, "usage.eu", "acme", 8, "ann", "'unreadable'").expect(201);
    // In Berlin, this call is in February.
    call(n1, "usage.eu", "acme", 31, "ann", "100").expect(201);
    send(n1, "POST", "/streams/usage.eu/entries", "{'type':'skipped'}").expect(201);
    SampleStreams.whileSplit(
        n1,
        n2,
        () -> {
          // The view finds one duplicate and one conflict.
          call(n1, "usage.eu", "acme", 9, "ann", "3").expect(201);
          call(n2, "usage.eu", "acme", 9, "ann", "3").expect(201);
          call(n1, "usage.eu", "zeta", 10, "cy", "4").expect(201);
          call(n2, "usage.eu", "zeta", 10, "cy", "5").expect(201);
        });
    Periods.close(n1, PERIOD, 1);
    call(n1, "usage.eu", "acme", 11, "ann", "20").expect(201);
    call(n2, "usage.us", "acme", 12, "dan", "30").expect(201);
    Periods.close(n2, PERIOD, 2);
    Periods.awaitFinal(n1, PERIOD, 2);
    billAndExpire();
  }

  private void billAndExpire() {
    appendExpiring(n1).expect(201);
    Periods.close(n1, "/views/meter/periods/" + MONTH, 1);
    send(n1, "PATCH", "/streams/meter?confirm=true", "{'retention':{'age':'PT1S'}}").expect(200);
    eventually(
        "meter is empty", () -> get(n1, "/views/meter"), view -> view.getInt("entries") == 0);
  }

  void writeLast() {
    call(n1, "usage.eu", "acme", 13, "bob", "400").expect(201);
  }

  /** An upgraded node may have to build its views again. */
  static void awaitFilled(NodeClient node) {
    for (JsonObject item : items(get(node, "/views"))) {
      String view = item.getString("name");
      eventually(view + " is filled", () -> Calls.totals(node, "/views/" + view + "/totals"));
    }
  }

  static Answer appendExpiring(NodeClient node) {
    return call(node, "meter", "acme", 5, "ann", "1");
  }

  /** The next supplement bills nothing again, and knows the users of the released statements. */
  static void assertBillingContinues(NodeClient node) {
    // A closing would wait for the absent peer.
    eventually(
        "n2 is removed",
        () -> node.call("DELETE", "/peers/n2?confirm=true", null, null).expect(200));
    call(node, "usage.eu", "acme", 14, "eve", "5000").expect(201);
    List<JsonObject> lines = items(Periods.close(node, PERIOD, 3));
    assertEquals(1, lines.size(), lines::toString);
    assertEquals(List.of("2", "5400", "1"), callsTokensAndUsers(lines.get(0)));
    JsonObject january =
        items(Calls.totals(node, "/views/usage/totals?key=acme&to=2020-02-01")).get(0);
    assertEquals(List.of("7", "5456.5", "4"), callsTokensAndUsers(january));
  }

  private static List<String> callsTokensAndUsers(JsonObject item) {
    return Stream.of("calls", "tokens", "users")
        .map(item.getJsonObject("values")::getString)
        .toList();
  }

  /** The day of the month also gives the entry its id. */
  private static Answer call(
      NodeClient node, String stream, String key, int day, String user, String tokens) {
    String json =
        "{'type':'call','at':'%s-%02dT23:30:00Z','user':'%s','tags':['all','%s'],'tokens':%s}"
            .formatted(MONTH, day, user, user, tokens);
    String[] headers = {"Parley-Key", key, "Parley-Id", "call-" + day};
    return send(node, "POST", "/streams/" + stream + "/entries", json, headers);
  }
}
