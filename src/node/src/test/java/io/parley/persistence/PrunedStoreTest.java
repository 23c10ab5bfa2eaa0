package io.parley.persistence;

import static io.parley.persistence.ModelledStore.ALL_BYTES;
import static io.parley.persistence.ModelledStore.ERASED;
import static io.parley.persistence.ModelledStore.EXPIRED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.persistence.cell.CellRow;
import io.parley.persistence.index.Selection;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogSearch;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.StoredEntries;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.transaction.Statements;
import io.parley.persistence.transaction.Transactions;
import io.parley.persistence.transaction.WipeMark;
import io.parley.replica.Absence;
import io.parley.replica.ArchiveCell;
import io.parley.replica.ArchivedRange;
import io.parley.replica.Changes;
import io.parley.replica.CopiesCell;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.LogMark;
import io.parley.replica.LogStart;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import io.parley.replica.StreamPattern;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dropped bodies, cuts and jumps in a database. */
class PrunedStoreTest {
  private static final Origin A = new Origin("a", 1);
  private static final Origin B = new Origin("b", 1);
  private static final int BLOCK = LogStart.BLOCK;
  private static final int ROUNDS = Integer.getInteger("rounds", 12);

  @TempDir Path folder;
  private final ModelledStore both = new ModelledStore();
  private Address address;
  private Database database;

  /** A new, empty database. */
  Address address() throws SQLException {
    return Address.h2(folder);
  }

  @BeforeEach
  void open() throws SQLException {
    address = address();
    database = Database.at(address);
    both.store = database.store();
    both.store.load();
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void everyReadAgreesWithTheModelAlsoAfterAReplay() {
    both.append(A, 300).append(B, 300).commit();
    for (int round = 1; round <= ROUNDS; round++) {
      List.of(A, B).forEach(both::anything);
      both.store.lookupKeeper().batch(60);
      both.commit();
      both.check();
      if (round % 6 == 0) {
        restart();
      }
    }
  }

  @Test
  void aLogThatIsCutWholeOrJumpsLeavesNoRowsAndGrowsAgain() {
    both.append(A, 2 * BLOCK).commit();
    var sequences = both.store.index().sequences("till", 999);
    long generation = both.store.index().generation();
    var location = new LogIndex.Location(A, 0, both.stored(A).get(0).version());
    both.cut(A, 2 * BLOCK).cut(B, BLOCK).commit();
    both.check();
    assertEquals(sequences, both.store.index().sequences("till", 999));
    assertEquals(generation, both.store.index().generation());
    assertEquals(Optional.empty(), both.store.index().find(location));
    restart();
    for (int blocks = 4; blocks < 12; blocks += 2) {
      both.append(A, 9).commit();
      both.cut(A, blocks * BLOCK).commit();
      both.check();
      assertEquals(1, both.rows("stream_run"));
    }
    both.cut(A, 12 * BLOCK).append(A, BLOCK + 1).append(B, BLOCK).commit();
    restart();
  }

  @Test
  void archivingSurvivesAReplayAndStartsNoWipe() {
    both.append(A, BLOCK + 40).append(B, 40, one -> one.without(Absence.ARCHIVED)).commit();
    both.stored(A).stream()
        .filter(one -> one.stream().equals("orders"))
        .forEach(one -> both.change(one.without(Absence.ARCHIVED)));
    both.commit();
    both.check();
    List<String> longest =
        IntStream.range(10, 42).mapToObj(i -> "s".repeat(StreamPattern.MAX_CHARS - 2) + i).toList();
    both.cut(A, BLOCK, new ArchivedRange(LogMark.ZERO, longest, new EntryRef(B, 9))).commit();
    restart();
    assertEquals(longest, both.store.start(A).orElseThrow().archived().streams());

    List<Entry> archived = both.originals(B);
    both.change(archived.get(0).without(EXPIRED)).change(archived.get(1)).commit();
    assertFalse(WipeMark.pending(both.store.reads()));
    both.change(archived.get(2).without(ERASED)).commit();
    assertTrue(WipeMark.pending(both.store.reads()));
    both.check();
  }

  @Test
  void theCellsOfOneKindAreFoundWithoutAScan() {
    database.execute(
        "insert into parley_cell (id, kind, name, stamp, content) select n, "
            + CopiesCell.KIND.tag()
            + ", concat('block', n), n, cast('x' as bytea) from generate_series(1, 3000) s(n)");
    database.execute("analyze");
    String explain = "explain select " + CellRow.COLUMNS + " from parley_cell where kind = ?";
    String plan =
        both.store
            .reads()
            .read(
                "a plan",
                em ->
                    Statements.query(em, explain, row -> row.getString(1), ArchiveCell.KIND.tag()))
            .toString();
    assertTrue(plan.toLowerCase(Locale.ROOT).contains("parley_cell_name"), plan);
  }

  @Test
  void aCutTakesItsTotalsFromHeadersThatWereJustRead() {
    both.append(A, 2 * BLOCK + 9, one -> one.attributes().key() == null ? one : one.without(ERASED))
        .commit();
    both.store.summaries(A, null, 0, both.state().version(A), 999);
    both.cut(A, BLOCK).commit();
    both.check();
    both.stored(A).stream().limit(9).forEach(one -> both.change(one.without(EXPIRED)));
    both.commit();
    both.cut(A, 2 * BLOCK).commit();
    both.check();
  }

  @Test
  void idsExpireWithoutTheirBodiesUnlessTheyArrivedSo() {
    both.append(A, 40).append(B, 40, one -> one.without(ERASED)).commit();
    both.stored(A).forEach(one -> both.change(one.without(EXPIRED)));
    both.commit();
    expireIds();
    assertEquals(
        numbered(A) + identities(B).count(), both.store.index().locate(both.identities()).size());
    both.originals(B).forEach(both::change);
    both.commit();
    expireIds();
    assertEquals(numbered(A) + numbered(B), both.store.index().locate(both.identities()).size());
    assertEquals(numbered(A) + numbered(B), both.store.index().sequences("till", 99).size());
  }

  private void expireIds() {
    assertFalse(both.store.index().expire(both.state().version(), Long.MAX_VALUE, 999));
  }

  private Stream<Identity> identities(Origin origin) {
    return both.originals(origin).stream()
        .map(one -> one.attributes().identity())
        .filter(Objects::nonNull);
  }

  private long numbered(Origin origin) {
    return identities(origin).filter(one -> one.sequence() > 0).count();
  }

  @Test
  void damageNeverPassesForAnAbsenceAndStopsNeitherAnErasureNorACut() {
    both.append(A, 2 * BLOCK).commit();
    List<Entry> keyed =
        both.stored(A).stream()
            .filter(one -> one.attributes().key() != null && one.header().size() > 0)
            .toList();
    both.change(keyed.get(0).without(ERASED)).commit();
    String absent =
        " from parley_entry where id = " + OriginKey.of(1, keyed.get(0).sequence()) + ")";
    damage(keyed.get(1), "payload = (select payload" + absent);
    damage(keyed.get(2), "salt = (select salt" + absent);
    damage(keyed.get(3), "size_bytes = 77");
    damage(keyed.get(4), "");
    damage(keyed.get(5), "salt = digest");
    damage(keyed.get(6), "stamp = 1");
    damage(keyed.get(0), "payload = substring(payload from 1 for 4)");
    for (int i : new int[] {0, 2, 3, 4, 6}) {
      long version = keyed.get(i).version();
      assertThrows(
          DamagedException.class, () -> both.store.summaries(A, null, version - 1, version, 1));
    }
    both.store.suspects().take();

    long keys = both.withKey(keyed.get(5).attributes().key());
    both.change(keyed.get(5).without(ERASED)).commit();
    assertEquals(keys - 1, both.withKey(keyed.get(5).attributes().key()));
    both.cut(A, BLOCK).commit();
    both.check();

    Entry repaired = keyed.get(keyed.size() - 1);
    for (Entry copy : List.of(repaired.without(ERASED), repaired)) {
      damage(repaired, "");
      both.store.suspects().take();
      new JpaRepairStore(both.store).restore(List.of(copy), List.of());
      both.change(copy).take();
      both.check();
    }
  }

  /** An empty change deletes the row. */
  private void damage(Entry entry, String change) {
    StoredEntries.damage(database, entry.sequence(), change);
    assertThrows(
        DamagedException.class,
        () -> new LogReader(both.store).entry(both.state(), A, entry.sequence()),
        change);
  }

  @Test
  void aCutIsVisibleExactlyWhenItHasCommittedEvenIfTheWriterDoesNotLearnIt() {
    both.store.end();
    LocalTransactions local = new LocalTransactions(database.factory());
    AtomicReference<Transactions> next = new AtomicReference<>(local);
    JpaStore store = new JpaStore(database.factory(), work -> next.getAndSet(local).run(work));
    both.store = store;
    store.load();
    both.append(A, BLOCK + 1).commit();
    ReplicaState published = both.state();
    Changes cut = both.cut(A, BLOCK).take();
    Consumer<Integer> beginsAt =
        first -> {
          assertEquals(
              (long) first, store.entries(A, 0, published.version(A), 1, 1).get(0).sequence());
          assertEquals((long) first, store.visible(published).of(A).pruning().firstSequence());
        };

    next.set(
        work ->
            local.run(
                work.andThen(
                    em -> {
                      beginsAt.accept(0);
                      throw new StoreException("rolled back", null);
                    })));
    assertEquals(
        "rolled back", assertThrows(StoreException.class, () -> store.write(cut)).getMessage());
    beginsAt.accept(0);
    store.load();
    next.set(
        work -> {
          local.run(work);
          beginsAt.accept(BLOCK);
          throw new StoreException("in doubt", null);
        });
    assertEquals(
        "in doubt", assertThrows(StoreException.class, () -> store.write(cut)).getMessage());
    beginsAt.accept(BLOCK);
    store.load();
    both.check();
  }

  @Test
  void aReadThatIsOvertakenRunsAgain() {
    both.append(A, 3 * BLOCK).commit();
    JpaStore store = both.store;
    long version = both.stored(A).get(BLOCK + 9).version();
    assertEquals(
        BLOCK + 10L,
        overtaken(
            both.cut(A, BLOCK).take(),
            table ->
                () ->
                    LogSearch.fromTimestamp(table, both.stored(A).get(10).timestamp(), 3 * BLOCK)));
    assertEquals(
        2L * BLOCK,
        overtaken(
            both.cut(A, 2 * BLOCK).take(),
            table -> () -> store.origins().sequenceAfter(table, version)));

    EntryFilter key = new EntryFilter(List.of(), "k0", 0, Long.MAX_VALUE);
    List<Entry> keyed = both.stored(A).stream().filter(key::matches).toList();
    assertEquals(
        keyed.size() - 1L,
        overtaken(
            both.change(keyed.get(0).without(ERASED)).take(),
            table -> {
              Selection selection = store.index().select(table.em(), key);
              List<Long> found = selection.in(table, 0, 3 * BLOCK).last(BLOCK);
              return () -> selection.load(new LogTree(table), found).size();
            }));
    both.check();
  }

  /** Commits between the two halves of a read's first attempt. */
  private long overtaken(Changes changes, Function<EntryTable, LongSupplier> read) {
    AtomicInteger attempts = new AtomicInteger();
    return both.store
        .reads()
        .read(
            "a log",
            em -> {
              LongSupplier rest = read.apply(both.store.origins().entries(em, A).orElseThrow());
              if (attempts.getAndIncrement() == 0) {
                both.store.write(changes);
              }
              return rest.getAsLong();
            });
  }

  @Test
  void readersWithAnOldStateSeeNoDamageAndSkipOnlyWhatTheVisibleCutCovers() {
    both.append(A, ROUNDS * BLOCK).commit();
    ReplicaState old = both.state();
    JpaStore store = both.store;
    LogReader log = new LogReader(store);
    EntryFilter orders = EntryFilter.ALL.inStreams(List.of(new StreamPattern("orders")));
    var cutting =
        CompletableFuture.runAsync(
            () ->
                IntStream.rangeClosed(1, ROUNDS + 1)
                    .forEach(blocks -> both.cut(A, blocks * BLOCK).commit()));
    boolean last;
    do {
      last = cutting.isDone();
      List<Entry> read = store.entries(A, 0, old.version(A), 9, ALL_BYTES);
      assertTrue(
          (read.isEmpty() ? old.of(A).log().size() : read.get(0).sequence())
              <= store.visible(old).of(A).pruning().firstSequence());
      store.index().headers(orders, A, 0, old.version(A), 9);
      store.summaries(A, "orders", 0, old.version(A), 9);
      log.page(old, orders, Optional.of(new LogPosition(1, A, 0)), 9, ALL_BYTES);
      log.latest(old, Optional.of(new LogPosition(999, A, 0)), 9, ALL_BYTES);
      log.entry(old, A, store.firstSequence(A));
    } while (!last);
    cutting.join();
    assertEquals(0, log.countAfter(old, VersionVector.EMPTY));
    both.check();
  }

  /** H2 then has the commits only in the redo log. */
  private void restart() {
    if (address.url().startsWith("jdbc:h2:")) {
      database.crash();
    }
    both.store = database.store();
    assertEquals(both.model.load().origins(), both.store.load().origins());
    both.check();
  }
}
