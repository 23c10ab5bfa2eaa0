package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static io.parley.replica.RetentionLimits.NONE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.statement.Summary;
import io.parley.app.view.EventTime;
import io.parley.app.view.http.ViewQuery;
import io.parley.crdt.VersionVector;
import io.parley.it.support.JsonText;
import io.parley.local.LocalNetwork;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.RetentionLimits;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Nodes with a view of sales, and short ways to ask for its figures. */
abstract class SalesFixture {
  static final String JANUARY = "2027-01";
  static final String FEBRUARY = "2027-02";
  static final RetentionLimits A_SECOND = new RetentionLimits(1_000_000, 0, 0);
  static final String DATED =
      "{'streams':'use.*','time':'/t','period':'month','fields':{'mail':'/mail'},"
          + "'values':{'n':{'sum':'/n'},'users':{'unique':'/n'}}}";
  static final String UNDATED = "{'streams':'use.*','period':'day','values':{'n':{'sum':'/n'}}}";

  final LocalNetwork network =
      new LocalNetwork(EventTime.micros(Instant.parse("2027-03-01T12:00:00Z")), 1);
  private final List<StatementNode> nodes = new ArrayList<>();
  final StatementNode a = join("a");

  StatementNode join(String id) {
    StatementNode one = new StatementNode(id, network);
    one.node
        .data
        .wholeLog()
        .local()
        .identities()
        .policy()
        .retain(Duration.ofMinutes(1), VersionVector.EMPTY, VersionVector.EMPTY);
    nodes.add(one);
    network.settle();
    return one;
  }

  void define(String json) {
    a.node.define(VIEW, json);
    pass(Duration.ZERO);
  }

  static Entry sale(StatementNode at, String stream, String key, String id, String day, Object n) {
    return at.node.append(
        stream,
        key,
        id,
        "{'t':'%sT10:00:00Z','n':%s,'mail':'%s@example.org'}".formatted(day, n, key));
  }

  Entry sale(String id, String day, Object n) {
    return sale(a, "use.a", "acme", id, day, n);
  }

  void pass(Duration time) {
    nodes.forEach(StatementNode::advance);
    network.advanceTo(network.time() + TimeUnit.MICROSECONDS.convert(time));
    for (int round = 0; round < 12; round++) {
      network.round();
      nodes.forEach(StatementNode::advance);
    }
  }

  void expire(String stream) {
    a.limit(stream, A_SECOND, NONE);
    pass(Duration.ofMinutes(2));
  }

  void erase(Entry entry) {
    a.advance();
    a.node.write(
        a.node
            .data
            .retention()
            .erasing(entry.origin(), entry.sequence(), "asked", null, state -> null));
    pass(Duration.ZERO);
  }

  Summary close(String period) {
    return a.close(period, true).statement().summary();
  }

  String billed(String period) {
    return close(period).figures().values().get(0);
  }

  /** The totals, which may be partial. */
  static JsonObject totals(StatementNode at, String query) {
    return wholeTotals(at, query + "&partial=true");
  }

  static JsonObject wholeTotals(StatementNode at, String query) {
    Map<String, List<String>> parameters = new HashMap<>();
    Stream.of(query.split("&"))
        .map(pair -> pair.split("=", 2))
        .forEach(pair -> parameters.put(pair[0], List.of(pair[1])));
    byte[] json =
        new ViewQuery(
                at.node.views,
                at.statements,
                at.node.data.wholeLog(),
                EntryFilter.ALL,
                VIEW,
                parameters)
            .totals();
    return JsonText.object(new String(json, UTF_8));
  }

  static String total(StatementNode at) {
    return totals(at, "values=n")
        .getJsonArray("items")
        .getJsonObject(0)
        .getJsonObject("values")
        .getString("n");
  }

  String account(String period) {
    return a.status(period).account().total().toString();
  }

  long stored(String stream) {
    return a.node.data.wholeLog().local().streams().get(stream).entries();
  }
}
