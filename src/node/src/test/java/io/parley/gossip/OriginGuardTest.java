package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.crdt.Origin;
import io.parley.gossip.ForkWorld.Node;
import io.parley.local.MemoryStore;
import io.parley.replica.Delta;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restored copy does not fork, and a restart adds no origin that it can avoid (I7). */
@NullMarked
class OriginGuardTest {
  private final ForkWorld world = ForkWorld.guarded(1, 3);
  private final Node node = world.nodes.get(0);
  private final Node keeper = world.nodes.get(1);
  private final Node third = world.nodes.get(2);
  private final Origin origin = node.state().current();
  private long total;

  private void add(Node at, int times, long by) {
    for (int i = 0; i < times; i++) {
      at.write(batch -> batch.increment("c", by));
      total += by;
    }
  }

  private ForkDisk copyOfCommonPart() {
    add(node, 1, 100);
    world.awaitEqual(world.nodes);
    return node.disk.copy();
  }

  private void assertNothingIsLost() {
    world.isolate();
    world.awaitEqual(world.nodes);
    world.nodes.forEach(one -> assertEquals(total, one.counter("c"), one.id));
  }

  private void tick(int times) {
    for (int i = 0; i < times; i++) {
      world.tick();
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 5", "9, 2"})
  void aCopyThatStartsBeforeItsPeersWritesAsANewIncarnation(int later, int again) {
    ForkDisk copy = copyOfCommonPart();
    add(node, later, 1);
    world.awaitEqual(world.nodes);
    world.isolate(node);
    node.restart(copy);
    assertEquals(origin, node.state().current());
    add(node, again, 1000);
    assertNotEquals(origin, node.state().current());
    assertNothingIsLost();
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true"})
  void aPeerThatLacksTheLaterWritesIsNoEvidence(boolean listsKeeper, boolean removesKeeper) {
    ForkDisk copy = copyOfCommonPart();
    world.isolate(third);
    add(node, 2, 1);
    world.awaitEqual(List.of(node, keeper));
    world.isolate(keeper);
    node.knowsPeers = listsKeeper;
    node.disk = copy;
    node.crash();
    if (removesKeeper) {
      node.gossip.remove(keeper.id);
    }
    world.await("joining", node.gossip::writable);
    add(node, 5, 1000);
    node.gossip.register(keeper.id);
    assertNothingIsLost();
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aNodeWithoutPeersContinuesItsOriginOnlyIfItStandsAlone(boolean standsAlone) {
    node.knowsPeers = false;
    world.isolate(node);
    node.restart(new ForkDisk(new MemoryStore(), Map.of()));
    add(node, 1, 1);
    Origin own = node.state().current();
    node.standsAlone = standsAlone;
    node.restart(node.disk);
    assertFalse(node.gossip.awaitsPeers());
    add(node, 1, 1);
    assertEquals(standsAlone, own.equals(node.state().current()));
    assertNothingIsLost();
  }

  @Test
  void peersThatComeLateButBeforeTheFirstWriteAreEvidence() {
    copyOfCommonPart();
    world.isolate(node);
    node.restart(node.disk);
    node.write(batch -> {});
    assertTrue(node.gossip.awaitsPeers());
    world.isolate();
    world.await("the answers", () -> !node.gossip.awaitsPeers());
    world.isolate(node);
    add(node, 1, 1);
    assertEquals(origin, node.state().current());
    assertNothingIsLost();
  }

  @Test
  void theCleanerOfANodeThatIsCutOffWaitsButNotForEver() {
    node.write(batch -> batch.put("r", "a/b", new byte[1], batch.now() + 1_000_000));
    world.awaitEqual(world.nodes);
    world.isolate(node);
    node.restart(node.disk);
    world.cleaning = true;
    tick(400);
    assertEquals(origin, node.state().current());
    world.await("the value's expiry", () -> !node.state().current().equals(origin));
  }

  @Test
  void anOriginThatAnImportHasExtendedEnds() {
    ForkDisk copy = copyOfCommonPart();
    long version = node.state().version(origin);
    List<Delta> later = new ArrayList<>();
    node.write(
        batch -> {
          batch.put("r", "a/b", new byte[1]);
          later.add(batch.written().orElseThrow());
        });
    world.isolate(node);
    node.restart(copy);
    node.write(
        batch -> assertDoesNotThrow(() -> batch.apply(later, Set.of(), any -> Long.MAX_VALUE)));
    assertEquals(version + 1, node.state().version(origin));
    assertNotEquals(origin, node.state().current());
  }

  /**
   * Mostly the nodes start within 15 s, and clients write as soon as a node lets them. Every tenth
   * time they start up to a minute apart, and clients wait for the last. Values expire meanwhile,
   * which gives the cleaners something to write.
   */
  @Test
  void aHundredRestartsOfTheWholeClusterAddNoOrigin() {
    world.cleaning = true;
    world.nodes.forEach(one -> add(one, 1, 1));
    for (int restart = 0; restart < 100; restart++) {
      node.write(batch -> batch.put("r", "a/b", new byte[1], batch.now() + 1_000_000));
      world.nodes.forEach(Node::stop);
      boolean slow = restart % 10 == 0;
      List<Node> order = new ArrayList<>(world.nodes);
      Collections.shuffle(order, world.random);
      for (Node next : order) {
        next.crash();
        for (int ticks = world.random.nextInt(slow ? 120 : 15); ticks > 0; ticks--) {
          world.tick();
          order.stream()
              .filter(one -> !slow && one.isUp() && one.gossip.writable())
              .forEach(one -> add(one, 1, 1));
        }
      }
      world.await(
          "the start",
          () -> order.stream().allMatch(one -> one.gossip.writable() && !one.gossip.awaitsPeers()));
      world.nodes.forEach(one -> add(one, 1, 1));
    }
    assertNothingIsLost();
    assertEquals(3, node.state().origins().size());
  }

  @Test
  void copiesRestartsLostMessagesAndCrashesLoseNoCount(TestInfo test) {
    Seeds.of(test, Seeds.inTier()).runInParallel(OriginGuardTest::simulate);
  }

  private static void simulate(long seed) {
    ForkWorld world = ForkWorld.guarded(seed, 3);
    Random random = world.random;
    world.cleaning = random.nextBoolean();
    long total = 0;
    for (int step = 0; step < 6; step++) {
      Node node = world.nodes.get(random.nextInt(3));
      Node other = world.nodes.get(random.nextInt(3));
      ForkDisk copy = node.disk.copy();
      // The later writes reach one peer or both.
      world.isolate(other == node ? new Node[0] : new Node[] {other});
      total += count(node, random);
      world.awaitEqual(world.nodes.stream().filter(one -> one == node || one != other).toList());

      world.isolate(node, world.nodes.get(random.nextInt(3)));
      for (int starts = 1 + random.nextInt(3); starts > 0; starts--) {
        world.faulty = true;
        node.restart(copy);
        world.faulty = false;
        world.await("joining", () -> node.gossip.writable());
        total += count(node, random);
      }
      world.faulty = true;
      world.isolate();
      for (int ticks = 0; ticks < 10; ticks++) {
        world.tick();
        world.nodes.forEach(one -> assertEquals(Map.of(), one.gossip.forks(), one.id));
      }
      world.faulty = false;
      // A commit that seemed to fail may be stored, and shows only after the node's next turn.
      world.nodes.forEach(one -> one.write(batch -> {}));
      world.awaitEqual(world.nodes);
      for (Node one : world.nodes) {
        assertEquals(total, one.counter("c"), one.id);
      }
    }
  }

  private static int count(Node node, Random random) {
    int times = random.nextInt(5);
    for (int i = 0; i < times; i++) {
      node.write(batch -> batch.increment("c", 1));
    }
    return times;
  }
}
