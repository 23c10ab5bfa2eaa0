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
import io.parley.released.Released;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Upgrades a cluster of the newest release node by node, while programs write at every node. The
 * upgraded nodes and the others are two sides of a split, which the last upgrade heals.
 */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(Tier.FULL)
class ReleasedNodesIT {
  private static final String SPLIT = "split";

  @ArquillianResource private ContainerController containers;

  private Cluster cluster;
  private UpgradeLoad load;

  /** An entry that the released WAR wrote. Its node begins a new incarnation during the split. */
  private String releasedEntry;

  private int steps;

  @Test
  void anUpgradeIsASplitThatLosesNothing() throws Exception {
    Path released = ReleasedWar.of(Released.newest());
    cluster =
        Cluster.started(
            List.of(
                new Server("n1", withAccounts("wildfly"), containers).withWar(released),
                new Server("n2", withAccounts("payara"), containers).withWar(released),
                new Server("n3", withAccounts("wildfly"), containers).withWar(released)));
    useEveryNode();
    releasedEntry = "/log/entries/" + cluster.client(0).origin() + "/0";
    UpgradeBilling billing = new UpgradeBilling(cluster);
    billing.billAtEveryNode();
    load = new UpgradeLoad(cluster);
    load.start();

    upgrade(cluster.server(0));
    load.startProcessor();
    assertSplitAfter(1);
    billing.sellAtEveryNode();

    upgrade(cluster.server(1));
    assertSplitAfter(2);
    billing.sellAtEveryNode();
    new CheckpointClient(cluster.server(2)).open(SPLIT, true, CheckpointClient.LONG);

    upgrade(cluster.server(2));
    load.finish();
    cluster.servers().forEach(this::assertHealed);
    cluster.awaitEqual();
    load.check();
    useEveryNode();
    billing.billAtEveryNode();
    useWhatWasUpgraded();
  }

  private void upgrade(Server server) {
    server.stop();
    load.throttle();
    server.withWar(Deployments.WAR).start();
    load.resume();
  }

  /** The first nodes are upgraded, and the others are not. */
  private void assertSplitAfter(int upgraded) {
    List<Server> servers = cluster.servers();
    List<List<Server>> sides =
        List.of(servers.subList(0, upgraded), servers.subList(upgraded, servers.size()));
    for (List<Server> side : sides) {
      side.forEach(server -> awaitReportOfSplit(server, side));
    }
    String mark = SPLIT + "-" + upgraded + "-";
    for (List<Server> side : sides) {
      for (Server writer : side) {
        writer.client().put(mark + writer, "");
        for (Server reader : side) {
          eventually(
              "the write of " + writer + " at " + reader,
              () -> reader.client().register(mark + writer),
              Optional::isPresent);
        }
      }
    }
    // Every node accepts writes, and has many rounds in which to send its mark to the other side.
    load.awaitProgress();
    for (List<Server> side : sides) {
      for (Server reader : side) {
        reader.client().health().expect(200);
        assertEquals(
            side,
            servers.stream()
                .filter(writer -> reader.client().register(mark + writer).isPresent())
                .toList(),
            "the nodes whose writes have reached " + reader);
      }
    }
  }

  private void awaitReportOfSplit(Server server, List<Server> side) {
    eventually(
        server + " is ready, and names the other side",
        () -> {
          JsonObject status = Calls.get(server.client(), "/status");
          assertTrue(status.getBoolean("ready"), status::toString);
          List<String> warnings = warnings(status, "protocol-incompatible");
          for (Server peer : cluster.without(server)) {
            boolean apart = !side.contains(peer);
            assertEquals(
                apart,
                warnings.stream().anyMatch(warning -> warning.contains(peer.name())),
                peer + " in " + status);
            assertEquals(
                apart ? "stale" : "live", server.client().peer(peer.name()).getString("state"));
          }
          String log = server.log();
          warnings.forEach(warning -> assertTrue(log.contains(warning), "not logged: " + warning));
        });
  }

  private void assertHealed(Server server) {
    eventually(
        server + " is ready, and has no warning of a fork or protocol",
        () -> {
          JsonObject status = Calls.get(server.client(), "/status");
          assertTrue(status.getBoolean("ready"), status::toString);
          assertEquals(List.of(), warnings(status, ".*(fork|protocol).*"));
        });
    assertEquals(
        new CheckpointClient(cluster.server(0)).await(SPLIT, "complete").getString("combinedRoot"),
        new CheckpointClient(server).await(SPLIT, "complete").getString("combinedRoot"));
    Map<String, JsonObject> logs = SignedHeads.awaitAll(server.client());
    for (Server writer : cluster.servers()) {
      assertEquals(
          "writer", logs.get(writer.client().origin()).getString("role"), writer + " at " + server);
    }
  }

  /** Returns the warnings whose codes match a regular expression. */
  private static List<String> warnings(JsonObject status, String code) {
    JsonArray codes = status.getJsonArray("warningCodes");
    return IntStream.range(0, codes.size())
        .filter(i -> codes.getString(i).matches(code))
        .mapToObj(status.getJsonArray("warnings")::getString)
        .toList();
  }

  private void useWhatWasUpgraded() {
    useStreams();
    useMap();
    useClusterUser();
    settleConflictOfUser();
    useGroup();
    cluster
        .client(0)
        .call("DELETE", releasedEntry + "/payload?reason=asked", null, null)
        .expect(200);
    cluster.awaitEqual();
    cluster
        .servers()
        .forEach(server -> server.client().call("GET", releasedEntry, null, null).expect(410));
  }

  /** A node with a users file would ignore the cluster's users. */
  private static ServerSetup withAccounts(String product) {
    return new ServerSetup(
        product,
        ServerSetup.of(product).installation(),
        Map.of("parley.admin-password-file", Admin.file().toString()));
  }

  private void useMap() {
    NodeClient.Answer claim =
        cluster
            .client(0)
            .call("PUT", "/maps/seats/entries/a1", "text/plain", "ann", "Parley-Nodes", "all");
    assertTrue(claim.expect(200).json().getBoolean("alone"));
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
  void stop() throws IOException {
    try {
      if (load != null) {
        load.close();
      }
    } finally {
      if (cluster != null) {
        cluster.stop();
      }
    }
  }
}
