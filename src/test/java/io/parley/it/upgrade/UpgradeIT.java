package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.gossip.ProtocolVersions;
import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.security.BareMember;
import io.parley.it.server.Server;
import io.parley.it.support.CheckpointClient;
import io.parley.it.support.KeyedClient;
import io.parley.it.support.LogEntry;
import io.parley.it.support.NodeClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades nodes from the previous protocol version one by one. Clients must not notice. */
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
class UpgradeIT extends ClusterTest {
  private static final String PIN = "parley.gossip.max-protocol";

  private final Set<String> pinned = new ConcurrentSkipListSet<>();

  private void startPinned(Server server) {
    server.deployments().undeploy("parley.war");
    server.deployments().setProperty(PIN, "4");
    pinned.add(server.name());
    server.deploy();
  }

  private void unpin(Server server) {
    pinned.remove(server.name());
    server.deployments().clearProperty(PIN);
  }

  /** Cleans up after a failure. The next test starts any missing nodes. */
  @AfterEach
  void unpinAll() {
    for (Server server : cluster.servers()) {
      if (pinned.contains(server.name())) {
        server.deployments().undeploy("parley.war");
        unpin(server);
      }
    }
  }

  private void awaitSpoken(int version) {
    for (Server server : cluster.servers()) {
      for (Server other : cluster.servers()) {
        if (server != other) {
          eventually(
              server + " speaks with " + other,
              () -> server.client().peer(other.name()).getInt("protocol", 0),
              spoken -> spoken == version);
        }
      }
    }
  }

  private static NodeClient.Answer raiseMaximum(Server server) {
    return server.client().call("POST", "/maxima/upgrade", NodeClient.JSON, "{\"value\":1}");
  }

  @Test
  void whoIsUpTakesEveryWriteAndAllSpeakTheNextVersionInTheEnd() throws Exception {
    CompletableFuture.allOf(
            cluster.servers().stream()
                .map(server -> CompletableFuture.runAsync(() -> startPinned(server)))
                .toArray(CompletableFuture<?>[]::new))
        .join();
    cluster.awaitEqual();
    awaitSpoken(4);

    List<KeyedClient> all = new ArrayList<>();
    for (Server upgraded : cluster.servers()) {
      List<Server> others = cluster.servers().stream().filter(s -> s != upgraded).toList();
      List<KeyedClient> clients =
          others.stream()
              .map(s -> new KeyedClient(s.client(), "upgrade." + upgraded + "." + s.name()))
              .toList();
      clients.forEach(Thread::start);
      String id = "upgrade-" + upgraded;
      new CheckpointClient(others.get(0)).open(id + "-before", true, CheckpointClient.LONG);
      upgraded.deployments().undeploy("parley.war");
      new CheckpointClient(others.get(0)).open(id, true, CheckpointClient.LONG);
      unpin(upgraded);
      upgraded.deploy();
      if (!pinned.isEmpty()) {
        NodeClient.Answer refused = raiseMaximum(upgraded);
        assertEquals(503, refused.status());
        assertTrue(
            pinned.stream().anyMatch(refused.body()::contains), "who is behind: " + refused.body());
      }
      List<String> roots = new ArrayList<>();
      for (Server server : cluster.servers()) {
        new CheckpointClient(server).await(id + "-before", "complete");
        roots.add(new CheckpointClient(server).await(id, "complete").getString("combinedRoot"));
      }
      assertEquals(1, roots.stream().distinct().count(), roots.toString());
      for (KeyedClient client : clients) {
        client.end();
        assertEquals(0, client.errors(), client.getName() + ": refused writes");
      }
      all.addAll(clients);
    }

    awaitSpoken(ProtocolVersions.ALL.highest());
    // Only the new version supports this call.
    assertEquals(200, raiseMaximum(cluster.server(0)).status());
    cluster.awaitEqual();
    for (Server server : cluster.servers()) {
      List<LogEntry> log = server.client().entries();
      all.forEach(client -> client.check(log));
      assertEquals(0, server.client().verify().getJsonArray("mismatches").size());
    }
  }

  @Test
  void aMemberWithoutACommonVersionIsNamedAndStopsNobody() {
    String named = "ancient speaks version 2 to 3, this node " + ProtocolVersions.ALL;
    try (BareMember member = new BareMember(cluster, "ancient", new ProtocolVersions(2, 3))) {
      for (Server server : cluster.servers()) {
        eventually(
            "the status of " + server,
            () -> server.client().call("GET", "/status", null, null).body(),
            status -> status.contains(named));
        eventually("the log of " + server, () -> assertTrue(server.log().contains(named)));
        server.client().append("{}");
      }
      assertEquals(0, member.transport().statistics().messagesReceived());
    }
    cluster.awaitEqual();
  }
}
