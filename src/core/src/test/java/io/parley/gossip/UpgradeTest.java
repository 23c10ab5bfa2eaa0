package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An upgrade is a split between the nodes of two protocols. */
class UpgradeTest {
  private static final int NEXT = Protocol.VERSION + 1;

  private final List<Server> group = Server.group(3);

  /** Restarts a node on its disk with the next protocol. */
  private void upgrade(int index) {
    Server before = group.get(index);
    Server after = new Server(before.id, before.store, 10 + index);
    after.protocol = NEXT;
    after.elapsed = before.elapsed;
    group.set(index, after);
    Server.connect(group);
    rounds();
  }

  private void rounds() {
    for (int i = 0; i < 30; i++) {
      Server.round(group);
    }
  }

  private void writeEverywhere() {
    for (Server node : group) {
      assertTrue(node.gossip.writable(), node.id);
      node.turn(
          batch -> {
            batch.append("text/plain", new byte[] {1});
            batch.increment("visits", 1);
            Elements.add(batch, ElementCell.nameOf("online", node.id), 0, seen -> true);
          });
    }
    rounds();
  }

  private List<Long> entries() {
    return group.stream().map(node -> node.replica.state().entries()).toList();
  }

  @Test
  void bothSidesNameEachOtherTakeWritesAndMergeAfterTheLastUpgrade() {
    writeEverywhere();
    upgrade(0);
    assertEquals(
        List.of(new Incompatible("n1", Protocol.VERSION), new Incompatible("n2", Protocol.VERSION)),
        group.get(0).gossip.status().incompatible());
    assertEquals(List.of(new Incompatible("n0", NEXT)), group.get(1).gossip.incompatible());
    writeEverywhere();
    assertEquals(List.of(4L, 5L, 5L), entries());

    upgrade(1);
    writeEverywhere();
    assertEquals(List.of(8L, 8L, 6L), entries());

    upgrade(2);
    assertEquals(List.of(9L, 9L, 9L), entries());
    for (Server node : group) {
      assertEquals(List.of(), node.gossip.incompatible());
      assertEquals(Map.of(), node.gossip.forks());
      assertEquals(group.get(0).replica.digest(), node.replica.digest());
    }
    for (Server node : group) {
      node.turn(batch -> assertEquals(10, batch.increment("visits", 1).value().intValue()));
    }
  }

  @Test
  void aNewNodeWithAnotherProtocolKeepsWritesFromBecomingStableEvenAfterItHasLeft() {
    Server late = new Server("n3", new MemoryStore(), 9);
    late.protocol = NEXT;
    group.add(late);
    Server.connect(group);
    rounds();
    writeEverywhere();
    group.forEach(node -> assertEquals(VersionVector.EMPTY, node.gossip.status().stable()));

    Server first = group.get(0);
    group.remove(late);
    group.forEach(node -> node.gossip.peerDown(late.id));
    rounds();
    assertEquals(List.of(), first.gossip.incompatible());
    assertTrue(first.peer(late).expected());
    assertEquals(VersionVector.EMPTY, first.gossip.status().stable());
  }

  @Test
  void aRemovedNodeIsNotNamedAndHoldsNothingUp() {
    upgrade(2);
    Server first = group.get(0);
    group.subList(0, 2).forEach(node -> node.gossip.remove("n2"));
    Server.connect(group);
    writeEverywhere();

    assertEquals(List.of(), first.gossip.incompatible());
    assertFalse(first.peer(group.get(2)).expected());
    assertEquals(first.replica.state().version(), first.gossip.status().stable());
  }

  @Test
  void theMessageNamesTheNodeToUpgrade() {
    assertTrue(new Incompatible("n2", Protocol.VERSION - 1).toString().endsWith("upgraded n2"));
    assertTrue(new Incompatible("n2", NEXT).toString().endsWith("upgraded this node"));
  }
}
