package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the responses behind the page's overview and log. */
@Tag(Tier.DEFAULT)
class ClusterViewIT extends ClusterTest {
  private NodeClient.Answer get(String path) {
    return cluster.client(0).call("GET", path, null, null);
  }

  private List<String> writeEverywhere() {
    return cluster.servers().stream()
        .map(server -> server.client().append("{}").getString("origin"))
        .toList();
  }

  private JsonObject awaitUsage() {
    cluster.awaitEqual();
    int entries = get("/stats").json().getJsonObject("log").getInt("entries");
    return eventually(
        "all entries are counted",
        () -> get("/cluster").json().getJsonObject("usage"),
        usage -> usage.getInt("entries") == entries);
  }

  @Test
  void noNodeLagsBehindItsOwnWrites() {
    List<String> current = writeEverywhere();
    awaitUsage();
    eventually(
        "all have reported",
        () -> get("/cluster").json().getJsonArray("nodes").getValuesAs(JsonObject.class),
        nodes ->
            nodes.stream().filter(node -> node.getBoolean("ready", false)).count()
                >= current.size());
    Set<List<JsonObject>> samples = new HashSet<>();
    for (int i = 0; i < 200 && samples.size() < 4; i++) {
      writeEverywhere();
      JsonObject view = get("/cluster").expect(200).json();
      List<JsonObject> origins = view.getJsonArray("origins").getValuesAs(JsonObject.class);
      samples.add(origins);
      List<String> rows = origins.stream().map(one -> one.getString("origin")).toList();
      for (String origin : current) {
        int row = rows.indexOf(origin);
        int highest = origins.get(row).getInt("version");
        int own = -1;
        for (JsonObject node : view.getJsonArray("nodes").getValuesAs(JsonObject.class)) {
          int version = node.getJsonArray("versions").getInt(row);
          highest = Math.max(highest, version);
          own = origin.startsWith(node.getString("node") + "~") ? version : own;
        }
        assertEquals(highest, own, view::toString);
      }
    }
  }

  @Test
  void usageGrowsWithTheLogAndIsGivenWithItsLimits() {
    int before = awaitUsage().getInt("entries");
    int written = writeEverywhere().size();
    JsonObject usage = awaitUsage();
    assertEquals(before + written, usage.getInt("entries"));
    for (String[] pair :
        new String[][] {{"storedBytes", "maxStoredBytes"}, {"heapBytes", "maxHeapBytes"}}) {
      long used = usage.getJsonNumber(pair[0]).longValue();
      assertTrue(used > 0 && used < usage.getJsonNumber(pair[1]).longValue(), usage::toString);
    }
  }

  @Test
  void theStatusAndTheMetricsHaveTheSizeOnDisk() {
    JsonObject disk = get("/status").expect(200).json().getJsonObject("disk");
    assertTrue(disk.getJsonNumber("databaseBytes").longValue() > 0, disk::toString);
    assertTrue(get("/metrics").expect(200).body().contains("\nparley_database_index_bytes "));
  }

  @Test
  void anOlderPageNeedsAnEntryThatThisNodeHas() {
    assertTrue(get("/log/latest?before=7").expect(400).body().contains("before: got"));
    get("/log/latest?before=n9~0000000000000001/0").expect(404);
  }
}
