package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.LogEntry;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SignedHeads;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restored copy does not fork. Two copies that both write can, and one call joins the sides. */
@Tag(Tier.FULL)
class ForkIT extends ClusterTest {
  /** Each has two entries, an increment and a register. */
  private static final int ROUNDS = 250;

  @Test
  void aThousandWritesOfEachSideAreEverywhereOnce() throws Exception {
    Server server = cluster.server(2);
    NodeClient node = server.client();
    Path backup = server.data().resolveSibling("before-fork");
    node.append("{\"id\":\"fork.common\"}");
    node.increment("fork", 7);
    cluster.awaitEqual();
    server.copyDatabase(backup);
    String origin = node.origin();
    int before = node.entries().size();
    String common = end(node);
    cluster.without(server).forEach(Server::stop);
    String givenUpRoot = write(node, "copied", 1);
    String givenUp = end(node);
    Path unsent = server.data().resolveSibling("unsent");
    server.copyDatabase(unsent);

    // No peer has those writes, so they all take the backup for current.
    server.stop();
    server.restoreDatabase(backup);
    cluster.without(server).forEach(Server::start);
    server.start();
    String keptRoot = write(node, "kept", 1000);
    assertEquals(origin, node.origin());
    cluster.awaitEqual();
    cluster.servers().forEach(each -> SignedHeads.awaitAll(each.client()));

    server.stop();
    server.restoreDatabase(unsent);
    // Two peers that contradict the node would keep it from getting ready.
    cluster.without(server).forEach(Server::stop);
    server.start();
    cluster.without(server).forEach(Server::start);
    eventually(
        "the fork is reported", () -> assertTrue(node.problems().contains("/replica/forks")));

    // The peers had confirmed the start before the fork, so the counter's share then was not kept.
    assertEquals(
        Map.of("rewrite entry", 2 * ROUNDS, "rewrite register", ROUNDS, "needs-amount counter", 1),
        listed(node, origin));
    String resolution = "/replica/forks/" + origin + "/resolution";
    cluster.client(1).call("POST", resolution, NodeClient.JSON, "{}").expect(409);
    node.call("POST", resolution, NodeClient.JSON, "{\"discard\":true}").expect(400);
    node.call("POST", "/replica/forks/nonsense/resolution", NodeClient.JSON, "{}").expect(400);
    node.call("POST", resolution, NodeClient.JSON, "{\"peer\":\"n9\"}").expect(404);
    node.call("POST", resolution, NodeClient.JSON, "{}").expect(409);
    String amounts = "{\"amounts\":[{\"name\":\"fork\",\"increments\":%d}]}".formatted(ROUNDS);
    JsonObject done = node.call("POST", resolution, NodeClient.JSON, amounts).expect(200).json();
    assertEquals(2 * ROUNDS, done.getInt("entries"));
    assertEquals(done, node.call("POST", resolution, NodeClient.JSON, amounts).expect(200).json());

    cluster.awaitEqual();
    for (Server each : cluster.servers()) {
      check(each.client(), origin, before);
      each.awaitReady();
      JsonObject refusal =
          each.client().call("GET", "/log/feed?after=" + givenUp, null, null).expect(410).json();
      assertEquals("urn:parley:problem:cursor-forked", refusal.getString("type"));
      assertEquals(4 * ROUNDS, countAfter(each.client(), refusal.getString("first")));
      assertEquals(4 * ROUNDS, countAfter(each.client(), common));
    }
    String evidence = get(node, "/tlog/evidence").toString();
    assertTrue(evidence.contains(keptRoot) && evidence.contains(givenUpRoot), evidence);
    eventually("the audit", () -> assertTrue(get(node, "/audit").toString().contains(resolution)));
  }

  @Test
  void aCopyThatStartsBeforeItsPeersLosesNothing() throws Exception {
    Server server = cluster.server(1);
    NodeClient node = server.client();
    Path copy = server.data().resolveSibling("snapshot");
    node.increment("snapshot", 100);
    cluster.awaitEqual();
    server.copyDatabase(copy);
    String origin = node.origin();
    for (int i = 0; i < 9; i++) {
      node.increment("snapshot", 1);
    }
    cluster.awaitEqual();

    cluster.servers().forEach(Server::stop);
    server.restoreSnapshot(copy);
    server.start();
    node.increment("snapshot", 1000);
    assertNotEquals(origin, node.origin());
    for (Server peer : cluster.without(server)) {
      peer.start();
      assertEquals(1109, peer.client().counter("snapshot"), "as soon as it is ready");
    }
    cluster.awaitEqual();
    for (Server each : cluster.servers()) {
      assertEquals(1109, each.client().counter("snapshot"));
      assertEquals(List.of(), get(each.client(), "/replica/forks").getJsonArray("items"));
    }
  }

  private static String end(NodeClient node) {
    return get(node, "/log/latest?limit=1").getString("feed");
  }

  private static int countAfter(NodeClient node, String cursor) {
    int count = 0;
    String after = cursor;
    for (boolean more = true; more; ) {
      JsonObject page = node.feed(after, 100);
      count += page.getJsonArray("items").size();
      after = page.getString("next");
      more = page.getBoolean("more");
    }
    return count;
  }

  /** Returns the root of the side's signed head, as a note has it. */
  private static String write(NodeClient node, String side, long by) {
    for (int i = 0; i < ROUNDS; i++) {
      node.increment("fork", by);
      node.put("fork." + side + i, "value " + i);
      node.append("{\"id\":\"fork." + side + i + "a\"}");
      node.append("{\"id\":\"fork." + side + i + "b\"}");
    }
    // Only its own log: the backup may lack the last heads of its peers, which are down.
    String root = SignedHeads.awaitOwn(node).getString("root");
    return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(root));
  }

  private static Map<String, Integer> listed(NodeClient node, String origin) {
    Map<String, Integer> kinds = new HashMap<>();
    for (String query = ""; query != null; ) {
      JsonObject writes =
          get(node, "/replica/forks" + query)
              .getJsonArray("items")
              .getJsonObject(0)
              .getJsonObject("writes");
      writes.getJsonArray("items").getValuesAs(JsonObject.class).stream()
          .filter(
              write ->
                  Set.of("rewrite", "needs-amount").contains(write.getString("action"))
                      && !write.getString("kind").equals("checkpoint"))
          .forEach(
              write ->
                  kinds.merge(
                      write.getString("action") + " " + write.getString("kind"), 1, Integer::sum));
      query =
          writes.containsKey("next")
              ? "?origin=" + origin + "&after=" + writes.getString("next")
              : null;
    }
    return kinds;
  }

  private static void check(NodeClient node, String origin, int before) {
    List<LogEntry> entries = node.entries();
    assertEquals(before + 4 * ROUNDS, entries.size());
    Set<String> ids =
        entries.subList(before, entries.size()).stream()
            .map(entry -> entry.text("id"))
            .collect(Collectors.toSet());
    for (String side : List.of("fork.kept", "fork.copied")) {
      for (int i = 0; i < ROUNDS; i++) {
        assertTrue(ids.containsAll(List.of(side + i + "a", side + i + "b")), side + i);
        assertEquals(Optional.of("value " + i), node.register(side + i));
      }
    }
    assertEquals(7 + 1001L * ROUNDS, node.counter("fork"));
    JsonObject last =
        get(node, "/log/entries?order=desc&limit=1").getJsonArray("items").getJsonObject(0);
    assertTrue(last.getString("copyOf").startsWith(origin + "/"), last.toString());
    assertEquals(0, node.verify().getJsonArray("mismatches").size());
    eventually(
        "no fork is reported",
        () -> assertFalse(get(node, "/status").toString().contains("fork: ")));
    assertEquals(List.of(), get(node, "/replica/forks").getJsonArray("items"));
    assertEquals("writer", SignedHeads.awaitAll(node).get(origin).getString("role"));
  }

  private static JsonObject get(NodeClient node, String path) {
    return node.call("GET", path, null, null).expect(200).json();
  }
}
