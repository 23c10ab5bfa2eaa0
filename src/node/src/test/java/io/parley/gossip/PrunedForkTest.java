package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.ForkWorld.Node;
import io.parley.replica.Absence;
import io.parley.replica.ArchiveCell;
import io.parley.replica.Counters;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureLockCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.MaxCell;
import io.parley.replica.NewEntry;
import io.parley.replica.RegisterCell;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.WriteBatch;
import io.parley.retention.Erasures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forks whose sides have erased, cut, reset or purged something. */
@NullMarked
class PrunedForkTest {
  private final ForkWorld world = new ForkWorld(1, 3);
  private final Node forked = world.nodes.get(0);
  private final Node keeper = world.nodes.get(1);
  private final Node third = world.nodes.get(2);
  private final Origin origin = forked.gossip.state().current();
  private ForkDisk backup = forked.disk;

  private void common(Consumer<WriteBatch> writes) {
    world.cleaning = true;
    forked.write(writes);
    settle();
    backup = forked.disk.copy();
  }

  /** Writes the side that is kept, and then starts the backup alone. */
  private void kept(Consumer<WriteBatch> writes) {
    forked.write(writes);
    settle();
    restore();
  }

  private void restore() {
    world.isolate(forked);
    forked.restart(backup);
  }

  /** Long enough for tombstones to be purged. */
  private void settle() {
    for (int i = 0; i < 60; i++) {
      world.tick();
    }
    world.awaitEqual(world.nodes);
  }

  private void resolve() {
    world.isolate();
    world.awaitFork(forked);
    world.faulty = true;
    forked.resolve(new ForkResolver.Request(origin, keeper.id, false, Map.of()));
    world.faulty = false;
    settle();
  }

  private static Entry append(WriteBatch batch, String stream, String key) {
    return batch.append(
        new NewEntry(stream, "a/b", new byte[1], new EntryAttributes(key, null, null)));
  }

  private static void expired(WriteBatch batch, int count) {
    for (int i = 1; i < count; i++) {
      append(batch, "short", "old");
    }
    Entry last = append(batch, "short", "old");
    batch.write(stamp -> new ExpiryCell(stamp, "short", EntryRef.of(last), null));
  }

  private static void erase(Node node, WriteBatch batch, String key) {
    Erasures.key(batch, node.disk.store, key, null, "asked", null);
  }

  private static void put(WriteBatch batch, String name) {
    batch.put(name, "a/b", new byte[1]);
  }

  private void assertBodies(String... keys) {
    for (Node node : world.nodes) {
      assertEquals(
          List.of(keys),
          node.entries().stream()
              .filter(Entry::hasBody)
              .map(entry -> entry.attributes().key())
              .sorted()
              .toList(),
          node.id);
      assertEquals(VersionVector.EMPTY, node.gossip.state().unverified());
      assertTrue(
          node.entries().stream()
              .map(Entry::absence)
              .noneMatch(why -> why != null && why.cause() == Absence.Cause.LOST));
    }
  }

  private void assertRegisters(String... names) {
    world.nodes.forEach(
        node -> assertEquals(List.of(names), node.disk.store.names(RegisterCell.KIND), node.id));
  }

  @ParameterizedTest
  @CsvSource({
    "512, 0, 0",
    "300, 0, 0",
    "10, 600, 0",
    "300, 600, 0",
    "10, 520, 600",
    "10, 600, 300",
    "10, 300, 600",
    "300, 300, 300"
  })
  void theCutsMayLieOnEitherSideOfTheForkPoint(int before, int onKept, int onGivenUp) {
    common(
        batch -> {
          batch.increment("c", 100);
          expired(batch, before);
        });
    kept(
        batch -> {
          if (onKept > 0) {
            expired(batch, onKept);
          }
          append(batch, "s", "kept");
          batch.increment("c", 20);
        });
    forked.write(
        batch -> {
          if (onGivenUp > 0) {
            expired(batch, onGivenUp);
          }
          append(batch, "s", "moved");
          batch.increment("c", 3);
        });
    world.await(
        "the cut", () -> forked.disk.firstToCheck(origin) == (before + onGivenUp) / 256 * 256L);
    world.tick();
    assertEquals((before + onKept) / 256 * 256L, keeper.disk.firstToCheck(origin));
    resolve();
    assertBodies("kept", "moved");
    assertEquals(123, forked.counter("c"));
  }

  /** Writes the side that is given up first, so that all of the kept side is later. */
  private void keptLater(Consumer<WriteBatch> givenUp, Runnable kept) {
    ForkDisk original = forked.disk;
    restore();
    forked.write(givenUp);
    forked.restart(original);
    world.isolate();
    settle();
    kept.run();
    settle();
    restore();
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 40", "300, 1", "300, 40"})
  void aShorterSideDoesNotExpireWithALaterCut(int before, int streams) {
    common(batch -> expired(batch, before));
    keptLater(
        batch -> append(batch, "short", "moved"),
        () ->
            forked.write(
                batch -> {
                  for (int i = 1; i < streams; i++) {
                    Entry other = append(batch, "s" + i, "old");
                    batch.write(
                        stamp -> new ExpiryCell(stamp, other.stream(), EntryRef.of(other), null));
                  }
                  expired(batch, 600);
                  append(batch, "s", "kept");
                }));
    resolve();
    assertBodies("kept", "moved");
  }

  @Test
  void aShorterSideAtThePeersDoesNotExpireWithTheRestoredNodesCut() {
    common(batch -> append(batch, "short", "old"));
    kept(batch -> append(batch, "short", "kept"));
    forked.write(
        batch -> {
          expired(batch, 600);
          append(batch, "s", "moved");
        });
    world.await("the cut", () -> forked.disk.firstToCheck(origin) == 512);
    resolve();
    assertBodies("kept", "moved", "old");
  }

  @Test
  void aShorterSideDoesNotExpireByAnotherNodesRecord() {
    common(batch -> append(batch, "s", "common"));
    keptLater(
        batch -> append(batch, "short", "moved"),
        () -> {
          for (int i = 0; i < 5; i++) {
            forked.write(batch -> append(batch, "short", "old"));
          }
          settle();
          Entry last = keeper.disk.log(origin).get(5);
          keeper.write(
              batch ->
                  batch.write(
                      stamp ->
                          new ExpiryCell(
                              stamp, "short", EntryRef.of(last), null, last.timestamp())));
        });
    world.isolate();
    for (int i = 0; i < 60; i++) {
      world.tick();
    }
    resolve();
    assertBodies("common", "moved");
  }

  @Test
  void aNodeThatIsOnlyBehindFollowsTheCut() {
    common(batch -> append(batch, "short", "old"));
    restore();
    forked.write(batch -> append(batch, "short", "old"));
    world.isolate();
    settle();
    world.isolate(third);
    forked.restart(forked.disk);
    forked.write(
        batch -> {
          expired(batch, 600);
          append(batch, "s", "kept");
        });
    world.await("the cut", () -> keeper.disk.firstToCheck(origin) == 512);
    world.isolate();
    world.faulty = true;
    world.awaitEqual(world.nodes);
    world.faulty = false;
    settle();
    assertBodies("kept");
  }

  @Test
  void anExpiryOfTheKeptSideSparesTheOtherSidesEntries() {
    common(batch -> append(batch, "short", "old"));
    forked.write(
        batch -> {
          append(batch, "short", "old");
          append(batch, "short", "old");
        });
    settle();
    keeper.write(batch -> limit(batch, 1));
    settle();
    keeper.write(batch -> limit(batch, 0));
    restore();
    forked.write(batch -> append(batch, "short", "moved"));
    resolve();
    assertBodies("moved", "old");
  }

  @Test
  void anExpiryOfTheGivenUpSideCoversOnlyTheCommonEntries() {
    common(batch -> append(batch, "short", "old"));
    kept(batch -> append(batch, "short", "kept"));
    forked.write(batch -> expired(batch, 5));
    world.tick();
    resolve();
    assertBodies("kept");
  }

  @Test
  void erasuresAndLocksMoveWithoutCoveringLaterEntries() {
    common(batch -> append(batch, "s", "ann"));
    kept(batch -> append(batch, "s", "ann"));
    forked.write(
        batch -> {
          append(batch, "s", "ann");
          erase(forked, batch, "ann");
          append(batch, "s", "ann");
          batch.write(stamp -> new ErasureLockCell(stamp, "audit"));
          Erasures.entry(batch, append(batch, "s", "bob"), "asked", null);
        });
    world.tick();
    keeper.write(batch -> append(batch, "s", "ann"));
    resolve();
    assertBodies("ann", "ann");
    assertEquals(List.of("audit"), keeper.disk.store.names(ErasureLockCell.KIND));
  }

  @Test
  void anErasureThatTheResolutionHasNotSeenReachesTheCopies() {
    common(batch -> append(batch, "s", "common"));
    kept(batch -> append(batch, "s", "kept"));
    forked.write(
        batch -> {
          append(batch, "s", "ann");
          append(batch, "s", "moved");
        });
    world.isolate(third);
    third.write(batch -> erase(third, batch, "ann"));
    world.awaitFork(forked);
    assertEquals(
        2, forked.resolve(new ForkResolver.Request(origin, keeper.id, false, Map.of())).entries());
    world.isolate();
    settle();
    assertBodies("common", "kept", "moved");
  }

  @Test
  void whatTheKeptSideDeletedAndPurgedStaysDeleted() {
    common(
        batch -> {
          put(batch, "early");
          append(batch, "s", "common");
          put(batch, "late");
          MaxCell.raise(batch, "m", 5);
          batch.increment("idle", 7);
          batch.increment("c", 100);
        });
    kept(
        batch -> {
          batch.delete("early");
          batch.delete("late");
          MaxCell.reset(batch, "m");
          Counters.reset(batch, "idle");
          Counters.reset(batch, "c");
          append(batch, "s", "kept");
        });
    assertEquals(List.of(), keeper.disk.store.tombstones(origin, 0, 99, 9));
    forked.write(
        batch -> {
          put(batch, "new");
          batch.increment("c", 3);
          append(batch, "s", "moved");
        });
    resolve();
    assertRegisters("new");
    assertEquals(List.of(), forked.disk.store.all(MaxCell.KIND));
    assertEquals(List.of(0L, 3L), List.of(forked.counter("idle"), forked.counter("c")));
  }

  @Test
  void whatTheGivenUpSideDeletedAndPurgedStaysDeleted() {
    keeper.write(
        batch -> {
          put(batch, "gone");
          put(batch, "stays");
          batch.increment("c", 5);
          MaxCell.raise(batch, "m", 5);
        });
    common(batch -> append(batch, "s", "common"));
    kept(
        batch -> {
          put(batch, "kept");
          append(batch, "s", "kept");
        });
    forked.write(
        batch -> {
          append(batch, "s", "moved");
          batch.delete("gone");
          Counters.reset(batch, "c");
          MaxCell.reset(batch, "m");
        });
    // As a node does whose peers were removed.
    forked.write(
        batch -> forked.disk.store.tombstones(origin, 0, 99, 9).forEach(batch.pruner()::purge));
    resolve();
    assertRegisters("kept", "stays");
    assertEquals(0, keeper.counter("c"));
    assertEquals(List.of(), keeper.disk.store.all(MaxCell.KIND));
  }

  @ParameterizedTest
  @CsvSource({
    "+20, reset, 20",
    "+20, +3 reset, 20",
    "+20, +3 reset +4, 24",
    "none, +3 reset, 0",
    "none, reset +4, 4",
    "reset +20, +3, 23",
    "+1 reset +20, +3, 23",
    "reset +20, reset +3, 23",
    "reset, reset, 0"
  })
  void aResetRemovesWhatItsSideHadSeen(String onKept, String onGivenUp, long value) {
    keeper.write(batch -> batch.increment("c", 1000));
    common(
        batch -> {
          append(batch, "s", "common");
          batch.increment("c", 100);
        });
    kept(batch -> count(batch, onKept));
    forked.write(batch -> count(batch, onGivenUp));
    resolve();
    world.nodes.forEach(node -> assertEquals(value, node.counter("c"), node.id));
  }

  private static void count(WriteBatch batch, String operations) {
    append(batch, "s", "side");
    for (String one : operations.split(" ", -1)) {
      if (one.equals("reset")) {
        Counters.reset(batch, "c");
      } else if (!one.equals("none")) {
        batch.increment("c", Long.parseLong(one));
      }
    }
  }

  private static void limit(WriteBatch batch, int entries) {
    batch.write(
        stamp ->
            new RetentionCell(
                stamp, "short", RetentionLimits.NONE, new RetentionLimits(0, entries, 0)));
  }

  @Test
  void aResetOfAnotherOriginSparesTheForkedShare() {
    common(batch -> count(batch, "+100"));
    kept(batch -> count(batch, "+10 +10"));
    keeper.write(batch -> Counters.reset(batch, "c"));
    forked.write(batch -> count(batch, "+3"));
    resolve();
    assertEquals(3, keeper.counter("c"));
  }

  @Test
  void nothingIsStableOrForcedDuringAForkOfValues() {
    common(batch -> put(batch, "common"));
    kept(batch -> put(batch, "kept"));
    forked.write(batch -> put(batch, "moved"));
    world.isolate();
    world.awaitFork(forked);
    assertEquals(VersionVector.EMPTY, forked.gossip.retention().stable());
    assertFalse(forked.gossip.retention().isCaughtUp());
    resolve();
    assertTrue(forked.gossip.retention().isCaughtUp());
  }

  @Test
  void aNodeThatStartsAloneAppliesHardLimitsAfterAnHour() {
    common(
        batch -> {
          limit(batch, 1);
          append(batch, "short", "old");
        });
    restore();
    forked.write(batch -> append(batch, "short", "new"));
    world.skip(Duration.ofMinutes(59));
    for (int i = 0; i < 10; i++) {
      world.tick();
    }
    assertTrue(forked.entries().get(0).hasBody());
    world.skip(Duration.ofMinutes(1));
    world.await("the hard limit", () -> !forked.entries().get(0).hasBody());
  }

  @Test
  void aSideWithArchivedEntriesIsNotGivenUp() {
    common(batch -> append(batch, "s", "common"));
    kept(batch -> append(batch, "s", "kept"));
    forked.write(batch -> archived(batch, "archived"));
    String message = assertThrows(ForkRefusedException.class, this::resolve).getMessage();
    assertTrue(message.contains("has archived entries"), message);
  }

  @Test
  void archivedEntriesBeforeTheForkOrOnTheKeptSideAllowItsResolution() {
    common(batch -> archived(batch, "common"));
    kept(batch -> archived(batch, "kept"));
    forked.write(batch -> append(batch, "s", "moved"));
    resolve();
    assertBodies("common", "kept", "moved");
  }

  private static void archived(WriteBatch batch, String key) {
    Entry entry = append(batch, "s", key);
    batch.write(
        stamp ->
            new ArchiveCell(
                stamp,
                "s",
                EntryRef.of(entry),
                entry.timestamp(),
                entry.version(),
                entry.timestamp(),
                1,
                1));
  }
}
