package io.parley.client.internal.database;

import io.parley.client.Parley;
import io.parley.client.internal.HostServer;
import io.parley.client.internal.LossyDatabases;
import io.parley.client.internal.http.Threads;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/** The tables that the client keeps in an application's database. */
public enum ApplicationTable {
  CURSOR(
      "parley_cursor",
      "consumers then handle entries again",
      "CREATE TABLE parley_cursor (consumer VARCHAR(200) NOT NULL PRIMARY KEY,"
          + " changes BIGINT NOT NULL, reached TEXT NOT NULL)"),
  OUTBOX(
      "parley_outbox",
      "writes are then lost or repeated",
      "CREATE TABLE parley_outbox (id VARCHAR(36) NOT NULL PRIMARY KEY, written BIGINT NOT NULL,"
          + " media_type VARCHAR(200) NOT NULL, payload BYTEA NOT NULL, node VARCHAR(500),"
          + " refused VARCHAR(1000));"
          + " CREATE INDEX parley_outbox_node ON parley_outbox (node, written)");

  /**
   * Limits the wait for the creation, which could be endless if the caller holds the pool's last
   * connection.
   */
  private static final int TIMEOUT_SECONDS = 10;

  private final String table;
  private final String effectOfLoss;
  private final String definition;

  ApplicationTable(String table, String effectOfLoss, String definition) {
    this.effectOfLoss = effectOfLoss;
    this.table = table;
    this.definition = definition;
  }

  /**
   * Creates the table unless it exists. Another thread does the work, because the caller may be in
   * a transaction, which DDL would commit in H2 and a failed query would abort in PostgreSQL.
   */
  public void createIfMissing(DataSource database) throws SQLException {
    FutureTask<Boolean> task = new FutureTask<>(() -> create(database));
    Threads.daemon(task).start();
    try {
      task.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IllegalStateException refusal) {
        throw refusal;
      }
      throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getCause());
    } catch (TimeoutException e) {
      throw new SQLException("the database did not respond within " + TIMEOUT_SECONDS + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted while waiting for the database", e);
    }
  }

  private boolean create(DataSource database) throws SQLException {
    try (Connection connection = database.getConnection()) {
      checkDurability(connection);
      if (exists(connection)) {
        return false;
      }
      String script = script(connection.getMetaData().getDatabaseProductName());
      try {
        execute(connection, script);
        return true;
      } catch (SQLException e) {
        // Another server may have been faster.
        if (exists(connection)) {
          return false;
        }
        throw new SQLException(
            "cannot read or create the table (%s). Grant access, or run: %s"
                .formatted(e.getMessage(), script),
            e);
      }
    }
  }

  /**
   * Refuses a database that loses commits on an application server, where it is often the default
   * that nobody chose. Elsewhere, as in a test, the program has built that database itself, and
   * gets a warning.
   */
  public void checkDurability(Connection connection) throws SQLException {
    if (HostServer.isPresent()) {
      LossyDatabases.refuse(connection);
    }
    String url = String.valueOf(connection.getMetaData().getURL());
    // The URL goes into the log, so its parameters are cut off: they may hold a password.
    String shown = url.split("[;?]", 2)[0];
    if (LossyDatabases.isInMemory(url)) {
      warn("is in memory (%s), so every restart loses it".formatted(shown), "Use it only in tests");
    } else if (LossyDatabases.delaysWrites(connection)) {
      warn(
          "is in %s, which loses its last commits in a crash".formatted(shown),
          "Add ;WRITE_DELAY=0 to the URL");
    }
  }

  private void warn(String problem, String advice) {
    System.getLogger(Parley.class.getName())
        .log(
            System.Logger.Level.WARNING,
            "The table %s %s, and %s. %s.".formatted(table, problem, effectOfLoss, advice));
  }

  private boolean exists(Connection connection) {
    try {
      execute(connection, "SELECT 1 FROM " + table + " WHERE 1 = 0");
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  private static void execute(Connection connection, String script) throws SQLException {
    boolean inTransaction = !connection.getAutoCommit();
    try (Statement statement = connection.createStatement()) {
      for (String sql : script.split("; ", -1)) {
        statement.execute(sql);
      }
      if (inTransaction) {
        connection.commit();
      }
    } catch (SQLException e) {
      if (inTransaction) {
        connection.rollback();
      }
      throw e;
    }
  }

  /** Returns the statements that create the table, with the type names of this database product. */
  private String script(String product) {
    return switch (product) {
      case "H2", "PostgreSQL" -> definition;
      case "MySQL", "MariaDB" -> withTypes("LONGTEXT", "LONGBLOB");
      case "Microsoft SQL Server" -> withTypes("VARCHAR(MAX)", "VARBINARY(MAX)");
      case "Oracle" -> withTypes("CLOB", "BLOB").replace("BIGINT", "NUMBER(19)");
      default -> withTypes("CLOB", "BLOB");
    };
  }

  private String withTypes(String text, String binary) {
    return definition.replace("TEXT", text).replace("BYTEA", binary);
  }
}
