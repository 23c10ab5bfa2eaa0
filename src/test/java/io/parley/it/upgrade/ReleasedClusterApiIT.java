package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;

import io.parley.it.Tier;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.support.NodeClient;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** As {@link ReleasedApiIT}, for the metrics and for the responses that need live peers. */
@Tag(Tier.DEFAULT)
class ReleasedClusterApiIT extends ClusterTest {
  @Test
  void everyResponseAndMetricHasWhatTheReleaseHad() throws IOException {
    NodeClient node = cluster.client(0);
    ResponseShapes shapes = new ResponseShapes(node, "released");
    shapes.json("POST", "/log/entries", "{\"id\":\"@\"}", "Parley-Nodes", "all");
    cluster.client(1).append("{\"id\":\"released.elsewhere\"}");
    cluster.awaitEqual();
    eventually(
        "n2's clock is measured",
        () -> node.call("GET", "/metrics", null, null).body(),
        metrics -> metrics.contains("n2\"") && metrics.contains("n3\""));
    shapes.get("/peers/n2");
    shapes.get("/peers?limit=1000");
    // The first peer may be one that another test removed.
    shapes.fields(
        "GET /peers 200 $.next", node.call("GET", "/peers?limit=1", null, null).json().get("next"));
    eventually(
        "the writes are sampled",
        () -> node.call("GET", "/cluster", null, null).json().getJsonArray("origins"),
        origins -> !origins.isEmpty());
    shapes.get("/cluster");
    shapes.get("/events?limit=1");
    shapes.metrics();
    shapes.assertCoverReleased("responses-of-a-cluster.txt");
  }
}
