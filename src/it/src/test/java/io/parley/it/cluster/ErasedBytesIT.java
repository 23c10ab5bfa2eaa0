package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import io.parley.persistence.wipe.FileSearch;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.FULL)
class ErasedBytesIT extends ClusterTest {
  private static final String PAYLOAD = "payload-of-ann";
  private static final String KEY = "key-of-ann";
  private static final String ID = "id-of-ann";

  @Test
  void erasedBytesLeaveEveryNodeEvenOneThatWasDown() throws Exception {
    Server absent = cluster.on("wildfly");
    NodeClient node = cluster.without(absent).get(0).client();
    JsonObject entry = append(node);
    cluster.awaitEqual();
    for (Server server : cluster.servers()) {
      for (String text : List.of(PAYLOAD, KEY, ID)) {
        eventually(
            text + " in a file of " + server,
            () -> FileSearch.find(server.data(), text),
            files -> !files.isEmpty());
      }
    }

    absent.kill();
    try {
      node.call(
              "POST",
              "/log/erasures",
              NodeClient.JSON,
              "{\"key\":\"" + KEY + "\",\"reason\":\"asked\"}")
          .expect(200);
    } finally {
      absent.start();
    }
    cluster.awaitEqual();

    for (Server server : cluster.servers()) {
      eventually(
          "the end of the wipe at " + server,
          () -> server.client().call("GET", "/retention", null, null).expect(200).json(),
          status -> !status.getBoolean("wipePending"));
      assertEquals(List.of(), FileSearch.find(server.data(), PAYLOAD, KEY, ID));
      assertTrue(Stream.of(PAYLOAD, KEY, ID).noneMatch(server.log()::contains), "log of " + server);
      assertTrue(server.client().verify().getJsonArray("mismatches").isEmpty());
    }
    assertEquals(entry.get("sequence"), append(node).get("sequence"));
  }

  @Test
  void aFrozenNodeHoldsAnErasureUpAndNothingIsLeftOnceItIsFinished() throws Exception {
    Server frozen = cluster.on("wildfly");
    NodeClient node = cluster.without(frozen).get(0).client();
    String marker = "marker-" + UUID.randomUUID();
    String line =
        "{'op':'append','stream':'erased-errors','entryKey':'%s','id':'%1$s','text':'%s'}";
    post(node, "/batch", line.formatted(marker, marker), null);
    String conflict = line.formatted(marker, "other");
    assertTrue(
        post(node, "/batch?atomic=false", conflict, marker.substring(7))
            .toString()
            .contains("409"));
    String group = "/groups/erased-errors";
    String definition = "{\"streams\":[\"erased-errors\"],\"partitions\":1,\"maxTries\":1}";
    String epoch =
        node.call("PUT", group, NodeClient.JSON, definition).expect(201).json().getString("epoch");
    try {
      node.call("PUT", group + "/members/m", null, null).expect(200);
      String ref =
          node.call("POST", group + "/members/m/poll", null, null)
              .expect(200)
              .json()
              .getJsonArray("items")
              .getJsonObject(0)
              .getString("ref");
      String failure = "{'epoch':'%s','ref':'%s','error':'%s'}".formatted(epoch, ref, marker);
      assertTrue(post(node, group + "/members/m/failures", failure, null).getBoolean("parked"));
      cluster.awaitEqual();

      frozen.process().freeze();
      post(node, "/log/erasures", "{'key':'" + marker + "','reason':'asked'}", null);
      assertFalse(erasures(node).getBoolean("finished"));
      assertFalse(node.call("GET", group + "/parked", null, null).body().contains(marker));
      assertFalse(
          post(node, "/batch?atomic=false", conflict, marker.substring(7))
              .toString()
              .contains(marker));
      eventually(
          "the hold of " + frozen,
          () -> erasures(node).getJsonArray("heldBy").toString(),
          holds -> holds.contains("\"node\":\"" + frozen.name() + "\",\"kind\":\"unreachable\""));
      frozen.process().thaw();

      eventually("the end of the erasure", () -> erasures(node), all -> all.getBoolean("finished"));
      for (Server server : cluster.servers()) {
        assertEquals(List.of(), FileSearch.find(server.data(), marker));
      }
      assertTrue(
          node.call("GET", "/metrics", null, null).body().contains("\nparley_erasure_overdue 0"));
    } finally {
      node.call("DELETE", group, null, null);
    }
  }

  private static JsonObject erasures(NodeClient node) {
    return node.call("GET", "/status", null, null).expect(200).json().getJsonObject("erasures");
  }

  /** The JSON has single quotes. */
  private static JsonObject post(NodeClient node, String path, String json, String key) {
    String body = (path.startsWith("/batch") ? "[" + json + "]" : json).replace('\'', '"');
    String[] headers = key == null ? new String[0] : new String[] {"Idempotency-Key", key};
    return node.call("POST", path, NodeClient.JSON, body, headers).expect(200).json();
  }

  private static JsonObject append(NodeClient node) {
    return node.call(
            "POST",
            "/streams/erased-bytes/entries",
            NodeClient.JSON,
            "\"" + PAYLOAD + "\"",
            "Parley-Key",
            KEY,
            "Parley-Id",
            ID,
            "Idempotency-Key",
            "erased-bytes")
        .expect(201)
        .json();
  }
}
