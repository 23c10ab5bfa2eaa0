package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** I15 on fresh nodes: n1 recognises an id for a minute, and n2 for the default of a week. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
@NullMarked
class RepeatsIT {
  @ArquillianResource private ContainerController containers;
  private Cluster cluster;

  @Test
  void identitiesOutliveTheCutAndEveryNodeDeliversAnIdThatIsUsedAgain() throws Exception {
    cluster =
        Cluster.started(
            List.of(
                server("n1", Map.of("parley.identity.retention", "PT1M")), server("n2", Map.of())));
    NodeClient writer = cluster.client(0);
    String origin = sale(writer, "tea").expect(201).json().getString("origin");
    event(writer).expect(201);
    writer
        .call("POST", "/streams/sales/entries", "application/x-ndjson", "{}\n".repeat(600))
        .expect(201);
    monday(writer).expect(201);
    writer
        .call(
            "PATCH",
            "/streams/sales?confirm=true",
            NodeClient.JSON,
            "{\"hardLimit\":{\"entries\":5}}")
        .expect(200);
    for (Server server : cluster.servers()) {
      eventually(
          "the cut at " + server,
          () -> get(server.client(), "/log/entries/" + origin + "/0"),
          gone -> gone.status() == 410 && gone.json().getInt("firstSequence", 0) == 512);
    }

    NodeClient joined = wipe(cluster.server(1));
    assertEquals(0, sale(joined, "tea").expect(200).json().getInt("sequence"));
    sale(joined, "coffee").expect(409);
    assertEquals(1, event(joined).expect(200).json().getInt("sequence"));
    assertEquals("1", get(joined, "/sources/till").expect(200).json().getString("highWater"));

    eventually("the end of the id", () -> monday(writer).status(), status -> status == 201);
    wipe(cluster.server(1));
    for (Server server : cluster.servers()) {
      JsonObject feed =
          eventually(
                  "the feed of " + server,
                  () -> get(server.client(), "/log/feed?stream=days"),
                  page -> page.status() == 200)
              .json();
      assertEquals(2, feed.getJsonArray("items").size(), "entries at " + server);
    }
  }

  private Server server(String name, Map<String, String> settings) {
    return new Server(
        name,
        new ServerSetup("wildfly", ServerSetup.of("wildfly").installation(), settings),
        containers);
  }

  private NodeClient wipe(Server server) throws Exception {
    cluster.awaitEqual();
    server.kill();
    server.wipe();
    server.start();
    cluster.awaitEqual();
    return server.client();
  }

  private static Answer sale(NodeClient node, String text) {
    return node.call(
        "POST",
        "/streams/sales/entries",
        "text/plain",
        text,
        "Parley-Source",
        "till",
        "Parley-Source-Sequence",
        "1");
  }

  private static Answer event(NodeClient node) {
    return node.call(
        "POST",
        "/streams/sales/events",
        "application/cloudevents+json",
        "{\"specversion\":\"1.0\",\"source\":\"/shop\",\"id\":\"7\",\"type\":\"sold\"}");
  }

  private static Answer monday(NodeClient node) {
    return node.call("POST", "/streams/days/entries", "text/plain", "tea", "Parley-Id", "monday");
  }

  private static Answer get(NodeClient node, String path) {
    return node.call("GET", path, null, null);
  }

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.stop();
    }
  }
}
