package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the guarantees for a caller that switches nodes. */
@Tag(Tier.DEFAULT)
class SessionIT extends ClusterTest {
  private static final String CURSOR = "Parley-Cursor";
  private static final String NODES = "Parley-Nodes";
  private static final String REGISTER = "/registers/session";

  private static void split(Server server, List<Server> others) {
    String nodes =
        others.stream().map(other -> "\"" + other + "\"").collect(Collectors.joining(","));
    server
        .client()
        .call("PATCH", "/gossip", NodeClient.JSON, "{\"splitFrom\":[" + nodes + "]}")
        .expect(200);
  }

  /** Writes the value and returns what the writer has seen afterwards. */
  private static String write(Server server, String value) {
    return server
        .client()
        .call("PUT", REGISTER, "text/plain", value)
        .expect(200)
        .headers()
        .firstValue(CURSOR)
        .orElseThrow();
  }

  private static NodeClient.Answer read(Server server, String seen) {
    return server.client().call("GET", REGISTER, null, null, CURSOR, seen);
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void whatWasSeenAtOneNodeIsReadAtAnother(String product) {
    Server reader = cluster.on(product);
    List<Server> others = cluster.without(reader);
    int late = 0;
    for (int i = 0; i < 50; i++) {
      AtomicInteger reads = new AtomicInteger();
      String seen = write(others.get(i % 2), "value " + i);
      NodeClient.Answer answer =
          eventually(
              "the reader is not behind",
              () -> {
                reads.incrementAndGet();
                return read(reader, seen);
              },
              one -> one.status() != 503);
      assertEquals("value " + i, answer.expect(200).body());
      late += reads.get() > 1 ? 1 : 0;
    }
    // A node waits for two seconds, which a busy machine may exceed now and then.
    assertTrue(late <= 5, "a read waits for what was seen, but " + late + " did not");
    split(reader, others);
    try {
      String seen = write(others.get(0), "elsewhere");
      NodeClient.Answer behind = read(reader, seen).expect(503);
      assertEquals("urn:parley:problem:behind", behind.json().getString("type"));
      assertEquals("value 49", reader.client().register("session").orElse(""), "without it");
    } finally {
      split(reader, List.of());
    }
    cluster.awaitEqual();
    NodeClient.Answer wrong = read(reader, "n1=7").expect(400);
    assertTrue(wrong.body().contains("n1=7"), wrong.body());
  }

  private NodeClient.Answer append(String level) {
    return cluster
        .client(0)
        .call("POST", "/log/entries", NodeClient.JSON, "{}", NODES, level, "Prefer", "wait=1");
  }

  private static Set<String> holders(NodeClient.Answer answer) {
    return Set.of(answer.headers().firstValue(NODES).orElseThrow().split(", ", -1));
  }

  @Test
  void aWriteIsAnsweredWhenAsManyNodesHaveItAsWereAskedFor() {
    Set<String> all = Set.of("n1", "n2", "n3");
    NodeClient.Answer everywhere =
        cluster
            .client(0)
            .call("POST", "/log/entries", NodeClient.JSON, "{}", NODES, "all", "Prefer", "wait=25")
            .expect(201);
    assertEquals(all, holders(everywhere));
    JsonObject entry = everywhere.json();
    for (Server server : cluster.servers()) {
      assertTrue(
          server.client().payload(entry.getString("origin"), entry.getInt("sequence")).isPresent(),
          server + " has it");
    }
    Server apart = cluster.server(2);
    split(apart, cluster.without(apart));
    try {
      NodeClient.Answer partial =
          eventually(
              "n2 confirms within the wait",
              () -> append("all"),
              answer -> answer.status() != 202 || !holders(answer).equals(Set.of("n1")));
      assertEquals(Set.of("n1", "n2"), holders(partial.expect(202)));
      assertTrue(holders(append("1").expect(201)).contains("n1"));
    } finally {
      split(apart, List.of());
    }
    cluster.awaitEqual();
    append("0").expect(400);
    append("most").expect(400);
  }

  @Test
  void aMaximumThatWasRaisedElsewhereCountsOnlyWhereItIs() {
    Server apart = cluster.server(2);
    cluster.awaitEqual();
    split(apart, cluster.without(apart));
    try {
      String value = "{\"value\":100}";
      cluster
          .client(1)
          .call("POST", "/maxima/level", NodeClient.JSON, value, NODES, "2", "Prefer", "wait=25")
          .expect(200);
      NodeClient.Answer again =
          cluster
              .client(0)
              .call(
                  "POST",
                  "/maxima/level",
                  NodeClient.JSON,
                  value,
                  NODES,
                  "all",
                  "Prefer",
                  "wait=2");
      assertEquals(Set.of("n1", "n2"), holders(again.expect(202)));
    } finally {
      split(apart, List.of());
    }
    cluster.awaitEqual();
  }

  @Test
  @Tag(Tier.FULL)
  void aStateCountsOnlyWhereItsBytesAre() {
    Server owner = cluster.server(0);
    byte[] bytes = new byte[6 << 20];
    new Random(1).nextBytes(bytes);
    String state = Base64.getEncoder().encodeToString(bytes);
    owner
        .client()
        .call(
            "POST",
            "/checkpoints",
            NodeClient.JSON,
            "{\"id\":\"level\",\"automatic\":false,\"expectedNodes\":[\"n1\"]}")
        .expect(201);
    try {
      NodeClient.Answer stored =
          owner
              .client()
              .call(
                  "PUT",
                  "/checkpoints/level/nodes/n1?logicalTime=" + Long.MAX_VALUE,
                  "application/octet-stream",
                  state,
                  NODES,
                  "all",
                  "Prefer",
                  "wait=25");
      split(owner, cluster.without(owner));
      assertEquals(Set.of("n1", "n2", "n3"), holders(stored.expect(201)));
      for (Server peer : cluster.without(owner)) {
        assertTrue(
            state.equals(
                peer.client()
                    .call("GET", "/checkpoints/level/nodes/n1/state", null, null)
                    .expect(200)
                    .body()),
            peer + " has the bytes");
      }
    } finally {
      split(owner, List.of());
      owner.client().call("DELETE", "/checkpoints/level", null, null);
    }
    cluster.awaitEqual();
  }
}
