package io.parley.it.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.CheckpointClient;
import io.parley.it.support.CheckpointClient.State;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the WAR on Jakarta EE 11 servers, alongside a Jakarta EE 10 server. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(Tier.FULL)
class NewerServersIT {
  @ArquillianResource private ContainerController containers;

  private Cluster cluster;

  @Test
  void theSameWarRunsOnServersOfJakartaEe11() throws Exception {
    cluster =
        started(
            List.of(
                ServerSetup.of("payara"),
                ServerSetup.of("wildfly", "preview"),
                ServerSetup.of("wildfly")));
    checkThatAllConverge(cluster);
    checkThatCheckpointsComplete(cluster);
  }

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.stop();
    }
  }

  /** Starts nodes n1, n2, … on these servers, with empty databases. */
  private Cluster started(List<ServerSetup> setups) throws IOException {
    return Cluster.started(
        IntStream.range(0, setups.size())
            .mapToObj(i -> new Server("n" + (i + 1), setups.get(i), containers))
            .toList());
  }

  /** Checks by hash that every node has every node's writes. */
  private static void checkThatAllConverge(Cluster cluster) {
    List<Server> servers = cluster.servers();
    for (Server server : servers) {
      server.client().append("{\"id\":\"of " + server + "\"}");
      server.client().increment("mixed", 2);
      server.client().put("mixed", "by " + server);
    }
    cluster.awaitEqual();
    for (Server server : servers) {
      assertEquals(2L * servers.size(), server.client().counter("mixed"), "on " + server);
      assertEquals(servers.size(), server.client().entries().size(), "entries on " + server);
      assertEquals(0, server.client().verify().getJsonArray("mismatches").size());
    }
  }

  /** Checks one automatic checkpoint and one with submitted states. */
  private static void checkThatCheckpointsComplete(Cluster cluster) {
    List<Server> servers = cluster.servers();
    String[] nodes = servers.stream().map(Server::name).toArray(String[]::new);
    new CheckpointClient(servers.get(0)).open("automatic", true, CheckpointClient.LONG, nodes);
    new CheckpointClient(servers.get(1)).open("submitted", false, CheckpointClient.LONG, nodes);
    State state = new State(6, 40, -1);
    for (Server server : servers) {
      cluster.awaitEqual();
      new CheckpointClient(server).submit("submitted", server.name(), 1, state);
    }
    for (String id : List.of("automatic", "submitted")) {
      List<String> roots =
          servers.stream()
              .map(server -> new CheckpointClient(server).await(id, "complete"))
              .map(complete -> complete.getString("combinedRoot"))
              .distinct()
              .toList();
      assertEquals(1, roots.size(), id + ": " + roots);
    }
    for (Server server : servers) {
      assertEquals(state.head(), new CheckpointClient(server).read("submitted", "n1"));
      assertEquals(state.head(), new CheckpointClient(server).read("submitted", "n2"));
    }
  }
}
