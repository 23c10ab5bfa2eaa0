package io.parley.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.it.Tier;
import io.parley.postgres.PostgresServer;
import io.parley.run.postgres.PostgresBinaries;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
class LocalPostgresTest {
  @Test
  void itSyncsStopsAndKeepsItsData(@TempDir Path folder) throws Exception {
    PostgresBinaries binaries = PostgresServer.binaries();
    Path password = Secrets.file(folder.resolve("password"));
    Path node = folder.resolve("a node");
    LocalPostgres first = LocalPostgres.start(binaries, node, password);
    try {
      assertEquals("on", ask(first, "show fsync; create table kept as select 'value'"));
    } finally {
      first.stop();
    }
    assertThrows(SQLException.class, () -> ask(first, "select 1"));
    LocalPostgres second = LocalPostgres.start(binaries, node, password);
    try {
      assertEquals("value", ask(second, "select * from kept"));
    } finally {
      second.stop();
    }
  }

  private static String ask(LocalPostgres server, String sql) throws SQLException {
    Map<String, String> settings = server.settings();
    try (var connection =
            DriverManager.getConnection(
                settings.get("parley.db.url"),
                settings.get("parley.db.user"),
                settings.get("parley.db.password"));
        var statement = connection.createStatement()) {
      statement.execute(sql);
      var rows = statement.getResultSet();
      rows.next();
      return rows.getString(1);
    }
  }
}
