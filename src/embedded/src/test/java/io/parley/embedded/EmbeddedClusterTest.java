package io.parley.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Checkpoints;
import io.parley.client.ConfirmationRequiredException;
import io.parley.client.Counter;
import io.parley.client.NotReplicatedException;
import io.parley.client.Parley;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.UnavailableException;
import io.parley.client.testing.CloudEventsContract;
import io.parley.client.testing.LiveMapsContract;
import io.parley.client.testing.ProcessorsContract;
import io.parley.client.testing.ReceiptsContract;
import io.parley.client.testing.RetentionContract;
import io.parley.client.testing.StreamsContract;
import io.parley.it.support.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Embedded nodes pass the same tests as servers and the in-memory cluster, apart from billing. */
class EmbeddedClusterTest
    implements StreamsContract,
        LiveMapsContract,
        ProcessorsContract,
        ReceiptsContract,
        RetentionContract,
        CloudEventsContract {
  private static EmbeddedCluster cluster;

  private final String prefix = "contract-" + UUID.randomUUID() + ".";

  @BeforeAll
  static void start(@TempDir Path folder) {
    cluster = new EmbeddedCluster(folder);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void cleanUp() {
    cluster.heal();
    // Its logical time would make the states of later tests stale.
    Checkpoints checkpoints = client("n1").checkpoints();
    checkpoints.get(name("checkpoint")).ifPresent(one -> checkpoints.end(one.id()));
  }

  @Override
  public Parley client(String node) {
    return cluster.client(node);
  }

  @Override
  public Optional<String> user() {
    return Optional.empty();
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
    cluster.split();
  }

  @Override
  public void heal() {
    cluster.heal();
  }

  @Override
  public void advance(Duration time) {
    // Real clocks move by themselves.
  }

  @Test
  void aCursorMakesAnotherNodeWaitForItsWrites() {
    split();
    client("n1").counter(name("c")).add(4);
    client("n1").map(name("m"), TEXT).put("k", "v");
    Parley later = client("n2").after(client("n1").cursor());
    Parley impatient = later.withTimeout(Duration.ofMillis(300));
    assertThrows(UnavailableException.class, () -> impatient.counter(name("c")).value());
    assertThrows(UnavailableException.class, () -> impatient.map(name("m"), TEXT).toMap());
    assertEquals(0, client("n2").counter(name("c")).value().intValue());

    var value = later.counter(name("c")).valueAsync();
    var entries = later.map(name("m"), TEXT).entriesAsync();
    heal();
    assertEquals(4, value.join().intValue());
    assertEquals(Set.of("k"), entries.join().keySet());
  }

  @Test
  void aLevelThatOutlastsTheCallsTimeoutStillSaysThatTheWriteIsStored() {
    split();
    Counter counter = client("n1").withTimeout(Duration.ofSeconds(3)).counter(name("c"));
    NotReplicatedException late =
        assertThrows(
            NotReplicatedException.class,
            () -> counter.withLevel(ReplicationLevel.MAJORITY).add(1));
    assertEquals(List.of("n1"), late.nodes());
    assertEquals(1, counter.value().intValue());
  }

  @Test
  void aDrainWaitsForThePeersAndRefusesWritesUntilItIsEnded() {
    ParleyNode node = cluster.node("n3");
    Counter counter = node.client().counter(name("c"));
    split();
    counter.add(1);
    try {
      assertTrue(
          assertThrows(UnavailableException.class, () -> node.drain(Duration.ZERO))
              .getMessage()
              .contains("n1: unreachable"));
      assertTrue(
          assertThrows(UnavailableException.class, () -> counter.add(1))
              .getMessage()
              .contains("drain"));
      assertFalse(node.isReady());
      heal();
      node.drain(Eventually.DEADLINE);
      assertEquals(1, client("n1").counter(name("c")).value().intValue());
    } finally {
      node.resume();
    }
    assertEquals(2, counter.add(1).intValue());
  }

  @Test
  void removingAPeerNeedsAConfirmation() {
    split();
    Peers peers = cluster.node("n1").peers();
    assertThrows(ConfirmationRequiredException.class, () -> peers.remove("n3"));
    assertThrows(RefusedException.class, () -> peers.remove("nobody"));
    peers.confirmed().remove("n3");
    assertEquals(
        List.of(Peers.State.UNREACHABLE, Peers.State.REMOVED),
        peers.list().stream().map(Peers.Peer::state).toList());
    peers.add("n3");
  }

  @Test
  void aRestartedNodeCatchesUp() {
    client("n3").counter(name("c")).add(1);
    cluster.node("n3").close();
    client("n1").counter(name("c")).add(2);
    cluster.start("n3");
    awaitReplication();
    assertEquals(3, client("n3").counter(name("c")).value().intValue());
  }
}
