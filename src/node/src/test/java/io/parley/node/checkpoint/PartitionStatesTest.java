package io.parley.node.checkpoint;

import static io.parley.node.checkpoint.CheckpointNodes.bytes;
import static io.parley.node.checkpoint.CheckpointNodes.head;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.StateHead;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.node.DataServices;
import io.parley.node.admin.Drain;
import io.parley.node.checkpoint.CheckpointNodes.Member;
import io.parley.node.config.Settings;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.StateMissingException;
import io.parley.node.group.GroupService;
import io.parley.node.group.PartitionStateReader;
import io.parley.node.group.PartitionStates;
import io.parley.node.group.Restoration;
import io.parley.node.group.Restoration.Result;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Write;
import io.parley.replica.InDoubtException;
import io.parley.replica.PartitionCell;
import io.parley.replica.Replicas;
import io.parley.replica.StateRef;
import io.parley.replica.StoreException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The states of a group on two nodes with databases. */
class PartitionStatesTest {
  private static final byte[] FIRST = bytes(1, 200_000);
  private static final byte[] SECOND = bytes(2, 200_000);
  private static final Map<String, String> SETTINGS =
      Map.of("parley.max-bytes", "4000000", "parley.groups.max-transfers", "4");

  private CheckpointNodes nodes;
  private Services one;
  private Services two;
  private long elapsed;

  private final class Services {
    final Member node;
    final GroupService groups;
    final PartitionStates states;

    Services(String name) {
      node = nodes.node(name);
      Settings settings = Settings.read(key -> Optional.ofNullable(SETTINGS.get(key)), name);
      DataServices data =
          DataServices.of(
              settings,
              node.writer,
              node.store,
              node.store.index(),
              node.store.answers(),
              () -> Replicas.NOW);
      groups = data.groups();
      states =
          new PartitionStates(
              settings,
              data.limits().bytes(),
              groups,
              data.batches(),
              node.writer::state,
              node.checkpoints.storage(),
              () -> elapsed);
    }

    StateHead upload(byte[] state) throws IOException {
      return states
          .upload("ann", groups.get("g"), 0, Optional.empty(), new ByteArrayInputStream(state))
          .orElseThrow();
    }

    void checkpoint(StateHead state) {
      Group group = groups.get("g");
      var unit =
          new PartitionStates.Submission(
              group.epoch().toString(),
              "m",
              VersionVector.EMPTY,
              List.of(new StateRef("s", 1, state.size(), state.root())),
              List.of(),
              0);
      states.checkpoint(group, 0, unit).toCompletableFuture().join();
    }

    void store(byte[] state) throws IOException {
      checkpoint(upload(state));
    }

    Restoration restore() {
      return states.reader().restore("ann", groups.get("g"), 0);
    }

    PartitionStateReader.OpenStates open() {
      return states.reader().open("ann", groups.get("g"), 0, "s", Optional.empty());
    }

    boolean holds(byte[] state) {
      return node.checkpoints.storage().holds(head(state));
    }

    void deleteGroup() {
      node.commit(
          new Write<>(
              batch -> {
                Groups.delete(batch, "g");
                return true;
              },
              0));
    }
  }

  @BeforeEach
  void start(@TempDir Path folder) {
    nodes = new CheckpointNodes(folder, "n1", "n2");
    one = new Services("n1");
    two = new Services("n2");
    var options = new Groups.Options(List.of("orders"), 1, 0, Duration.ofHours(1), null, 2);
    one.node.commit(new Write<>(batch -> Groups.put(batch, "g", options), 0));
    one.node.commit(new Write<>(batch -> Members.renew(batch, "g", "m", Set.of()), 0));
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  private void restartOne() {
    nodes.restart("n1");
    one = new Services("n1");
  }

  private static byte[] read(PartitionStateReader.OpenStates state) throws IOException {
    try (state) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      state.copy(out);
      return out.toByteArray();
    }
  }

  @Test
  void keptStatesReplicateAndSurviveARestartAndTheOthersAreSwept() throws IOException {
    byte[] oldest = bytes(3, 10);
    for (byte[] state : List.of(oldest, FIRST, SECOND)) {
      one.store(state);
      assertTrue(two.holds(state), "without a tick");
    }
    two.node.away(true);
    restartOne();
    for (Services at : List.of(one, two)) {
      at.node.sweep();
      assertEquals(
          List.of(false, true, true), Stream.of(oldest, FIRST, SECOND).map(at::holds).toList());
    }
    var reading = one.open();
    one.deleteGroup();
    one.node.sweep();
    assertArrayEquals(SECOND, read(reading));
    one.node.sweep();
    assertEquals(0, one.node.stateRows());
  }

  @Test
  void aSmallStateTakesOneTransactionAtEachNode() throws IOException {
    AtomicInteger commits = new AtomicInteger();
    one.node.chunks.after(commits::incrementAndGet);
    two.node.chunks.after(commits::incrementAndGet);
    one.store(bytes(1, 100));
    assertEquals(2, commits.get());
  }

  @Test
  void nothingIsSweptWhileACellIsDamaged() throws IOException {
    two.node.away(true);
    one.store(FIRST);
    one.upload(SECOND);
    String shift =
        "update parley_cell set stamp = stamp + %d where kind = " + PartitionCell.KIND.tag();
    one.node.database.execute(shift.formatted(1));
    restartOne();
    one.node.sweep();
    assertTrue(one.holds(FIRST));

    one.node.database.execute(shift.formatted(-1));
    one.node.sweep();
    assertTrue(one.holds(FIRST));
    assertFalse(one.holds(SECOND));
  }

  @Test
  void aCheckpointThatCommittedInDoubtKeepsItsState() throws IOException {
    two.node.away(true);
    one.upload(SECOND);
    one.node.cells.after(
        () -> {
          throw new InDoubtException("the connection broke", null);
        });
    assertThrows(CompletionException.class, () -> one.store(FIRST));
    elapsed += TimeUnit.HOURS.toMicros(1);
    one.states.expireUploads();
    one.node.sweep();
    one.node.cells.after(() -> {});
    nodes.settle();
    one.node.sweep();
    assertArrayEquals(FIRST, read(one.open()));
    assertFalse(one.holds(SECOND));
  }

  @Test
  void eachKindOfDamageIsReportedAndRepairedByAPeerOrAnUpload() throws IOException {
    one.store(FIRST);
    for (String damage :
        List.of(
            "update parley_chunk set content = X'00'",
            "delete from parley_chunk",
            "delete from parley_state_chunk where idx = 1")) {
      two.node.database.execute(damage);
      assertEquals(List.of(), two.restore().skipped(), damage);

      two.node.away(true);
      two.node.database.execute(damage);
      two.upload(FIRST);
      assertArrayEquals(FIRST, read(two.open()), damage);

      two.node.database.execute(damage);
      assertEquals(Result.DAMAGED, two.restore().result(), damage);
      assertEquals(Result.DAMAGED, two.restore().result(), "again: " + damage);
      assertThrows(StateMissingException.class, () -> two.checkpoint(head(FIRST)));
      two.upload(FIRST);
      nodes.settle();
      assertEquals(List.of(head(FIRST)), two.node.checkpoints.held(), damage);
      two.node.away(false);
    }
  }

  @Test
  void damageIsStillReportedAfterARestart() throws IOException {
    two.node.away(true);
    one.store(FIRST);
    one.node.database.execute("update parley_chunk set content = X'00'");
    assertEquals(Result.DAMAGED, one.restore().result());
    restartOne();
    assertEquals(Result.DAMAGED, one.restore().result());
  }

  /** The checkpoints reach the second node, but their bytes do not. */
  private void storeAndSplit(byte[]... states) throws IOException {
    two.node.chunks.before(
        () -> {
          throw new StoreException("the disk is full", null);
        });
    two.node.away(false);
    for (byte[] state : states) {
      one.store(state);
    }
    two.node.cut();
    two.node.chunks.before(() -> {});
    nodes.settle();
  }

  @Test
  void bytesThatNeverArrivedAreNotDamage() throws IOException {
    storeAndSplit(FIRST, SECOND);
    assertEquals(Result.NONE, two.restore().result());
    assertEquals(
        List.of(Result.UNAVAILABLE, Result.UNAVAILABLE),
        two.restore().skipped().stream().map(Restoration.Skipped::reason).toList());
    assertThrows(StateMissingException.class, () -> two.checkpoint(head(SECOND)));

    storeAndSplit(bytes(3, 10));
    assertEquals(Result.UNAVAILABLE, two.restore().result());
    assertThrows(ReplicationException.class, two::open);

    two.node.away(false);
    assertEquals(3, two.restore().checkpoint().orElseThrow().number());
    storeAndSplit(bytes(4, 10));
    assertEquals(3, two.restore().checkpoint().orElseThrow().number());
  }

  @Test
  void aDrainWaitsForTheBytes() throws IOException {
    two.node.chunks.before(
        () -> {
          throw new StoreException("the disk is full", null);
        });
    one.store(FIRST);
    Drain drain =
        new Drain(
            one.node.writer, one.node.checkpoints, new NodeClock(() -> Replicas.NOW, () -> 0));
    drain.start().toCompletableFuture().join();
    assertTrue(waitingFor(drain).contains("n2: has not confirmed all checkpoint states"));
    two.node.chunks.before(() -> {});
    assertEquals("[]", waitingFor(drain));
  }

  private String waitingFor(Drain drain) {
    for (int i = 0; i < 12; i++) {
      drain.tick();
      one.node.writer.roundDue();
      one.node.checkpoints.beat();
      two.node.checkpoints.beat();
    }
    return drain.progress().toCompletableFuture().join().waitingFor().toString();
  }

  @Test
  void uploadsCountTowardsTheStorageLimitButRepairsDoNot() throws IOException {
    byte[] large = bytes(3, 1_500_000);
    one.store(large);
    StateHead waiting = one.upload(bytes(4, large.length));
    assertThrows(LimitReachedException.class, () -> one.upload(bytes(5, large.length)));
    two.store(bytes(5, large.length));
    assertInstanceOf(
        LimitReachedException.class,
        assertThrows(CompletionException.class, () -> one.checkpoint(waiting)).getCause());
    one.store(large);
    assertArrayEquals(large, read(two.open()));
  }

  @Test
  void oneUserHasSeveralTransfersUpToTheLimit() throws IOException {
    one.store(FIRST);
    var open = List.of(one.open(), one.open(), one.open());
    assertThrows(ReplicationException.class, () -> one.upload(SECOND));
    open.get(0).close();
    assertEquals(head(SECOND), one.upload(SECOND));
  }
}
