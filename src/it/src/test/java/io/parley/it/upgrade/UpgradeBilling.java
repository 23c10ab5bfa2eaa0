package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.items;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.cluster.Cluster;
import io.parley.it.server.Server;
import io.parley.it.support.SinkTargets;
import jakarta.json.JsonObject;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** A view with statements and a sink, which released and upgraded nodes continue in turn. */
@NullMarked
final class UpgradeBilling {
  private static final String TABLE = "upgrade";

  private final Cluster cluster;
  private int sales;
  private int billed;
  private int statements;

  UpgradeBilling(Cluster cluster) {
    this.cluster = cluster;
    SampleSales.defineView(cluster.client(0));
    String sink = "{'view':'sales','sql':{'dataSource':'%s','table':'%s'}}";
    send(cluster.client(0), "PUT", "/sinks/sales", sink.formatted(SinkTargets.DATA_SOURCE, TABLE))
        .expect(201);
  }

  /** A closing would wait for the other side of a split, so these sales are billed later. */
  void sellAtEveryNode() {
    cluster.servers().forEach(server -> SampleSales.sell(server.client(), ++sales));
  }

  /** Each node bills a sale of another node. All must then agree, and the table has each once. */
  void billAtEveryNode() {
    for (Server server : cluster.servers()) {
      SampleSales.sell(cluster.without(server).get(1).client(), ++sales);
      cluster.awaitEqual();
      JsonObject statement = Periods.close(server.client(), SampleSales.PERIOD, ++statements);
      assertEquals(
          Integer.toString(IntStream.rangeClosed(billed + 1, sales).sum()), cents(statement));
      billed = sales;
      for (Server peer : cluster.without(server)) {
        JsonObject copy = Periods.awaitFinal(peer.client(), SampleSales.PERIOD, statements);
        assertEquals(statement.getString("hash"), copy.getString("hash"), "at " + peer);
      }
    }
    for (Server server : cluster.servers()) {
      assertEquals(
          Integer.toString(IntStream.rangeClosed(1, sales).sum()),
          cents(items(get(server.client(), "/views/sales/totals")).get(0)),
          "the total at " + server);
    }
    eventually(
        "the table has each sale once",
        () -> SinkTargets.column("select \"key\" from \"" + TABLE + "\" order by \"cents\""),
        IntStream.rangeClosed(1, sales).mapToObj(n -> "customer-" + n).toList()::equals);
    cluster.awaitEqual();
  }

  private static String cents(JsonObject totals) {
    return totals.getJsonObject("values").getString("cents");
  }
}
