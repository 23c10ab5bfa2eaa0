package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.log.Appends;
import io.parley.crdt.Origin;
import io.parley.gossip.GossipStatus;
import io.parley.group.Group;
import io.parley.group.Groups;
import io.parley.it.Tier;
import io.parley.merkle.Hash;
import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.state.Appended;
import io.parley.node.state.LaneRequest;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.CopyNote;
import io.parley.replica.CounterCell;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.NewEntry;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.Restamping;
import io.parley.replica.Scrub;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import io.parley.retention.Erasures;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What else must follow when a log's last entries are moved or removed. */
@NullMarked
class SuffixRemovalTest {
  private static final long HOUR = 3_600_000_000L;
  private static final Origin OLD = new Origin("a", 1);
  private static final Origin NEW = new Origin("a", 2);

  private RepairingNode node;
  private DataServices data;
  private long now = Replicas.NOW;

  Database create(Path folder) throws SQLException {
    return Database.h2(folder);
  }

  @BeforeEach
  void open(@TempDir Path folder) throws SQLException {
    node = new RepairingNode("a", create(folder));
    data =
        DataServices.of(
            Settings.read(name -> Optional.empty(), "a"),
            new DirectWrites(),
            node.store,
            node.store.index(),
            node.store.answers(),
            () -> now);
  }

  @AfterEach
  void close() {
    node.database.close();
  }

  private final class DirectWrites implements Writes {
    @Override
    public ReplicaState state() {
      return node.replica.state();
    }

    @Override
    public GossipStatus status() {
      throw new UnsupportedOperationException();
    }

    @Override
    public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
      return write(operation, bytes);
    }

    @Override
    public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
      WriteBatch batch = node.replica.begin(now);
      T result = operation.stage(batch);
      Replicas.commit(node.replica, batch);
      return CompletableFuture.completedFuture(result);
    }
  }

  private static NewEntry entry(String id) {
    return new NewEntry("s", "a/b", new byte[1], new EntryAttributes("k", Identity.of(id), "ann"));
  }

  private List<Appended> append(String key, String... ids) {
    return data.log()
        .append(Stream.of(ids).map(SuffixRemovalTest::entry).toList(), key)
        .toCompletableFuture()
        .join();
  }

  private Entry stored(String id) {
    Hash identity = Objects.requireNonNull(entry(id).identity());
    List<LogIndex.Location> found =
        node.store.index().locate(Set.of(identity)).getOrDefault(identity, List.of());
    assertEquals(1, found.size(), id);
    return node.store.index().entry(found.get(0));
  }

  private Appended place(String id, boolean duplicate) {
    return place(stored(id), duplicate);
  }

  private static Appended place(Entry entry, boolean duplicate) {
    return new Appended(entry.origin(), entry.sequence(), entry.timestamp(), duplicate);
  }

  private static String json(Appended entry) {
    return Appends.one("s", entry).build().toString();
  }

  /**
   * Makes or repeats a request for each form of stored response. Each must name the stored entries.
   */
  private void request() {
    assertEquals(append("kept", "0"), List.of(place("0", false)));
    now = Replicas.NOW + HOUR;
    assertEquals(append("range", "1", "2"), List.of(place("1", false), place("2", false)));
    assertEquals(
        append("lines", "0", "3", "1"),
        List.of(place("0", true), place("3", false), place("1", true)));
    Write<String> batch = new Write<>(one -> json(place(one.append(entry("4")), false)), 1);
    assertEquals(
        data.batches()
            .commit(data.log().keys().once("json", Hash.sha256(), batch))
            .toCompletableFuture()
            .join(),
        json(place("4", false)));
    for (int i = 5; i < 80; i++) {
      assertEquals(append("key" + i, "" + i), List.of(place("" + i, false)));
    }
    assertEquals(80, node.replica.state().entries());
  }

  private void reissue() {
    node.replica.reissue(node.replica.restamping(Replicas.NOW, Replicas.NOW + HOUR / 2), 2);
    node.replica.reload();
  }

  private void truncate(long version) {
    node.replica.truncate(OLD, version, Replicas.NOW);
    node.replica.reload();
  }

  private void write(Consumer<WriteBatch> writes) {
    Replicas.write(node.replica, now, writes);
  }

  @Test
  void keysFollowRestampedEntries() {
    request();
    long time = stored("1").timestamp();
    reissue();
    assertEquals(NEW, stored("1").origin());
    assertEquals(Optional.of(new CopyNote(OLD, 1, time)), CopyNote.in(stored("1")));
    request();
  }

  @Test
  void aLaneFollowsRestampedEntriesAndKeepsItsNumber() {
    append(lane(1), "0");
    now += HOUR;
    append(lane(2), "1");
    reissue();
    assertEquals(NEW, stored("1").origin());
    assertEquals(List.of(place("1", false)), append(lane(2), "1"));
    assertEquals(1, append(lane(3), "2").size());
  }

  private static String lane(long number) {
    return LaneRequest.of("id", number, "ann").key();
  }

  @Test
  void keysFollowTheCopiesOfAForkAlsoIfTheyAreNotConsecutive() {
    request();
    write(batch -> batch.startIncarnation(2));
    for (Entry entry : node.store.entries(OLD, 1, 80, 80, 1 << 20)) {
      write(
          batch -> {
            batch.append(NewEntry.copyOf(entry, true));
            batch.increment("c", 1);
          });
      if (entry.sequence() == 40) {
        write(batch -> batch.startIncarnation(3));
      }
    }
    truncate(1);
    truncate(1);
    request();
  }

  @Test
  void aRepeatOfAnErasedEntryKeepsItsKeyWhileTheOtherEntriesMove() {
    append("kept", "0");
    now += HOUR;
    append("first", "1");
    write(batch -> Erasures.entry(batch, stored("1"), "asked", null));
    Appended erased = append("mixed", "1", "2").get(0);
    assertTrue(erased.erased());

    reissue();
    assertEquals(NEW, stored("2").origin());
    assertEquals(List.of(erased, place("2", false)), append("mixed", "1", "2"));
    assertEquals(2, node.replica.state().entries(), "the erased entry has not come back");
  }

  @Test
  void aKeyWhoseEntriesWereDiscardedWritesAgain() {
    request();
    write(batch -> batch.startIncarnation(2));
    truncate(1);
    assertEquals(1, node.store.answers().count().keys());
    request();
  }

  @Test
  void notesOfOtherEntriesAreNoCopies() {
    append("key", "0");
    write(batch -> batch.startIncarnation(2));
    for (String note :
        List.of(
            new CopyNote(OLD, 0, 5).toString(),
            "a note",
            OLD + "/0 at noon",
            new CopyNote(OLD, Long.MAX_VALUE, 5).toString())) {
      write(
          batch ->
              batch.append(
                  new NewEntry(
                      "s", "a/b", new byte[1], new EntryAttributes(null, null, null, null, note))));
    }
    truncate(0);
    assertEquals(Optional.empty(), node.store.answers().find("key"));
  }

  @Test
  void lagAndARunningScrubFollow() {
    write(batch -> Groups.put(batch, "g", new Groups.Options(List.of("s"), 1, 0, null, 1, null)));
    now += HOUR;
    write(batch -> IntStream.range(0, 1100).forEach(i -> batch.append(entry("" + i))));
    LongSupplier lag =
        () -> data.groupLag().of(Group.get(node.store::named, "g", now)).total().entries();
    assertEquals(1100, lag.getAsLong());
    Scrub scrub = new Scrub(node.rows);
    IntStream.range(0, 3).forEach(i -> assertFalse(scrub.step(node.replica.state())));

    reissue();

    assertEquals(1100, lag.getAsLong());
    assertTrue(scrub.step(node.replica.state()));
    node.scrub();
    assertEquals(List.of(), node.rows.takeSuspects());
  }

  @Test
  void i17OnlyNamedCellsAreRestampedInPlace() {
    append("kept", "0");
    now += HOUR;
    write(batch -> batch.increment("c", 1));
    reissue();
    assertEquals(OLD, node.replica.state().current());
    assertTrue(node.store.named(CounterCell.KIND, "c").get(0).timestamp() < now);

    append("ahead", "1");
    Restamping plan = node.replica.restamping(Replicas.NOW, now - 1);
    assertNothingChanges(() -> node.store.restamp(plan));
  }

  @Test
  void aFailureInTheLastStepChangesNothing() {
    request();
    write(batch -> batch.increment("c", 1));
    node.database.execute(
        "alter table parley_cell add constraint ahead check (stamp >= " + now + ")");
    assertNothingChanges(this::reissue);
    request();

    node.database.execute("alter table parley_cell drop constraint ahead");
    reissue();
    request();
    assertEquals(80, Objects.requireNonNull(node.store.index().streams().get("s")).entries());
  }

  private void assertNothingChanges(Executable failing) {
    ReplicaState state = node.replica.state();
    List<Delta> cells = node.cells();
    assertThrows(StoreException.class, failing);
    node.replica.reload();
    assertEquals(state, node.replica.state());
    assertEquals(cells, node.cells());
  }

  private void fillAndCut() {
    write(
        batch -> {
          for (int i = 0; i < 300; i++) {
            batch.append("a/b", new byte[1]);
          }
        });
    write(batch -> batch.pruner().cut(node.store.summaries(OLD, null, 0, 256, 256)));
  }

  @Test
  @Tag(Tier.FULL)
  void restampingKeepsTheCutAndCopiesNoErasedEntry() {
    fillAndCut();
    OriginState before = node.replica.state().of(OLD);
    now += HOUR;
    Appended erased = append("key", "1", "2", "3").get(1);
    write(batch -> Erasures.entry(batch, stored("2"), "asked", null));
    reissue();
    assertEquals(before.log(), node.replica.state().of(OLD).log());
    assertEquals(before.pruning(), node.replica.state().of(OLD).pruning());
    assertEquals(
        List.of(place("1", false), erased, place("3", false)), append("key", "1", "2", "3"));
    assertEquals(2, node.replica.state().of(NEW).log().size());
    assertEquals(2, Objects.requireNonNull(node.store.index().streams().get("s")).entries());
  }

  @Test
  void aRestampedErasureStillExplainsItsEntries() {
    append("key", "1");
    now += HOUR;
    write(batch -> Erasures.key(batch, node.store, "k", null, "asked", null));
    reissue();
    assertTrue(node.replica.removals().absence(stored("1")).isPresent());
  }

  @Test
  void aTruncationKeepsTheCutOrRemovesTheWholeLog() {
    fillAndCut();
    write(batch -> batch.startIncarnation(2));
    truncate(256);
    assertEquals(
        node.store.start(OLD).orElseThrow().frontier(), node.replica.state().of(OLD).log());
    assertEquals(256, node.replica.state().cuts().get(OLD));
    assertThrows(IllegalArgumentException.class, () -> truncate(255));
    truncate(0);
    assertEquals(Optional.empty(), node.store.start(OLD));
    Replica other = Replicas.open("a");
    Replicas.write(
        other,
        batch -> {
          for (int i = 0; i < 260; i++) {
            batch.append("a/b", new byte[2]);
          }
        });
    Replicas.merge(node.replica, other, 1 << 20);
    assertEquals(other.digest(), node.replica.digest());
    assertEquals(260, node.store.entries(OLD, 0, 260, 999, 1 << 20).size());
    assertEquals(
        260,
        Objects.requireNonNull(node.store.index().streams().get(Entry.DEFAULT_STREAM)).entries());
  }
}
