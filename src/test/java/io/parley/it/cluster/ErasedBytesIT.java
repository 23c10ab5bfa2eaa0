package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import io.parley.persistence.wipe.FileSearch;
import jakarta.json.JsonObject;
import java.util.List;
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
