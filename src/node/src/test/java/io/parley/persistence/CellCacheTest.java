package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Trials;
import io.parley.crdt.Origin;
import io.parley.merkle.SetHash;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.DamagedException;
import io.parley.replica.MaxCell;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.RegisterCell;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads by name give what the rows have, whatever the cache holds. */
class CellCacheTest {
  private static final List<CellKind<?>> KINDS =
      List.of(CounterCell.KIND, MaxCell.KIND, RegisterCell.KIND);

  @TempDir private Path folder;
  private Database database;
  private JpaStore store;
  private Replica replica;

  Database create() throws SQLException {
    return Database.h2(folder);
  }

  /** Makes the database lose what it has only in memory. */
  void crash(Database running) {
    running.crash();
  }

  @BeforeEach
  void open() throws SQLException {
    database = create();
    store = database.store();
    replica = Replica.open("a", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void write(Consumer<WriteBatch> writes) {
    Replicas.write(replica, writes);
  }

  private long connections() {
    return database.statistics().getConnectCount();
  }

  @ParameterizedTest
  @ValueSource(longs = {3_000, 1 << 20})
  void anyOrderOfChangesLeavesTheCacheEqualToTheRows(long cacheBytes) {
    store.cache().limit(cacheBytes);
    Random random = new Random(cacheBytes);
    List<Replica> peers = List.of(Replicas.open("b"), Replicas.open("c"));
    for (int step = 0; step < Trials.of(4_000); step++) {
      Replica peer = peers.get(random.nextInt(peers.size()));
      switch (random.nextInt(40)) {
        case 0 -> assertAgreesWithRows();
        case 1 -> store.relieve();
        case 2 -> {
          ReplicaState before = replica.state();
          crash(database);
          reloadAfterCrash();
          assertEquals(before, replica.state());
        }
        case 3 -> purgeTombstonesOfRegisters();
        case 4 -> Replicas.merge(peer, replica, 1 << 20);
        case 5, 6, 7, 8 -> Replicas.merge(replica, peer, 1 << 20);
        case 9, 10, 11, 12, 13, 14 -> Replicas.write(peer, batch -> change(batch, random));
        case 15, 16 -> store.prefetch(keys());
        default -> write(batch -> change(batch, random));
      }
      assertTrue(store.cache().statistics().bytes() <= cacheBytes);
    }
    assertAgreesWithRows();
    assertTrue(store.cache().statistics().hits() > 0);
  }

  /** The pool may have been opening a connection during the crash. A node tries again too. */
  private void reloadAfterCrash() {
    try {
      replica.reload();
    } catch (StoreException e) {
      database.pool().getHikariPoolMXBean().softEvictConnections();
      replica.reload();
    }
  }

  private static void change(WriteBatch batch, Random random) {
    for (int i = random.nextInt(3); i >= 0; i--) {
      String name = "n" + random.nextInt(4);
      switch (random.nextInt(12)) {
        case 0 -> Counters.reset(batch, name);
        case 1 -> MaxCell.reset(batch, name);
        case 2 -> batch.delete(name);
        case 3 -> batch.put(name, "a/b", new byte[20_000]);
        case 4 -> batch.append("a/b", new byte[9]);
        case 5, 6 -> MaxCell.raise(batch, name, random.nextInt());
        case 7, 8 -> batch.put(name, "a/b", new byte[random.nextInt(50)], random.nextInt(2));
        default -> batch.increment(name, 1);
      }
    }
  }

  private void purgeTombstonesOfRegisters() {
    List<RegisterCell> all = store.all(RegisterCell.KIND);
    write(batch -> all.stream().filter(RegisterCell::deleted).forEach(batch.pruner()::purge));
  }

  private static List<CellKey> keys() {
    return KINDS.stream()
        .flatMap(kind -> IntStream.range(0, 4).mapToObj(i -> new CellKey(kind, "n" + i)))
        .toList();
  }

  /** Reads by name first, because the read of the rows flushes them. */
  private void assertAgreesWithRows() {
    List<Set<NamedCell>> byName =
        keys().stream()
            .map(key -> Set.<NamedCell>copyOf(store.named(key.kind(), key.name())))
            .toList();
    List<NamedCell> rows = new ArrayList<>();
    for (OriginState state : replica.state().origins().values()) {
      List<NamedCell> own = store.named(state.origin(), 0, state.version(), 9999, Long.MAX_VALUE);
      SetHash.Accumulator hash = SetHash.empty().accumulate();
      own.stream().filter(NamedCell::live).forEach(cell -> hash.add(cell.canonical()));
      assertEquals(state.cells(), hash.toSetHash());
      rows.addAll(own);
    }
    assertEquals(
        keys().stream()
            .map(
                key ->
                    rows.stream()
                        .filter(cell -> CellKey.of(cell).equals(key))
                        .collect(Collectors.toSet()))
            .toList(),
        byName);
  }

  @Test
  void aTruncationAndNewTimestampsReachCachedNames() {
    write(batch -> batch.increment("n0", 1));
    Replicas.write(replica, 2 * Replicas.NOW, batch -> batch.put("n1", "a/b", new byte[1]));
    assertAgreesWithRows();
    store.restamp(replica.restamping(Replicas.NOW + 9, Replicas.NOW + 9));
    assertTrue(store.only(RegisterCell.KIND, "n1").orElseThrow().timestamp() < 2 * Replicas.NOW);

    replica.reload();
    Origin ended = replica.state().current();
    write(batch -> batch.startIncarnation(2));
    assertAgreesWithRows();
    replica.truncate(ended, 1, Replicas.NOW);
    assertEquals(List.of(), store.named(RegisterCell.KIND, "n1"));
  }

  @Test
  void aReadOfTheRowsFindsDamageAndThenEveryReadDoes() {
    write(batch -> batch.put("n0", "a/b", new byte[1]));
    assertAgreesWithRows();
    database.execute("update parley_cell set stamp = stamp + 1");

    assertThrows(DamagedException.class, this::assertAgreesWithRows);
    store.prefetch(keys());
    assertThrows(DamagedException.class, () -> store.named(RegisterCell.KIND, "n0"));
  }

  @Test
  void manyNamesTakeOneQueryAndThenNone() {
    List<CellKey> names =
        IntStream.range(0, 50).mapToObj(i -> new CellKey(CounterCell.KIND, "c" + i)).toList();
    write(batch -> names.forEach(key -> batch.increment(key.name(), 1)));
    replica.reload();

    long before = connections();
    store.prefetch(names);
    names.forEach(key -> assertEquals(1, store.named(key.kind(), key.name()).size()));
    assertEquals(1, connections() - before);
  }

  @Test
  void aCounterWithMoreOriginsThanTheCacheTakesIsReadFromTheRows() {
    for (int i = 0; i < 40; i++) {
      Replica peer = Replicas.open("p" + i);
      Replicas.write(peer, batch -> batch.increment("n0", 1));
      Replicas.merge(replica, peer, 1 << 20);
      write(batch -> batch.increment("n0", 1));
    }

    assertEquals(80, replica.begin(Replicas.NOW).counter("n0").value().intValue());
    assertAgreesWithRows();
  }

  /** One of the two names is too large for the cache, so its reads see the database. */
  @Test
  void i1AReaderSeesEachAcknowledgedWriteAndNoHalfOfACommit() {
    AtomicLong acknowledged = new AtomicLong();
    AtomicBoolean done = new AtomicBoolean();
    Runnable reader =
        () -> {
          while (!done.get()) {
            long before = acknowledged.get();
            long large = version("large");
            assertTrue(large >= before);
            assertTrue(version("small") >= large - 1);
          }
        };
    Runnable evictor =
        () -> {
          while (!done.get()) {
            store.cache().clear();
            store.relieve();
            version("small");
          }
        };
    List<CompletableFuture<Void>> others =
        List.of(reader, reader, evictor).stream()
            .map(work -> CompletableFuture.runAsync(work, task -> new Thread(task).start()))
            .toList();
    try {
      for (int i = 0; i < Trials.of(2_000); i++) {
        write(
            batch -> {
              batch.put("small", "a/b", new byte[1]);
              batch.put("large", "a/b", new byte[20_000]);
            });
        acknowledged.set(replica.state().version(replica.state().current()));
      }
    } finally {
      done.set(true);
    }
    others.forEach(CompletableFuture::join);
    assertEquals(2, store.all(RegisterCell.KIND).size());
  }

  private long version(String register) {
    return store.only(RegisterCell.KIND, register).map(RegisterCell::version).orElse(0L);
  }
}
