package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.HeadsState;
import io.parley.head.NodeKeys;
import io.parley.head.PublicKeys;
import io.parley.head.SignedLog;
import io.parley.merkle.MerkleTree;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.LocalUnit;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.head.JpaHeadStore;
import io.parley.persistence.transaction.Statements;
import io.parley.postgres.PostgresServer;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store of heads, as a node opens it. */
@ExtendWith(SharedPostgres.class)
class HeadStorageTest {
  private static final NodeKeys KEYS = new NodeKeys("a", new byte[NodeKeys.SEED_BYTES]);

  @TempDir Path folder;
  private HikariDataSource pool;
  private NodeDatabase database;
  private Replica replica;
  private JpaHeadStore heads;

  private void open(Address address) {
    pool = Database.pool(address);
    var factory = LocalUnit.open(pool);
    database = NodeDatabase.open(pool, factory, new LocalTransactions(factory), false);
    replica = Replica.open("a", database.store(), 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
    heads = database.heads();
  }

  @AfterEach
  void close() {
    database.factory().close();
    pool.close();
  }

  private static Address address(PostgresServer server) throws SQLException {
    return new Address(server.url(server.createDatabase()), server.user(), server.password());
  }

  private void append() {
    Replicas.write(replica, batch -> batch.append("text/plain", new byte[1]));
  }

  private static SignedLog log(int incarnation, long size) {
    Origin origin = new Origin("a", incarnation);
    Head head = new Head(origin, size, MerkleTree.emptyRoot(), List.of());
    return new SignedLog(
        origin, List.of(KEYS.sign(head, HeadSignature.Role.WRITER, 0)), true, List.of());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void headsAndKeysComeBackExceptForADamagedRow(boolean postgres) throws SQLException {
    open(postgres ? address(SharedPostgres.server()) : Address.h2(folder));
    assertEquals(HeadsState.EMPTY, heads.load());
    heads.saveSeed("a", new byte[NodeKeys.SEED_BYTES]);
    heads.saveKeys(List.of(KEYS.publicKeys()));
    heads.save(List.of(log(1, 5), log(2, 6)), true);
    heads.save(List.of(log(1, 7)), false);
    Origin first = log(1, 7).origin();
    Origin second = log(2, 6).origin();
    List<PublicKeys> keys = List.of(KEYS.publicKeys());
    assertEquals(
        new HeadsState(OriginMap.of(Map.of(first, log(1, 7), second, log(2, 6))), keys),
        heads.load());
    assertEquals(List.of(), database.warnings());

    database
        .notes()
        .run(
            em ->
                Statements.update(
                    em,
                    "update parley_signing set content = ? where name = ?",
                    log(1, 8).encode(),
                    first.toString()));
    assertEquals(new HeadsState(OriginMap.of(Map.of(second, log(2, 6))), keys), heads.load());
    assertTrue(database.warnings().get(0).contains(first + " of parley_signing was damaged"));
    assertArrayEquals(new byte[NodeKeys.SEED_BYTES], heads.seed("a").orElseThrow());
  }

  @Test
  void signingForcesTheRedoLogAndTouchesTheFileOnlyForOtherTransactions() throws IOException {
    open(Address.h2(folder));
    heads.force();
    append();
    assertEquals(Set.of("Force redo"), accesses(heads::force));
    assertEquals(Set.of(), accesses(() -> heads.save(List.of(log(1, 1)), false)));
    // Like a restamping or a repair, it bypasses the redo log.
    database.store().probe(1);
    assertEquals(Set.of("Force redo", "Force mv.db"), accesses(heads::force));
    assertEquals(
        Set.of("Force redo", "Write mv.db", "Force mv.db", "Write stored"),
        accesses(() -> heads.save(List.of(log(1, 2)), true)));
    database.close();
    assertEquals(Set.of("Write mv.db", "Force mv.db"), accesses(heads::force), "without a log");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, Integer.MAX_VALUE})
  void forcingNeedsNoLockOfTheWriter(int writeDelay) throws IOException {
    open(Address.h2(folder, writeDelay));
    heads.force();
    append();
    H2Transactions transactions = (H2Transactions) database.notes();
    Set<String> seen =
        accesses(
            () -> transactions.runInMemory(em -> CompletableFuture.runAsync(heads::force).join()));
    assertTrue(seen.contains(writeDelay == 0 ? "Force mv.db" : "Force redo"), seen::toString);
  }

  @Test
  void forcingFailsWhileTheDatabaseLacksCommits() {
    open(Address.h2(folder));
    append();
    database
        .notes()
        .run(
            em ->
                Statements.update(
                    em, "update parley_setting set content = '00:0' where name = 'commit.number'"));
    assertTrue(
        assertThrows(StoreException.class, heads::force).getMessage().contains("lacks commits"));
  }

  @Test
  void postgresFlushesAsynchronousCommits() throws SQLException {
    Address plain = address(SharedPostgres.server());
    String url =
        plain.url()
            + (plain.url().contains("?") ? "&" : "?")
            + "options=-c%20synchronous_commit=off";
    open(new Address(url, plain.user(), plain.password()));
    // Repeated, because PostgreSQL also flushes by itself five times a second.
    for (int i = 0; i < 10; i++) {
      append();
      String committed = query("select pg_current_wal_insert_lsn()");
      heads.force();
      assertEquals(
          "true", query("select (pg_current_wal_flush_lsn() >= '" + committed + "')::text"));
    }
    assertEquals("off", query("show synchronous_commit"));
  }

  private String query(String sql) {
    return database
        .store()
        .reads()
        .read(sql, em -> Statements.query(em, sql, row -> row.getString(1)).get(0));
  }

  /** The writes and syncs of the database's files, as the flight recorder sees them. */
  private Set<String> accesses(Runnable work) throws IOException {
    Path recorded = folder.resolve("recorded.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileWrite").withoutThreshold();
      recording.enable("jdk.FileForce").withoutThreshold();
      // Java 25 records a write at a position only if reads are enabled too. No read takes this
      // long.
      recording.enable("jdk.FileRead").withThreshold(Duration.ofDays(1));
      recording.start();
      work.run();
      recording.stop();
      recording.dump(recorded);
    }
    String prefix = folder.resolve("parley.").toString();
    return RecordingFile.readAllEvents(recorded).stream()
        .filter(event -> String.valueOf(event.getString("path")).startsWith(prefix))
        .map(
            event ->
                event.getEventType().getName().replace("jdk.File", "")
                    + event.getString("path").replace(prefix, " "))
        // The redo log is opened under a temporary name.
        .map(access -> access.replace(".new", ""))
        .collect(Collectors.toSet());
  }
}
