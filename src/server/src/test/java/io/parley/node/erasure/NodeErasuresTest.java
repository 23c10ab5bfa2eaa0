package io.parley.node.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.api.group.GroupRequest;
import io.parley.api.group.GroupWrites;
import io.parley.api.http.JsonFields;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.VersionVector;
import io.parley.gossip.NodeReport;
import io.parley.group.Group;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.merkle.Hash;
import io.parley.node.DataServices;
import io.parley.node.checkpoint.CheckpointNodes;
import io.parley.node.config.Settings;
import io.parley.node.group.PartitionStates;
import io.parley.node.writer.Operation;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.wipe.StoredMarks;
import io.parley.persistence.wipe.Wipe;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.NewEntry;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.Replicas;
import io.parley.replica.StateRef;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Erasures on two nodes with databases, and a group with state whose member uses the second. */
class NodeErasuresTest {
  private CheckpointNodes nodes;
  private Node one;
  private Node two;
  private EntryRef ann;
  private EntryRef bob;
  private long now = Replicas.NOW;

  private final class Node {
    final CheckpointNodes.Member member;
    final DataServices data;
    final PartitionStates states;
    final Wipe wipe;
    final NodeErasures erasures;
    boolean bodiesAreBack;

    Node(String name) {
      member = nodes.node(name);
      var store = member.store;
      Settings settings = Settings.read(key -> Optional.empty(), name);
      data =
          DataServices.of(
              settings, member.writer, store, store.index(), store.answers(), () -> now);
      var storage = member.checkpoints.storage();
      states =
          new PartitionStates(
              settings,
              data.limits().bytes(),
              data.groups(),
              data.batches(),
              member.writer::state,
              storage,
              () -> now);
      var transactions = new LocalTransactions(member.database.factory());
      wipe = new Wipe(store.reads(), store.origins(), transactions);
      var marks = new StoredMarks(store.reads(), transactions);
      erasures =
          new NodeErasures(
              new NodeErasures.Parts(
                  member.writer,
                  store,
                  data.wholeLog(),
                  data.retention()::eraseLateCopies,
                  StableWrites.askedOf(member.writer, () -> 2),
                  marks,
                  () -> now),
              Stream.concat(
                      DatabaseSteps.of(store, storage, wipe, marks, false).stream(),
                      Stream.of(
                          ErasureStep.until(
                                  ErasureStep.Stage.OUTSIDE, "archive", "", one -> !bodiesAreBack)
                              .reopenedWhile(() -> bodiesAreBack)))
                  .toList(),
              Duration.ofMinutes(10),
              Runnable::run);
      member.onCommit = erasures::committed;
    }

    void tick() {
      erasures.tick();
      wipe.step();
      NodeReport report = new NodeReport("", 0, "", 0, 0, Hash.sha256(), 0, 1, erasures.report());
      member.writer.tell(gossip -> gossip.report(report));
    }

    <T> T write(Operation<T> operation) {
      return member.writer.submit(operation, 0).join();
    }

    EntryRef append(String key) {
      var entry = new NewEntry("s", "a/b", new byte[1], new EntryAttributes(key, null, null));
      return EntryRef.of(write(batch -> batch.append(entry)));
    }

    void erase(String key) {
      write(data.retention().erasingKey(key, null, "asked", null).operation());
    }

    StateHead upload(String state) throws IOException {
      var bytes = new ByteArrayInputStream(state.getBytes(UTF_8));
      return states.upload("u", data.groups().get("g"), 0, Optional.empty(), bytes).orElseThrow();
    }

    PartitionCheckpoint checkpoint(String state, int tries) throws IOException {
      Group group = data.groups().get("g");
      StateHead head = upload(state);
      var unit =
          new PartitionStates.Submission(
              group.epoch().toString(),
              "m",
              VersionVector.EMPTY.with(bob.origin(), bob.version()),
              List.of(new StateRef("s", 1, head.size(), head.root())),
              List.of(
                  new FailedEntry(ann, tries, "ann@@example.org", 0, true),
                  new FailedEntry(bob, tries, "bob@@example.org", 0, true)),
              0);
      return states.checkpoint(group, 0, unit).toCompletableFuture().join();
    }

    boolean quotes(String text) {
      return member.store.all(PartitionCell.KIND).toString().contains(text + "@@");
    }

    List<String> holds() {
      return erasures.status().heldBy().stream().map(one -> one.node() + " " + one.kind()).toList();
    }
  }

  @BeforeEach
  void start(@TempDir Path folder) {
    nodes = new CheckpointNodes(folder, "n1", "n2");
    one = new Node("n1");
    two = new Node("n2");
    var options = new Groups.Options(List.of("s"), 1, 0, Duration.ofHours(1), null, 3);
    two.write(batch -> Groups.put(batch, "g", options));
    two.write(batch -> Members.renew(batch, "g", "m", Set.of()));
    ann = two.append("ann");
    bob = two.append("bob");
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  private void run() {
    for (int i = 0; i < 20; i++) {
      nodes.pass(Duration.ofSeconds(1));
      one.tick();
      two.tick();
      for (Node node : List.of(one, two)) {
        node.member.writer.roundDue();
        node.member.checkpoints.beat();
      }
    }
  }

  @Test
  void aCutOffNodeHoldsItUpAndItsLaterCheckpointsLoseTheErrorButStillWin() throws IOException {
    two.checkpoint("first", 1);
    run();
    assertTrue(one.erasures.status().finished());
    two.member.away(true);
    PartitionCheckpoint latest = two.checkpoint("second", 2);
    nodes.pass(Duration.ofSeconds(1));
    one.erase("ann");
    assertFalse(one.quotes("ann"));
    assertFalse(one.erasures.status().finished(), "before the next tick");
    run();
    assertEquals(List.of("n1 replication", "n2 unreachable"), one.holds());
    assertEquals(List.of(), one.erasures.warnings());
    now += Duration.ofMinutes(11).toNanos() / 1000;
    one.tick();
    assertTrue(one.erasures.warnings().toString().contains("n2 (unreachable)"));

    two.member.away(false);
    run();
    for (Node node : List.of(one, two)) {
      assertTrue(node.erasures.status().finished(), node.holds().toString());
      assertEquals(List.of(), node.erasures.warnings());
      assertFalse(node.quotes("ann"));
      assertTrue(node.quotes("bob"));
      assertEquals(latest.id(), node.data.groups().get("g").partition(0).latest().id());
    }
    two.checkpoint("third", 3);
    assertFalse(two.quotes("ann"));
    run();
    assertTrue(one.erasures.status().finished());
  }

  @Test
  void aChangeToTheParkedListLeavesAnErasureFinished() throws IOException {
    two.checkpoint("first", 1);
    one.erase("ann");
    run();
    Group group = two.data.groups().get("g");
    PartitionCheckpoint last = group.partition(0).latest();
    var parked = List.of(new FailedEntry(ann, 7, "removed", 0, true));
    two.write(
        batch ->
            two.data
                .groups()
                .progress(batch, "g", group.epoch().toString(), "m")
                .checkpoint(0, last.cursor(), last.states(), parked, 0));
    one.tick();
    two.tick();
    assertTrue(one.erasures.status().finished() && two.erasures.status().finished());
  }

  @Test
  void bodiesThatReturnToTheArchiveReopenTheErasureAtAllNodes() {
    one.erase("ann");
    run();
    assertTrue(one.erasures.status().finished(), one.holds().toString());
    two.bodiesAreBack = true;
    run();
    assertEquals(List.of("n2 archive"), one.holds());
    assertFalse(one.erasures.status().finished() || two.erasures.status().finished());
    two.bodiesAreBack = false;
    run();
    assertTrue(one.erasures.status().finished() && two.erasures.status().finished());
  }

  @Test
  void anErrorThatComesBackReopensTheErasure() throws IOException {
    two.checkpoint("first", 1);
    one.erase("ann");
    run();
    assertTrue(one.erasures.status().finished(), one.holds().toString());
    // As an older node or an import would.
    Group group = two.data.groups().get("g");
    PartitionCheckpoint last = group.partition(0).latest();
    var parked = List.of(new FailedEntry(ann, 2, "ann@@example.org", 0, true));
    two.write(
        batch ->
            two.data
                .groups()
                .progress(batch, "g", group.epoch().toString(), "m")
                .checkpoint(0, last.cursor(), last.states(), parked, 0));
    assertTrue(one.quotes("ann"));
    one.tick();
    two.tick();
    assertFalse(one.erasures.status().finished() || two.erasures.status().finished());
    run();
    assertFalse(one.quotes("ann") || two.quotes("ann"));
    assertTrue(one.erasures.status().finished());
  }

  @Test
  void aDiscardRemovesTheErrorFromAllKeptCheckpointsWithoutAMember() throws IOException {
    two.checkpoint("first", 1);
    two.checkpoint("second", 1);
    byte[] body = ("{\"refs\":[\"" + ann + "\"]}").getBytes(UTF_8);
    GroupWrites.discard(
            new GroupRequest(
                one.data, Rights.ALL, "g", known -> JsonFields.parse(body, known), null))
        .toCompletableFuture()
        .join();
    assertFalse(one.quotes("ann") || two.quotes("ann"));
    assertTrue(two.quotes("bob"));
    assertEquals(1, two.data.groups().get("g").partition(0).toDiscard().size());
  }

  @Test
  void itWaitsUntilDiscardedStatesAreDeleted() throws IOException {
    two.checkpoint("first", 1);
    two.upload("never in a checkpoint");
    one.write(
        batch -> {
          Groups.rewind(batch, "g", 0, true);
          return true;
        });
    one.erase("ann");
    run();
    assertEquals(List.of("n2 states"), one.holds());
    now += Duration.ofMinutes(6).toNanos() / 1000;
    two.states.expireUploads();
    run();
    assertTrue(one.erasures.status().finished());
    assertEquals(0, one.member.stateRows() + two.member.stateRows());
  }
}
