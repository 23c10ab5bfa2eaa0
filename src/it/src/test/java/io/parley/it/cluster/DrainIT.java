package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Retires n3 while it holds a write that no other node has. */
@Tag(Tier.DEFAULT)
class DrainIT extends ClusterTest {
  @AfterEach
  void bringItBack() {
    splitFrom("[]");
    call(cluster.client(0), "PUT", "/peers/n3");
    call(cluster.client(2), "DELETE", "/drain");
    cluster.server(2).awaitReady();
    cluster.awaitEqual();
  }

  @Test
  void aNodeIsSafeToStopOnlyOnceItsPeersHaveItsWrites() {
    NodeClient peer = cluster.client(0);
    NodeClient leaving = cluster.client(2);
    splitFrom("[\"n3\"]");
    leaving.put("drained", "last write");
    JsonObject entry = leaving.append("{}", "before-the-drain");
    JsonObject stale =
        eventually("n3 is stale", () -> peer.peer("n3"), p -> p.getString("state").equals("stale"));
    assertFalse(stale.getBoolean("inSync"));
    assertFalse(stale.getBoolean("lagKnown"));
    assertRemovalAsks(peer, "may have writes");
    call(peer, "DELETE", "/peers/n3?confirm=true");
    // n2 has not removed it, and passes its writes on, so n1 lets it return.
    call(peer, "PUT", "/peers/n3");

    assertFalse(call(leaving, "PUT", "/drain").getBoolean("safeToStop"));
    assertEquals(503, leaving.health().status());
    assertRefusesWrites(leaving);
    assertEquals(entry, leaving.append("{}", "before-the-drain"));

    splitFrom("[]");
    eventually(
        "it is drained",
        () -> call(leaving, "GET", "/drain"),
        drain -> drain.getString("message").equals("safe to stop"));
    assertEquals("last write", peer.register("drained").orElseThrow());
    assertEquals("last write", cluster.client(1).register("drained").orElseThrow());
    eventually(
        "n1 knows it",
        () -> call(peer, "GET", "/cluster").toString(),
        nodes -> nodes.contains("its peers have all its data"));
    assertRemovalAsks(peer, "drained, but still running");
    eventually(
        "it is audited",
        () -> call(leaving, "GET", "/audit").toString(),
        audit -> audit.contains("/drain"));

    assertEquals("serving", call(leaving, "DELETE", "/drain").getString("state"));
    leaving.put("drained", "serving again");
  }

  @Test
  void aRemovedNodeIsRefusedUntilTheClusterHasItsWrites() {
    NodeClient peer = cluster.client(0);
    NodeClient removed = cluster.client(2);
    splitFrom("[\"n3\"]");
    removed.put("unsent", "only at n3");
    call(peer, "DELETE", "/peers/n3?confirm=true");
    call(cluster.client(1), "DELETE", "/peers/n3?confirm=true");
    call(peer, "PUT", "/peers/n3");
    splitFrom("[]");
    try {
      eventually(
          "n1 refuses it",
          () -> call(peer, "GET", "/status").toString(),
          status -> status.contains("that this node never got"));
      peer.call("PUT", "/peers/n3", null, null).expect(409);
      eventually("n3 takes no writes", () -> removed.health().status(), status -> status == 503);
      assertEquals(Optional.empty(), peer.register("unsent"));
      assertEquals("only at n3", removed.register("unsent").orElseThrow());
    } finally {
      byte[] file = api(2).get("/replica/export").is(200).body();
      api(0).call("POST", "/replica/import", file).is(200);
      eventually("n2 lets it return", () -> call(cluster.client(1), "PUT", "/peers/n3"));
      cluster.awaitEqual();
    }
    assertEquals("only at n3", peer.register("unsent").orElseThrow());
  }

  private ApiClient api(int node) {
    return new ApiClient(URI.create(cluster.server(node).url()).getPort());
  }

  private static void assertRemovalAsks(NodeClient node, String loss) {
    JsonObject problem = node.call("DELETE", "/peers/n3", null, null).expect(409).json();
    assertTrue(problem.getString("loss").contains(loss), problem::toString);
  }

  private static void assertRefusesWrites(NodeClient node) {
    for (NodeClient.Answer response :
        List.of(
            node.call("POST", "/log/entries", NodeClient.JSON, "{}"),
            node.call("POST", "/counters/drained/increments", NodeClient.JSON, "{\"by\":1}"),
            node.call(
                "POST",
                "/batch",
                "application/x-ndjson",
                "{\"op\":\"increment\",\"name\":\"drained\"}\n"),
            node.call("POST", "/checkpoints", NodeClient.JSON, "{}"))) {
      JsonObject problem = response.expect(503).json();
      assertEquals("urn:parley:problem:replication", problem.getString("type"));
      assertTrue(problem.getString("detail").startsWith("drain:"), problem::toString);
    }
  }

  private void splitFrom(String nodes) {
    for (Server server : cluster.without(cluster.server(2))) {
      server
          .client()
          .call("PATCH", "/gossip", NodeClient.JSON, "{\"splitFrom\":" + nodes + "}")
          .expect(200);
    }
  }

  private static JsonObject call(NodeClient node, String method, String path) {
    return node.call(method, path, null, null).expect(200).json();
  }
}
