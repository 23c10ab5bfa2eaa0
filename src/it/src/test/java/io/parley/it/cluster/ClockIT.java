package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.it.Tier;
import io.parley.it.server.Deployments;
import io.parley.it.server.Server;
import io.parley.it.server.ShiftedClock;
import io.parley.it.support.Eventually;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The wall clock of one node of three is wrong; the others' are right. */
@Tag(Tier.FULL)
class ClockIT extends ClusterTest {
  private ShiftedClock clock;
  private Server wrong;

  private void choose(String product) {
    wrong = cluster.on(product);
    assumeTrue(
        wrong.clock().isPresent(),
        "needs Linux and the C compiler cc, to shift the clock of one process");
    clock = wrong.clock().get();
  }

  @AfterEach
  void setItRight() {
    if (clock != null) {
      clock.by(Duration.ZERO);
    }
  }

  private static long rounds(Server server) {
    return server
        .client()
        .call("GET", "/gossip", null, null)
        .expect(200)
        .json()
        .getJsonObject("statistics")
        .getJsonNumber("rounds")
        .longValue();
  }

  private static long checkpoints(Server server) {
    return server
        .client()
        .call("GET", "/stats", null, null)
        .expect(200)
        .json()
        .getJsonObject("checkpoints")
        .getJsonNumber("completed")
        .longValue();
  }

  private static void policy(Server server, String json) {
    server.client().call("PATCH", "/checkpoints/policy", NodeClient.JSON, json).expect(200);
  }

  private static void interval(Server server, String interval) {
    server
        .client()
        .call("PATCH", "/gossip", NodeClient.JSON, "{\"interval\":\"" + interval + "\"}")
        .expect(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void roundsAndCheckpointsGoOnWhileAClockIsSetBackAgainAndAgain(String product) {
    choose(product);
    policy(wrong, "{\"interval\":\"PT1S\"}");
    interval(wrong, "PT0.1S");
    try {
      for (int step = 1; step <= 3; step++) {
        // The jump exceeds the test's deadline, so a timer that waits for the old time never fires.
        clock.by(Eventually.DEADLINE.multipliedBy(-2L * step));
        long rounds = rounds(wrong);
        long done = checkpoints(wrong);
        eventually("rounds go on", () -> rounds(wrong), now -> now >= rounds + 20);
        eventually("so do checkpoints", () -> checkpoints(wrong), now -> now >= done + 2);
      }
      // The other nodes open checkpoints while this one hears them. Once isolated, it must use its
      // own timer.
      split(wrong, cluster.without(wrong));
      long opened = opened(wrong);
      eventually("it opens some itself", () -> opened(wrong), now -> now >= opened + 2);
    } finally {
      split(wrong, List.of());
      interval(wrong, "PT0.5S");
      policy(wrong, "{\"interval\":null}");
    }
  }

  /** Makes the server ignore messages from the others. */
  private static void split(Server server, List<Server> others) {
    String nodes = others.stream().map(other -> "\"" + other + "\"").collect(joining(","));
    server
        .client()
        .call("PATCH", "/gossip", NodeClient.JSON, "{\"splitFrom\":[" + nodes + "]}")
        .expect(200);
  }

  /** Counts the checkpoints that this node opened by policy. Their ids identify them. */
  private static long opened(Server server) {
    return server
        .client()
        .call("GET", "/checkpoints?limit=1000", null, null)
        .expect(200)
        .json()
        .getJsonArray("items")
        .getValuesAs(JsonObject.class)
        .stream()
        .filter(one -> one.getString("id").startsWith("policy-" + server.name() + "-"))
        .count();
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void roundsGoOnAndTheClockIsNamedWhenItIsBefore1970(String product) {
    choose(product);
    clock.by(Duration.ofDays(-60 * 365));
    long rounds = eventually("it answers", () -> rounds(wrong), now -> true);
    eventually("rounds go on", () -> rounds(wrong), now -> now >= rounds + 20);
    eventually(
        "it says so itself",
        () -> wrong.client().problems(),
        problems -> problems.contains("clock: this node's is PT"));
    // Payara keeps closing its connections in this state.
    eventually("it is not ready", () -> wrong.client().health().status(), status -> status == 503);
    eventually(
        "it takes writes", () -> wrong.client().append("{\"clock\":\"before 1970\"}"), a -> true);
    clock.by(Duration.ZERO);
    wrong.awaitReady();
    cluster.awaitEqual();
  }

  /**
   * With a clock before 1970, Payara keeps closing its connections, so deploying over them fails.
   */
  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void aClockThatNoTimestampCanSayStopsTheDeploymentAndIsNamed(String product) {
    choose(product);
    wrong.deployments().undeploy("parley.war");
    for (long years : product.equals("payara") ? List.of(8000L) : List.of(-60L, 8000L)) {
      clock.by(Duration.ofDays(365 * years));
      String failure = wrong.deployments().tryDeploy(Deployments.WAR);
      assertTrue(failure.contains("clock: this node's says "), failure);
    }
    clock.by(Duration.ZERO);
    wrong.deploy();
    cluster.awaitEqual();
  }

  /** An isolated node has no peer to tell it that its clock is wrong. */
  @Test
  void whatWasStampedAheadIsStampedAnewAtItsOwner() throws Exception {
    choose("payara");
    NodeClient node = wrong.client();
    List<Server> others = cluster.without(wrong);
    JsonObject original;
    split(wrong, others);
    try {
      for (Server other : others) {
        eventually(
            "it does not know the time of " + other,
            () -> node.peer(other.name()).getJsonObject("clock"),
            known -> !known.containsKey("offset"));
      }
      clock.by(Duration.ofHours(26));
      Instant ahead = Instant.now().plus(Duration.ofHours(25));
      eventually(
          "it goes by its own clock",
          () -> Instant.parse(node.append("{\"ahead\":true}").getString("timestamp")),
          ahead::isBefore);
      node.put("ahead", "of its time");
      original = node.append("{\"signed\":true}", "ahead");
      awaitReceipt(node, original);
      clock.by(Duration.ZERO);
      restamp(node).expect(503);
    } finally {
      split(wrong, List.of());
    }
    for (Server other : others) {
      eventually("it hears " + other, () -> node.peer(other.name()), ClockIT::hasTheSameTime);
      assertTrue(other.client().register("ahead").isEmpty(), "what is ahead, at " + other);
    }
    eventually(
        "it says so itself",
        node::problems,
        problems -> problems.contains("clock: this node wrote timestamps "));
    eventually(
        "one that is silent holds it up, and there is no second one meanwhile",
        () -> statusesBeside(others.get(0), node),
        List.of(409, 503)::equals);
    JsonObject done =
        eventually("all are there", () -> restamp(node).expect(200).json(), answer -> true);
    assertTrue(done.getInt("cells") >= 2, done.toString());
    cluster.awaitEqual();
    assertEquals("of its time", others.get(0).client().register("ahead").orElse(""));
    assertEquals(original.getString("origin"), done.getString("origin"));
    JsonObject copy = node.append("{\"signed\":true}", "ahead");
    assertEquals(node.origin(), copy.getString("origin"));
    for (NodeClient client : List.of(node, others.get(0).client())) {
      client.call("GET", "/log/entries/" + place(original), null, null).expect(404);
      NodeClient.Answer found =
          client.call("GET", "/log/entries/" + place(copy), null, null).expect(200);
      assertEquals("{\"signed\":true}", found.body());
      String note =
          URLDecoder.decode(
              found.headers().firstValue("Parley-Copy-Of").orElseThrow(), StandardCharsets.UTF_8);
      assertTrue(note.startsWith(place(original) + " at "), note);
      awaitReceipt(client, copy);
    }
    assertEquals(List.of(), node.verify().getJsonArray("mismatches"));
    wrong.awaitReady();
  }

  private static String place(JsonObject entry) {
    return entry.getString("origin") + "/" + entry.get("sequence");
  }

  private static void awaitReceipt(NodeClient node, JsonObject entry) {
    eventually(
        "it is signed",
        () -> node.call("GET", "/log/entries/" + place(entry) + "/receipt", null, null).status(),
        status -> status == 200);
  }

  /** Runs two restampings at once while a peer is frozen. Returns their statuses, lowest first. */
  private static List<Integer> statusesBeside(Server silent, NodeClient node) {
    eventually("it hears " + silent, () -> node.peer(silent.name()), ClockIT::hasTheSameTime);
    silent.process().freeze();
    try {
      CompletableFuture<Integer> one = CompletableFuture.supplyAsync(() -> restamp(node).status());
      return Stream.of(restamp(node).status(), one.join()).sorted().toList();
    } finally {
      silent.process().thaw();
    }
  }

  private static boolean hasTheSameTime(JsonObject peer) {
    JsonObject clock = peer.getJsonObject("clock");
    return clock.containsKey("offset") && clock.getBoolean("agrees");
  }

  private static NodeClient.Answer restamp(NodeClient node) {
    return node.call("POST", "/replica/restamping", null, null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void aClockThatIsBehindOrAheadIsNamedAndHarmsNobody(String product) {
    choose(product);
    for (Duration shift : new Duration[] {Duration.ofHours(-2), Duration.ofHours(26)}) {
      clock.by(shift);
      String where = shift.isNegative() ? " behind those" : " ahead of those";
      eventually(
          "it says so itself",
          () -> wrong.client().problems(),
          problems -> problems.contains("clock: this node's is PT") && problems.contains(where));
      NodeClient.Answer health = wrong.client().health();
      assertEquals(503, health.status());
      assertFalse(health.body().contains("clock"), () -> "an outsider learns why: " + health);
      List<Server> others = cluster.without(wrong);
      for (Server right : others) {
        eventually(
            right + " names it",
            () -> right.client().peer(wrong.name()).getJsonObject("clock"),
            clock ->
                clock.getString("offset").startsWith("-") == shift.isNegative()
                    && !clock.getBoolean("agrees"));
        assertEquals(200, right.client().health().status());
        String offset = "parley_peer_clock_offset_seconds{peer=\"" + wrong.name() + "\"} ";
        String metrics = right.client().call("GET", "/metrics", null, null).expect(200).body();
        assertTrue(metrics.contains(offset), metrics);
        assertEquals(shift.isNegative(), metrics.contains(offset + "-"), metrics);
      }
      for (int i = 0; i < 2; i++) {
        JsonObject other = others.get(i).client().peer(others.get(1 - i).name());
        assertTrue(other.getJsonObject("clock").getBoolean("agrees"), other.toString());
      }
      others.get(0).client().put("clock", "of another " + shift);
      cluster.awaitEqual();
      assertEquals("of another " + shift, wrong.client().register("clock").orElse(""));
      wrong.client().put("clock", "of " + wrong + " " + shift);
      wrong.client().append("{\"clock\":\"" + shift + "\"}");
      cluster.awaitEqual();
      assertEquals("of " + wrong + " " + shift, cluster.client(0).register("clock").orElse(""));
    }
    clock.by(Duration.ZERO);
    wrong.awaitReady();
  }
}
