package io.parley.it.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.support.SinkTargets;
import io.parley.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;

/** Saves databases as SQL, and restores them. */
@NullMarked
final class Dumps {
  private Dumps() {}

  static void save(PostgresServer postgres, String database, Path dump)
      throws IOException, InterruptedException {
    String source =
        "host=127.0.0.1 port=%d dbname=%s user=%s password='%s'"
            .formatted(postgres.port(), database, postgres.user(), postgres.password());
    int status =
        ReleasedWar.run(dump.getParent(), dump, "pg_dump", "--inserts", "--no-owner", source);
    assertEquals(0, status, Files.readString(dump));
    // JDBC does not know the commands of psql.
    Files.writeString(dump, Files.readString(dump).replaceAll("(?m)^\\\\(un)?restrict .*$", ""));
  }

  static void restore(PostgresServer postgres, String database, Path dump)
      throws IOException, SQLException {
    try (Connection connection = connect(postgres, database);
        Statement statement = connection.createStatement()) {
      statement.execute(Files.readString(dump));
    }
  }

  /**
   * Restores a node's database as if it had never left its server, as in an upgrade. From 1.0.0 on,
   * a node would otherwise notice the restore, and begin a new incarnation.
   */
  static void restoreInPlace(PostgresServer postgres, String database, Path dump)
      throws IOException, SQLException {
    restore(postgres, database, dump);
    try (Connection connection = connect(postgres, database);
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          update parley_setting set content =
            (select concat_ws(',', d.oid, s.tableoid, s.xmin) from parley_setting s, pg_database d
             where s.name = 'postgres.anchor' and d.datname = current_database())
          where name = 'postgres.identity'
          """);
    }
  }

  /** Saves the H2 database of {@link SinkTargets}. */
  static void saveSinkTables(Path dump) throws IOException {
    Files.write(dump, SinkTargets.column("SCRIPT NOPASSWORDS NOSETTINGS"));
  }

  /** Replaces all tables in the H2 database of {@link SinkTargets}. No server may be running. */
  static void restoreSinkTables(String sql) throws SQLException {
    try (Connection connection = SinkTargets.connect();
        Statement statement = connection.createStatement()) {
      statement.execute("DROP ALL OBJECTS;\n" + sql);
    }
  }

  static Connection connect(PostgresServer postgres, String database) throws SQLException {
    return DriverManager.getConnection(
        postgres.url(database), postgres.user(), postgres.password());
  }
}
