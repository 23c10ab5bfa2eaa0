package io.parley.persistence.h2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.transaction.DatabaseHealth;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmbeddedDatabaseTest {
  @Test
  void nobodyElseReadsThem(@TempDir Path folder) throws Exception {
    try (var pool = Database.pool(Address.h2(folder))) {
      pool.getConnection().close();
      Path file = folder.resolve("parley.mv.db");
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
      EmbeddedDatabase.of(pool).orElseThrow().closeToOthers();
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }
  }

  @Test
  void anOldConnectionDoesNotLockAReopenedDatabaseForGood(@TempDir Path folder) throws Exception {
    Address address = Address.h2(folder);
    try (Connection closing = connect(address);
        Connection old = connect(address);
        var pool = Database.pool(address)) {
      // H2 does this when it cannot write. The statement "shutdown" would also end all connections.
      Object store = H2Internals.of(closing).store();
      store.getClass().getMethod("closeImmediately").invoke(store);
      assertThrows(SQLException.class, () -> run(closing, "select 1"));
      EmbeddedDatabase reopened = EmbeddedDatabase.of(pool).orElseThrow();
      assertThrows(SQLException.class, () -> run(old, "select 1"));
      String refusal = assertThrows(SQLException.class, () -> connect(address)).getMessage();
      assertTrue(refusal.contains("already in use"), refusal);

      reopened.prepare();
      connect(address).close();
    }
  }

  @Test
  void aWorkaroundThatHasFailedOnceIsTriedAgain(@TempDir Path folder) throws Exception {
    AtomicInteger tries = new AtomicInteger();
    H2Workaround workaround =
        new H2Workaround(
            "nothing happens",
            h2 -> {
              if (tries.incrementAndGet() == 1) {
                throw new IllegalStateException("passing");
              }
            });
    try (Connection connection = connect(Address.h2(folder))) {
      DatabaseHealth health = new DatabaseHealth();
      workaround.apply(connection, health);
      assertTrue(health.problems().get(0).contains("passing"), health.problems()::toString);
      workaround.apply(connection, health);
      assertEquals(List.of(), health.problems());
    }
    assertEquals(2, tries.get());
  }

  /** H2 2.2 fails within a few commits if it may reuse the results of queries. */
  @ParameterizedTest
  @ValueSource(ints = {0, Integer.MAX_VALUE})
  void aQuerySeesEveryEarlierCommitAlsoAfterReopening(int delay, @TempDir Path folder)
      throws Exception {
    try (Database database = Database.at(Address.h2(folder, delay))) {
      database.execute("create table counted as select 0 as n");
      database.execute("checkpoint");
      assertNoStaleRead(database);
      database.crash();
      database.store().relieve();
      assertNoStaleRead(database);
      database.crash();
      database.store().load();
      assertNoStaleRead(database);
    }
  }

  /** Asks while each commit is under way, and once more after it. */
  private static void assertNoStaleRead(Database database) throws Exception {
    ExecutorService writer = Executors.newSingleThreadExecutor();
    try (Connection connection = database.connection();
        PreparedStatement select = connection.prepareStatement("select n from counted")) {
      for (int n = 1; n <= 300; n++) {
        String update = "update counted set n = " + n;
        Future<?> commit = writer.submit(() -> database.execute(update));
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!commit.isDone() && System.nanoTime() - deadline < 0) {
          number(select);
        }
        commit.get(0, TimeUnit.SECONDS);
        assertEquals(n, number(select));
      }
    } finally {
      writer.shutdownNow();
    }
  }

  private static int number(PreparedStatement select) throws SQLException {
    try (ResultSet row = select.executeQuery()) {
      row.next();
      return row.getInt(1);
    }
  }

  private static Connection connect(Address address) throws SQLException {
    return DriverManager.getConnection(address.url(), address.user(), address.password());
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
