package io.parley.node.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.Message;
import io.parley.gossip.Peer;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Transport;
import io.parley.it.Tier;
import io.parley.local.MemoryStore;
import io.parley.persistence.Database;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.admin.StoredPeer;
import io.parley.persistence.admin.StoredPeers;
import io.parley.replica.Limits;
import io.parley.replica.Replica;
import io.parley.replica.StoreException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Peers and their rows, over restarts. */
class PeerRegistryTest {
  private static final int PLACES = Limits.MAX_EXPECTED_NODES - 1;

  @TempDir private Path folder;
  private Database database;
  private boolean failing;
  private Gossip gossip;
  private PeerRegistry registry;

  @BeforeEach
  void open() {
    database = Database.h2(folder);
    start();
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void onlyARemovedPeerIsScreenedAlsoAfterARestart() {
    registry.register(gossip, "a");
    registry.register(gossip, "b");
    registry.remove(gossip, "b");
    start();
    registry.register(gossip, "b");
    registry.register(gossip, "b");
    gossip.screen("named-by-a-peer");
    registry.store(gossip);
    start();
    assertEquals(Set.of("b", "named-by-a-peer"), gossip.screened());
    assertEquals(List.of("a", "b"), gossip.peers().stream().map(Peer::node).toList());
  }

  /** Another process on the same database. */
  private void start() {
    Transport nowhere =
        new Transport() {
          @Override
          public void send(String node, Message message) {}

          @Override
          public void broadcast(PushMessage message) {}
        };
    gossip =
        new Gossip(
            Replica.open(
                "self", new MemoryStore(), 7, Duration.ofSeconds(60), new SplittableRandom(1)),
            nowhere,
            new Random(1),
            GossipSettings.DEFAULT);
    LocalTransactions transactions = new LocalTransactions(database.factory());
    registry =
        new PeerRegistry(
            new StoredPeers(
                database.factory(),
                work -> {
                  if (failing) {
                    throw new StoreException("disk full", null);
                  }
                  transactions.run(work);
                }));
    registry.restore(gossip);
  }

  private List<String> nodes(Peer.State state) {
    return gossip.peers().stream().filter(p -> p.state() == state).map(Peer::node).toList();
  }

  private List<String> rows(StoredPeer.State state) {
    return database.peers().all().stream()
        .filter(p -> p.state() == state)
        .map(StoredPeer::node)
        .toList();
  }

  /** A node joins, and says something. */
  private void up(String node, String address) {
    registry.up(gossip, node, address);
    speaks(node);
  }

  private void speaks(String node) {
    gossip.remember(node);
    registry.store(gossip);
  }

  private void fill(List<String> leaving) {
    leaving.forEach(node -> up(node, "h:1"));
    leaving.forEach(node -> registry.down(gossip, node));
    for (int i = leaving.size(); i < PLACES; i++) {
      registry.up(gossip, "m" + i, "h:1");
      gossip.remember("m" + i);
    }
    registry.store(gossip);
  }

  @Test
  void aNodeWithAnotherProtocolIsStillExpectedAfterARestart() {
    registry.incompatible(gossip, "a", "h:1", 19);
    start();
    assertEquals(
        List.of("a"), gossip.peers().stream().filter(Peer::expected).map(Peer::node).toList());
  }

  @Test
  @Tag(Tier.FULL)
  void aRemovedPeerGivesItsPlaceBackAndIsStillRefusedAfterARestart() {
    fill(List.of());
    up("waits", "h:2");
    assertFalse(nodes(Peer.State.LIVE).contains("waits"));
    assertFalse(rows(StoredPeer.State.MEMBER).contains("waits"));
    registry.remove(gossip, "m0");
    assertTrue(nodes(Peer.State.LIVE).contains("waits"));
    speaks("waits");
    assertEquals(List.of("m0"), rows(StoredPeer.State.REMOVED));
    assertTrue(rows(StoredPeer.State.MEMBER).contains("waits"));

    start();
    registry.up(gossip, "m0", "h:1");
    assertEquals(List.of("m0"), nodes(Peer.State.REMOVED));
    assertEquals(PLACES, nodes(Peer.State.STALE).size());
    registry.register(gossip, "m0");
    assertEquals(List.of(), nodes(Peer.State.REMOVED));
    assertEquals(Set.of("m0"), gossip.screened());
    assertEquals(PLACES, database.peers().all().size(), "one that nobody registered is forgotten");
    start();
    assertEquals(List.of("m0"), rows(StoredPeer.State.RETURNING));
    assertEquals(PLACES, nodes(Peer.State.STALE).size());
  }

  @Test
  @Tag(Tier.FULL)
  void containersThatAreGoneMakeRoomTheLongestGoneFirstAlsoAfterARestart() {
    fill(List.of("pod-a", "pod-b", "pod-c"));
    up("pod-a", "h:1");
    registry.down(gossip, "pod-a");
    up("pod-d", "h:1");
    List<String> gone = List.of("pod-a", "pod-b", "pod-c");
    assertEquals(List.of("pod-c", "pod-a"), left(rows(StoredPeer.State.MEMBER), gone));

    start();
    for (int i = 3; i < PLACES; i++) {
      up("m" + i, "h:1");
    }
    up("pod-d", "h:1");
    up("pod-e", "h:1");
    assertEquals(List.of("pod-a"), left(rows(StoredPeer.State.MEMBER), gone));
    assertEquals(List.of("pod-a"), nodes(Peer.State.STALE));
    up("pod-f", "h:1");
    assertEquals(List.of(), nodes(Peer.State.STALE));
    assertEquals(PLACES, database.peers().all().size());
  }

  private static List<String> left(List<String> rows, List<String> of) {
    return rows.stream().filter(of::contains).toList();
  }

  @Test
  void whoIsAMemberAndSilentIsNotExpectedAfterARestartEither() {
    registry.up(gossip, "silent", "h:1");
    up("speaks", "h:2");
    start();
    assertEquals(List.of("speaks"), gossip.peers().stream().map(Peer::node).toList());
  }

  @Test
  void whatCannotBeStoredDoesNotTakeEffectAndWhatTheMembershipSaysIsStoredLater() {
    up("a", "h:1");
    failing = true;
    assertThrows(StoreException.class, () -> registry.remove(gossip, "a"));
    assertThrows(StoreException.class, () -> registry.register(gossip, "b"));
    assertEquals(List.of("a"), gossip.peers().stream().map(Peer::node).toList());
    up("c", "h:1");
    assertEquals(List.of("a", "c"), nodes(Peer.State.LIVE));
    failing = false;
    up("d", "h:1");
    assertEquals(List.of("a", "c", "d"), rows(StoredPeer.State.MEMBER));
  }
}
