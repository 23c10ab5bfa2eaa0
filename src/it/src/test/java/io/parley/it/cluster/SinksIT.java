package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.cluster.OrderedWriters.Written;
import io.parley.it.server.Server;
import io.parley.it.support.JsonText;
import io.parley.it.support.NodeClient;
import io.parley.it.support.Receiver;
import io.parley.it.support.SinkTargets;
import io.parley.postgres.PostgresServer;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills nodes, PostgreSQL and the receiver of a webhook while writers and sinks are at work. */
@NullMarked
@Tag(Tier.FULL)
@Order(Integer.MAX_VALUE) // Other tests read the whole log, and count the commits in it.
class SinksIT extends ClusterTest {
  private static final String STREAM = "sunk";
  private static final String WEBHOOK = "/sinks/killed-webhook";
  private static final String TABLE = "/sinks/killed-table";
  private static final List<String> SINKS = List.of(WEBHOOK, TABLE);
  private static final int WRITES = 100;

  private final Receiver.Hook hook = SinkTargets.hook();

  @Test
  void bothTargetsGetEveryEntryThroughKillsAndAnErasureWaitsForTheTable() throws Exception {
    try (PostgresServer postgres = SinkTargets.startPostgres()) {
      try {
        define();
        Map<String, List<Written>> written = killUnderLoad(postgres);
        awaitDelivery();
        assertEntries("the table", written, rows(postgres));
        assertEntries("the receiver", written, firstSeen());
        erase(postgres, written);
        assertFalse(cluster.on("payara").log().contains("non-XA"), "Payara enlisted the table");
      } finally {
        SinkTargets.receiver().start();
        SINKS.forEach(sink -> call("DELETE", sink + "?confirm=true", null));
      }
    }
  }

  private void define() {
    String webhook =
        "{'streams':['%s'],'start':'beginning','webhook':{'url':'%s','secret':'%s','batch':1}}"
            .formatted(STREAM, hook.url(), SinkTargets.SECRET);
    String table =
        "{'streams':['%s'],'start':'beginning','sql':{'dataSource':'%s','table':'sunk'}}"
            .formatted(STREAM, SinkTargets.POSTGRES_DATA_SOURCE);
    call("PUT", WEBHOOK, webhook.replace('\'', '"')).expect(201);
    call("PUT", TABLE, table.replace('\'', '"')).expect(201);
  }

  private Map<String, List<Written>> killUnderLoad(PostgresServer postgres) throws Exception {
    try (OrderedWriters writers = new OrderedWriters(cluster, STREAM)) {
      awaitProgress(postgres, writers);
      killTheNodeOf(WEBHOOK, postgres, writers);

      SinkTargets.receiver().kill();
      postgres.stop(PostgresServer.Stop.IMMEDIATE);
      for (String sink : SINKS) {
        eventually(sink + " fails", () -> status(sink).getString("state"), "failing"::equals);
      }
      writers.awaitWrites(WRITES);
      SinkTargets.receiver().start();
      postgres.start();
      awaitProgress(postgres, writers);

      killTheNodeOf(TABLE, postgres, writers);
      return writers.finish();
    }
  }

  private void killTheNodeOf(String sink, PostgresServer postgres, OrderedWriters writers) {
    Server victim =
        eventually("the node of " + sink, () -> nodeOf(sink), Optional::isPresent).get();
    victim.kill();
    for (String each : SINKS) {
      eventually(each + " is at a living node", () -> nodeOf(each).orElseThrow(), Server::isAlive);
    }
    awaitProgress(postgres, writers);
    victim.restart();
    awaitProgress(postgres, writers);
  }

  private Optional<Server> nodeOf(String sink) {
    String name = status(sink).getString("node", "");
    return cluster.servers().stream().filter(server -> server.name().equals(name)).findFirst();
  }

  /** Waits until the writers and both sinks have got further. */
  private void awaitProgress(PostgresServer postgres, OrderedWriters writers) {
    int rows = eventually("the table", () -> rows(postgres).size(), any -> true);
    int requests = hook.requests().size();
    writers.awaitWrites(WRITES);
    eventually(
        "more than " + rows + " rows",
        () -> rows(postgres).size() > rows || waitsForDeadNode(postgres),
        done -> done);
    eventually("more requests", () -> hook.requests().size(), now -> now > requests);
  }

  /**
   * A node can die with writes that only the table has. The next sender then waits (I15), and says
   * so.
   */
  private boolean waitsForDeadNode(PostgresServer postgres) throws SQLException {
    List<Server> alive = cluster.servers().stream().filter(Server::isAlive).toList();
    if (alive.size() == cluster.servers().size()) {
      return false;
    }
    try (Connection connection = connect(postgres);
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "select reached from parley_sinks where target = 'sunk' order by epoch desc")) {
      assertTrue(row.next(), "the table has a cursor");
      String feed = "/log/feed?limit=1&stream=" + STREAM + "&after=" + row.getString(1);
      return status(TABLE).toString().contains("It waits for writes of")
          && alive.stream()
              .map(one -> one.client().call("GET", feed, null, null))
              .allMatch(
                  response ->
                      response.status() == 503
                          && response.json().getString("type").endsWith("behind"));
    }
  }

  private static Connection connect(PostgresServer postgres) throws SQLException {
    return DriverManager.getConnection(
        postgres.url("postgres"), postgres.user(), postgres.password());
  }

  private void awaitDelivery() {
    cluster.awaitEqual();
    for (String sink : SINKS) {
      eventually(
          sink + " has no lag",
          () -> status(sink).getJsonObject("lag").getInt("entries"),
          lag -> lag == 0);
      assertEquals(0, status(sink).getInt("parked"), "parked by " + sink);
    }
  }

  private static void assertEntries(
      String target, Map<String, List<Written>> written, List<Written> got) {
    written.forEach(
        (key, wanted) -> {
          List<Written> ofKey = got.stream().filter(one -> one.key().equals(key)).toList();
          for (int i = 0; i < Math.min(wanted.size(), ofKey.size()); i++) {
            assertEquals(wanted.get(i), ofKey.get(i), "entry " + i + " in " + target);
          }
          assertEquals(wanted.size(), ofKey.size(), "entries of " + key + " in " + target);
        });
    assertEquals(written.keySet(), got.stream().map(Written::key).collect(toSet()), target);
  }

  /** The entry of each webhook-id in the order of first arrival. Checks that repeats are equal. */
  private List<Written> firstSeen() {
    Map<String, Written> byId = new HashMap<>();
    List<Written> first = new ArrayList<>();
    for (Receiver.Request request : hook.requests()) {
      JsonObject item = JsonText.object(request.body());
      String id = request.headers().get("webhook-id");
      assertEquals(id, item.getString("webhookId"));
      Written entry =
          new Written(item.getString("key"), item.getString("id"), item.get("json").toString());
      Written earlier = byId.putIfAbsent(id, entry);
      if (earlier == null) {
        first.add(entry);
      } else {
        assertEquals(earlier, entry, "the entry of " + id);
      }
    }
    return first;
  }

  private void erase(PostgresServer postgres, Map<String, List<Written>> written)
      throws IOException, SQLException {
    Map<String, List<Written>> kept = new HashMap<>(written);
    String key = written.keySet().iterator().next();
    assertFalse(kept.remove(key).isEmpty());

    postgres.stop(PostgresServer.Stop.IMMEDIATE);
    call("POST", "/log/erasures", "{\"key\":\"" + key + "\",\"reason\":\"asked\"}").expect(200);
    Set<String> nodes = cluster.servers().stream().map(Server::name).collect(toSet());
    JsonObject held =
        eventually(
            "every node waits for the table",
            this::erasures,
            now -> now.getBoolean("finished") || heldBySinks(now).equals(nodes));
    assertFalse(held.getBoolean("finished"), "finished while PostgreSQL is down");

    postgres.start();
    eventually("the end of the erasure", this::erasures, now -> now.getBoolean("finished"));
    assertEntries("the table after the erasure", kept, rows(postgres));
  }

  private static Set<String> heldBySinks(JsonObject erasures) {
    return erasures.getJsonArray("heldBy").getValuesAs(JsonObject.class).stream()
        .filter(hold -> hold.getString("kind").equals("sinks"))
        .map(hold -> hold.getString("node"))
        .collect(toSet());
  }

  private JsonObject erasures() {
    return call("GET", "/status", null).expect(200).json().getJsonObject("erasures");
  }

  /** In the order of writing within each key, because shorter numbers sort first. */
  private static List<Written> rows(PostgresServer postgres) throws SQLException {
    try (Connection connection = connect(postgres);
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "select \"key\", id, payload from sunk order by length(id), id")) {
      List<Written> rows = new ArrayList<>();
      while (row.next()) {
        rows.add(new Written(row.getString(1), row.getString(2), row.getString(3)));
      }
      return rows;
    }
  }

  private JsonObject status(String sink) {
    return call("GET", sink, null).expect(200).json();
  }

  /** Calls the first node that is alive. */
  private NodeClient.Answer call(String method, String path, @Nullable String json) {
    Server alive = cluster.servers().stream().filter(Server::isAlive).findFirst().orElseThrow();
    return alive.client().call(method, path, json == null ? null : NodeClient.JSON, json);
  }
}
