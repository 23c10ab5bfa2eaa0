package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.post;
import static io.parley.it.upgrade.Calls.send;

import io.parley.it.support.JsonText;
import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import io.parley.it.support.Receiver;
import io.parley.it.support.SinkTargets;
import io.parley.postgres.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Sinks of the {@link SampleSales}: a webhook, and in both H2 and PostgreSQL a table of raw entries
 * and one of the view.
 */
@NullMarked
final class SampleSinks {
  static final String WEBHOOK = "/sinks/hook";
  private static final List<String> OF_VIEW = List.of("/sinks/dwh-counted", "/sinks/pg-counted");
  static final List<String> ALL =
      Stream.concat(OF_VIEW.stream(), Stream.of("/sinks/dwh-raw", "/sinks/pg-raw", WEBHOOK))
          .toList();

  private final NodeClient node;
  private final PostgresServer postgres;
  private final Receiver.Hook hook = SinkTargets.hook();

  SampleSinks(NodeClient node, PostgresServer postgres) {
    this.node = node;
    this.postgres = postgres;
  }

  void define() {
    putWebhook().expect(201);
    String table = "{%s,'sql':{'dataSource':'jdbc/%s','table':'%s'}}";
    for (String source : List.of("dwh", "pg")) {
      String sink = "/sinks/" + source;
      send(node, "PUT", sink + "-raw", table.formatted("'streams':['sales.*']", source, "raw"))
          .expect(201);
      send(node, "PUT", sink + "-counted", table.formatted("'view':'sales'", source, "counted"))
          .expect(201);
    }
  }

  private Answer putWebhook() {
    String definition = "{'streams':['sales.*'],'webhook':{'url':'%s','secret':'%s'}}";
    return send(node, "PUT", WEBHOOK, definition.formatted(hook.url(), SinkTargets.SECRET));
  }

  /** The webhook parks the sales that follow. */
  void refuse() {
    awaitNoLag(WEBHOOK);
    hook.respondWith(422);
  }

  /** The sales that follow reach only the tables of raw entries. */
  void holdUp() {
    ALL.forEach(this::awaitNoLag);
    hook.respondWith(503);
    for (String sink : OF_VIEW) {
      post(node, sink + "/pause");
      eventually(sink + " has no sender", () -> get(node, sink), now -> !now.containsKey("node"));
    }
  }

  /** The receiver has another address than at the recording. */
  void resume() {
    putWebhook().expect(200);
    OF_VIEW.forEach(sink -> post(node, sink + "/resume"));
  }

  void replay() {
    send(node, "POST", WEBHOOK + "/parked/replay", "{'all':true}").expect(200);
  }

  void rewind() {
    ALL.forEach(sink -> send(node, "POST", sink + "/rewind", "{'start':'beginning'}").expect(200));
  }

  private void awaitNoLag(String sink) {
    eventually(
        sink + " has no lag",
        () -> get(node, sink),
        now -> now.getJsonObject("lag").getInt("entries") == 0);
  }

  /** Waits until a sale is posted, and returns all posted sales in the order of first arrival. */
  List<Integer> postedUpTo(int sale) {
    return eventually(
        "the webhook gets sale " + sale,
        () -> hook.requests().stream().map(SampleSinks::sale).distinct().toList(),
        sales -> sales.contains(sale));
  }

  /** The ids by which the receiver drops repeats, each after the number of its sale. */
  List<String> webhookIds() {
    return hook.requests().stream()
        .map(request -> sale(request) + " " + request.headers().get("webhook-id"))
        .distinct()
        .toList();
  }

  private static int sale(Receiver.Request request) {
    return JsonText.object(request.body()).getJsonObject("json").getInt("n");
  }

  /** Waits until each of the tables has one row for each of these sales, and no other row. */
  void awaitRows(int first, int last, String... tables) throws SQLException {
    List<String> wanted =
        IntStream.rangeClosed(first, last).mapToObj(n -> "berlin customer-" + n).toList();
    try (Connection h2 = SinkTargets.connect();
        Connection pg = Dumps.connect(postgres, "postgres")) {
      for (String table : tables) {
        String query =
            "select \"site\" || ' ' || \"key\" from \"" + table + "\" order by \"sequence\"";
        eventually(table + " in H2", () -> SinkTargets.column(h2, query), wanted::equals);
        eventually(table + " in PostgreSQL", () -> SinkTargets.column(pg, query), wanted::equals);
      }
    }
  }
}
