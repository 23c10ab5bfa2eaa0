package io.parley.node.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.CheckpointPolicy;
import io.parley.checkpoint.CheckpointPolicy.Field;
import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.Snapshot;
import io.parley.persistence.CheckpointTotals;
import io.parley.persistence.CompletedCheckpoint;
import io.parley.persistence.FrozenStore;
import io.parley.replica.Counters;
import io.parley.replica.HeaderCell;
import io.parley.replica.Limits;
import io.parley.replica.StoreException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the checkpoint work that nodes do automatically. */
class CheckpointSchedulerTest {
  @TempDir private Path folder;
  private CheckpointNodes nodes;

  private CheckpointNodes.Member start(String... names) {
    nodes = new CheckpointNodes(folder, names);
    return nodes.node(names[0]);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private static void policy(CheckpointNodes.Member at, Duration interval, int retain) {
    change(
        at,
        Map.of(
            Field.INTERVAL,
            interval == null ? "" : interval.toString(),
            Field.RETAIN,
            Integer.toString(retain)));
  }

  private static void change(CheckpointNodes.Member at, Map<Field, String> fields) {
    at.commit(at.checkpoints.service().changing(fields));
  }

  private static List<Checkpoint> all(CheckpointNodes.Member at) {
    return at.checkpoints.service().all().stream().map(CheckpointView::checkpoint).toList();
  }

  /** Returns the node that opened each checkpoint, earliest first. */
  private static List<String> openers(CheckpointNodes.Member at) {
    return all(at).stream()
        .sorted(java.util.Comparator.comparingLong(Checkpoint::openedAt))
        .map(c -> c.barrier().origin().node())
        .toList();
  }

  private static byte[] snapshot(CheckpointNodes.Member of) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Snapshot.write(of.writer.state(), of.store, out::writeBytes);
    return out.toByteArray();
  }

  // ---- the policy ----

  @Test
  void fieldsThatAreChangedOnTwoSidesOfASplitAreAllKept() {
    CheckpointNodes.Member n1 = start("n1", "n2");
    n1.away(true);
    change(n1, Map.of(Field.RETAIN, "7"));
    change(nodes.node("n2"), Map.of(Field.TIMEOUT, "PT5M"));
    nodes.pass(Duration.ofSeconds(1));
    change(nodes.node("n2"), Map.of(Field.INTERVAL, "PT1H"));
    n1.away(false);
    for (int i = 0; i < 4; i++) {
      nodes.settle();
    }
    CheckpointPolicy both =
        new CheckpointPolicy(Optional.of(Duration.ofHours(1)), Duration.ofMinutes(5), 7);
    assertEquals(both, n1.checkpoints.service().policy());
    assertEquals(both, nodes.node("n2").checkpoints.service().policy());
  }

  @Test
  void whatAnOlderReleaseStoredIsEachFieldsDefaultUntilThatFieldIsWritten() {
    CheckpointNodes.Member n1 = start("n1");
    register(n1, CheckpointPolicy.REGISTER, "interval=\ntimeout=PT2M\nretain=9\n");
    assertEquals(
        new CheckpointPolicy(Optional.empty(), Duration.ofMinutes(2), 9),
        n1.checkpoints.service().policy());
    change(n1, Map.of(Field.RETAIN, "4"));
    CheckpointPolicy changed = new CheckpointPolicy(Optional.empty(), Duration.ofMinutes(2), 4);
    assertEquals(changed, n1.checkpoints.service().policy());
    register(n1, Field.TIMEOUT.register(), "P9D, as a later release may allow");
    assertEquals(changed, n1.checkpoints.service().policy());
  }

  private static void register(CheckpointNodes.Member at, String name, String value) {
    at.writer
        .submit(batch -> batch.put(name, "text/plain", value.getBytes(UTF_8)), value.length())
        .join();
  }

  // ---- opening and removing ----

  @Test
  void aCheckpointExpectsAllOfAsManyPeersAsThereIsRoomFor() {
    CheckpointNodes.Member n1 = start("n1");
    var filled =
        n1.writer.control(
            gossip -> {
              for (int i = 1; i < Limits.MAX_EXPECTED_NODES; i++) {
                gossip.register("p" + i);
              }
              return gossip.peers().size();
            });
    assertEquals(Limits.MAX_EXPECTED_NODES - 1, filled.join());
    var all = new CheckpointService.OpeningRequest("all", null, Duration.ofMinutes(1), false);
    CheckpointView view = n1.checkpoints.service().open(all).toCompletableFuture().join();
    assertEquals(Limits.MAX_EXPECTED_NODES, view.checkpoint().expected().size());
  }

  @Test
  void theLiveNodeWithTheLeastIdOpensOncePerInterval() {
    CheckpointNodes.Member n1 = start("n1", "n2", "n3");
    policy(nodes.node("n3"), Duration.ofSeconds(10), 5);
    nodes.settle();
    assertEquals(List.of("n1"), openers(n1));
    nodes.pass(Duration.ofMillis(9_990));
    nodes.settle();
    assertEquals(List.of("n1"), openers(n1));
    nodes.pass(Duration.ofMillis(20));
    nodes.settle();
    assertEquals(List.of("n1", "n1"), openers(n1));
    assertTrue(all(n1).stream().allMatch(Checkpoint::complete), "all have submitted");

    n1.away(true);
    nodes.pass(Duration.ofSeconds(10));
    nodes.settle();
    assertEquals(List.of("n1", "n1", "n2"), openers(nodes.node("n3")));
  }

  @Test
  void whereTheNodeWithTheLeastIdIsLiveAndCannotWriteTheNextOneOpensAndRemoves() {
    CheckpointNodes.Member n1 = start("n1", "n2", "n3");
    CheckpointNodes.Member n3 = nodes.node("n3");
    n1.cells.before(
        () -> {
          throw new StoreException("disk full", null);
        });
    policy(n3, Duration.ofSeconds(10), 1);
    nodes.settle();
    assertEquals(List.of(), openers(n3), "it is n1's turn");
    nodes.pass(RankedDelay.STEP);
    nodes.settle();
    assertEquals(List.of("n2"), openers(n3));
    assertTrue(n1.writer.failure().contains("disk full"));
    String first = all(n3).get(0).id();

    nodes.pass(Duration.ofMinutes(2));
    nodes.settle();
    nodes.pass(RankedDelay.STEP);
    nodes.settle();
    nodes.pass(Duration.ofMinutes(2));
    nodes.settle();
    nodes.pass(RankedDelay.STEP);
    nodes.settle();
    assertTrue(openers(n3).stream().allMatch("n2"::equals), openers(n3)::toString);
    assertTrue(all(n3).stream().noneMatch(c -> c.id().equals(first)), "one expired one is kept");

    n1.cells.before(() -> {});
    nodes.pass(Duration.ofSeconds(10));
    for (int i = 0; i < 3; i++) {
      nodes.settle();
    }
    assertEquals("n1", openers(n3).get(openers(n3).size() - 1));
    assertNull(n1.writer.failure());
  }

  @Test
  void anAutomaticCheckpointThatIsRemovedIsNotOpenedAgainBeforeItsTime() {
    CheckpointNodes.Member n1 = start("n1");
    policy(n1, Duration.ofHours(1), 1);
    nodes.settle();
    assertEquals(1, all(n1).size());
    nodes.pass(Duration.ofSeconds(1));
    n1.open("by-hand", false, "n1");
    n1.submit("by-hand", "n1", 1, new byte[] {1});
    nodes.settle();
    assertEquals(2, all(n1).size(), "each kind is retained apart");
    String first = all(n1).get(1).id();
    n1.end(first);
    nodes.settle();
    assertEquals(List.of("by-hand"), all(n1).stream().map(Checkpoint::id).toList());
    nodes.pass(Duration.ofHours(1));
    nodes.settle();
    assertEquals(2, all(n1).size());
  }

  @Test
  void whatIsTooOldIsRemovedEverywhereAndItsStatesAreSwept() {
    CheckpointNodes.Member n1 = start("n1", "n2");
    CheckpointNodes.Member n2 = nodes.node("n2");
    for (int i = 0; i < 4; i++) {
      nodes.pass(Duration.ofSeconds(1));
      n2.open("c" + i, false, "n1");
      n2.submit("c" + i, "n1", i, CheckpointNodes.bytes(i, 70 * Chunk.SIZE));
      nodes.settle();
    }
    policy(n2, null, 2);
    nodes.settle();
    for (CheckpointNodes.Member node : List.of(n1, n2)) {
      node.sweep();
      assertEquals(
          Set.of("c2", "c3"), all(node).stream().map(Checkpoint::id).collect(Collectors.toSet()));
      assertEquals(2 * 70, node.number("select count(*) from parley_chunk"));
      assertEquals(2, node.number("select count(*) from parley_state"));
      assertEquals(List.of("c2", "c3"), completed(node));
      assertEquals(new CheckpointTotals(4, 4, 4L * 70 * Chunk.SIZE), node.checkpoints.totals());
      assertArrayEquals(CheckpointNodes.bytes(2, 70 * Chunk.SIZE), node.read("c2", "n1"));
    }
  }

  private static List<String> completed(CheckpointNodes.Member at) {
    return at.database.checkpoints().all().stream().map(CompletedCheckpoint::id).toList();
  }

  // ---- contributing ----

  /** Replaces large and small values, counters, and the reset that one counter's value needs. */
  private static void changeEverything(CheckpointNodes.Member at, int round) {
    for (int i = 0; i < 24; i++) {
      String name = "n" + i;
      byte[] large = CheckpointNodes.bytes(round * 100 + i, 200_000);
      at.writer.submit(batch -> batch.put(name, "text/plain", large), 1).join();
      at.writer.submit(batch -> batch.increment(name, round), 1).join();
    }
    register(at, "small", "round " + round);
    at.writer.submit(batch -> Counters.reset(batch, "n1"), 1).join();
    at.writer.submit(batch -> batch.increment("n1", 1), 1).join();
  }

  @Test
  void aSnapshotHasTheStateOfItsBeginningWhileEverythingChanges() {
    CheckpointNodes.Member n1 = start("n1");
    changeEverything(n1, 1);
    n1.writer.submit(batch -> batch.append("text/plain", new byte[] {1}), 1).join();
    int[] round = {1};
    byte[][] expected = new byte[1][];
    nodes.together(
        () -> {
          n1.open("c", true, "n1");
          expected[0] = snapshot(n1);
          n1.chunks.after(
              () -> {
                if (round[0] < 4) {
                  changeEverything(n1, ++round[0]);
                }
              });
        });
    assertEquals(4, round[0]);
    assertTrue(n1.verify("c").valid());
    assertArrayEquals(expected[0], n1.read("c", "n1"));
    assertEquals(1, all(n1).get(0).headers().get("n1").logicalTime());
    assertEquals(1, n1.number("select count(*) from parley_state"), "one attempt");
  }

  @Test
  void aFrozenStoreKeepsTheResetOfAPeer() throws IOException {
    CheckpointNodes.Member n1 = start("n1", "n2");
    CheckpointNodes.Member n2 = nodes.node("n2");
    n1.writer.submit(batch -> batch.increment("c", 5), 1).join();
    nodes.settle();
    n1.away(true);
    n2.writer.submit(batch -> Counters.reset(batch, "c"), 1).join();
    n1.writer.submit(batch -> batch.increment("c", 1), 1).join();
    n1.away(false);
    for (int i = 0; i < 4; i++) {
      nodes.pass(Duration.ofSeconds(1));
      nodes.settle();
    }
    assertEquals(1, n1.store.tombstones(n2.writer.state().current(), 0, 99, 9).size());
    byte[] expected = snapshot(n1);
    try (FrozenStore past = n1.store.freeze(n1.writer.state())) {
      n2.writer.submit(batch -> Counters.reset(batch, "c"), 1).join();
      changeEverything(n1, 1);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      Snapshot.write(past.state(), past, out::writeBytes);
      assertArrayEquals(expected, out.toByteArray());
    }
  }

  @Test
  void theRestAfterASlowSnapshotEndsBeforeTheNextDeadline() {
    CheckpointNodes.Member n1 = start("n1");
    register(n1, "a", "b");
    n1.chunks.after(
        () -> {
          n1.chunks.after(() -> {});
          nodes.pass(Duration.ofSeconds(16));
        });
    n1.open("slow", true, "n1");
    n1.open("next", true, "n1");
    assertEquals(Set.of("n1"), n1.checkpoints.service().find("next").checkpoint().missing());
    nodes.pass(Duration.ofSeconds(15));
    nodes.settle();
    assertTrue(n1.checkpoints.service().find("next").checkpoint().complete());
  }

  @Test
  void aSnapshotDoesNotWaitForTheEndOfALongSweep() {
    CheckpointNodes.Member n1 = start("n1");
    n1.open("large", false, "n1");
    n1.submit("large", "n1", 1, CheckpointNodes.bytes(1, 300 * Chunk.SIZE));
    String chunks = "select count(*) from parley_chunk";
    boolean[] opened = {false};
    long[] left = {0};
    n1.chunks.after(
        () -> {
          if (!opened[0] && n1.number(chunks) < 300) {
            opened[0] = true;
            n1.open("c", true, "n1");
          }
        });
    n1.cells.after(
        () -> {
          if (left[0] == 0 && n1.number("select count(*) from parley_state") == 2) {
            left[0] = n1.number(chunks);
          }
        });
    n1.end("large");
    assertTrue(opened[0]);
    assertTrue(all(n1).get(0).complete());
    assertTrue(left[0] > 100, "chunks left when it was submitted: " + left[0]);
    assertEquals(1, n1.number(chunks), "in the end");
  }

  @Test
  void aNodeBehindItsLastCompleteCheckpointSubmitsNothing() {
    CheckpointNodes.Member n1 = start("n1");
    nodes.together(
        () -> {
          n1.open("ahead", true, "n1");
          n1.submit("ahead", "n1", 1, new byte[] {1});
        });
    nodes.pass(Duration.ofSeconds(1));
    n1.open("c", true, "n1");
    nodes.settle();
    assertEquals(Set.of("n1"), n1.checkpoints.service().find("c").checkpoint().missing());
    n1.sweep();
    assertEquals(1, n1.number("select count(*) from parley_state"));

    n1.writer.submit(batch -> batch.append("text/plain", new byte[] {1}), 1).join();
    byte[] expected = snapshot(n1);
    nodes.settle();
    assertArrayEquals(expected, n1.read("c", "n1"));
  }

  @Test
  void aNodeThatStartsAgainSubmitsToWhatIsStillOpen() {
    CheckpointNodes.Member n1 = start("n1", "n2");
    nodes.node("n2").away(true);
    n1.open("c", true, "n1", "n2");
    nodes.restart("n2");
    nodes.restart("n1");
    // The node waits this long before retrying a peer that did not know it yet.
    for (int i = 0; i < 4; i++) {
      nodes.settle();
    }
    var one = nodes.node("n1").checkpoints.service().find("c");
    assertEquals(Checkpoint.Status.COMPLETE, one.status());
    assertEquals(
        one.combinedRoot(), nodes.node("n2").checkpoints.service().find("c").combinedRoot());
    assertEquals(List.of(), nodes.node("n2").verify("c").mismatches());
  }

  /** The peers' data arrives in pages: first the opening, later this node's own submission. */
  @Test
  void aNodeWithoutItsDatabaseSubmitsNothingAgain() throws IOException {
    CheckpointNodes.Member n1 = start("n1", "n2");
    nodes.node("n2").away(true);
    n1.open("c", true, "n1", "n2");
    for (int i = 0; i < 8; i++) {
      nodes.pass(Duration.ofSeconds(1));
      byte[] entry = CheckpointNodes.bytes(i, 200_000);
      n1.writer.submit(batch -> batch.append("text/plain", entry), entry.length).join();
    }
    nodes.node("n2").away(false);
    for (int i = 0; i < 4; i++) {
      nodes.settle();
    }
    CheckpointView before = n1.checkpoints.service().find("c");
    assertEquals(Checkpoint.Status.COMPLETE, before.status());
    CheckpointNodes.Member n2 = nodes.wipe("n2");
    n2.cells.after(
        () -> {
          if (n2.number("select count(*) from parley_entry") > 0) {
            n2.cut();
          }
        });
    nodes.settle();
    assertTrue(n2.writer.status().writable());
    Checkpoint seen = n2.checkpoints.service().find("c").checkpoint();
    assertEquals(Set.of("n2"), seen.missing(), "it does not know yet that it was in");
    n2.cells.after(() -> {});
    n2.away(false);
    for (int i = 0; i < 10; i++) {
      nodes.pass(Duration.ofSeconds(1));
      nodes.settle();
    }
    for (CheckpointNodes.Member node : List.of(n1, n2)) {
      CheckpointView after = node.checkpoints.service().find("c");
      assertEquals(Checkpoint.Status.COMPLETE, after.status(), "at " + node.name);
      assertEquals(before.combinedRoot(), after.combinedRoot());
    }
  }

  // ---- reporting complete checkpoints ----

  @Test
  void whatIsToldOfCompleteOnesFollowsTheCells() {
    CheckpointNodes.Member n1 = start("n1");
    for (String id : List.of("conflicted", "removed", "kept", "last")) {
      nodes.pass(Duration.ofSeconds(1));
      n1.open(id, false, "n1");
      assertTrue(!completed(n1).contains(id));
      n1.submit(id, "n1", 7, new byte[10]);
    }
    assertEquals(List.of("conflicted", "removed", "kept", "last"), completed(n1));
    CheckpointTotals totals = new CheckpointTotals(4, 4, 40);
    assertEquals(totals, n1.checkpoints.totals());

    nodes.restart("n1");
    CheckpointNodes.Member again = nodes.node("n1");
    assertTrue(again.verify("conflicted").valid());
    Checkpoint before = again.checkpoints.service().find("conflicted").checkpoint();
    HeaderCell header = before.headers().get("n1");
    again
        .writer
        .submit(batch -> batch.submit(before.barrier(), "n1", 8, header.size(), header.root()), 400)
        .join();
    assertEquals(
        Checkpoint.Status.CONFLICTED, again.checkpoints.service().find("conflicted").status());
    assertEquals(List.of("removed", "kept", "last"), completed(again));
    again.end("removed");
    assertEquals(List.of("kept", "last"), completed(again));
    long opened = again.checkpoints.service().find("kept").checkpoint().openedAt();
    again.writer.submit(batch -> batch.remove(null, opened), 400).join();
    assertEquals(List.of("last"), completed(again));
    assertEquals(totals, again.checkpoints.totals());

    nodes.restart("n1");
    assertEquals(List.of("last"), completed(nodes.node("n1")));
    assertEquals(totals, nodes.node("n1").checkpoints.totals());
  }

  @Test
  void aSeriesKeepsWhatItsOwnPolicySays() {
    CheckpointNodes.Member n1 = start("n1", "n2");
    CheckpointService service = n1.checkpoints.service();
    policy(n1, null, 1);
    n1.commit(service.changing("shop", Map.of(Field.RETAIN, "2")));
    for (int i = 1; i <= 3; i++) {
      for (String series : List.of("shop", "mailer")) {
        String id = series + i;
        n1.commit(
            service.opening(
                new CheckpointService.OpeningRequest(id, List.of("till"), null, null, series)));
        n1.submit(id, "till", i, Optional.empty(), new ByteArrayInputStream(new byte[] {(byte) i}));
      }
    }
    nodes.settle();
    assertEquals(
        List.of("mailer3", "shop3", "shop2"),
        all(nodes.node("n2")).stream().map(Checkpoint::id).toList());
    assertEquals(Optional.empty(), service.latest());
    assertEquals("shop3", service.latest("shop").orElseThrow().checkpoint().id());
    assertEquals(Optional.of("shop2"), n1.checkpoints.states().increment("shop3", "till").since());
    assertTrue(n1.checkpoints.verify("shop2").toCompletableFuture().join().valid());

    List<Checkpoint> dropped = new ArrayList<>();
    n1.commit(service.changing(null, Map.of(Field.RETAIN, "1"), dropped::addAll));
    n1.commit(service.changing("shop", Map.of(Field.RETAIN, "2"), dropped::addAll));
    assertEquals(List.of(), dropped, "the cluster's limit does not reach a series with its own");
    n1.commit(service.changing("shop", Map.of(Field.RETAIN, ""), dropped::addAll));
    assertEquals(List.of("shop2"), dropped.stream().map(Checkpoint::id).toList());
    assertEquals(1, service.retain("shop"));
    nodes.settle();
    assertEquals(List.of("mailer3", "shop3"), all(n1).stream().map(Checkpoint::id).toList());
  }
}
