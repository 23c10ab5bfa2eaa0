package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.support.EventStream;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Resets and expiry across nodes. */
@Tag(Tier.DEFAULT)
class ResetIT extends ClusterTest {
  @Test
  void concurrentResetsGiveZeroAndAnUnseenIncrementSurvives() {
    NodeClient alone = cluster.client(0);
    NodeClient other = cluster.client(1);
    alone.increment("reset.twice", 100);
    alone.increment("reset.once", 100);
    cluster.awaitEqual();
    cluster.split(cluster.servers().get(0));
    try {
      reset(alone, "reset.twice");
      reset(other, "reset.twice");
      alone.increment("reset.once", 3);
      reset(other, "reset.once");
    } finally {
      cluster.heal();
    }
    cluster.awaitEqual();
    for (var server : cluster.servers()) {
      server.client().call("GET", "/counters/reset.twice", null, null).expect(404);
      assertEquals(3, server.client().counter("reset.once"));
    }
  }

  @Test
  void aChangeOfAPolicyWarnsWhileItsNodeIsCutOff() {
    NodeClient alone = cluster.client(0);
    cluster.split(cluster.servers().get(0));
    try {
      eventually(
          "a warning",
          () -> assertTrue(warningOfChange(alone).startsWith("peers-unreached: This node")));
    } finally {
      cluster.heal();
    }
    eventually("no warning", () -> assertEquals("", warningOfChange(alone)));
  }

  private static String warningOfChange(NodeClient node) {
    var response =
        node.call("PATCH", "/streams/reset.policy", NodeClient.JSON, "{\"erasable\":false}")
            .expect(200);
    return response.headers().firstValue("Parley-Warning").orElse("");
  }

  private static void reset(NodeClient node, String name) {
    node.call("DELETE", "/counters/" + name, null, null).expect(204);
  }

  @Test
  void aWatcherOnAnotherNodeLearnsOfAnExpiry() throws InterruptedException {
    try (EventStream watch = cluster.client(1).stream("/watch?register=reset.session")) {
      cluster
          .client(0)
          .call("PUT", "/registers/reset.session", "text/plain", "x", "Parley-Expires", "1s")
          .expect(200);
      JsonObject event;
      do {
        event = watch.next().data();
      } while (!event.containsKey("deleted"));
      assertTrue(event.getBoolean("expired"));
    }
    assertEquals(Optional.empty(), cluster.client(2).register("reset.session"));
  }
}
