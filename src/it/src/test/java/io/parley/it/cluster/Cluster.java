package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.api.ApiServer;
import io.parley.it.server.Nodes;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jboss.arquillian.container.test.api.ContainerController;

/**
 * The three servers. All test classes share them, because starting them takes longer than most
 * tests. They cover both products, and product-specific behaviour is tested on each. A test finds
 * them running, equal and live, with data from earlier tests. So each test uses unique names for
 * the data it counts.
 */
public final class Cluster {
  private static Cluster shared;

  private final List<Server> servers;

  private Cluster(List<Server> servers) {
    this.servers = List.copyOf(servers);
  }

  /**
   * Returns the running cluster. If it does not converge, this test fails, its data is kept, and
   * the next test gets a fresh cluster.
   */
  static Cluster running(ContainerController containers) throws IOException {
    ApiServer.stop();
    if (shared == null) {
      shared =
          new Cluster(
              List.of(
                  new Server("n1", ServerSetup.of("wildfly"), containers),
                  new Server("n2", ServerSetup.of("payara"), containers).withItsOwnClock(),
                  new Server("n3", ServerSetup.of("wildfly"), containers).withItsOwnClock()));
      shared.startFresh();
      return shared;
    }
    try {
      shared.repair();
    } catch (AssertionError | RuntimeException e) {
      Cluster failed = shared;
      shared = null;
      throw new AssertionError(
          "The cluster did not converge after the previous test. Its databases and logs are in "
              + failed.keepEvidence(),
          e);
    }
    return shared;
  }

  /** Kills the nodes, because a shutdown would write to their databases, and moves their files. */
  private Path keepEvidence() throws IOException {
    servers.stream().filter(Server::isAlive).forEach(Server::kill);
    Path evidence = Files.createTempDirectory(Nodes.folder(), "not-converged-");
    for (Server server : servers) {
      server.moveTo(evidence);
    }
    Files.move(Server.archive(), evidence.resolve("archive"));
    return evidence;
  }

  /** Starts a private cluster in place of the shared one. The caller must stop it. */
  public static Cluster started(List<Server> servers) throws IOException {
    stopShared();
    Cluster cluster = new Cluster(servers);
    cluster.startFresh();
    return cluster;
  }

  /** Makes room for a test with servers of its own. */
  public static void stopShared() {
    ApiServer.stop();
    if (shared != null) {
      shared.stop();
      shared = null;
    }
  }

  public void stop() {
    servers.stream().filter(Server::isAlive).forEach(Server::stop);
  }

  /** The servers n1, n2, n3. */
  public List<Server> servers() {
    return servers;
  }

  /** Returns the last server that runs this product. */
  public Server on(String product) {
    return servers.stream()
        .filter(server -> server.setup().product().equals(product))
        .reduce((one, later) -> later)
        .orElseThrow();
  }

  /** All but this one. */
  public List<Server> without(Server server) {
    return servers.stream().filter(one -> one != server).toList();
  }

  public Server server(int index) {
    return servers.get(index);
  }

  public NodeClient client(int index) {
    return servers.get(index).client();
  }

  /** Cuts one node off from the others. Clients still reach all. */
  public void split(Server alone) {
    without(alone).forEach(other -> splitFrom(other, List.of(alone)));
    splitFrom(alone, without(alone));
  }

  public void heal() {
    servers.stream().filter(Server::isAlive).forEach(server -> splitFrom(server, List.of()));
  }

  private static void splitFrom(Server server, List<Server> peers) {
    List<String> names = peers.stream().map(peer -> "\"" + peer.name() + "\"").toList();
    server
        .client()
        .call("PATCH", "/gossip", NodeClient.JSON, "{\"splitFrom\":" + names + "}")
        .expect(200);
  }

  /** Restarts any server that an earlier test left down. */
  private void repair() {
    for (Server server : servers) {
      if (!server.isAlive()) {
        server.start();
      } else if (!server.isDeployed()) {
        server.deploy();
      }
    }
    awaitEqual();
  }

  private void startFresh() throws IOException {
    for (Server server : servers) {
      if (server.isAlive()) {
        server.kill();
      }
      server.wipe();
    }
    List<CompletableFuture<Void>> deployed = new ArrayList<>();
    for (Server server : servers) {
      server.boot();
      deployed.add(CompletableFuture.runAsync(server::deploy));
    }
    deployed.forEach(CompletableFuture::join);
    awaitEqual();
  }

  /** Waits until every node sees every other one live and all hold the same. */
  public void awaitEqual() {
    eventually(
        "all nodes are live and equal",
        () -> {
          JsonObject first = client(0).replica();
          for (Server server : servers) {
            for (Server other : servers) {
              if (other != server) {
                JsonObject peer = server.client().peer(other.name());
                assertEquals("live", peer.getString("state"), server + " on " + other);
              }
            }
            JsonObject held = server == servers.get(0) ? first : server.client().replica();
            assertEquals(first.get("origins"), held.get("origins"), "origins of " + server);
            assertEquals(first.get("stateDigest"), held.get("stateDigest"), "of " + server);
          }
        });
  }
}
