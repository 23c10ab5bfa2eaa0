package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.monitor.DiskUsage;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.LocalUnit;
import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.persistence.transaction.PostgresDatabase;
import io.parley.persistence.transaction.Statements;
import io.parley.postgres.PostgresServer;
import io.parley.postgres.SharedPostgres;
import io.parley.segment.SegmentIndex;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.lucene.document.StoredField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which databases a node starts on. */
@ExtendWith(SharedPostgres.class)
class NodeDatabaseTest {
  private final List<AutoCloseable> opened = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  private NodeDatabase open(Address address) {
    var pool = Database.pool(address);
    opened.add(0, pool);
    var factory = LocalUnit.open(pool);
    opened.add(0, factory);
    return NodeDatabase.open(pool, factory, new LocalTransactions(factory), true);
  }

  private static Address address(String name) {
    PostgresServer server = SharedPostgres.server();
    return new Address(server.url(name), server.user(), server.password());
  }

  private void assertRefused(String name, String cause) {
    String message =
        assertThrows(IllegalStateException.class, () -> open(address(name))).getMessage();
    assertTrue(message.contains(cause), message);
  }

  @Test
  void aReadOnlyDatabaseIsRefused() throws SQLException {
    String name = SharedPostgres.server().createDatabase();
    open(address(name)).close();
    SharedPostgres.server()
        .execute("alter database " + name + " set default_transaction_read_only = on");
    assertRefused(name, "is read-only");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SQL_ASCII", "LATIN1"})
  void anotherEncodingIsRefusedUnlessTheTablesExist(String encoding) throws SQLException {
    SharedPostgres.server()
        .execute("create database \"%1$s\" encoding '%1$s' template template0".formatted(encoding));
    assertRefused(encoding, "got " + encoding + ", want UTF8");
    // A refusal must not create the tables.
    assertRefused(encoding, "want UTF8");
    Database.at(address(encoding)).close();
    NodeDatabase existing = open(address(encoding));
    assertEquals(List.of(), existing.problems());
    assertTrue(existing.warnings().get(0).contains("pg_dump"), existing.warnings()::toString);
  }

  @Test
  void aDatabaseInUseIsRefusedUntilItsNodeStops() throws SQLException {
    String name = SharedPostgres.server().createDatabase();
    NodeDatabase first = open(address(name));
    var timer = Executors.newSingleThreadScheduledExecutor();
    var beats = timer.scheduleWithFixedDelay(first::relieve, 0, 50, TimeUnit.MILLISECONDS);
    try {
      assertRefused(name, "another node is using it");
    } finally {
      beats.cancel(false);
      timer.shutdown();
    }
    assertEquals(List.of(), first.problems());
    first.close();
    assertEquals(List.of(), open(address(name)).problems());
  }

  @ParameterizedTest
  @ValueSource(strings = {"mem", "memFS", "nioMemLZF"})
  void aDatabaseInMemoryOpensWithAWarning(String kind) {
    NodeDatabase database = open(new Address("jdbc:h2:" + kind + ":warned", "sa", ""));
    assertEquals(List.of(), database.problems());
    assertTrue(database.warnings().get(0).contains("in memory only"));
    assertEquals(OptionalLong.empty(), database.sizes().database());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSizeOnDiskGrowsWithAnIndex(boolean postgres, @TempDir Path folder) throws Exception {
    NodeDatabase database =
        open(
            postgres
                ? address(SharedPostgres.server().createDatabase())
                : new Address(
                    "jdbc:h2:file:" + folder.resolve("parley") + ";WRITE_DELAY=2147483647",
                    "sa",
                    ""));
    database.store().load();
    DiskUsage.Sizes before = database.sizes();
    byte[] incompressible = new byte[1 << 20];
    new Random(1).nextBytes(incompressible);
    SegmentIndex index = database.store().segments().create("sized", options -> {});
    index.writer().addDocument(List.of(new StoredField("value", incompressible)));
    index.commit(Map.of());
    DiskUsage.Sizes after = database.sizes();
    database.close();
    assertEquals(1.0, (double) (after.indexes() - before.indexes()) / incompressible.length, 0.1);
    assertTrue(after.database().orElseThrow() > after.indexes(), after::toString);
    assertTrue(after.database().orElseThrow() > before.database().orElseThrow(), after::toString);
  }

  @ParameterizedTest
  @CsvSource({"off, on", "local, local", "remote_apply, remote_apply"})
  void postgresWaitsForTheDiskWhateverItsSetting(String set, String used) throws SQLException {
    String name = SharedPostgres.server().createDatabase();
    SharedPostgres.server().execute("alter database " + name + " set synchronous_commit = " + set);
    NodeDatabase database = open(address(name));
    database.store().load();
    List<String> seen = new ArrayList<>();
    database
        .beside()
        .run(
            em ->
                seen.addAll(
                    Statements.query(em, "show synchronous_commit", row -> row.getString(1))));
    assertEquals(List.of(used), seen);
    assertEquals(List.of(), database.warnings());
  }

  @Test
  void postgresWithoutFsyncIsRefusedUnlessTheUserHasChosenThat() {
    var server = new PostgresDatabase("shop", "UTF8", false, false, /* fsync= */ false, true);
    server.check(new DatabaseHealth(), false);
    String message =
        assertThrows(IllegalStateException.class, () -> server.check(new DatabaseHealth(), true))
            .getMessage();
    assertTrue(message.contains("Turn fsync on"), message);
  }
}
