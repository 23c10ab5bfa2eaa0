package io.parley.it.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.client.Parley;
import io.parley.client.testing.CloudEventsContract;
import io.parley.client.testing.CorrectionsContract;
import io.parley.client.testing.LiveMapsContract;
import io.parley.client.testing.ProcessorsContract;
import io.parley.client.testing.ReceiptsContract;
import io.parley.client.testing.RetentionContract;
import io.parley.client.testing.StatementsContract;
import io.parley.client.testing.StreamsContract;
import io.parley.client.testing.ViewsContract;
import io.parley.it.Tier;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** Real nodes pass the same tests as the in-memory cluster. */
@Tag(Tier.DEFAULT)
class ClientContractIT extends ClusterTest
    implements StreamsContract,
        LiveMapsContract,
        ProcessorsContract,
        ReceiptsContract,
        RetentionContract,
        ViewsContract,
        StatementsContract,
        CorrectionsContract,
        CloudEventsContract {
  /** Other suites share the processors, so a view can need more than the default timeout. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final String prefix = "contract-" + UUID.randomUUID() + ".";
  private final Map<String, Parley> clients = new HashMap<>();

  @AfterEach
  void cleanUp() {
    clients.values().forEach(Parley::close);
    // Its logical time would make the states of later tests stale.
    cluster.client(0).call("DELETE", "/checkpoints/" + name("checkpoint"), null, null);
    cluster.client(0).call("DELETE", "/views/" + name("view") + "?confirm=true", null, null);
  }

  @Override
  public Parley client(String node) {
    URI address = URI.create(cluster.server(NODES.indexOf(node)).url());
    return clients.computeIfAbsent(
        node,
        id -> Parley.at(address).login(Admin.NAME, Admin.password()).timeout(TIMEOUT).connect());
  }

  @Override
  public Optional<String> user() {
    return Optional.of(Admin.NAME);
  }

  @Override
  public String name(String suffix) {
    return prefix + suffix;
  }

  @Override
  public void awaitReplication() {
    cluster.awaitEqual();
  }

  @Override
  public void split() {
    pauseGossip(true);
    // A paused node still responds to a digest that was on its way.
    for (Server server : cluster.servers()) {
      for (Server other : cluster.without(server)) {
        eventually(
            server + " no longer hears " + other,
            () -> assertEquals("stale", server.client().peer(other.name()).getString("state")));
      }
    }
  }

  @Override
  public void advance(Duration time) {
    // Real clocks move by themselves.
  }

  @Override
  public void heal() {
    pauseGossip(false);
    cluster.awaitEqual();
  }

  private void pauseGossip(boolean paused) {
    for (Server server : cluster.servers()) {
      server
          .client()
          .call("PATCH", "/gossip", "application/json", "{\"paused\":" + paused + "}")
          .expect(200);
    }
  }
}
