package io.parley.it.deploy;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.server.Deployments;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An invalid setting stops the deployment. The error names the setting, its value and the allowed
 * values.
 */
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
class SettingsIT extends ClusterTest {

  private static void assertBadOnesAreNamed(Server server) {
    Deployments deployments = server.deployments();
    Map<String, String> bad =
        new TreeMap<>(
            Map.of(
                "parley.gossip.fanout", "0",
                "parley.gossip.interval", "soon",
                "parley.hazelcast.cluster-name", "two words"));
    bad.forEach(deployments::setProperty);
    String failure;
    try {
      failure = deployments.tryDeploy(Deployments.WAR).replace("\\\"", "\"");
    } finally {
      bad.keySet().forEach(deployments::clearProperty);
    }
    bad.forEach(
        (name, value) ->
            assertTrue(
                failure.contains(name + ": got \"" + value + "\", want "),
                name + " in " + failure));
    assertTrue(failure.contains("1 to 64 peers"), failure);
    assertEquals(404, server.client().call("GET", "/replica", null, null).status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void badOnesStopTheDeploymentAndTheLaterOfTwoNodesOfOneIdIsNotReady(String product) {
    Server later = cluster.on(product);
    Server first = cluster.server(0);
    Server third = cluster.without(later).get(1);
    Deployments deployments = later.deployments();
    deployments.undeploy("parley.war");
    assertBadOnesAreNamed(later);
    deployments.setProperty("parley.node-id", first.name());
    try {
      deployments.deploy(Deployments.WAR);
      eventually(
          "it says so itself",
          () -> later.client().problems(),
          problems -> problems.contains("parley.node-id: another member has the id " + first));
      assertEquals(503, later.client().health().status());
      String refusal =
          later.client().call("POST", "/log/entries", NodeClient.JSON, "{}").expect(503).body();
      assertTrue(refusal.contains("another member has the id"), refusal);
      for (Server healthy : List.of(first, third)) {
        assertEquals(200, healthy.client().health().status(), healthy.client().problems());
        eventually(
            "its metric says so",
            () -> healthy.client().call("GET", "/metrics", null, null).expect(200).body(),
            metrics -> metrics.contains("parley_duplicate_node_ids 1"));
      }
      eventually(
          "the third says so",
          () -> third.client().peer(first.name()),
          peer -> peer.getBoolean("duplicate", false));
      String register = "beside-another-" + product;
      first.client().put(register, "of the first");
      third.client().put(register + ".", "of the third");
      eventually(
          "they go on",
          () -> {
            assertEquals("of the first", third.client().register(register).orElse(""));
            assertEquals("of the third", first.client().register(register + ".").orElse(""));
          });
    } finally {
      deployments.undeploy("parley.war");
      deployments.clearProperty("parley.node-id");
      // Clearing the property also erases the value that the server started with.
      deployments.setProperty("parley.node-id", later.name());
    }
    later.deploy();
    cluster.awaitEqual();
  }
}
