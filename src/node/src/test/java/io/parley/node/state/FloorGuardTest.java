package io.parley.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.PnCounter;
import io.parley.gossip.NodeReport;
import io.parley.merkle.Hash;
import io.parley.node.checkpoint.CheckpointNodes;
import io.parley.node.config.Settings;
import io.parley.node.error.BelowFloorException;
import io.parley.node.error.ReplicationException;
import io.parley.node.writer.Write;
import io.parley.persistence.LocalRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which nodes check floors after a restart and after the loss of a database. */
@NullMarked
class FloorGuardTest {
  /** What a server's monitor says of a node that expects two peers. */
  private static final NodeReport REPORT =
      new NodeReport("1", 0, "", 0, 0, Hash.sha256(new byte[0]), 0, 2);

  private CheckpointNodes nodes;
  private FloorGuard guard;
  private CounterService counters;

  @BeforeEach
  void start(@TempDir Path folder) {
    nodes = new CheckpointNodes(folder, "n1", "n2", "n3");
    guardFirstNode();
    report("n2");
    report("n3");
    commit(counters.incrementing("stock", 2));
    nodes.settle();
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private void report(String node) {
    nodes.node(node).writer.tell(gossip -> gossip.report(REPORT));
  }

  /** A server remembers its peers in its database. */
  private void restartFirstNode(String... peers) {
    nodes.restart("n1");
    nodes.node("n1").writer.tell(gossip -> List.of(peers).forEach(gossip::remember));
    guardFirstNode();
  }

  /** Call it after each start of n1. */
  private void guardFirstNode() {
    CheckpointNodes.Member node = nodes.node("n1");
    node.writer.tell(
        gossip -> guard = new FloorGuard(gossip, new LocalRecords(node.store), () -> 3));
    StorageLimits limits = StorageLimits.of(Settings.read(name -> Optional.empty(), "n1"));
    counters = new CounterService(node.writer, new CellService(node.writer, node.store, limits));
    counters.guardFloorsWith(guard::check);
  }

  /** Reports count only between two changes of membership, which each {@code settle} makes. */
  private void tick() {
    for (int round = 0; round < 4; round++) {
      List.of("n1", "n2", "n3").forEach(node -> nodes.node(node).writer.roundDue());
    }
    guard.tick(nodes.node("n1").writer);
  }

  private int commit(Write<PnCounter> write) {
    return nodes
        .node("n1")
        .writer
        .submit(write.operation(), write.bytes())
        .join()
        .value()
        .intValue();
  }

  private int sell() {
    return commit(counters.decrementing("stock", 1, 0));
  }

  private void assertRefused(Class<? extends RuntimeException> type, String text) {
    Throwable cause = assertThrows(CompletionException.class, this::sell).getCause();
    assertTrue(assertInstanceOf(type, cause).getMessage().contains(text), cause::toString);
  }

  private void othersAway(boolean away) {
    nodes.node("n2").away(away);
    nodes.node("n3").away(away);
  }

  @Test
  void aNodeThatRestartsInASplitMayBeACopyAndWaitsForItsPeers() {
    tick();
    othersAway(true);
    assertEquals(1, sell());
    restartFirstNode("n2", "n3");
    assertRefused(ReplicationException.class, "caught up with n2, n3");
    othersAway(false);
    tick();
    othersAway(true);
    assertEquals(0, sell());
    assertRefused(BelowFloorException.class, "is 0 at this node");
  }

  @Test
  void aNodeThatHasLostItsDatabaseWaitsForThePeerThatHasItsLastSale() throws IOException {
    tick();
    nodes.node("n2").away(true);
    assertEquals(1, sell());
    assertEquals(0, sell());
    nodes.node("n3").away(true);
    nodes.wipe("n1");
    guardFirstNode();
    nodes.node("n2").away(false);
    tick();
    assertRefused(ReplicationException.class, "cannot check atLeast until it has caught up");
    assertEquals(1, commit(counters.incrementing("other", 1)), "other writes go on");

    restartFirstNode("n2");
    tick();
    assertRefused(ReplicationException.class, "caught up");
    nodes.node("n3").away(false);
    tick();
    assertRefused(BelowFloorException.class, "is 0 at this node");
  }

  @Test
  void theRecordInARestoredDatabaseDoesNotCountForItsNewIncarnation() {
    tick();
    nodes.node("n3").away(true);
    assertEquals(1, sell());
    nodes
        .node("n1")
        .writer
        .submit(
            batch -> {
              batch.startIncarnation(99);
              return true;
            },
            0)
        .join();
    tick();
    assertRefused(ReplicationException.class, "caught up with n3");
    nodes.node("n3").away(false);
    tick();
    assertEquals(0, sell());
  }

  @Test
  void aPeerThatHasJustStartedCannotYetTellWhoIsMissing() throws IOException {
    nodes.node("n3").away(true);
    nodes.restart("n2");
    nodes.wipe("n1");
    guardFirstNode();
    nodes.settle();
    tick();
    assertRefused(ReplicationException.class, "caught up with n2");
    report("n2");
    tick();
    assertRefused(ReplicationException.class, "caught up with all of its peers");
  }
}
