package io.parley.it.deploy;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.client.FailoverLoad;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.CheckpointClient;
import io.parley.it.support.KeyedClient;
import io.parley.it.support.LogEntry;
import io.parley.it.support.NodeClient;
import io.parley.postgres.PostgresProxy;
import io.parley.postgres.PostgresServer;
import jakarta.json.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the cluster on PostgreSQL instead of H2, with the configuration files that administrators
 * get. Each node has its own PostgreSQL server. The tests stop those of n1 and n2. Proxies break
 * the connections of n2 and n3.
 */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(Tier.FULL)
class WithPostgresIT {
  private static final String PASSWORD = "it";
  private static final int WRITES = 10;

  private static final List<Closeable> OPENED = new ArrayList<>();

  private static final Map<String, PostgresServer> DATABASES = new HashMap<>();
  private static final Map<String, PostgresProxy> PROXIES = new HashMap<>();
  private static Cluster cluster;

  @ArquillianResource private ContainerController containers;

  @BeforeEach
  void start() throws IOException, SQLException {
    if (cluster == null) {
      cluster =
          Cluster.started(
              List.of(server("n1", "wildfly"), server("n2", "payara"), server("n3", "wildfly")));
    }
  }

  private Server server(String name, String product) throws IOException, SQLException {
    PostgresServer database = opened(PostgresServer.create());
    DATABASES.put(name, database);
    database.createAsInstalled(name, PASSWORD);
    String url = database.url(name);
    if (!name.equals("n1")) {
      PostgresProxy proxy = opened(new PostgresProxy(database));
      PROXIES.put(name, proxy);
      url = proxy.url(name);
    }
    return new Server(name, ServerSetup.of(product).onPostgres(url, name, PASSWORD), containers);
  }

  private static <T extends Closeable> T opened(T resource) {
    OPENED.add(resource);
    return resource;
  }

  @AfterAll
  static void end() throws IOException {
    try {
      if (cluster != null) {
        // Arquillian stops no server here, outside of a test.
        cluster.servers().stream().filter(Server::isAlive).forEach(s -> s.process().kill());
      }
    } finally {
      for (Closeable opened : OPENED) {
        opened.close();
      }
    }
  }

  @Test
  void itConvergesAndCompletesACheckpoint() {
    for (Server server : cluster.servers()) {
      server.client().append("{\"id\":\"of " + server + "\"}");
      server.client().increment("postgres", 2);
      server.client().put("postgres", "by " + server);
    }
    cluster.awaitEqual();
    new CheckpointClient(cluster.server(0)).open("postgres", true, CheckpointClient.LONG);
    var state = new CheckpointClient.State(5, 40, -1);
    new CheckpointClient(cluster.server(1)).open("submitted", false, CheckpointClient.LONG);
    cluster.awaitEqual();
    for (Server server : cluster.servers()) {
      new CheckpointClient(server).submit("submitted", server.name(), 1, state);
      cluster.awaitEqual();
    }
    for (String id : List.of("postgres", "submitted")) {
      List<String> roots =
          cluster.servers().stream()
              .map(server -> new CheckpointClient(server).await(id, "complete"))
              .map(complete -> complete.getString("combinedRoot"))
              .distinct()
              .toList();
      assertEquals(1, roots.size(), id + ": " + roots);
    }
    for (Server server : cluster.servers()) {
      assertEquals(6, server.client().counter("postgres"));
      assertEquals(state.head(), new CheckpointClient(server).read("submitted", "n1"));
      assertEquals(0, server.client().verify().getJsonArray("mismatches").size());
    }
  }

  @ParameterizedTest
  @CsvSource({"FAST, 0", "KILL, 0", "IMMEDIATE, 1", "KILL, 1"})
  void aRestartOfADatabaseCostsItsWriters503AndNothingElse(PostgresServer.Stop how, int node)
      throws Exception {
    Server server = cluster.server(node);
    PostgresServer database = DATABASES.get(server.name());
    List<KeyedClient> here = clients(server, how + "." + server + ".here", 6);
    List<KeyedClient> elsewhere = clients(cluster.server(2), how + "." + server + ".elsewhere", 2);
    List<KeyedClient> all = Stream.of(here, elsewhere).flatMap(List::stream).toList();
    all.forEach(Thread::start);
    awaitWrites(all, WRITES);

    database.stop(how);
    try {
      eventually(
          "every client is told",
          () -> here.stream().allMatch(client -> client.errors() > 0),
          done -> done);
      eventually("health says so", server.client()::health, health -> health.status() == 503);
      awaitWrites(elsewhere, written(elsewhere) / elsewhere.size() + WRITES);
    } finally {
      database.start();
    }
    awaitWrites(here, written(here) / here.size() + WRITES);
    eventually("it is healthy again", server.client()::health, health -> health.status() == 200);
    for (KeyedClient client : all) {
      client.end();
    }
    assertTrue(server.isAlive(), "the server's process");
    assertEquals(0, elsewhere.stream().mapToInt(KeyedClient::errors).sum(), "errors elsewhere");
    cluster.awaitEqual();
    for (Server each : cluster.servers()) {
      List<LogEntry> log = each.client().entries();
      all.forEach(client -> client.check(log));
      assertEquals(0, each.client().verify().getJsonArray("mismatches").size());
    }
  }

  @Test
  void writesFailOverAndCountOnce() throws Exception {
    FailoverLoad.run(cluster);
  }

  @Test
  void anIdleNodeIsRefilledAfterAFailoverToALaggingStandby() throws IOException {
    NodeClient node = cluster.client(1);
    PostgresServer database = DATABASES.get("n2");
    database.copyToStandby();
    eventually("it writes", () -> node.append("{\"id\":\"lagging\"}", "lagging"), a -> true);
    cluster.client(0).append("{\"id\":\"lagging.peer\"}");
    cluster.awaitEqual();
    String origin = node.origin();
    List<LogEntry> log = node.entries();

    database.failOver();

    eventually("a new incarnation", node::origin, now -> !now.equals(origin));
    eventually("it is healthy again", node::health, health -> health.status() == 200);
    cluster.awaitEqual();
    assertEquals(log, node.entries());
    assertEquals(0, node.append("{\"id\":\"promoted\"}").getInt("sequence"));
    String status = node.call("GET", "/status", null, null).json().toString();
    assertTrue(status.contains("went back"), status);
    cluster.awaitEqual();
    assertEquals(0, node.verify().getJsonArray("mismatches").size());
  }

  private static List<KeyedClient> clients(Server server, String name, int count) {
    return Stream.iterate(0, i -> i + 1)
        .limit(count)
        .map(i -> new KeyedClient(server.client(), name + "." + i))
        .toList();
  }

  /** Waits until every client has {@code each} answered writes. */
  private static void awaitWrites(List<KeyedClient> clients, int each) {
    eventually(
        "every client has written",
        () -> clients.stream().allMatch(c -> !c.isAlive() || c.written() >= each),
        done -> done);
    assertTrue(clients.stream().allMatch(Thread::isAlive), "clients go on");
  }

  private static int written(List<KeyedClient> clients) {
    return clients.stream().mapToInt(KeyedClient::written).max().orElseThrow() * clients.size();
  }

  /** A write that the node reported as not written must be absent. */
  @ParameterizedTest
  @CsvSource({
    "wildfly, COMMIT, AFTER, unconfirmed, true",
    "wildfly, COMMIT, BEFORE, unconfirmed, false",
    "wildfly, insert into parley_entry, AFTER, replication, false",
    "wildfly, insert into parley_entry, BEFORE, replication, false",
    "payara, COMMIT, AFTER, unconfirmed, true",
    "payara, COMMIT, BEFORE, unconfirmed, false",
    "payara, insert into parley_entry, AFTER, replication, false",
    "payara, insert into parley_entry, BEFORE, replication, false"
  })
  void aConnectionThatBreaksIsToldAsWhatItMeans(
      String product, String statement, PostgresProxy.Cut cut, String problem, boolean written) {
    Server server = cluster.on(product);
    NodeClient node = server.client();
    PostgresProxy proxy = PROXIES.get(server.name());
    cluster.awaitEqual();
    String id = product + "." + statement.replace(' ', '-') + "." + cut;
    String body = "{\"id\":\"" + id + "\"}";
    proxy.cut(statement.equals("COMMIT") ? PostgresProxy.COMMIT : statement, cut);
    NodeClient.Answer answer =
        node.call("POST", "/log/entries", NodeClient.JSON, body, "Idempotency-Key", id);
    answer.expect(problem.equals("unconfirmed") ? 500 : 503);
    assertTrue(proxy.hasCut());
    assertEquals("urn:parley:problem:" + problem, answer.json().getString("type"));

    JsonObject next = eventually("it goes on", () -> node.append("{\"id\":\"next\"}"), a -> true);
    assertEquals(written, holds(node, id), "whether it was written");
    JsonObject again = node.append(body, id);
    assertEquals(again, node.append(body, id));
    assertEquals(written, again.getInt("sequence") < next.getInt("sequence"));
    cluster.awaitEqual();
    for (Server each : cluster.servers()) {
      assertEquals(
          1, each.client().entries().stream().filter(e -> e.text("id").equals(id)).count());
      assertEquals(0, each.client().verify().getJsonArray("mismatches").size());
    }
  }

  private static boolean holds(NodeClient node, String id) {
    return node.entries().stream().anyMatch(e -> e.text("id").equals(id));
  }
}
