package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.crdt.Origin;
import io.parley.gossip.ForkResolver.Request;
import io.parley.gossip.ForkWorld.Node;
import io.parley.local.MemoryStore;
import io.parley.node.DataServices;
import io.parley.node.error.MergeConflictException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forks whose sides have no entries, so that their logs cannot tell them apart. */
@NullMarked
class StartMarkingTest {
  private final ForkWorld world = new ForkWorld(1, 3);
  private final Node forked = world.nodes.get(0);
  private final Node keeper = world.nodes.get(1);
  private final Node third = world.nodes.get(2);
  private final Origin origin = forked.state().current();
  private ForkDisk backup = forked.disk;

  @BeforeEach
  void writeTheCommonPart() {
    add(1, 100);
    world.awaitEqual(world.nodes);
    backup = forked.disk.copy();
  }

  private void add(int times, long by) {
    for (int i = 0; i < times; i++) {
      forked.write(batch -> batch.increment("c", by));
    }
  }

  private void startAlone(ForkDisk disk) {
    world.isolate(forked);
    forked.restart(disk);
  }

  private void resolveTo(long value) {
    world.isolate();
    world.awaitFork(forked);
    world.faulty = true;
    forked.resolve(new Request(origin, keeper.id, false, Map.of()));
    world.faulty = false;
    assertEverywhere(value);
  }

  private void assertEverywhere(long value) {
    world.awaitEqual(world.nodes);
    world.nodes.forEach(node -> assertEquals(value, node.counter("c"), node.id));
  }

  @ParameterizedTest
  @CsvSource({"1, 5", "2, 1", "3, 9", "9, 2"})
  void theForkIsReported(int kept, int givenUp) {
    add(kept, 1);
    world.awaitEqual(world.nodes);
    startAlone(backup);
    add(givenUp, 1000);
    world.isolate();
    world.awaitFork(forked);
    assertTrue(forked.resolver.origins().contains(origin));
  }

  @Test
  void aFirstCommitMayBeLongerThanTheOtherSide() {
    add(1, 1);
    world.awaitEqual(world.nodes);
    startAlone(backup);
    forked.write(
        batch -> {
          batch.put("a", "a/b", new byte[1]);
          batch.put("b", "a/b", new byte[1]);
          batch.increment("c", 1000);
        });
    resolveTo(1101);
  }

  @Test
  void aPeerDoesNotPassTheLongerSideOn() {
    world.isolate(third);
    add(2, 1);
    world.awaitEqual(world.nodes.subList(0, 2));
    world.isolate(keeper);
    forked.restart(backup);
    add(5, 1000);
    // This start's mark names the one before, which the keeper lacks.
    forked.restart(forked.disk);
    add(1, 1);
    world.awaitEqual(List.of(forked, third));
    world.isolate(forked);
    world.awaitFork(keeper);
    assertEquals(102, keeper.counter("c"));
    world.isolate();
    world.awaitFork(forked);
    forked.resolve(new Request(origin, keeper.id, false, Map.of()));
    world.awaitFork(third);
    third.resolve(new Request(origin, keeper.id, true, Map.of()));
    assertEverywhere(5103);
  }

  @Test
  void aStartAddsOneCellToItsFirstCommit() {
    long version = forked.state().version(origin);
    forked.restart(forked.disk);
    assertEquals(version, forked.state().version(origin));
    add(1, 1);
    assertEquals(version + 2, forked.state().version(origin));
    add(2, 1);
    assertEquals(version + 4, forked.state().version(origin));
    assertEverywhere(103);
  }

  @ParameterizedTest
  @CsvSource({"5, 20", "20, 5"})
  void aForkWithAPeerThatTheCopyDoesNotListIsReported(int kept, int givenUp) {
    world.isolate(third);
    add(kept, 1);
    world.awaitEqual(List.of(forked, keeper));
    world.isolate(keeper);
    forked.knowsPeers = false;
    forked.disk = backup;
    forked.crash();
    forked.gossip.register(third.id);
    world.await("joining", forked.gossip::writable);
    add(givenUp, 1000);
    world.awaitEqual(List.of(forked, third));
    world.isolate();
    world.awaitFork(forked);
    assertTrue(forked.resolver.origins().contains(origin));
  }

  @Test
  void honestStartsOfAllKindsAreNeverAFork(TestInfo test) {
    Seeds.of(test, Seeds.inTier()).runInParallel(StartMarkingTest::restartHonestly);
  }

  /**
   * Restarts, crashes, splits and wipes nodes, but restores only copies that then write nothing.
   */
  private static void restartHonestly(long seed) {
    ForkWorld world = ForkWorld.guarded(seed, 3);
    Random random = world.random;
    world.cleaning = random.nextBoolean();
    for (int step = 0; step < 40; step++) {
      Node node = world.nodes.get(random.nextInt(3));
      world.faulty = true;
      switch (random.nextInt(12)) {
        case 0 -> world.isolate(node);
        case 1 -> world.isolate();
        case 2, 3, 4 -> {
          node.knowsPeers = random.nextInt(3) > 0;
          node.restart(node.disk);
        }
        case 5 -> {
          settle(world);
          node.restart(new ForkDisk(new MemoryStore(), Map.of()));
        }
        case 6 -> {
          ForkDisk copy = node.disk.copy();
          writeSome(node, random);
          settle(world);
          node.restart(copy);
          settle(world);
        }
        default -> writeSome(node, random);
      }
      for (int ticks = random.nextInt(3); ticks > 0; ticks--) {
        world.tick();
        world.nodes.forEach(one -> assertEquals(Map.of(), one.gossip.forks(), one.id));
      }
    }
    settle(world);
  }

  private static void writeSome(Node node, Random random) {
    for (int left = random.nextInt(4); left > 0 && node.gossip.writable(); left--) {
      node.survive(
          () ->
              node.write(
                  batch -> {
                    if (random.nextBoolean()) {
                      batch.increment("c", 1);
                    } else {
                      batch.put("r", "a/b", new byte[1]);
                    }
                  }));
    }
  }

  private static void settle(ForkWorld world) {
    world.faulty = false;
    world.isolate();
    // A commit that seemed to fail may be stored, and shows only after the node's next turn.
    world.nodes.forEach(node -> node.write(batch -> {}));
    world.awaitEqual(world.nodes);
  }

  @Test
  void aCounterOfTheForkedOriginIsNotResetDuringTheFork() {
    add(1, 1);
    keeper.write(batch -> batch.increment("other", 1));
    world.awaitEqual(world.nodes);
    startAlone(backup);
    add(3, 1000);
    forked.restart(forked.disk);
    add(1, 1);
    world.isolate();
    world.awaitFork(keeper);
    DataServices data = keeper.data();
    keeper.write(batch -> data.counters().resetting("other").operation().stage(batch));
    String message =
        assertThrows(
                MergeConflictException.class,
                () ->
                    keeper.write(batch -> data.counters().resetting("c").operation().stage(batch)))
            .getMessage();
    assertTrue(message.contains("fork of " + origin), message);
    resolveTo(3102);
  }
}
