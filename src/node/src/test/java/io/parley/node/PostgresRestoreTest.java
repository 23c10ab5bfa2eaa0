package io.parley.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.LocalRecords;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.LocalUnit;
import io.parley.persistence.admin.StoredSettings;
import io.parley.persistence.admin.StoredUsers;
import io.parley.postgres.PostgresServer;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Feed;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

/** A node without peers starts on a PostgreSQL database that was set back, or only seems so. */
@ExtendWith(SharedPostgres.class)
class PostgresRestoreTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private final Deque<AutoCloseable> running = new ArrayDeque<>();
  private PostgresServer server = SharedPostgres.server();
  private String name;
  private HikariDataSource pool;
  private NodeDatabase database;
  private Replica replica;

  /** Its owner is no superuser, as in production. */
  private void create() throws SQLException {
    name = server.createDatabase();
    server.execute(
        "create role %1$s login password '%1$s'; alter database %1$s owner to %1$s"
            .formatted(name));
  }

  private Origin start() {
    pool = Database.pool(new Address(server.url(name), name, name));
    running.push(pool);
    var factory = LocalUnit.open(pool);
    running.push(factory);
    database = NodeDatabase.open(pool, factory, new LocalTransactions(factory), false);
    running.push(database::close);
    replica = Replica.open("a", database.store(), random.nextLong(), Replicas.MAX_AHEAD, random);
    return replica.state().current();
  }

  @AfterEach
  void stop() throws Exception {
    while (!running.isEmpty()) {
      running.pop().close();
    }
  }

  private void append(String... texts) {
    for (String text : texts) {
      Replicas.write(replica, batch -> batch.append("text/plain", text.getBytes(UTF_8)));
    }
  }

  private List<String> feed(VersionVector after) {
    return Feed.read(database.store(), replica.state(), after, 100, 1 << 20).entries().stream()
        .map(entry -> new String(entry.payload(), UTF_8))
        .toList();
  }

  private long restored() {
    return new LocalRecords(database.store()).restored();
  }

  private void execute(String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(server.url(name), name, name);
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** The embedded binaries have no client programs. */
  private void run(String program, String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(program, "-h", "127.0.0.1", "-p", "" + server.port(), "-U", server.user()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("PGPASSWORD", server.password());
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new TestAbortedException(program + " is not installed", e);
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  private void assertRestoredOnce(Origin before) throws Exception {
    Origin after = replica.state().current();
    assertNotEquals(before, after);
    assertEquals(1, database.losses());
    assertTrue(database.warnings().toString().contains("restore"), database.warnings()::toString);
    long time = restored();
    assertTrue(time > 0);
    append("later");
    stop();
    assertEquals(after, start());
    assertEquals(List.of(), database.warnings());
    assertEquals(time, restored());
  }

  @Test
  void aCursorFromBeforeTheRestoreOfADumpSkipsNothing(@TempDir Path folder) throws Exception {
    String dump = folder.resolve("dump").toString();
    create();
    Origin first = start();
    append("kept");
    run("pg_dump", "-Fc", "-f", dump, name);
    append("lost 1", "lost 2");
    VersionVector cursor = replica.state().version();
    stop();

    run("pg_restore", "--clean", "--if-exists", "--create", "-d", "postgres", dump);
    start();
    append("new 1", "new 2", "new 3");
    assertEquals(List.of("new 1", "new 2", "new 3"), feed(cursor));
    assertRestoredOnce(first);
  }

  @Test
  void rowsThatWereLoadedIntoTheSameTablesAreARestore() throws Exception {
    create();
    Origin first = start();
    append("kept");
    stop();
    execute(
        "create temporary table saved as table parley_setting; truncate parley_setting;"
            + " insert into parley_setting table saved");
    start();
    assertRestoredOnce(first);
  }

  @Test
  void aCopyOfTheDatabaseIsARestore() throws Exception {
    create();
    Origin first = start();
    append("kept");
    stop();
    server.execute("alter database %1$s rename to %1$s_old".formatted(name));
    server.execute("create database %1$s owner %1$s template %1$s_old".formatted(name));
    start();
    assertRestoredOnce(first);
  }

  @Test
  void neitherAnUpgradeOfTheNodeNorAVacuumIsARestoreUntilTheManualsCommandSaysSo()
      throws Exception {
    create();
    Origin first = start();
    append("kept");
    stop();
    execute("delete from parley_setting where name like 'postgres.%'");
    assertEquals(first, start());
    stop();
    execute("vacuum (full, freeze) parley_setting");
    assertEquals(first, start());
    assertEquals(0, restored());
    assertEquals(List.of(), database.warnings());
    stop();

    Matcher manual =
        Pattern.compile("psql parley -c \"([^\"]+)\"")
            .matcher(Files.readString(Path.of("src/docs/guides/backup.md")));
    assertTrue(manual.find());
    execute(manual.group(1));
    start();
    assertRestoredOnce(first);
  }

  @Test
  void aNewTimelineIsARestoreUnlessTheNodeSawThatNothingWasLost() throws Exception {
    server = PostgresServer.create();
    try {
      create();
      Origin first = start();
      append("kept");
      promote();
      pool.getHikariPoolMXBean().softEvictConnections();
      database.relieve();
      stop();
      assertEquals(first, start());
      assertEquals(0, restored());
      stop();

      promote();
      start();
      assertRestoredOnce(first);
    } finally {
      stop();
      server.close();
    }
  }

  /** A copy of the database stands for a standby, which then misses the later commits. */
  private void copyToStandby() throws SQLException {
    server.execute("alter database " + name + " allow_connections false");
    server.execute(
        "select pg_terminate_backend(pid) from pg_stat_activity where datname = '" + name + "'");
    server.execute("create database %1$s_standby template %1$s".formatted(name));
    server.execute("alter database " + name + " allow_connections true");
    pool.getHikariPoolMXBean().softEvictConnections();
  }

  private void failOver() throws SQLException {
    server.execute("drop database " + name + " with (force)");
    server.execute("create database %1$s owner %1$s template %1$s_standby".formatted(name));
    pool.getHikariPoolMXBean().softEvictConnections();
  }

  private void removeUser() {
    new StoredUsers(database.factory(), database.beside()).remove("ann");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailoverThatLosesOnlyCommitsBesideTheWriterIsReported(boolean idle) throws Exception {
    create();
    start();
    append("kept");
    copyToStandby();
    removeUser();
    failOver();
    if (idle) {
      assertThrows(StoreException.class, database.store()::relieve);
    } else {
      // A further commit must not make up for the lost one.
      assertThrows(StoreException.class, this::removeUser);
    }
    // The writer tests the database after each such failure, and recovers if that fails too.
    assertThrows(StoreException.class, () -> database.store().probe(1));
    replica.reload();
    assertTrue(database.warnings().toString().contains("users"), database.warnings()::toString);

    removeUser();
    append("later");
    database.store().relieve();
    replica.reload();
    assertEquals(1, database.losses());
  }

  @Test
  void aStandbyWithAllCommitsBesideTheWriterIsNoLoss() throws Exception {
    create();
    Origin first = start();
    append("kept");
    removeUser();
    removeUser();
    copyToStandby();
    failOver();
    database.store().relieve();
    replica.reload();
    removeUser();
    assertEquals(first, replica.state().current());
    assertEquals(List.of(), database.warnings());
    assertEquals(Map.of(), new StoredSettings(database.factory(), database.beside()).all());
  }

  /** A recovery to a point in time ends in the same way. */
  private void promote() throws IOException, SQLException {
    server.stop(PostgresServer.Stop.FAST);
    Files.createFile(server.data().resolve("standby.signal"));
    server.start();
    server.execute("select pg_promote()");
  }
}
