package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.Run;
import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.Processor;
import io.parley.client.State;
import io.parley.gossip.HeadMessage;
import io.parley.it.Tier;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Deployments;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.CheckpointClient;
import io.parley.it.support.Eventually;
import io.parley.it.support.FeedConsumer;
import io.parley.it.support.LogEntry;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SignedHeads;
import io.parley.released.OneRelease;
import io.parley.released.Released;
import io.parley.replica.ElementCell;
import io.parley.replica.Entry;
import io.parley.replica.UserCell;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Upgrades a cluster of each released WAR node by node under load, and uses it at each step. */
@ExtendWith({ArquillianExtension.class, OneRelease.class})
@RunAsClient
@Tag(Tier.FULL)
class ReleasedNodesIT {
  @ArquillianResource private ContainerController containers;

  private Cluster cluster;
  private UpgradeLoad load;
  private int steps;

  static List<Released> older() {
    return Released.withApi().stream().filter(release -> release != Released.newest()).toList();
  }

  @Test
  void theNewestReleaseUpgradesNodeByNode() throws Exception {
    releasedAndUpgradedNodesWorkInOneCluster(Released.newest());
  }

  @ParameterizedTest
  @MethodSource("older")
  void releasedAndUpgradedNodesWorkInOneCluster(Released release) throws Exception {
    Path released = ReleasedWar.of(release);
    cluster =
        Cluster.started(
            List.of(
                new Server("n1", withAccounts("wildfly"), containers).withWar(released),
                new Server("n2", withAccounts("payara"), containers).withWar(released),
                new Server("n3", withAccounts("wildfly"), containers).withWar(released)));
    useEveryNode();
    Optional<UpgradeBilling> billing =
        Released.withViews().contains(release)
            ? Optional.of(new UpgradeBilling(cluster, release))
            : Optional.empty();
    billing.ifPresent(UpgradeBilling::billAtEveryNode);
    load = new UpgradeLoad(cluster, release);
    for (Server server : cluster.servers()) {
      String origin = server.client().origin();
      load.start();
      server.stop();
      // The upgraded node has to catch up from its peers.
      cluster.without(server).forEach(peer -> peer.client().append("{}"));
      load.throttle();
      server.withWar(Deployments.WAR).start();
      load.finish();
      cluster.awaitEqual();
      load.check();
      assertEquals(origin, server.client().origin(), "the incarnation of " + server);
      useEveryNode();
      billing.ifPresent(UpgradeBilling::billAtEveryNode);
      assertWhoSigns(server, release);
      if (server != cluster.server(2) && !release.has(ElementCell.SET)) {
        assertCollectionsWaitForOldPeers(server.client());
      }
      if (server != cluster.server(2) && !release.has(UserCell.KIND)) {
        String refusal = putUser(server, "the first password").expect(503).body();
        assertTrue(refusal.matches(".*n[23].*"), refusal);
        assertNewWritesWaitForOldPeers(server);
      }
    }
    if (!release.speaks(Entry.STREAMS_SINCE)) {
      assertAllEntriesAreInDefault();
    }
    useStreams();
    useMap();
    useClusterUser();
    settleConflictOfUser();
    useGroup();
    eraseFirst(cluster.client(0)).expect(200);
    cluster.awaitEqual();
    String erased = "/log/entries/" + cluster.client(0).origin() + "/0";
    cluster
        .servers()
        .forEach(server -> server.client().call("GET", erased, null, null).expect(410));
  }

  /** The released WAR wrote this entry. */
  private static NodeClient.Answer eraseFirst(NodeClient node) {
    return node.call(
        "DELETE", "/log/entries/" + node.origin() + "/0/payload?reason=asked", null, null);
  }

  /** A node with a users file would ignore the cluster's users. */
  private static ServerSetup withAccounts(String product) {
    return new ServerSetup(
        product,
        ServerSetup.of(product).installation(),
        Map.of("parley.admin-password-file", Admin.file().toString()));
  }

  /** Upgraded nodes vouch for the logs of the others until those can sign. */
  private void assertWhoSigns(Server upgraded, Released release) {
    Map<String, JsonObject> logs = SignedHeads.awaitAll(upgraded.client());
    for (Server writer : cluster.servers()) {
      boolean signs =
          release.speaks(HeadMessage.SINCE) || writer.name().compareTo(upgraded.name()) <= 0;
      assertEquals(
          signs ? "writer" : "custodian",
          logs.get(writer.client().origin()).getString("role"),
          writer + " at " + upgraded);
    }
  }

  private static void assertCollectionsWaitForOldPeers(NodeClient node) {
    for (NodeClient.Answer response :
        List.of(
            node.call("PUT", "/sets/online/members/ann", null, null),
            node.call("PUT", "/maps/seats/entries/a1", "text/plain", "ann"),
            Calls.send(
                node,
                "POST",
                "/batch?atomic=true",
                "[{'op':'add','name':'online','member':'ann'}]"),
            Calls.send(
                node, "POST", "/checkpoints", "{'series':'shop','expectedNodes':['till']}"))) {
      String detail = response.expect(503).json().getString("detail");
      assertTrue(detail.matches(".*n[23].*"), detail);
    }
    assertEquals(List.of(), Calls.items(Calls.get(node, "/sets")));
  }

  private void useMap() {
    NodeClient.Answer claim =
        cluster
            .client(0)
            .call("PUT", "/maps/seats/entries/a1", "text/plain", "ann", "Parley-Nodes", "all");
    assertTrue(claim.expect(200).json().getBoolean("alone"));
  }

  private void assertNewWritesWaitForOldPeers(Server upgraded) {
    NodeClient node = upgraded.client();
    String old = upgraded == cluster.server(0) ? ".*n[23].*" : ".*n3.*";
    int before = node.entries().size();
    for (NodeClient.Answer response :
        List.of(
            putGroup(node),
            node.call(
                "PATCH", "/streams/default", NodeClient.JSON, "{\"retention\":{\"entries\":1}}"),
            node.call("PATCH", "/streams/default", NodeClient.JSON, "{\"erasable\":false}"),
            node.call(
                "POST", "/log/erasures", NodeClient.JSON, "{\"key\":\"k\",\"reason\":\"asked\"}"),
            eraseFirst(node),
            node.call("DELETE", "/counters/upgraded", null, null),
            node.call("DELETE", "/maxima/" + upgraded, null, null),
            node.call("PUT", "/registers/session", NodeClient.JSON, "{}", "Parley-Expires", "PT1H"),
            append(node, "orders"),
            append(node, "default", "Parley-Key", "customer-42"),
            append(node, "default", "Parley-Id", "order-1"),
            append(node, "default", "Parley-Source", "till", "Parley-Source-Sequence", "1"))) {
      String detail = response.expect(503).json().getString("detail");
      assertTrue(detail.matches(old), detail);
    }
    assertEquals(before, node.entries().size());
    node.call("GET", "/groups/audit", null, null).expect(404);
    append(node, "default", "Parley-Nodes", "all").expect(201);
  }

  /** Each node migrated some of the entries, received others, and wrote the rest. */
  private void assertAllEntriesAreInDefault() {
    for (Server server : cluster.servers()) {
      NodeClient node = server.client();
      List<LogEntry> log = node.entries();
      JsonArray streams =
          node.call("GET", "/streams", null, null).expect(200).json().getJsonArray("items");
      assertEquals(1, streams.size(), streams::toString);
      JsonObject totals = streams.getJsonObject(0);
      assertEquals("default", totals.getString("name"));
      assertEquals(log.size(), totals.getInt("entries"), "entries at " + server);
      assertEquals(
          log.stream().mapToInt(entry -> entry.json().toString().length()).sum(),
          totals.getInt("bytes"),
          "bytes at " + server);
      assertEquals(log.get(0).timestamp(), totals.getString("firstWrite"));
      assertEquals(log.get(log.size() - 1).timestamp(), totals.getString("lastWrite"));
      assertEquals(
          new FeedConsumer("").drain(node).items(),
          new FeedConsumer("stream=default").drain(node).items());
    }
  }

  private void useStreams() {
    String[] headers = {"Parley-Key", "customer-42", "Parley-Id", "order-1", "Parley-Nodes", "all"};
    for (Server server : cluster.servers()) {
      String stream = "orders." + server.name();
      append(server.client(), stream, headers).expect(201);
      cluster.without(server).forEach(peer -> append(peer.client(), stream, headers).expect(200));
    }
    for (Server server : cluster.servers()) {
      assertEquals(
          List.of("orders.n1", "orders.n2", "orders.n3"),
          new FeedConsumer("key=customer-42")
              .drain(server.client()).items().stream()
                  .map(item -> item.getString("stream"))
                  .toList());
    }
    useEveryNode();
  }

  private static NodeClient.Answer append(NodeClient node, String stream, String... headers) {
    return node.call("POST", "/streams/" + stream + "/entries", NodeClient.JSON, "{}", headers);
  }

  /** The group also gets the entries that released nodes wrote. */
  private void useGroup() {
    putGroup(cluster.client(0)).expect(201);
    State<Long> counts = State.of("counts", Codec.longs());
    for (Server server : cluster.servers()) {
      server.client().append("{}");
      cluster.awaitEqual();
      long entries = new FeedConsumer("stream=default").drain(server.client()).items().size();
      try (Parley parley =
              Parley.at(URI.create(server.url())).login(Admin.NAME, Admin.password()).connect();
          Processor processor =
              parley
                  .processor("audit")
                  .streams("default")
                  .states(counts)
                  .start(
                      (entry, partition) ->
                          partition.state(counts).merge(entry.stream(), 1L, Long::sum))) {
        processor.awaitCaughtUp(Eventually.DEADLINE);
        assertEquals(Map.of("default", entries), parley.group("audit").read(counts, Long::sum));
      }
    }
  }

  private static NodeClient.Answer putGroup(NodeClient node) {
    return node.call("PUT", "/groups/audit", NodeClient.JSON, "{\"streams\":[\"default\"]}");
  }

  /** The shared cluster cannot show this, because its users come from a file. */
  private void settleConflictOfUser() {
    String user = "/users/rival?scope=cluster";
    Calls.send(
            cluster.client(0),
            "PUT",
            user,
            "{'password':'a good password','roles':['parley-reader']}")
        .expect(201);
    cluster.awaitEqual();
    cluster.split(cluster.server(1));
    Calls.send(cluster.client(0), "PUT", user, "{'roles':['parley-writer']}").expect(200);
    cluster.client(1).call("DELETE", user, null, null).expect(204);
    cluster.heal();
    cluster.awaitEqual();
    awaitConflicts(true);
    command("status").expect(0, "user \"rival\" has a conflict", "parley-writer");
    command("users", "remove", "rival").expect(0, "Removed rival");
    awaitConflicts(false);
    cluster.client(0).call("DELETE", user, null, null).expect(404);
  }

  private Run command(String... words) {
    String url = cluster.server(1).url();
    return Run.of(words, "--url", url, "--user", Admin.NAME, "--password-file", Admin.file());
  }

  private void awaitConflicts(boolean open) {
    for (Server server : cluster.servers()) {
      eventually(
          server + (open ? " has a conflict" : " has no conflict"),
          () -> Calls.get(server.client(), "/status"),
          status -> status.containsKey("conflicts") == open);
    }
  }

  private void useClusterUser() {
    putUser(cluster.server(0), "the first password").expect(201);
    assertLoginEverywhere("the first password", 200);
    putUser(cluster.server(1), "the second password").expect(200);
    assertLoginEverywhere("the second password", 200);
    assertLoginEverywhere("the first password", 401);
    cluster.client(2).call("DELETE", "/users/shop", null, null).expect(204);
    assertLoginEverywhere("the second password", 401);
  }

  private static NodeClient.Answer putUser(Server server, String password) {
    String user = "{\"password\":\"%s\",\"roles\":[\"parley-reader\"]}".formatted(password);
    return server.client().call("PUT", "/users/shop?scope=cluster", NodeClient.JSON, user);
  }

  private void assertLoginEverywhere(String password, int status) {
    cluster.awaitEqual();
    String login = Admin.basic("shop", password);
    for (Server server : cluster.servers()) {
      String url = server.url() + "/parley/api/v1/counters";
      eventually(
          "the login at " + server,
          () -> server.client().call("GET", url, null, null, Admin.HEADER, login).status(),
          got -> got == status);
    }
  }

  private void useEveryNode() {
    String step = "step-" + ++steps;
    int before = cluster.client(0).entries().size();
    for (Server server : cluster.servers()) {
      NodeClient node = server.client();
      node.call("POST", "/log/entries", NodeClient.JSON, "{}", "Parley-Nodes", "all").expect(201);
      node.increment("upgraded", 1);
      node.put(server.name(), step);
      node.call("POST", "/maxima/" + server, NodeClient.JSON, "{\"value\":" + steps + "}")
          .expect(200);
    }
    cluster.awaitEqual();
    CheckpointClient opener = new CheckpointClient(cluster.server(0));
    opener.open(step, true, CheckpointClient.LONG);
    JsonValue root = opener.await(step, "complete").get("combinedRoot");
    List<LogEntry> log = cluster.client(0).entries();
    assertEquals(before + 3, log.size());
    for (Server server : cluster.servers()) {
      NodeClient node = server.client();
      CheckpointClient checkpoints = new CheckpointClient(server);
      assertEquals(log, node.entries(), "the log of " + server);
      assertEquals(3L * steps, node.counter("upgraded"));
      assertEquals(root, checkpoints.await(step, "complete").get("combinedRoot"));
      for (Server writer : cluster.servers()) {
        assertEquals(Optional.of(step), node.register(writer.name()));
        assertEquals(opener.read(step, writer.name()), checkpoints.read(step, writer.name()));
      }
      assertEquals(JsonValue.EMPTY_JSON_ARRAY, node.verify().get("mismatches"));
      for (Server peer : cluster.without(server)) {
        assertNull(node.peer(peer.name()).get("forks"), server + " on " + peer);
      }
    }
  }

  @AfterEach
  void stop() {
    if (load != null) {
      load.close();
    }
    if (cluster != null) {
      cluster.stop();
    }
  }
}
