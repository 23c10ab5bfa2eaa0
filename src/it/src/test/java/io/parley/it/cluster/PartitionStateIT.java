package io.parley.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.Chunk;
import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A partition's state moves between nodes. */
@Tag(Tier.DEFAULT)
class PartitionStateIT extends ClusterTest {
  private final String group = "/groups/states-" + UUID.randomUUID();
  private final String partition = group + "/partitions/0";

  @AfterEach
  void deleteTheGroup() {
    cluster.awaitEqual();
    cluster.client(0).call("DELETE", group, null, null).expect(204);
    cluster.awaitEqual();
  }

  @ParameterizedTest
  @CsvSource({"wildfly,payara", "payara,wildfly"})
  void aStateIsRestoredAtAnotherNode(String from, String to) {
    NodeClient owner = cluster.on(from).client();
    Server next = cluster.on(to);
    owner
        .call(
            "PUT",
            group,
            NodeClient.JSON,
            "{\"streams\":[\"none\"],\"partitions\":1,\"lease\":\"PT1H\"}")
        .expect(201);
    // Larger than any body that is buffered.
    String state = text(from.length(), 5_000_000);
    JsonObject first = upload(owner, "", state);
    Answer stored = checkpoint(owner, first, "Parley-Nodes", "all", "Prefer", "wait=25");
    split(next, cluster.without(next));
    try {
      assertRestored(next.client(), stored, state);
    } finally {
      split(next, List.of());
    }

    String changed = text(1, Chunk.SIZE);
    String patch = "?base=%s&size=%d&chunks=0".formatted(first.getString("root"), state.length());
    stored =
        checkpoint(
            owner, upload(owner, patch, changed), "Parley-Nodes", "all", "Prefer", "wait=25");
    assertRestored(next.client(), stored, changed + state.substring(Chunk.SIZE));

    // curl sends this media type unless it is told another.
    checkpoint(
        owner,
        owner
            .call("POST", partition + "/states", "application/x-www-form-urlencoded", "a=%&b")
            .expect(200)
            .json());
    // A response without a body must release its place too.
    for (int i = 0; i < 20; i++) {
      Answer head = owner.call("HEAD", partition + "/states/s", null, null).expect(200);
      assertEquals(5, head.headers().firstValueAsLong("Content-Length").orElseThrow());
    }
    assertRestored(owner, checkpoint(owner, upload(owner, "", "")), "");
    assertEquals(3, get(owner, "/checkpoints").json().getJsonArray("items").size());
  }

  private static String text(int seed, int length) {
    byte[] bytes = new byte[length / 4 * 3];
    new Random(seed).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static void split(Server server, List<Server> others) {
    List<String> nodes = others.stream().map(other -> "\"" + other + "\"").toList();
    server
        .client()
        .call("PATCH", "/gossip", NodeClient.JSON, "{\"splitFrom\":" + nodes + "}")
        .expect(200);
  }

  private JsonObject upload(NodeClient node, String query, String body) {
    return node.call("POST", partition + "/states" + query, "application/octet-stream", body)
        .expect(200)
        .json();
  }

  private Answer checkpoint(NodeClient node, JsonObject upload, String... headers) {
    JsonObject lease = node.call("PUT", group + "/members/m", null, null).expect(200).json();
    String unit =
        "{\"epoch\":%s,\"member\":\"m\",\"cursor\":\"AQ\",\"states\":[%s]}"
            .formatted(
                lease.get("epoch"), Json.createObjectBuilder(upload).add("name", "s").build());
    return node.call("POST", partition + "/checkpoints", NodeClient.JSON, unit, headers)
        .expect(200);
  }

  private Answer get(NodeClient node, String path) {
    return node.call("GET", partition + path, null, null).expect(200);
  }

  private void assertRestored(NodeClient node, Answer checkpoint, String state) {
    assertEquals(checkpoint.json(), get(node, "/restore").json().get("checkpoint"));
    assertTrue(state.equals(get(node, "/states/s").body()), "the same bytes");
  }
}
