package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Trials;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.SetHash;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.StoredEntries;
import io.parley.replica.CounterCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.NamedCell;
import io.parley.replica.NewEntry;
import io.parley.replica.OriginState;
import io.parley.replica.RegisterCell;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commits whose rows H2 gets later are as durable and as visible as any other commit. */
class DeferredCommitsTest {
  private static final Origin OWN = new Origin("a", 1);

  @TempDir private Path folder;

  private Database database;
  private JpaStore store;
  private Replica replica;

  @BeforeEach
  void open() {
    database = Database.h2(folder);
    store = database.store();
    replica = Replica.open("a", store, 1, Duration.ofSeconds(60), new SplittableRandom(1));
  }

  @AfterEach
  void close() {
    database.close();
  }

  private Entry append(String id) {
    WriteBatch batch = replica.begin(0);
    Entry entry =
        batch.append(
            new NewEntry(
                "orders", "a/b", new byte[200], new EntryAttributes("k", Identity.of(id), null)));
    store.write(batch.changes());
    replica.install(batch);
    return entry;
  }

  private void append(int count) {
    for (int i = 0; i < count; i++) {
      append("id" + replica.state().entries());
    }
  }

  /** Behind the store's back, so that nothing is flushed. */
  private long rows() throws SQLException {
    try (Connection connection = database.connection()) {
      return StoredEntries.sizes(connection).size();
    }
  }

  private List<Entry> entries() {
    return store.entries(OWN, 0, replica.state().version(OWN), 9999, Long.MAX_VALUE);
  }

  private void assertNothingIsLost() {
    ReplicaState before = replica.state();
    replica.reload();
    assertEquals(before, replica.state());
    assertEquals(before.entries(), entries().size());
    assertEquals(before.entries(), store.index().streams().get("orders").entries());
    assertEquals(0, store.health().losses());
  }

  @Test
  void aReadSeesWhatOnlyTheRedoLogHad() throws SQLException {
    append(10);
    assertEquals(1, rows(), "the first one begins a log and a stream");
    assertEquals(10, store.index().streams().get("orders").entries());
    assertEquals(10, entries().size());
    assertEquals(10, rows());
    assertEquals(10, store.index().streams().get("orders").entries());
  }

  @Test
  void theLookupOfAnIdNeedsNoFlush() throws SQLException {
    append(1);
    Hash deferred = append("again").header().identity();
    assertEquals(Map.of(), store.index().locate(Set.of(Identity.of("new").hash("orders"))));
    LogIndex.Location found = store.index().locate(Set.of(deferred)).get(deferred).get(0);
    assertEquals(1, rows());
    assertEquals(1, store.index().entry(found).sequence());
  }

  private void count(int times) {
    for (int i = 0; i < times; i++) {
      String key = "k" + replica.state().version(OWN);
      Replicas.write(
          replica,
          batch -> {
            batch.increment("c", 1);
            batch.put("r", "a/b", new byte[200]);
            batch.attach(new IdempotentAnswer(key, Hash.sha256(), OWN, 0, 1, 0, 0, "{}"));
          });
    }
  }

  private long lastRowOfCells() throws SQLException {
    try (Connection connection = database.connection();
        Statement statement = connection.createStatement();
        ResultSet last = statement.executeQuery("select max(id) from parley_cell")) {
      last.next();
      return OriginKey.number(last.getLong(1));
    }
  }

  @Test
  void countersAndRegistersAreReadByNameWithoutAFlush() throws SQLException {
    count(100);

    assertEquals(100, store.only(CounterCell.KIND, "c").orElseThrow().share().increments());
    assertEquals(Optional.empty(), store.only(RegisterCell.KIND, "other"));
    assertEquals(Optional.empty(), store.answers().find("other"));
    assertEquals(2, lastRowOfCells());
  }

  @Test
  void theResponsesOfALaneReplaceEachOtherWithoutAFlush() throws SQLException {
    for (int i = 1; i <= 100; i++) {
      IdempotentAnswer answer =
          new IdempotentAnswer("lane x", Hash.sha256(), OWN, 0, 1, 0, 0, "{}", i);
      Replicas.write(
          replica,
          batch -> {
            batch.increment("c", 1);
            batch.attach(answer);
          });
    }

    assertEquals(1, lastRowOfCells());
    assertEquals(100, store.answers().find("lane x").orElseThrow().number());
  }

  @Test
  void aRetryAListAndAnEvictedNameSeeWhatOnlyTheRedoLogHad() {
    count(3);
    assertTrue(store.answers().find("k4").isPresent());

    count(1);
    assertEquals(8, store.all(RegisterCell.KIND).get(0).version());

    count(1);
    store.cache().clear();
    assertEquals(10, store.only(RegisterCell.KIND, "r").orElseThrow().version());
  }

  @Test
  void i1CountersRegistersAndKeysComeBackAfterAKill() {
    count(300);
    ReplicaState before = replica.state();

    database.kill();
    open();

    assertEquals(before, replica.state());
    assertEquals(300, store.only(CounterCell.KIND, "c").orElseThrow().share().increments());
    assertEquals(600, store.only(RegisterCell.KIND, "r").orElseThrow().version());
    assertEquals(300, store.answers().count().keys());
  }

  @Test
  void aHashThatReturnsToAnEarlierValueIsStored() {
    append(1);
    Replicas.write(replica, batch -> batch.put("r", "a/b", new byte[1]));
    store.relieve();
    Replicas.write(replica, batch -> batch.delete("r"));

    assertNothingIsLost();
  }

  @Test
  void i8FewNamesAreDeferred() throws SQLException {
    append(1);
    for (int i = 0; i < 50; i++) {
      String prefix = i + ".";
      Replicas.write(
          replica, batch -> IntStream.range(0, 100).forEach(n -> batch.increment(prefix + n, 1)));
    }

    assertTrue(lastRowOfCells() > 4_000);
  }

  @Test
  void i8FewAreDeferredAndNoneForLong() throws SQLException {
    append(1200);
    assertTrue(rows() >= 1200 - 512, rows() + " rows");
    store.relieve();
    assertEquals(1200, rows());
  }

  private void replaceValues(int commits) {
    for (int i = 0; i < commits; i++) {
      String name = "r" + i % 7;
      Replicas.write(
          replica,
          batch -> {
            batch.put(name, "a/b", new byte[10_000]);
            batch.increment(name, 1);
          });
    }
  }

  @Test
  void valuesThatReplaceEachOtherGetRowsOnceTheyRest() throws SQLException {
    replaceValues(20);
    store.relieve();
    long last = replica.state().version(OWN);
    assertTrue(lastRowOfCells() < last);
    store.relieve();
    assertEquals(last, lastRowOfCells());
  }

  /** The log exceeds what a replay joins at once, and other commits lie between its values. */
  @Test
  void i1AReplayJoinsValuesThatReplaceEachOther() {
    replaceValues(500);
    append(1);
    Replicas.write(replica, batch -> batch.delete("r1"));
    Replicas.write(replica, batch -> batch.startIncarnation(2));
    replaceValues(3);
    ReplicaState before = replica.state();
    database.kill();
    open();

    assertEquals(before, replica.state());
    for (OriginState origin : before.origins().values()) {
      SetHash.Accumulator rows = SetHash.empty().accumulate();
      store.named(origin.origin(), 0, origin.version(), 9999, Long.MAX_VALUE).stream()
          .filter(NamedCell::live)
          .forEach(cell -> rows.add(cell.canonical()));
      assertEquals(origin.cells(), rows.toSetHash());
    }
  }

  @Test
  void i1TheyComeBackAfterAKill() {
    append(300);
    ReplicaState before = replica.state();
    database.kill();
    open();
    assertEquals(before, replica.state());
    assertNothingIsLost();
  }

  @Test
  void i1TheyAreInTheFileBeforeTheRedoLogGoes() {
    append(10);
    ReplicaState before = replica.state();
    store.end();
    assertFalse(Files.exists(folder.resolve("parley.redo")));
    database.kill();
    open();
    assertEquals(before, replica.state());
  }

  @Test
  void afterAFailedFlushNothingIsReadOrWrittenUntilTheyAreReplayed() {
    append(10);
    database.execute("alter table parley_entry add constraint refuse check (version < 5)");
    assertThrows(StoreException.class, this::entries);
    database.execute("alter table parley_entry drop constraint refuse");
    assertThrows(StoreException.class, this::entries);
    assertThrows(StoreException.class, store::relieve);
    assertThrows(StoreException.class, () -> append(1));
    assertNothingIsLost();
    append(10);
    assertNothingIsLost();
  }

  @Test
  void aDatabaseThatRefusesTheReplayDoesNotOpenAndTheRedoLogIsKept() {
    append(1);
    database.execute("alter table parley_entry add constraint refuse check (version < 5)");
    database.settings().put(Map.of("fanout", "5"));
    append(10);
    ReplicaState before = replica.state();
    database.kill();
    for (int start = 0; start < 2; start++) {
      database.close();
      assertThrows(StoreException.class, this::open);
    }
    database.execute("alter table parley_entry drop constraint refuse");
    database.close();
    open();
    assertEquals(before, replica.state());
    assertNothingIsLost();
  }

  @Test
  void aFlushThatCannotBeginFailsOnlyItsRead() throws SQLException {
    append(10);
    try (Connection other = database.connection();
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      statement.execute("update parley_setting set content = content");
      assertThrows(StoreException.class, this::entries);
      other.rollback();
    }
    assertEquals(10, entries().size());
  }

  @Test
  void i1AppendsToADatabaseThatHasClosedItselfAreKept() {
    append(10);
    database.crash();
    append(10);
    assertNothingIsLost();
  }

  @Test
  void readersAndStoresBesideTheWriterMissNothing() {
    append(1);
    AtomicReference<ReplicaState> published = new AtomicReference<>(replica.state());
    AtomicBoolean done = new AtomicBoolean();
    Runnable reader =
        () -> {
          while (!done.get()) {
            long version = published.get().version(OWN);
            assertEquals(1, store.entries(OWN, version - 1, version, 9, 9999).size());
          }
        };
    Runnable storer =
        () -> {
          while (!done.get()) {
            database.settings().put(Map.of("fanout", "5"));
          }
        };
    List<CompletableFuture<Void>> others =
        List.of(reader, reader, storer).stream()
            .map(work -> CompletableFuture.runAsync(work, task -> new Thread(task).start()))
            .toList();
    try {
      for (int i = 0; i < Trials.of(2_000); i++) {
        append(2);
        published.set(replica.state());
      }
    } finally {
      done.set(true);
    }
    others.forEach(CompletableFuture::join);
    database.crash();
    assertNothingIsLost();
  }

  @Test
  void anyOrderOfAppendsReadsStoresAndCrashesGivesWhatTheModelHas() {
    ModelledStore both = new ModelledStore();
    both.store = store;
    List<Origin> origins = List.of(OWN, new Origin("b", 1), new Origin("c", 1));
    both.append(OWN, 1).commit();
    for (int step = 0; step < Trials.of(3_000); step++) {
      switch (both.random.nextInt(60)) {
        case 0 -> both.check();
        case 1 -> store.relieve();
        case 2 -> database.settings().put(Map.of("fanout", "5"));
        case 3 -> {
          database.crash();
          assertEquals(both.model.load().origins(), store.load().origins());
        }
        default -> both.append(both.any(origins), 1 + both.random.nextInt(3)).commit();
      }
    }
    both.check();
  }
}
