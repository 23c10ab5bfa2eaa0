package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** I23: a node that is thousands of writes behind catches up, although it hardly ever runs. */
@Tag(Tier.FULL)
class StarvedNodeIT extends ClusterTest {
  private static final String COUNTER = "starved";
  private static final int BATCHES = 250;
  private static final int LINES = 20;
  private static final int LINE_BYTES = 1_000;

  /** Longer than the timeouts of a fast network, and shorter than Hazelcast's for a member. */
  private static final int STOPPED_ROUNDS = 24;

  private static final int RUNNING_ROUNDS = 2;
  private static final int MAX_CYCLES = 40;

  @Test
  void itCatchesUpWhileItsPeersTakeWritesAndNoClockIsBlamed() {
    Server starved = cluster.on("payara");
    List<Server> peers = cluster.without(starved);
    split(starved, peers);
    double before = receivedBytes(starved);
    try {
      writeBacklog(peers);
    } finally {
      split(starved, List.of());
    }

    int cycles = 0;
    do {
      assertTrue(++cycles <= MAX_CYCLES, "it has not caught up");
      starved.process().freeze();
      try {
        writeFor(STOPPED_ROUNDS, peers);
      } finally {
        starved.process().thaw();
      }
      assertNoClockIsBlamed(starved, peers);
      writeFor(RUNNING_ROUNDS, peers);
    } while (starved.client().counter(COUNTER) < BATCHES);

    cluster.awaitEqual();
    assertEquals(BATCHES, starved.client().counter(COUNTER));
    // Each of the two peers may send the backlog once, and a few pages twice.
    double backlogs = (receivedBytes(starved) - before) / (BATCHES * LINES * LINE_BYTES);
    assertTrue(backlogs > 0.9 && backlogs < 4, () -> "received " + backlogs + " times the backlog");
  }

  /** The counter's replaced values make the node hold its pages until it has the last. */
  private static void writeBacklog(List<Server> peers) {
    for (int batch = 0; batch < BATCHES; batch++) {
      int first = batch * LINES;
      NodeClient node = peers.get(batch % 2).client();
      node.appendLines(
          IntStream.range(first, first + LINES)
              .mapToObj(
                  i -> "{\"id\":\"starved.%d\",\"x\":\"%s\"}".formatted(i, "x".repeat(LINE_BYTES)))
              .toList());
      node.increment(COUNTER, 1);
    }
  }

  /** Writes to both peers once in each of the next rounds. */
  private static void writeFor(int rounds, List<Server> peers) {
    for (int i = 0; i < rounds; i++) {
      long round = round(peers.get(0));
      peers.forEach(peer -> peer.client().increment("starved.meanwhile", 1));
      eventually("the next round", () -> round(peers.get(0)), now -> now > round);
    }
  }

  private static long round(Server server) {
    JsonObject gossip = server.client().call("GET", "/gossip", null, null).expect(200).json();
    return gossip.getJsonObject("statistics").getJsonNumber("rounds").longValue();
  }

  private static void assertNoClockIsBlamed(Server starved, List<Server> peers) {
    for (Server peer : peers) {
      JsonObject clock = starved.client().peer(peer.name()).getJsonObject("clock");
      Duration offset = Duration.parse(clock.getString("offset", "PT0S"));
      assertTrue(clock.getBoolean("agrees") && offset.abs().toSeconds() < 2, clock::toString);
    }
    String problems = starved.client().problems();
    assertFalse(problems.contains("clock:"), problems);
  }

  private static double receivedBytes(Server server) {
    return server
        .client()
        .call("GET", "/metrics", null, null)
        .expect(200)
        .body()
        .lines()
        .filter(line -> line.startsWith("parley_messages_received_bytes"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElseThrow();
  }

  /** Makes the server ignore messages from the others. */
  private static void split(Server server, List<Server> others) {
    String nodes = others.stream().map(other -> "\"" + other + "\"").collect(joining(","));
    server
        .client()
        .call("PATCH", "/gossip", NodeClient.JSON, "{\"splitFrom\":[" + nodes + "]}")
        .expect(200);
  }
}
