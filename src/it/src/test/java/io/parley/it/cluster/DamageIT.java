package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import io.parley.persistence.log.StoredEntries;
import jakarta.json.JsonObject;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bytes change in the database of a stopped node. */
@Tag(Tier.FULL)
class DamageIT extends ClusterTest {
  @Test
  void changedBytesAreNeverServedButNamedAndRepaired() throws Exception {
    Server server = cluster.on("wildfly");
    NodeClient node = server.client();
    NodeClient peer = cluster.without(server).get(0).client();
    String payload = "{\"id\":\"damage: pay 100\"}";
    JsonObject entry = node.append(payload);
    node.put("damage.shared", "damage: pay 100");
    cluster.awaitEqual();
    String id = node.replica().getString("node");
    // No peer gets this value, so its damage lasts.
    cluster.without(server).forEach(other -> split(other.client(), "\"" + id + "\""));
    node.put("damage.lone", "damage: pay 100");

    server.stop();
    try (Connection connection =
            DriverManager.getConnection(
                "jdbc:h2:file:" + server.data().resolve("parley"), "sa", "sa");
        Statement statement = connection.createStatement()) {
      // The entry may have completed a block.
      StoredEntries.unpackAll(connection);
      assertEquals(1, statement.executeUpdate(change("parley_entry", "payload")));
      assertEquals(2, statement.executeUpdate(change("parley_cell", "content")));
    }
    cluster.without(server).forEach(other -> split(other.client(), ""));
    server.start();

    NodeClient.Answer refused = get(node, "/registers/damage.lone");
    assertEquals(503, refused.status(), refused.body());
    assertTrue(refused.body().contains("is damaged"), refused.body());
    node.increment("damage.other", 1);
    assertFalse(isIntact(node));
    awaitText(peer, "/status", "damage: the database of " + id + " has 1 row ");
    awaitText(peer, "/cluster", "\"damaged\":1");
    awaitText(node, "/metrics", "parley_store_repaired_total 2");
    awaitText(node, "/metrics", "parley_store_damaged 1");
    assertEquals(
        Optional.of(payload), node.payload(entry.getString("origin"), entry.getInt("sequence")));
    assertEquals(Optional.of("damage: pay 100"), node.register("damage.shared"));
    assertEquals(Optional.empty(), peer.register("damage.lone"));

    node.put("damage.lone", "again");
    awaitText(node, "/status", "\"damaged\":0");
    cluster.awaitEqual();
    assertEquals(Optional.of("again"), peer.register("damage.lone"));
    assertTrue(isIntact(node));
  }

  /** A repair reloads the store, and a verification that is under way then gets 503. */
  private static boolean isIntact(NodeClient node) {
    return eventually(
            "a verification",
            () -> node.call("POST", "/replica/verification", null, null),
            answer -> answer.status() != 503)
        .expect(200)
        .json()
        .getJsonArray("mismatches")
        .isEmpty();
  }

  /** Turns "pay 100" into "pay 900". */
  private static String change(String table, String column) {
    String at =
        "(locate(rawtohex(stringtoutf8('damage: pay 1')), rawtohex(%s)) + 1) / 2".formatted(column);
    return "update %1$s set %2$s = substring(%2$s, 1, %3$s + 11) || X'39' || substring(%2$s, %3$s + 13) where %3$s > 0"
        .formatted(table, column, at);
  }

  private static void split(NodeClient node, String from) {
    assertEquals(
        200,
        node.call("PATCH", "/gossip", NodeClient.JSON, "{\"splitFrom\":[" + from + "]}").status());
  }

  private static NodeClient.Answer get(NodeClient node, String path) {
    return node.call("GET", path, null, null);
  }

  private static void awaitText(NodeClient node, String path, String text) {
    eventually(text + " in " + path, () -> get(node, path).body(), body -> body.contains(text));
  }
}
