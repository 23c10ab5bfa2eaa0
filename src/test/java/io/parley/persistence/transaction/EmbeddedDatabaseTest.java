package io.parley.persistence.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.persistence.Address;
import io.parley.persistence.Database;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  private static Connection connect(Address address) throws SQLException {
    return DriverManager.getConnection(address.url(), address.user(), address.password());
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
