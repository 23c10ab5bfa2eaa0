package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter.Share;
import io.parley.gossip.ForkResolver.Request;
import io.parley.gossip.ForkWorld.Node;
import io.parley.replica.Cell;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.ForkedWrite;
import io.parley.replica.ForkedWrite.Action;
import io.parley.replica.Identity;
import io.parley.replica.MaxCell;
import io.parley.replica.NewEntry;
import io.parley.replica.RegisterCell;
import io.parley.replica.Replicas;
import io.parley.replica.Stamp;
import io.parley.replica.UserCell;
import io.parley.replica.WriteBatch;
import io.parley.retention.internal.Originals;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a resolution lists, and when it is refused. */
class ForkResolverTest {
  private final ForkWorld world = new ForkWorld(1, 3);
  private final Node forked = world.nodes.get(0);
  private final Node keeper = world.nodes.get(1);
  private final Node third = world.nodes.get(2);
  private final Origin origin = forked.gossip.state().current();
  private ForkDisk backup;

  @BeforeEach
  void writeTheCommonPart() {
    keeper.write(batch -> put(batch, "r", 1));
    forked.write(batch -> appendAndCount(batch, 100));
    world.awaitEqual(world.nodes);
    backup = forked.disk.copy();
  }

  private void fork(Consumer<WriteBatch> kept, Consumer<WriteBatch> givenUp) {
    forked.write(kept);
    world.awaitEqual(world.nodes);
    world.isolate(forked);
    forked.restart(backup);
    forked.write(givenUp);
    world.isolate();
    world.nodes.forEach(world::awaitFork);
  }

  private void fork() {
    fork(batch -> appendAndCount(batch, 20), batch -> appendAndCount(batch, 3));
  }

  private static void appendAndCount(WriteBatch batch, int by) {
    batch.append("a/b", new byte[] {1});
    batch.increment("c", by);
  }

  private static void put(WriteBatch batch, String name, int value) {
    batch.put(name, "a/b", new byte[] {(byte) value});
  }

  private List<ForkedWrite> listed() {
    return forked.compare(origin).writes(0, 100, Long.MAX_VALUE).items();
  }

  private void assertEverywhere(int entries, long counter, int register) {
    world.awaitEqual(world.nodes);
    for (Node node : world.nodes) {
      assertEquals(entries, node.entries().size());
      assertEquals(counter, node.counter("c"));
      assertEquals(register, node.disk.store.only(RegisterCell.KIND, "r").orElseThrow().value()[0]);
    }
  }

  private static void assertRefused(String part, Node node, Request request) {
    String message =
        assertThrows(ForkRefusedException.class, () -> node.resolve(request)).getMessage();
    assertTrue(message.contains(part), message);
  }

  @Test
  void theListSaysWhatHappensToEachWrite() {
    fork(
        batch -> {
          appendAndCount(batch, 20);
          MaxCell.raise(batch, "m", 9);
        },
        batch -> {
          appendAndCount(batch, 3);
          MaxCell.raise(batch, "m", 5);
          batch.open("cp", new TreeSet<>(Set.of("n0")), Duration.ofMinutes(1), false);
          batch.write(stamp -> new UserCell(stamp, "u", "hash", List.of()));
        });
    List<ForkedWrite> writes = listed();
    assertEquals(
        List.of(Action.REWRITE, Action.REWRITE, Action.SUPERSEDED, Action.DROP, Action.REWRITE),
        writes.stream().map(ForkedWrite::action).toList());
    assertEquals(new Share(3, 0), writes.get(1).amount());

    ForkResolution done = forked.resolve(Request.of(origin));
    assertEquals(List.of(1L, 2L), List.of(done.entries(), done.cells()));
    assertEverywhere(3, 123, 1);
    assertTrue(keeper.disk.store.only(UserCell.KIND, "u").isPresent());
    assertTrue(
        keeper.entries().stream()
            .map(entry -> entry.attributes().copyOf())
            .anyMatch(note -> note != null && note.startsWith(origin + "/1")));
  }

  @Test
  void entriesWithoutAnIdThatAreCopiedASecondTimeAreCounted() {
    Stamp earlier = new Stamp(new Origin(forked.id, 7), 1, Replicas.NOW);
    byte[] salt = forked.entries().get(0).salt();
    Entry sale = new NewEntry("a/b", new byte[] {7}).at(earlier, 0, salt);
    var id = new EntryAttributes(null, Identity.of("x"), null);
    Entry withId = new NewEntry("s", "a/b", new byte[1], id).at(earlier, 0, salt);
    fork(
        batch -> appendAndCount(batch, 20),
        batch -> {
          // The copies of an earlier resolution lie in several blocks.
          for (int i = 0; i < 600; i++) {
            batch.append(NewEntry.copyOf(sale, true));
          }
          batch.append(NewEntry.copyOf(withId, true));
          batch.append("a/b", new byte[] {2});
        });
    assertEquals(Originals.subject(sale), Originals.subject(firstWithPayloadOf(sale)));
    assertEquals(600, forked.compare(origin).secondCopies());

    assertEquals(602, forked.resolve(Request.of(origin)).entries());
    assertNotEquals(Originals.subject(sale), Originals.subject(firstWithPayloadOf(sale)));
    forked.crash();
    assertEquals(600, forked.resolver.secondCopies(origin));
  }

  private Entry firstWithPayloadOf(Entry sale) {
    return forked.entries().stream()
        .filter(one -> one.payload()[0] == sale.payload()[0])
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aFirstCopyIsNotCountedAsASecond() {
    fork();
    assertEquals(0, forked.compare(origin).secondCopies());
    forked.resolve(Request.of(origin));
    assertEquals(0, forked.resolver.secondCopies(origin));
  }

  @Test
  void aForkWithoutEntriesIsResolved() {
    fork(
        batch -> {
          batch.increment("c", 20);
          put(batch, "r", 2);
        },
        batch -> {
          batch.increment("c", 3);
          put(batch, "r", 3);
        });
    forked.resolve(Request.of(origin));
    assertEverywhere(1, 123, 3);
  }

  @Test
  void thePeersTakeNothingOfALongerSide() {
    fork(
        batch -> batch.increment("c", 20),
        batch -> {
          batch.increment("c", 3);
          batch.append("a/b", new byte[] {2});
          batch.increment("taken", 7);
        });
    assertEquals(0, keeper.counter("taken"));
    forked.resolve(Request.of(origin));
    assertEverywhere(2, 123, 1);
    assertEquals(7, keeper.counter("taken"));
  }

  @Test
  void aRegisterThatTheOtherSideWroteLaterIsSuperseded() {
    ForkDisk original = forked.disk;
    world.isolate(forked);
    forked.restart(backup);
    forked.write(
        batch -> {
          appendAndCount(batch, 3);
          put(batch, "r", 2);
        });
    forked.restart(original);
    world.isolate();
    fork(
        batch -> {
          appendAndCount(batch, 20);
          put(batch, "r", 3);
        },
        batch -> {});
    assertEquals(Action.SUPERSEDED, listed().get(2).action());
    forked.resolve(Request.of(origin));
    assertEverywhere(3, 123, 3);
  }

  @Test
  void withoutABaselineTheCallerStatesTheAmount() {
    fork();
    forked.disk.records.clear();
    assertEquals(Action.NEEDS_AMOUNT, listed().get(1).action());
    assertRefused("[c]", forked, Request.of(origin));
    for (var wrong : List.of(Map.of("c", new Share(104, 0)), Map.of("other", Share.ZERO))) {
      assertThrows(
          InvalidInputException.class,
          () -> forked.resolve(new Request(origin, null, false, wrong)));
    }
    forked.resolve(new Request(origin, null, false, Map.of("c", new Share(3, 0))));
    assertEverywhere(3, 123, 1);
  }

  @Test
  void aNodeWhoseSideNobodyWroteAgainRefuses() {
    assertRefused("want one of this node's forks", forked, Request.of(origin));
    fork();
    assertRefused("resolve the fork at n0 first", keeper, Request.of(origin));
    assertRefused("peer: got n2", keeper, new Request(origin, "n2", false, Map.of()));
  }

  @Test
  void aSideIsGivenUpOnceAndThenByItsOtherHolders() {
    world.isolate(third);
    forked.write(batch -> appendAndCount(batch, 20));
    world.awaitEqual(List.of(forked, keeper));
    world.isolate(keeper);
    forked.restart(backup);
    forked.write(batch -> appendAndCount(batch, 3));
    world.awaitEqual(List.of(forked, third));
    world.isolate();
    world.awaitFork(forked);
    assertRefused("name as \"peer\"", forked, Request.of(origin));

    ForkResolution done = forked.resolve(new Request(origin, "n1", false, Map.of()));
    world.nodes.forEach(world::awaitFork);
    assertEquals(done, forked.resolve(Request.of(origin)));
    assertRefused("already given up", forked, new Request(origin, "n2", false, Map.of()));
    assertRefused("finds no copies", keeper, Request.of(origin));
    third.resolve(Request.of(origin));
    assertEverywhere(3, 123, 1);
  }

  @Test
  void aBackupOfTheForkedSideIsNotWrittenAgain() {
    fork();
    ForkDisk unresolved = forked.disk.copy();
    forked.resolve(Request.of(origin));
    world.awaitEqual(world.nodes);
    forked.restart(unresolved);
    world.awaitFork(forked);
    assertRefused("already written", forked, Request.of(origin));
    forked.resolve(new Request(origin, "n1", true, Map.of()));
    assertEverywhere(3, 123, 1);
  }

  @Test
  void discardingAForgeryBringsBackWhatItReplaced() {
    Origin victim = third.gossip.state().current();
    world.isolate(forked);
    third.write(batch -> appendAndCount(batch, 20));
    Cell forged =
        new RegisterCell(
            new Stamp(victim, 1, forked.gossip.time() + 1000), "r", "a/b", new byte[] {9});
    forked.write(
        batch ->
            assertDoesNotThrow(
                () ->
                    batch.apply(
                        List.of(new Delta(victim, 0, 1, List.of(forged), null)),
                        Set.of(),
                        any -> 1)));
    world.isolate();
    world.awaitFork(forked);
    assertThrows(InvalidInputException.class, () -> new Request(victim, null, true, Map.of()));
    forked.resolve(new Request(victim, "n2", true, Map.of()));
    assertEverywhere(2, 120, 1);
  }

  @Test
  void baselinesAreLimitedAndEndWhenAllPeersAgree() {
    int always = forked.disk.records.size();
    world.isolate(forked);
    for (int i = 0; i < 20; i++) {
      forked.restart(forked.disk);
      forked.write(batch -> batch.increment("c", 1));
    }
    assertEquals(always + 8, forked.disk.records.size());
    world.isolate();
    world.awaitEqual(world.nodes);
    forked.restart(forked.disk);
    forked.write(batch -> batch.increment("c", 1));
    assertEquals(always, forked.disk.records.size());
  }

  @Test
  void aUserWhomThePeersImportedIsCommonToBothSides() {
    world.isolate(forked);
    forked.write(batch -> batch.write(stamp -> new UserCell(stamp, "u", "hash", List.of())));
    keeper.write(batch -> Replicas.applyRedacted(batch, forked.disk.store, forked.gossip.state()));
    world.awaitEqual(world.nodes);
    world.isolate();
    backup = forked.disk.copy();
    fork();
    assertEquals(2, listed().size());
  }
}
