package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.LogEntry;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SignedHeads;
import io.parley.tlog.Policy;
import io.parley.tlog.VerifierKey;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** I7: a database that is lost, or set back, begins a new incarnation and loses nothing. */
@Tag(Tier.FULL)
class WipeIT extends ClusterTest {

  @Test
  void aNodeWithoutItsDatabaseGetsEverythingBackAndIsANewIncarnation() throws Exception {
    Server server = cluster.server(2);
    NodeClient node = server.client();
    node.append("{\"id\":\"wipe.before\"}");
    node.increment("wipe", 7);
    node.put("wipe", "before");
    cluster.client(0).increment("wipe", 2);
    cluster.awaitEqual();
    String origin = node.origin();
    List<LogEntry> log = node.entries();
    String digest = node.digest();
    VerifierKey lostKey =
        VerifierKey.parse(SignedHeads.awaitAll(cluster.client(0)).get(origin).getString("vkey"));

    server.kill();
    server.wipe();
    server.start();
    cluster.awaitEqual();
    assertEquals(digest, node.digest(), "what came back");
    assertEquals(log, node.entries(), "the log that came back");
    assertEquals(9, node.counter("wipe"));
    assertEquals(Optional.of("before"), node.register("wipe"));

    assertEquals(0, node.append("{\"id\":\"wipe.after\"}").getInt("sequence"));
    node.increment("wipe", 1);
    node.put("wipe", "after");
    assertNotEquals(origin, node.origin(), "the incarnation");
    assertEquals("n3", node.replica().getString("node"));
    cluster.awaitEqual();
    for (Server each : cluster.servers()) {
      assertEquals(10, each.client().counter("wipe"), "wipe on " + each);
      assertEquals(Optional.of("after"), each.client().register("wipe"));
      assertEquals(log.size() + 1, each.client().entries().size(), "entries on " + each);
    }

    Map<String, JsonObject> signed = SignedHeads.awaitAll(node);
    assertEquals("writer", signed.get(node.origin()).getString("role"));
    // The key was lost with the database, but its head comes back from the peers.
    eventually(
        "the lost log's receipt", () -> SignedHeads.verify(node, origin, 0, Policy.of(lostKey)));
  }

  @Test
  void aNodeWithAnOlderCopyOfItsDatabaseIssuesNoNumberAgain() throws Exception {
    Server server = cluster.server(1);
    NodeClient node = server.client();
    Path copy = server.data().resolveSibling("copy");
    node.append("{\"id\":\"setback.0\"}");
    node.increment("setback", 1);
    cluster.awaitEqual();
    server.copyDatabase(copy);
    String origin = node.origin();
    for (int i = 1; i <= 5; i++) {
      node.append("{\"id\":\"setback." + i + "\"}");
      node.increment("setback", 1);
    }
    cluster.awaitEqual();
    Map<String, LogEntry> known = byKey(node.entries());

    server.kill();
    server.restoreDatabase(copy);
    server.start();
    node.append("{\"id\":\"setback.after\"}");
    node.increment("setback", 1);
    assertNotEquals(origin, node.origin(), "the incarnation");
    cluster.awaitEqual();
    for (Server each : cluster.servers()) {
      Map<String, LogEntry> now = byKey(each.client().entries());
      assertEquals(known.size() + 1, now.size(), "entries on " + each);
      known.forEach((key, entry) -> assertEquals(entry, now.get(key), key + " on " + each));
      assertEquals(7, each.client().counter("setback"), "setback on " + each);
      assertEquals(0, each.client().verify().getJsonArray("mismatches").size());
      assertEquals(
          "writer", SignedHeads.awaitAll(each.client()).get(node.origin()).getString("role"));
    }
  }

  @Test
  void aNodeWithoutItsDatabaseIsNoMajorityAlone() throws Exception {
    Server server = cluster.server(2);
    cluster.awaitEqual();
    for (Server each : cluster.servers()) {
      each.kill();
    }
    try {
      server.wipe();
      server.start();
      for (String level : List.of("majority", "all")) {
        server
            .client()
            .call(
                "POST",
                "/counters/alone/increments",
                NodeClient.JSON,
                "{\"by\":1}",
                "Parley-Nodes",
                level,
                "Prefer",
                "wait=1")
            .expect(202);
      }
    } finally {
      for (Server other : cluster.without(server)) {
        other.start();
      }
    }
    cluster.awaitEqual();
    assertEquals(2, cluster.client(0).counter("alone"));
  }

  private static Map<String, LogEntry> byKey(List<LogEntry> entries) {
    Map<String, LogEntry> byKey = new HashMap<>();
    for (LogEntry entry : entries) {
      assertTrue(byKey.put(entry.key(), entry) == null, entry.key() + " is there twice");
    }
    return byKey;
  }
}
