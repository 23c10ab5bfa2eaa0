package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.support.NodeClient;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** As {@link ReleasedApiIT}, for the metrics and for the responses that need live peers. */
@Tag(Tier.DEFAULT)
class ReleasedClusterApiIT extends ClusterTest {
  @Test
  void everyResponseAndMetricHasWhatTheReleaseHad() throws IOException {
    NodeClient node = cluster.client(0);
    ResponseShapes shapes = new ResponseShapes(cluster.server(0), "released-" + UUID.randomUUID());
    shapes.json("POST", "/log/entries", "{\"id\":\"@\"}", "Parley-Nodes", "all");
    cluster.client(1).append("{\"id\":\"released.elsewhere\"}");
    cluster.awaitEqual();
    eventually(
        "n2's clock is measured",
        () -> node.call("GET", "/metrics", null, null).body(),
        metrics -> metrics.contains("n2\"") && metrics.contains("n3\""));
    shapes.get("/peers/n2");
    shapes.get("/peers?limit=1000");
    shapes.next("/peers");
    eventually(
        "the writes are sampled",
        () -> node.call("GET", "/cluster", null, null).json().getJsonArray("origins"),
        origins -> !origins.isEmpty());
    shapes.get("/cluster");
    shapes.get("/events?limit=1");
    shapes.get("/status");
    eventually("two logs are signed", () -> shapes.next("/tlog"));
    metricsWithAHold(shapes);
    shapes.assertCover("responses-of-a-cluster.txt");
  }

  /** Some metrics exist only for a group, or while it holds up a retention. Nothing expires. */
  private static void metricsWithAHold(ResponseShapes shapes) {
    shapes.json("PUT", "/groups/@", "{'streams':['@'],'partitions':1}", "Parley-Nodes", "all");
    shapes.call("POST", "/streams/@/entries", ApiTest.LINES, "{}\n{}\n", "Parley-Nodes", "all");
    try {
      shapes.setPolicy("{'retention':{'entries':1}}");
      eventually(
          "only the group holds the stream",
          () -> shapes.peek("/streams/@").json().getJsonArray("heldBy"),
          holds -> holds.size() == 1 && holds.getJsonObject(0).getString("kind").equals("group"));
      shapes.get("/streams/@");
      shapes.get("/retention");
      shapes.metrics();
    } finally {
      shapes.setPolicy("{'retention':null}");
      shapes.call("DELETE", "/groups/@", null, null, "Parley-Nodes", "all");
    }
  }
}
