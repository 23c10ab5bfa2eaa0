package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.Eventually;
import io.parley.it.support.LogEntry;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** I1: a killed node keeps its acknowledged writes and never reuses a number. */
@Tag(Tier.DEFAULT)
class KillIT extends ClusterTest {
  private static final int CLIENTS = 8;

  /** Enough that every client has had every kind of write answered, several times. */
  private static final int WRITES = 40;

  @Test
  void aKilledWildFlyHasEveryAcknowledgedWriteOnce() throws Exception {
    killWhileClientsWrite("wildfly");
  }

  @Test
  @Tag(Tier.FULL)
  void aKilledPayaraHasEveryAcknowledgedWriteOnce() throws Exception {
    killWhileClientsWrite("payara");
  }

  private void killWhileClientsWrite(String product) throws Exception {
    Server victim = cluster.on(product);
    NodeClient node = victim.client();
    JsonObject keyed = node.append("{\"id\":\"keyed\"}", "kill-it-1");
    String origin = keyed.getString("origin");
    List<WritingClient> clients =
        IntStream.range(0, CLIENTS)
            .mapToObj(i -> new WritingClient(node, "kill." + product + "." + i))
            .toList();
    clients.forEach(Thread::start);
    eventually(
        "every client has written",
        () -> clients.stream().allMatch(c -> !c.isAlive() || c.writes() >= WRITES),
        done -> done);
    assertTrue(clients.stream().allMatch(Thread::isAlive), "clients write until the kill");
    JsonObject shown = node.replica();
    // The node must join long before its next round.
    interval(victim, "PT1H");
    victim.kill();
    for (WritingClient client : clients) {
      client.join(Eventually.DEADLINE.toMillis());
      assertFalse(client.isAlive(), client.getName());
    }

    CompletableFuture<JsonObject> first =
        CompletableFuture.supplyAsync(
            () -> eventually("it answers again", node::replica, replica -> true));
    CompletableFuture<Set<Integer>> strangers =
        CompletableFuture.supplyAsync(() -> toldToStrangers(victim));
    victim.restart();
    assertShowsAll(shown, first.join());
    assertEquals(Set.of(), strangers.join(), "let in while it started");
    node.append("{\"id\":\"joined\"}");
    interval(victim, "PT0.5S");
    assertEquals(origin, node.origin(), "the incarnation of a database that was not lost");
    List<LogEntry> log = node.entries();
    clients.forEach(client -> client.check(node, log));
    List<LogEntry> own = log.stream().filter(e -> e.origin().equals(origin)).toList();
    assertEquals(
        LongStream.range(0, own.size()).boxed().toList(),
        own.stream().map(LogEntry::sequence).sorted().toList(),
        "sequences without gaps");

    JsonObject fresh = node.append("{\"id\":\"fresh\"}");
    assertEquals(origin, fresh.getString("origin"));
    assertEquals(own.size(), fresh.getInt("sequence"), "a new entry's number");
    assertEquals(keyed, node.append("{\"id\":\"keyed\"}", "kill-it-1"), "an answer given again");
    cluster.awaitEqual();
    for (Server server : cluster.servers()) {
      List<LogEntry> everywhere = server.client().entries();
      clients.forEach(client -> client.check(server.client(), everywhere));
      assertEquals(0, server.client().verify().getJsonArray("mismatches").size());
    }
  }

  /** Returns the statuses, other than refusals, that a starting node gave an anonymous caller. */
  private static Set<Integer> toldToStrangers(Server server) {
    Set<Integer> told = new TreeSet<>();
    String replica = server.url() + "/parley/api/v1/replica";
    eventually(
        "it asks who is there",
        () -> {
          int status = server.client().call("GET", replica, null, null).status();
          told.add(status);
          return status;
        },
        status -> status == 401);
    told.removeAll(List.of(401, 404, 503));
    return told;
  }

  private static void interval(Server server, String duration) {
    server
        .client()
        .call("PATCH", "/gossip", NodeClient.JSON, "{\"interval\":\"" + duration + "\"}")
        .expect(200);
  }

  /** The node may show more: writes that were committed but not yet visible at the kill. */
  private static void assertShowsAll(JsonObject before, JsonObject after) {
    Map<String, Long> versions = versions(after);
    versions(before)
        .forEach(
            (origin, version) ->
                assertTrue(
                    versions.getOrDefault(origin, 0L) >= version,
                    origin + ": got " + versions.get(origin) + ", want >= " + version));
  }

  private static Map<String, Long> versions(JsonObject replica) {
    return replica.getJsonArray("origins").getValuesAs(JsonObject.class).stream()
        .collect(
            Collectors.toMap(
                origin -> origin.getString("origin"),
                origin -> origin.getJsonNumber("version").longValueExact()));
  }
}
