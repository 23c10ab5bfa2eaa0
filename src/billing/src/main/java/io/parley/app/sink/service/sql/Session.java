package io.parley.app.sink.service.sql;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A JDBC connection to a sink's database, with auto-commit off and timeouts on all statements.
 * Closing it rolls back what was not committed.
 */
final class Session implements AutoCloseable {
  private static final int TIMEOUT_SECONDS = 60;

  interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  final Connection connection;
  final String product;
  final boolean h2;
  final boolean postgres;
  private final @Nullable String schema;
  private final Map<String, Boolean> binaryIds = new HashMap<>();

  /**
   * The connection's network timeout in milliseconds, to restore for its pool; -1 if unsupported.
   */
  private int pooledTimeout = -1;

  private Session(Connection connection, @Nullable String schema) throws SQLException {
    this.connection = connection;
    this.product = connection.getMetaData().getDatabaseProductName();
    this.h2 = product.equals("H2");
    this.postgres = product.equals("PostgreSQL");
    this.schema = schema;
    try {
      // A database that freezes would otherwise hold the sink for ever.
      int before = connection.getNetworkTimeout();
      connection.setNetworkTimeout(Runnable::run, (TIMEOUT_SECONDS + 5) * 1000);
      pooledTimeout = before;
    } catch (SQLFeatureNotSupportedException e) {
      // The statements have their timeouts too.
    }
    connection.setAutoCommit(false);
  }

  /**
   * @param schema null for the connection's default schema
   */
  static Session open(DataSource source, @Nullable String schema) throws SQLException {
    Connection connection = source.getConnection();
    try {
      return new Session(connection, schema);
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /** A table's or an index's name, as a statement needs it. */
  String qualified(String name) {
    return (schema == null ? "" : quoted(schema) + ".") + quoted(name);
  }

  @Nullable String schema() throws SQLException {
    return schema == null ? connection.getSchema() : schema;
  }

  PreparedStatement prepare(String sql, Object... values) throws SQLException {
    PreparedStatement statement = connection.prepareStatement(sql);
    try {
      statement.setQueryTimeout(TIMEOUT_SECONDS);
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return statement;
    } catch (SQLException e) {
      statement.close();
      throw e;
    }
  }

  int update(String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = prepare(sql, values)) {
      return statement.executeUpdate();
    }
  }

  <T> List<T> query(String sql, RowReader<T> reader, Object... values) throws SQLException {
    try (PreparedStatement statement = prepare(sql, values)) {
      return all(statement.executeQuery(), reader);
    }
  }

  Array texts(Collection<String> all) throws SQLException {
    return connection.createArrayOf("varchar", all.toArray(String[]::new));
  }

  /** See {@link IdOrder#isBinary}. It asks the database once. */
  boolean hasBinaryIds(String table) throws SQLException {
    Boolean binary = binaryIds.get(table);
    if (binary == null) {
      binary = IdOrder.isBinary(this, table);
      binaryIds.put(table, binary);
    }
    return binary;
  }

  /** Reads and closes a result. */
  static <T> List<T> all(ResultSet result, RowReader<T> reader) throws SQLException {
    try (result) {
      List<T> all = new ArrayList<>();
      while (result.next()) {
        all.add(reader.read(result));
      }
      return all;
    }
  }

  /** Lets the database end this transaction if its node freezes while it holds a lock. */
  void limitIdleTime() throws SQLException {
    if (postgres) {
      update("SET LOCAL idle_in_transaction_session_timeout = " + TIMEOUT_SECONDS * 1000);
    }
  }

  /**
   * Makes this transaction use indexes. PostgreSQL would scan a table that is small or has no
   * statistics yet, and keep that plan while the table grows.
   */
  void preferIndexes() throws SQLException {
    if (postgres) {
      // With scans disabled, an unavoidable one looks so costly that PostgreSQL would compile it,
      // so the compiler is turned off too.
      update("SET LOCAL enable_seqscan = off; SET LOCAL jit = off");
    }
  }

  @Override
  public void close() throws SQLException {
    try (connection) {
      connection.rollback();
      connection.setAutoCommit(true);
      if (pooledTimeout >= 0) {
        connection.setNetworkTimeout(Runnable::run, pooledTimeout);
      }
    }
  }
}
