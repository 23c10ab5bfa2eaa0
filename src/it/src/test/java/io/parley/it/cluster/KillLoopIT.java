package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.FeedConsumer;
import io.parley.it.support.NodeClient;
import io.parley.persistence.Address;
import io.parley.persistence.wipe.FileSearch;
import io.parley.persistence.wipe.WipeScript;
import io.parley.postgres.PostgresServer;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Kills WildFly with H2 and Payara with PostgreSQL in turn, under writers with ids, a group,
 * retention, the archive and erasures. {@code -Dit.kills=} sets the number of kills.
 */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag("cluster")
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
class KillLoopIT {
  private static final int KILLS = Integer.getInteger("it.kills", 3);

  /** Enough for each node to fill a block of the archive between two kills. */
  private static final int WRITES_BETWEEN_KILLS = 900;

  @ArquillianResource private ContainerController containers;

  @Test
  void everyAcknowledgedIdIsDeliveredOnceAndErasedPayloadsAreGone() throws Exception {
    try (PostgresServer postgres = PostgresServer.create()) {
      postgres.execute("alter system set wal_recycle = off");
      postgres.execute("select pg_reload_conf()");
      Address database =
          new Address(
              postgres.url(postgres.createDatabase()), postgres.user(), postgres.password());
      ServerSetup payara =
          ServerSetup.of("payara").onPostgres(database.url(), database.user(), database.password());
      List<Server> servers =
          List.of(
              server("n1", ServerSetup.of("wildfly")),
              server("n2", payara),
              server("n3", ServerSetup.of("wildfly")));
      try {
        Cluster cluster = Cluster.started(servers);
        KillLoopLoad load = killUnderLoad(cluster);
        finishErasures(cluster, database);
        checkReaders(cluster, load);
        for (Path files :
            List.of(
                servers.get(0).data(), postgres.data(), servers.get(2).data(), Server.archive())) {
          assertEquals(List.of(), FileSearch.find(files, KillLoopLoad.SECRET));
        }
      } finally {
        servers.stream().filter(Server::isAlive).forEach(Server::kill);
      }
    }
  }

  private Server server(String name, ServerSetup setup) {
    Map<String, String> settings = new HashMap<>(setup.settings());
    settings.put("parley.retention.identities", "1s");
    return new Server(
        name, new ServerSetup(setup.product(), setup.installation(), settings), containers);
  }

  private static KillLoopLoad killUnderLoad(Cluster cluster) {
    KillLoopLoad load = new KillLoopLoad(cluster);
    try {
      long cut = 0;
      for (int kill = 0; kill < KILLS; kill++) {
        load.awaitWrites(WRITES_BETWEEN_KILLS);
        // Nothing is archived or cut while a node is away, so wait until it has begun again.
        long before = cut;
        cut = eventually("a further cut", () -> cut(cluster.client(0)), now -> now > before);
        Server victim = cluster.server(kill % cluster.servers().size());
        victim.kill();
        load.awaitWrites(WRITES_BETWEEN_KILLS / 3);
        victim.restart();
      }
    } finally {
      load.stopWriters();
    }
    cluster.awaitEqual();
    load.drainGroup();
    return load;
  }

  private static long cut(NodeClient node) {
    return get(node, "/retention").getJsonArray("logs").getValuesAs(JsonObject.class).stream()
        .mapToLong(origin -> origin.getJsonNumber("firstSequence").longValue())
        .sum();
  }

  private static void finishErasures(Cluster cluster, Address database) {
    eventually(
        "the erasures are finished",
        () -> {
          JsonObject erasures = get(cluster.client(1), "/status").getJsonObject("erasures");
          if (erasures.getJsonArray("heldBy").getValuesAs(JsonObject.class).stream()
              .anyMatch(hold -> hold.getString("kind").equals("postgresql"))) {
            WipeScript.run(database, WipeScript.statements("wipe.sql"));
          }
          return erasures;
        },
        erasures -> erasures.getBoolean("finished"));
  }

  private static void checkReaders(Cluster cluster, KillLoopLoad load) {
    assertOnce("the group", load.acknowledged("loop."), load.delivered());
    for (Server server : cluster.servers()) {
      NodeClient node = server.client();
      List<JsonObject> feed =
          new FeedConsumer("stream=" + KillLoopLoad.ARCHIVED).drain(node).items();
      assertOnce("the feed of " + server, load.acknowledged(KillLoopLoad.ARCHIVED), feed);
      assertFalse(feed.toString().contains(KillLoopLoad.SECRET), "a secret at " + server);
      assertEquals(JsonValue.EMPTY_JSON_ARRAY, node.verify().get("mismatches"));
    }
    cluster.awaitEqual();
  }

  private static void assertOnce(String reader, Set<String> acknowledged, List<JsonObject> items) {
    Set<String> seen = new HashSet<>();
    List<JsonObject> doubled = new ArrayList<>();
    for (JsonObject item : items) {
      if (item.containsKey("id") && !seen.add(item.getString("id"))) {
        doubled.add(item);
      }
    }
    Set<String> missing = new TreeSet<>(acknowledged);
    missing.removeAll(seen);
    assertFalse(acknowledged.isEmpty());
    assertEquals(List.of(), doubled, "doubled in " + reader);
    assertEquals(Set.of(), missing, "missing in " + reader);
  }

  private static JsonObject get(NodeClient node, String path) {
    return node.call("GET", path, null, null).expect(200).json();
  }
}
