package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reverts mistakes at one node of a cluster. */
@Tag(Tier.DEFAULT)
class RevertIT extends ClusterTest {
  private final String id = "revert-" + UUID.randomUUID();
  private final String stock = id + ".stock";
  private final String price = id + ".price";

  private void makeMistakes() {
    cluster.servers().forEach(server -> server.client().increment(stock, 2));
    NodeClient node = cluster.server(0).client();
    node.put(price, "3");
    cluster.awaitEqual();
    node.call("POST", "/checkpoints", NodeClient.JSON, "{\"id\":\"" + id + "\"}").expect(201);
    eventually(
        "it is complete",
        () -> node.call("GET", "/checkpoints/" + id, null, null).json().getString("status"),
        "complete"::equals);
    node.call("DELETE", "/registers/" + price, null, null).expect(200);
    cluster.server(1).client().increment(stock, 1000);
    cluster.awaitEqual();
  }

  private static JsonObject end(NodeClient.Answer response) {
    List<String> lines = response.expect(200).body().lines().toList();
    return Json.createReader(new StringReader(lines.get(lines.size() - 1)))
        .readObject()
        .getJsonObject("end");
  }

  private String preview(Server server, String query) {
    String path = "/checkpoints/%s/diff?prefix=%s%s".formatted(id, id, query);
    JsonObject end = end(server.client().call("GET", path, null, null));
    assertEquals(2, end.getInt("items"));
    return "{\"preview\":\"" + end.getString("preview") + "\"}";
  }

  private NodeClient.Answer revert(Server server, String preview) {
    return server.client().call("POST", "/checkpoints/" + id + "/revert", NodeClient.JSON, preview);
  }

  private void assertAllHave(long count) {
    cluster.awaitEqual();
    for (Server server : cluster.servers()) {
      assertEquals(count, server.client().counter(stock));
      assertEquals(Optional.of("3"), server.client().register(price));
    }
  }

  @Test
  void aWrongDeletionAndAWrongIncrementAreRevertedAtOneNode() {
    makeMistakes();
    Server payara = cluster.on("payara");
    Server other = cluster.without(payara).get(0);
    String preview = preview(payara, "&node=" + other.name());
    revert(other, preview).expect(409);
    JsonObject end = end(revert(payara, preview));
    assertEquals(List.of(2, 0), List.of(end.getInt("items"), end.getJsonObject("skipped").size()));
    assertAllHave(6);
  }

  @Test
  void revertsAtAllNodesAtOnceNeverAddTheDifferenceTwice() throws Exception {
    makeMistakes();
    List<Callable<JsonObject>> reverts = new ArrayList<>();
    for (Server server : cluster.servers()) {
      String preview = preview(server, "");
      reverts.add(() -> end(revert(server, preview)));
    }
    ExecutorService callers = Executors.newFixedThreadPool(reverts.size());
    boolean told = false;
    try {
      for (Future<JsonObject> outcome : callers.invokeAll(reverts)) {
        told |= outcome.get().getJsonObject("skipped").containsKey("refused");
      }
    } finally {
      callers.shutdown();
    }
    cluster.awaitEqual();
    Server server = cluster.server(0);
    if (server.client().counter(stock) == 1006) {
      // All may give up, but they say so, and leave no lock behind.
      assertTrue(told);
      server.client().put(price, "wrong");
      end(revert(server, preview(server, "")));
    }
    assertAllHave(6);
  }

  @Test
  @Tag(Tier.FULL)
  void aNodeThatIsCutOffRevertsNoCounter() {
    makeMistakes();
    Server alone = cluster.on("payara");
    Server other = cluster.without(alone).get(0);
    cluster.split(alone);
    try {
      assertEquals(0, end(revert(other, preview(other, ""))).getJsonObject("skipped").size());
      NodeClient.Answer cutOff = revert(alone, preview(alone, ""));
      assertEquals(1, end(cutOff).getJsonObject("skipped").getInt("refused"));
      assertTrue(cutOff.body().contains("No majority"), cutOff.body());
    } finally {
      cluster.heal();
    }
    assertAllHave(6);
  }
}
