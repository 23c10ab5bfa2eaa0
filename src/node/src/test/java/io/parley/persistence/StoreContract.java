package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.Checkpoint;
import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.local.MemoryStore;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.merkle.SetHash;
import io.parley.persistence.admin.StoredPeer;
import io.parley.persistence.admin.StoredSettings;
import io.parley.persistence.log.TileRow;
import io.parley.replica.BarrierCell;
import io.parley.replica.Cell;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.CounterCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import io.parley.replica.NewEntry;
import io.parley.replica.OriginState;
import io.parley.replica.RandomCells;
import io.parley.replica.RegisterCell;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.Restamping;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.replica.Usage;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The store contract that the replica relies on, for every database. */
abstract class StoreContract {
  private static final Origin A = new Origin("a", 1);
  private static final Origin B = new Origin("B", -1);

  private Database database;
  private JpaStore store;

  /** A new, empty database. */
  abstract Database create() throws Exception;

  @BeforeEach
  void open() throws Exception {
    database = create();
    store = database.store();
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void aNewStoreIsEmpty() {
    assertEquals(new Store.Contents(Optional.empty(), List.of(), List.of()), store.load());
    assertEquals(Optional.empty(), store.only(RegisterCell.KIND, "r"));
    assertEquals(List.of(), store.named(CounterCell.KIND, "c"));
    assertEquals(Optional.empty(), store.named(CounterCell.KIND, "c", A).stream().findFirst());
    assertEquals(List.of(), store.cells(A, 0, Long.MAX_VALUE, 10, 1_000));
    assertEquals(List.of(), store.entries(A, 0, Long.MAX_VALUE, 10, 1_000));
  }

  @Test
  void extremesOfEveryKindAreReadBackAsTheyWereWritten() {
    byte[] large = new byte[Limits.MAX_VALUE_BYTES];
    new Random(7).nextBytes(large);
    String name = "\uD83D\uDE80".repeat(Limits.MAX_NAME_CHARS);
    String type = "t/" + "\uD83D\uDE80".repeat(Limits.MAX_MEDIA_TYPE_CHARS - 2);
    Origin origin = new Origin("Z".repeat(Origin.MAX_NODE_ID_LENGTH), Long.MIN_VALUE);
    long last = Limits.MAX_VERSION;
    var small = new Entry(new Stamp(origin, 1, 0), 0, "x", new byte[Entry.SALT_BYTES], new byte[0]);
    var huge =
        new Entry(
            new Stamp(origin, last - 4, last - 4), 1, type, new byte[Entry.SALT_BYTES], large);
    var share =
        new CounterCell(
            new Stamp(origin, last - 3, last - 3),
            name,
            new PnCounter.Share(Long.MAX_VALUE, Long.MAX_VALUE));
    var value = new RegisterCell(new Stamp(origin, last - 2, last - 2), name, type, large);
    var gone = new RegisterCell(new Stamp(origin, last - 1, last - 1), " ", null, null);
    var empty = new RegisterCell(new Stamp(origin, last, last), "r", "x", new byte[0]);
    var state =
        new OriginState(
            origin,
            last,
            last,
            log(List.of(small, huge)),
            SetHash.empty().add(share.canonical()).add(value.canonical()),
            Usage.NONE);

    store.write(
        new Changes(
            origin,
            List.of(state),
            List.of(small, huge),
            List.of(share, value, gone, empty),
            List.of()));

    for (JpaStore each : List.of(store, database.store())) {
      assertEquals(new Store.Contents(Optional.of(origin), List.of(state), List.of()), each.load());
      assertEquals(
          Optional.of(share), each.named(CounterCell.KIND, name, origin).stream().findFirst());
      assertEquals(List.of(share), each.named(CounterCell.KIND, name));
      assertEquals(Optional.of(value), each.only(RegisterCell.KIND, name));
      assertEquals(Optional.of(gone), each.only(RegisterCell.KIND, " "));
      assertEquals(Optional.of(empty), each.only(RegisterCell.KIND, "r"));
      assertEquals(
          List.of(small, huge, share, value, gone, empty),
          each.cells(origin, 0, last, 10, Long.MAX_VALUE));
      assertEquals(List.of(small, huge), each.entries(origin, 0, last, 10, Long.MAX_VALUE));
    }
  }

  @Test
  void cellsOfEveryKindAreReadBackAsTheyWereWritten() {
    RandomCells random = new RandomCells(new Random(3));
    Map<List<Object>, NamedCell> cells = new HashMap<>();
    long version = 0;
    for (int i = 0; i < 40; i++) {
      for (CellKind<?> kind : CellKinds.ALL) {
        version++;
        NamedCell cell = random.next(kind, new Stamp(A, version, version));
        cells.put(List.of(kind, cell.name()), cell);
      }
    }
    store.write(
        new Changes(
            A, List.of(state(A, version)), List.of(), List.copyOf(cells.values()), List.of()));

    for (NamedCell cell : cells.values()) {
      assertEquals(List.of(cell), store.named(cell.kind(), cell.name()));
      assertEquals(List.of(cell), store.named(cell.kind(), cell.name(), A));
      assertEquals(List.of(), store.named(cell.kind(), cell.name(), B));
    }
    assertEquals(
        cells.values().stream().sorted(Comparator.comparingLong(Cell::version)).toList(),
        store.named(A, 0, version, 10_000, Long.MAX_VALUE));
  }

  private static Frontier frontier(int leaves) {
    return Frontier.empty()
        .appendAll(
            java.util.stream.IntStream.range(0, leaves)
                .mapToObj(i -> MerkleTree.leafHash(new byte[] {(byte) i}))
                .toList());
  }

  @Test
  void tilesHoldTheTreesHashesAndAreWrittenAnewWithTheEntries() throws SQLException {
    Replica replica = Replica.open("a", store, 7, Replicas.MAX_AHEAD, new SplittableRandom(1));
    long hour = 3_600_000_000L;
    for (int size : new int[] {1, 254, 1, 1, 600}) {
      Replicas.write(
          replica,
          Replicas.NOW + (size == 600 ? hour : 0),
          batch -> {
            batch.increment("c", 1);
            for (int i = 0; i < size; i++) {
              batch.append("x", new byte[] {(byte) i});
            }
          });
    }
    assertEquals(3, checkTiles(database, replica));

    replica.reissue(
        replica.restamping(Replicas.NOW, Replicas.NOW + Replicas.MAX_AHEAD.toMillis() * 1000), 8);
    replica.reload();
    assertEquals(3, checkTiles(database, replica));

    // The unfinished tile must not keep the leaves that were restamped.
    Replicas.write(
        replica, batch -> IntStream.range(0, 512).forEach(i -> batch.append("x", new byte[1])));
    assertEquals(5, checkTiles(database, replica));
  }

  /** Checks the tiles of the replica's logs and returns their number. */
  static int checkTiles(Database database, Replica replica) throws SQLException {
    int tiles = 0;
    try (Connection connection = database.connection();
        ResultSet rows =
            connection
                .createStatement()
                .executeQuery("select node, incarnation, origin_no from parley_origin")) {
      while (rows.next()) {
        tiles +=
            checkTiles(
                database, replica, new Origin(rows.getString(1), rows.getLong(2)), rows.getInt(3));
      }
    }
    return tiles;
  }

  private static int checkTiles(Database database, Replica replica, Origin origin, int number)
      throws SQLException {
    List<Hash> hashes =
        replica
            .store()
            .entries(origin, 0, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE)
            .stream()
            .map(entry -> MerkleTree.leafHash(entry.canonical()))
            .toList();
    int tiles = 0;
    int checked = 0;
    try (Connection connection = database.connection();
        PreparedStatement select =
            connection.prepareStatement("select hashes from parley_tile where id = ?")) {
      for (int level = 0; hashes.size() >= TileRow.WIDTH; level++) {
        List<Hash> above = new ArrayList<>();
        for (int i = 0; i < hashes.size() / TileRow.WIDTH; i++) {
          List<Hash> tile = hashes.subList(i * TileRow.WIDTH, (i + 1) * TileRow.WIDTH);
          select.setLong(1, TileRow.id(number, level, i));
          try (ResultSet row = select.executeQuery()) {
            assertTrue(row.next(), "tile " + level + " " + i);
            assertEquals(
                tile.stream().map(Hash::hex).collect(Collectors.joining()),
                HexFormat.of().formatHex(row.getBytes(1)));
          }
          above.add(MerkleTree.root(tile));
          checked++;
        }
        tiles = level == 0 ? above.size() : tiles;
        hashes = above;
      }
      try (ResultSet all =
          connection
              .createStatement()
              .executeQuery(
                  "select count(*) from parley_tile where id >= "
                      + TileRow.id(number, 0, 0)
                      + " and id < "
                      + TileRow.id(number + 1, 0, 0))) {
        all.next();
        assertEquals(checked, all.getInt(1));
      }
    }
    return tiles;
  }

  @Test
  void i5NewTimestampsAreThoseThatTheHashesSayAndKeepTheOrderOfVersions() {
    long hour = 3_600_000_000L;
    Replica replica = Replica.open("a", store, 7, Replicas.MAX_AHEAD, new SplittableRandom(1));
    Replicas.write(
        replica,
        batch -> {
          batch.append("x", new byte[] {1});
          batch.increment("kept", 1);
          batch.increment("c", 1);
          batch.put("r", "x", new byte[] {1});
        });
    Replicas.write(
        replica,
        Replicas.NOW + hour,
        batch -> {
          batch.append("x", new byte[] {2});
          batch.increment("c", 5);
          batch.put("r", "x", new byte[] {2});
          BarrierCell barrier =
              batch.open("k", new TreeSet<>(List.of("a")), Duration.ofSeconds(9), false);
          batch.submit(barrier, "a", 1, 1, Hash.sha256());
          batch.append("x", new byte[] {3});
        });
    Origin origin = replica.state().current();
    List<Cell> before = store.cells(origin, 0, 99, 99, 100_000);
    Restamping restamping =
        replica.restamping(Replicas.NOW, Replicas.NOW + Replicas.MAX_AHEAD.toMillis() * 1000);
    assertEquals(6, restamping.count());

    replica.reissue(restamping, 8);
    replica.reload();

    List<Cell> after = new ArrayList<>(store.cells(origin, 0, 99, 99, 100_000));
    assertEquals(
        before.stream()
            .filter(cell -> cell instanceof NamedCell || cell.version() == 1)
            .map(Cell::version)
            .toList(),
        after.stream().map(Cell::version).toList());
    // The first write of the new incarnation records the move.
    after.addAll(store.cells(replica.state().current(), 1, 99, 99, 100_000));
    after.sort(Comparator.comparingLong(Cell::timestamp));
    assertEquals(
        before.stream().map(Cell::getClass).toList(), after.stream().map(Cell::getClass).toList());
    assertEquals(before.subList(0, 2), after.subList(0, 2));
    for (int i = 1; i < after.size(); i++) {
      assertTrue(after.get(i).timestamp() > after.get(i - 1).timestamp());
      assertTrue(after.get(i).timestamp() < Replicas.NOW + 100);
    }
    // Reread everything. The stored data must produce the recorded hashes.
    Restamping none =
        replica.restamping(Replicas.NOW, Replicas.NOW + Replicas.MAX_AHEAD.toMillis() * 1000);
    assertEquals(0, none.count());
    assertEquals(replica.state().of(replica.state().current()), none.state());
    assertConsistent(replica);
    assertEquals(Checkpoint.Status.COMPLETE, status(replica));
    assertEquals(
        after.get(after.size() - 1).timestamp() + 1,
        replica.begin(Replicas.NOW).nextTimestamp(),
        "the clock goes on behind them");
  }

  /**
   * Writes 300 entries, and 600 more an hour ahead. Each part also counts and opens a checkpoint.
   */
  private Replica writeTwoParts() {
    Replica replica = Replica.open("a", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
    for (int part : List.of(1, 2)) {
      Replicas.write(
          replica,
          Replicas.NOW + (part - 1) * 3_600_000_000L,
          batch -> {
            batch.increment("c" + part, 1);
            batch.open("k" + part, new TreeSet<>(List.of("a")), Duration.ofSeconds(9), false);
            for (int i = 0; i < 300 * part; i++) {
              batch.append(
                  new NewEntry(
                      "s" + i % (part + 1),
                      "x",
                      new byte[1],
                      new EntryAttributes("key", Identity.of("till", 300L * part + i), "ann")));
            }
          });
    }
    return replica;
  }

  /** A peer that fetches everything computes the same hashes and totals. */
  private void assertConsistent(Replica replica) {
    MemoryStore copy = new MemoryStore();
    Replica peer = Replica.open("b", copy, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
    Replicas.merge(peer, replica, 1 << 20);
    assertEquals(peer.digest(), replica.digest());
    assertEquals(peer.state().usage(), replica.state().usage());
    assertEquals(copy.index().streams(), store.index().streams());
    assertEquals(copy.index().sequences("till", 9), store.index().sequences("till", 9));
  }

  @Test
  void i17ReissuedEntriesMoveToANewIncarnationAndNoLeafChanges() {
    Replica replica = writeTwoParts();
    Origin old = replica.state().current();
    List<Entry> before = store.entries(old, 0, 999, 999, 1 << 20);
    replica.reissue(replica.restamping(Replicas.NOW, Replicas.NOW + 1_000_000), 2);
    replica.reload();

    assertEquals(new Origin("a", 2), replica.state().current());
    assertEquals(before.subList(0, 300), store.entries(old, 0, 999, 999, 1 << 20));
    assertEquals(
        before.stream().skip(300).map(entry -> NewEntry.copyOf(entry, true).attributes()).toList(),
        store.entries(new Origin("a", 2), 0, 999, 999, 1 << 20).stream()
            .map(Entry::attributes)
            .toList());
    Replicas.write(replica, batch -> batch.append("x", new byte[1]));
    assertConsistent(replica);
  }

  @Test
  void aTruncationRemovesAllLaterCellsAndIsNoLoss() {
    Replica replica = writeTwoParts();
    Origin old = replica.state().current();
    assertThrows(IllegalArgumentException.class, () -> replica.truncate(old, 0, 0));
    Replicas.write(replica, batch -> batch.startIncarnation(2));
    for (long version : List.of(302L, 258L, 0L)) {
      replica.truncate(old, version, Replicas.NOW + version - 1);
      replica.reload();
      assertEquals(version, replica.state().version(old));
      assertEquals(version, store.cells(old, 0, 999, 999, 1 << 20).size());
      assertEquals(new Origin("a", 2), replica.state().current());
      assertConsistent(replica);
    }
  }

  private static Checkpoint.Status status(Replica replica) {
    return Checkpoint.of(replica.state().checkpoints(), "k").orElseThrow().status(Replicas.NOW);
  }

  @Test
  void aReplacedCellIsGoneAndItsSuccessorMayBeOfAnotherOrigin() {
    var count = new CounterCell(new Stamp(A, 1, 1), "c", new PnCounter.Share(1, 0));
    var write = new RegisterCell(new Stamp(A, 2, 2), "r", "x", new byte[] {1});
    store.write(changes(A, List.of(state(A, 2)), List.of(), List.of(count), List.of(write)));
    var more = new CounterCell(new Stamp(A, 3, 3), "c", new PnCounter.Share(2, 5));
    var other = new CounterCell(new Stamp(B, 1, 3), "c", new PnCounter.Share(1, 0));
    var winner = new RegisterCell(new Stamp(B, 2, 4), "r", null, null);
    store.write(
        new Changes(
            A,
            List.of(state(A, 3), state(B, 2)),
            List.of(),
            List.of(more, other, winner),
            List.of(count, write)));

    assertEquals(List.of(more), store.cells(A, 0, 10, 10, 1_000));
    assertEquals(List.of(other, winner), store.cells(B, 0, 10, 10, 1_000));
    assertEquals(Optional.of(winner), store.only(RegisterCell.KIND, "r"));
    assertEquals(2, store.named(CounterCell.KIND, "c").size());
    assertEquals(Optional.of(more), store.named(CounterCell.KIND, "c", A).stream().findFirst());
    assertEquals(Optional.of(other), store.named(CounterCell.KIND, "c", B).stream().findFirst());
  }

  @Test
  void aBatchOfAnySizeIsWrittenWhole() {
    long version = 0;
    long sequence = 0;
    List<Entry> log = new ArrayList<>();
    for (int size : new int[] {1, 2, 3, 5, 17, 63, 64, 65, 85, 300}) {
      List<Entry> entries = new ArrayList<>();
      List<CounterCell> counters = new ArrayList<>();
      for (int i = 0; i < size; i++) {
        version++;
        entries.add(entry(A, version, sequence++, i));
      }
      for (int i = 0; i < size; i++) {
        version++;
        counters.add(
            new CounterCell(
                new Stamp(A, version, version), "c" + i, new PnCounter.Share(version, 0)));
      }
      log.addAll(entries);
      store.write(changes(A, List.of(state(A, version, log)), entries, counters, List.of()));
      List<Cell> all = new ArrayList<>(entries);
      all.addAll(counters);
      assertEquals(all, store.cells(A, version - 2L * size, version, 1_000, Long.MAX_VALUE));
    }
  }

  @Test
  void cellsComeInVersionOrderWithinAllBounds() {
    List<Entry> entries = new ArrayList<>();
    List<CounterCell> counters = new ArrayList<>();
    List<RegisterCell> registers = new ArrayList<>();
    List<Cell> all = new ArrayList<>();
    for (int v = 1; v <= 90; v++) {
      switch (v % 3) {
        case 0 -> entries.add(entry(A, v, entries.size(), 10 * v));
        case 1 ->
            counters.add(new CounterCell(new Stamp(A, v, v), "c" + v, new PnCounter.Share(v, 0)));
        default -> registers.add(new RegisterCell(new Stamp(A, v, v), "r" + v, "x", new byte[v]));
      }
    }
    all.addAll(entries);
    all.addAll(counters);
    all.addAll(registers);
    all.sort(java.util.Comparator.comparingLong(Cell::version));
    List<Cell> named = all.stream().filter(cell -> !(cell instanceof Entry)).toList();
    store.write(changes(A, List.of(state(A, 90, entries)), entries, counters, registers));

    for (int max : new int[] {1, 2, 7, 90, 1_000}) {
      for (long bytes : new long[] {0, 1, 96, 500, 5_000, Long.MAX_VALUE}) {
        for (long upTo : new long[] {1, 40, 90, Long.MAX_VALUE}) {
          assertEquals(expected(all, 5, upTo, max, bytes), store.cells(A, 5, upTo, max, bytes));
          assertEquals(
              expected(entries, 5, upTo, max, bytes), store.entries(A, 5, upTo, max, bytes));
          assertEquals(expected(named, 5, upTo, max, bytes), store.named(A, 5, upTo, max, bytes));
        }
      }
    }
  }

  /** A literal implementation of the port's contract. */
  private static <C extends Cell> List<C> expected(
      List<C> cells, long after, long upTo, int max, long bytes) {
    List<C> expected = new ArrayList<>();
    long weight = 0;
    for (C cell : cells) {
      boolean room = expected.isEmpty() || (expected.size() < max && weight < bytes);
      if (cell.version() > after && cell.version() <= upTo && room) {
        expected.add(cell);
        weight += cell.weight();
      }
    }
    return expected;
  }

  @Test
  void valuesBeyondTheBytesAskedForAreNotLoaded() {
    List<Entry> entries = new ArrayList<>();
    List<RegisterCell> registers = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      entries.add(entry(A, 2 * i + 1, i, 100_000));
      registers.add(
          new RegisterCell(new Stamp(A, 2 * i + 2, 2 * i + 2), "r" + i, "x", new byte[100_000]));
    }
    store.write(changes(A, List.of(state(A, 40, entries)), entries, List.of(), registers));

    BytesRead read = new BytesRead();
    try (var factory = LocalUnit.open(read.watch(DataSource.class, database.pool()))) {
      JpaStore watched = new JpaStore(factory, new LocalTransactions(factory));
      assertEquals(3, watched.cells(A, 0, 40, 40, 250_000).size());
      assertEquals(3, read.take() / 100_000);
      assertEquals(3, watched.entries(A, 0, 40, 40, 250_000).size());
      assertEquals(3, read.take() / 100_000);
      assertEquals(3, watched.named(A, 0, 40, 40, 250_000).size());
      assertEquals(3, read.take() / 100_000);
    }
  }

  @Test
  void aFailureInTheMiddleLeavesAllAsItWasAndTheStoreGoesOn() {
    var first = entry(A, 1, 0, 3);
    store.write(
        changes(A, List.of(state(A, 1, List.of(first))), List.of(first), List.of(), List.of()));
    var before = store.load();
    var count = new CounterCell(new Stamp(B, 1, 2), "c", new PnCounter.Share(1, 0));
    var value = new RegisterCell(new Stamp(B, 2, 3), "r", "x", new byte[1]);
    var again = new Entry(new Stamp(A, 3, 3), 0, "x", new byte[Entry.SALT_BYTES], new byte[] {9});

    var error =
        assertThrows(
            StoreException.class,
            () ->
                store.write(
                    changes(
                        B,
                        List.of(state(A, 3), state(B, 2)),
                        List.of(entry(A, 2, 1, 1), again),
                        List.of(count),
                        List.of(value)),
                    List.of(answer("k", 1))));

    assertNotNull(error.getCause());
    assertEquals(before, store.load());
    assertEquals(List.of(first), store.cells(A, 0, 10, 10, 1_000));
    assertEquals(List.of(), store.cells(B, 0, 10, 10, 1_000));
    assertEquals(Optional.empty(), store.answers().find("k"));

    var second = entry(A, 2, 1, 1);
    var both = state(A, 2, List.of(first, second));
    store.write(
        changes(B, List.of(both, state(B, 2)), List.of(second), List.of(count), List.of(value)));
    assertEquals(List.of(first, second), store.cells(A, 0, 10, 10, 1_000));
    assertEquals(List.of(count, value), store.cells(B, 0, 10, 10, 1_000));
    assertEquals(Optional.of(B), store.load().current());
    assertEquals(List.of(state(B, 2), both), store.load().origins());
  }

  @Test
  void aHashThatChangedIsWrittenAlsoAfterOneThatDidNot() {
    var one = new CounterCell(new Stamp(A, 1, 1), "c", new PnCounter.Share(1, 0));
    var hash = SetHash.empty().add(one.canonical());
    store.write(
        changes(
            A,
            List.of(new OriginState(A, 1, 1, Frontier.empty(), hash, Usage.NONE)),
            List.of(),
            List.of(one),
            List.of()));
    var log = new OriginState(A, 2, 2, frontier(1), hash, Usage.NONE);
    store.write(changes(A, List.of(log), List.of(entry(A, 2, 0, 1)), List.of(), List.of()));
    assertEquals(List.of(log), store.load().origins());
    var two = new CounterCell(new Stamp(A, 3, 3), "d", new PnCounter.Share(1, 0));
    var both = new OriginState(A, 3, 3, frontier(1), hash.add(two.canonical()), Usage.NONE);
    store.write(changes(A, List.of(both), List.of(), List.of(two), List.of()));
    assertEquals(List.of(both), store.load().origins());
  }

  @Test
  void anAnswerIsKeptWithItsBatchUntilItIsTooOld() {
    var write = changes(A, List.of(state(A, 1)), List.of(entry(A, 1, 0, 1)), List.of(), List.of());
    store.write(write, List.of(answer("old", 10), answer("older", 5), answer("new", 20)));
    assertEquals(Optional.of(answer("old", 10)), store.answers().find("old"));
    assertEquals(9, store.answers().find("old").orElseThrow().last());

    assertEquals(1, store.answers().forget(20, 1));
    assertEquals(Optional.empty(), store.answers().find("older"));
    assertTrue(store.answers().find("old").isPresent());
    assertEquals(1, store.answers().forget(20, 5));
    assertEquals(0, store.answers().forget(20, 5));
    assertEquals(Optional.empty(), store.answers().find("old"));

    store.write(changes(A, List.of(), List.of(), List.of(), List.of()), List.of(answer("new", 30)));
    assertEquals(Optional.of(answer("new", 30)), store.answers().find("new"));
  }

  @Test
  void settingsAndPeersAreReplacedOneByOne() {
    store.write(changes(A, List.of(state(A, 1)), List.of(), List.of(), List.of()));
    var settings = database.settings();
    settings.put(java.util.Map.of("a", "1", "b", "x".repeat(StoredSettings.MAX_VALUE_CHARS)));
    settings.put(java.util.Map.of("a", "2"));
    assertEquals(List.of("a", "b"), List.copyOf(settings.all().keySet()));
    assertEquals("2", settings.all().get("a"));
    assertThrows(
        IllegalArgumentException.class,
        () -> settings.put(java.util.Map.of("c", "1", "origin.current", "b~0000000000000001")));
    assertFalse(settings.all().containsKey("c"));
    assertEquals(Optional.of(A), store.load().current());
  }

  @Test
  void aProbeNeedsRoomBesideAllThatIsHereAndLeavesNothing() throws SQLException {
    store.write(changes(A, List.of(state(A, 1)), List.of(), List.of(), List.of()));
    store.probe(600_000);
    assertEquals(0, probes());
    // Simulate a full disk where in-place changes still fit.
    execute("alter table parley_probe add constraint no_room check (probe_no < 0)");
    store.write(changes(A, List.of(state(A, 1)), List.of(), List.of(), List.of()));
    assertThrows(StoreException.class, () -> store.probe(1));
    execute("alter table parley_probe drop constraint no_room");
    store.probe(1);
    assertEquals(0, probes());
    store.write(changes(A, List.of(state(A, 2)), List.of(), List.of(), List.of()));
  }

  private void execute(String sql) throws SQLException {
    try (var connection = database.connection();
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private long probes() throws SQLException {
    try (var connection = database.connection();
        var statement = connection.createStatement();
        var result = statement.executeQuery("select count(*) from parley_probe")) {
      result.next();
      return result.getLong(1);
    }
  }

  @Test
  void peersAreReadBackInTheOrderInWhichTheyWereLastWritten() {
    var peers = database.peers();
    var p = new StoredPeer("p", StoredPeer.State.MEMBER, Optional.of("[::1]:5701"));
    var q = new StoredPeer("q", StoredPeer.State.REGISTERED, Optional.empty());
    var a = new StoredPeer("a", StoredPeer.State.MEMBER, Optional.of("h:1"));
    peers.change(List.of(p, q, a), List.of("nobody"));
    assertEquals(List.of(p, q, a), peers.all());
    peers.put(p);
    assertEquals(List.of(q, a, p), database.peers().all());
    var removed = new StoredPeer("q", StoredPeer.State.REMOVED, Optional.empty());
    peers.change(List.of(removed), List.of("a"));
    assertEquals(List.of(p, removed), peers.all());
  }

  @Test
  void completedCheckpointsAreKeptAndTheirTotalsOutliveThem() {
    var checkpoints = database.checkpoints();
    assertEquals(List.of(), checkpoints.all());
    assertEquals(new CheckpointTotals(0, 0, 0), checkpoints.totals());
    var one = checkpoint("Zz", 20, 3, 300);
    var two = checkpoint("b".repeat(128), 10, 2, 1L << 40);
    var three = checkpoint("a", 20, 1, 1);
    write(1, List.of(one, two, three), List.of("unknown"));
    assertEquals(List.of(two, one, three), checkpoints.all());
    assertEquals(new CheckpointTotals(3, 6, (1L << 40) + 301), checkpoints.totals());

    var again = checkpoint("Zz", 15, 4, 500);
    var brief = checkpoint("brief", 30, 1, 9);
    write(2, List.of(again, brief), List.of(two.id(), brief.id()));
    assertEquals(List.of(again, three), database.checkpoints().all());
    var totals = new CheckpointTotals(4, 8, (1L << 40) + 510);
    assertEquals(totals, checkpoints.totals());

    // Two cells share a version. This shows only after everything is written.
    var twice =
        List.of(
            new CounterCell(new Stamp(A, 9, 9), "c", new PnCounter.Share(1, 0)),
            new CounterCell(new Stamp(A, 9, 9), "d", new PnCounter.Share(1, 0)));
    assertThrows(
        StoreException.class,
        () ->
            store.write(
                changes(A, List.of(state(A, 9)), List.of(), twice, List.of()),
                List.of(),
                new CheckpointChanges(List.of(brief), List.of("a"))));
    assertEquals(List.of(again, three), checkpoints.all());
    assertEquals(totals, checkpoints.totals());
    write(3, List.of(), List.of("a"));
    assertEquals(List.of(again), checkpoints.all());
    assertEquals(totals, database.checkpoints().totals());
    assertEquals(java.util.Map.of(), database.settings().all());
    assertThrows(
        IllegalArgumentException.class,
        () -> new CheckpointChanges(List.of(one, again), List.of()));
  }

  private void write(long version, List<CompletedCheckpoint> completed, List<String> removed) {
    store.write(
        changes(A, List.of(state(A, version)), List.of(), List.of(), List.of()),
        List.of(),
        new CheckpointChanges(completed, removed));
  }

  static CompletedCheckpoint checkpoint(String id, long completed, int nodes, long bytes) {
    return new CompletedCheckpoint(
        id, Hash.sha256(new byte[] {2}), 5, completed, nodes, bytes, 0, Long.MAX_VALUE);
  }

  static IdempotentAnswer answer(String key, long created) {
    return new IdempotentAnswer(key, Hash.sha256(new byte[] {1}), A, 7, 3, 5, created);
  }

  static Entry entry(Origin origin, long version, long sequence, int size) {
    byte[] payload = new byte[size];
    Arrays.fill(payload, (byte) version);
    return new Entry(
        new Stamp(origin, version, version),
        sequence,
        "text/plain",
        new byte[Entry.SALT_BYTES],
        payload);
  }

  /** Returns a state with no cells behind it. The store does not check for them. */
  static OriginState state(Origin origin, long version) {
    return new OriginState(origin, version, version, Frontier.empty(), SetHash.empty(), Usage.NONE);
  }

  static OriginState state(Origin origin, long version, List<Entry> log) {
    return new OriginState(origin, version, version, log(log), SetHash.empty(), Usage.NONE);
  }

  static Frontier log(List<Entry> entries) {
    return Frontier.empty().appendAll(entries.stream().map(Entry::leaf).toList());
  }

  static Changes changes(
      Origin current,
      List<OriginState> origins,
      List<Entry> entries,
      List<CounterCell> counters,
      List<RegisterCell> registers) {
    List<NamedCell> put = new ArrayList<>(counters);
    put.addAll(registers);
    return new Changes(current, origins, entries, put, List.of());
  }

  @Test
  void itKnowsWithoutAQueryWhereAnOriginsCellsBeginAndEnd() {
    store.load();
    var value = new RegisterCell(new Stamp(B, 1, 7), "r", "x", new byte[1]);
    var entry = new Entry(new Stamp(A, 1, 9), 0, "x", new byte[Entry.SALT_BYTES], new byte[1]);
    store.write(
        changes(A, List.of(state(A, 1), state(B, 3)), List.of(entry), List.of(), List.of(value)));
    JpaStore restarted = database.store();
    restarted.load();
    for (JpaStore each : List.of(store, restarted)) {
      assertEquals(List.of(), each.cells(B, 1, 3, 10, 1_000));
      assertEquals(
          List.of(9L, 7L, Long.MAX_VALUE, Long.MAX_VALUE),
          List.of(
              each.earliest(A, 0), each.earliest(B, 0), each.earliest(A, 1), each.earliest(B, 1)));
    }
    var later = new RegisterCell(new Stamp(B, 4, 11), "s", "x", new byte[1]);
    restarted.write(changes(A, List.of(state(B, 4)), List.of(), List.of(), List.of(later)));
    assertEquals(List.of(), restarted.cells(B, 1, 3, 10, 1_000));
    assertTrue(restarted.earliest(B, 3) <= later.timestamp());
  }

  @Test
  void moreOriginsThanOneQueryReadsAreAllLoaded() {
    List<OriginState> states =
        IntStream.range(0, 1001).mapToObj(i -> state(new Origin("x", i), 1)).toList();
    store.write(changes(A, states, List.of(), List.of(), List.of()));
    assertEquals(states, store.load().origins());
  }
}
