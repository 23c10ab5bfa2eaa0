package io.parley.persistence;

import static io.parley.persistence.StoreContract.changes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.it.Tier;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.SetHash;
import io.parley.persistence.chunk.JpaChunkStore;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.LogReader;
import io.parley.postgres.PostgresServer;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.Stamp;
import io.parley.replica.StreamPattern;
import io.parley.replica.Usage;
import io.parley.replica.WriteBatch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Uses PostgreSQL's statistics to count reads of a long log and a large state. A page at any
 * position costs only its own rows, so no page needs streaming.
 */
@ExtendWith(SharedPostgres.class)
@Tag(Tier.FULL)
class PostgresIndexTest {
  private static final int ORIGINS = 2;

  /** Entries per origin. */
  private static final int ENTRIES = 60_000;

  private static final int CHUNKS = 100_000;
  private static final int PAGE = 100;

  /** Enough pages for PostgreSQL to switch from custom plans to a generic plan. */
  private static final int PAGES = 20;

  private static final Hash ROOT = Hash.of(new byte[Hash.SIZE]);

  @Test
  void aPageOfAnyKindReadsItsOwnRowsByAnIndex() throws SQLException {
    PostgresServer server = SharedPostgres.server();
    String name = server.createDatabase();
    Address address = new Address(server.url(name), server.user(), server.password());
    ReplicaState state = state();
    try (Database database = Database.at(address)) {
      database
          .store()
          .write(
              changes(
                  state.current(),
                  List.copyOf(state.origins().values()),
                  state.origins().keySet().stream()
                      .flatMap(origin -> entries(origin).stream())
                      .toList(),
                  List.of(),
                  List.of()));
      fill(database);
    }
    long rows;
    try (Database database = Database.at(address)) {
      rows = readPages(database, state);
    }
    // Closed sessions have reported their read statistics.
    try (var pool = Database.pool(address);
        Connection connection = pool.getConnection();
        var statement = connection.createStatement();
        var result =
            statement.executeQuery(
                "select relname, seq_tup_read, idx_tup_fetch from pg_stat_user_tables"
                    + " where relname in ('parley_entry_block', 'parley_state_chunk',"
                    + " 'parley_missing_chunk')")) {
      List<String> seen = new ArrayList<>();
      while (result.next()) {
        String table = result.getString(1);
        seen.add(table);
        assertEquals(0, result.getLong(2), "rows read without an index of " + table);
        assertTrue(
            result.getLong(3) <= 3 * rows,
            "rows of " + table + ": got " + result.getLong(3) + ", want at most " + 3 * rows);
      }
      assertEquals(3, seen.size());
    }
  }

  @Test
  void filtersAndIdentitiesScanNoTableEvenBeforeItHasStatistics() throws SQLException {
    Address address = Address.postgres();
    List<String> tables = List.of("parley_entry", "parley_entry_block", "parley_stream_run");
    try (Database database = Database.at(address)) {
      tables.forEach(
          table -> database.execute("alter table " + table + " set (autovacuum_enabled = false)"));
      JpaStore store = database.store();
      Replica replica = Replica.open("a", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
      int next = 0;
      while (next < ENTRIES / 3) {
        WriteBatch batch = replica.begin(0);
        Set<Hash> identities = new HashSet<>();
        for (int i = 0; i < PAGE; i++, next++) {
          var attributes = new EntryAttributes("k" + i, Identity.of("id" + next), null);
          identities.add(
              batch
                  .append(new NewEntry("s" + i, "a/b", new byte[200], attributes))
                  .header()
                  .identity());
        }
        assertEquals(Map.of(), store.index().locate(identities));
        store.write(batch.changes());
        replica.install(batch);
      }
      LogReader log = new LogReader(store);
      for (int i = 0; i < PAGES; i++) {
        for (EntryFilter filter :
            List.of(
                EntryFilter.ALL.inStreams(List.of(new StreamPattern("s" + i))),
                new EntryFilter(List.of(), "k" + i, 0, Long.MAX_VALUE))) {
          assertEquals(
              PAGE,
              log.page(replica.state(), filter, Optional.empty(), PAGE, Long.MAX_VALUE)
                  .entries()
                  .size());
          assertEquals(
              PAGE,
              log.latest(replica.state(), filter, Optional.empty(), PAGE, Long.MAX_VALUE)
                  .entries()
                  .size());
        }
      }
    }
    try (var pool = Database.pool(address);
        Connection connection = pool.getConnection();
        var statement = connection.createStatement()) {
      for (String table : tables) {
        try (var result =
            statement.executeQuery(
                "select seq_tup_read + idx_tup_fetch from pg_stat_user_tables where relname = '"
                    + table
                    + "'")) {
          assertTrue(result.next());
          assertTrue(
              result.getLong(1) < 2L * ENTRIES, "rows read of " + table + ": " + result.getLong(1));
        }
      }
    }
  }

  private static ReplicaState state() {

    TreeMap<Origin, OriginState> origins = new TreeMap<>();
    for (int i = 0; i < ORIGINS; i++) {
      Origin origin = new Origin("n" + i, 1);
      Frontier log = StoreContract.log(entries(origin));
      origins.put(
          origin, new OriginState(origin, ENTRIES, 2L * ENTRIES, log, SetHash.empty(), Usage.NONE));
    }
    return new ReplicaState(origins.firstKey(), origins);
  }

  /** The logs of the origins take turns. */
  private static List<Entry> entries(Origin origin) {
    int turn = 1 + Integer.parseInt(origin.node().substring(1));
    byte[] payload = new byte[200];
    return LongStream.range(0, ENTRIES)
        .mapToObj(
            s ->
                new Entry(
                    new Stamp(origin, s + 1, 2 * s + turn), s, "text/plain", new byte[0], payload))
        .toList();
  }

  private static void fill(Database database) {

    database.execute(
        "insert into parley_state values (1, '" + ROOT.hex() + "', " + CHUNKS * 65_536L + ")");
    for (String table : List.of("state_chunk", "missing_chunk")) {
      database.execute(
          "insert into parley_"
              + table
              + " select 1, i, lpad(to_hex(i), 64, '0') from generate_series(0, "
              + (CHUNKS - 1)
              + ") i");
    }
    database.execute("analyze");
    database.execute("select pg_stat_reset()");
  }

  /** Returns how many rows it asked for. */
  private static long readPages(Database database, ReplicaState state) {
    JpaStore store = database.store();
    LogReader log = new LogReader(store);
    JpaChunkStore chunks = database.chunks();
    long rows = 0;
    for (int i = 0; i < PAGES; i++) {
      int at = ENTRIES / PAGES * i;
      for (Origin origin : state.origins().keySet()) {
        rows += store.cells(origin, at, Long.MAX_VALUE, PAGE, Long.MAX_VALUE).size();
        rows += store.entries(origin, at, Long.MAX_VALUE, PAGE, Long.MAX_VALUE).size();
        rows += store.named(origin, at, Long.MAX_VALUE, PAGE, Long.MAX_VALUE).size();
        rows += log.page(state, origin, at, PAGE, Long.MAX_VALUE).entries().size();
        rows += log.entry(state, origin, at).stream().count();
      }
      var after = new LogPosition(2L * at, state.current(), at);
      rows += log.page(state, Optional.of(after), PAGE, Long.MAX_VALUE).entries().size();
      rows += chunks.chunks(ROOT, CHUNKS / PAGES * i, PAGE).size();
      rows += chunks.missing(ROOT, PAGE).size();
    }
    assertTrue(rows > 8L * PAGES * PAGE, "rows: got " + rows);
    return rows;
  }
}
