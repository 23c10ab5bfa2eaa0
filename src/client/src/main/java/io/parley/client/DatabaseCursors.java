package io.parley.client;

import io.parley.client.internal.database.ApplicationTable;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Stores a consumer's position in a table of the application's database, in one transaction (JTA)
 * with the consumer's work. It creates the table {@code parley_cursor} if that is missing.
 *
 * <p>If an application runs on several servers that share the database, each may have a consumer of
 * the same name. When several are at the same position, one does the work and the others continue
 * after it. Servers with a database each all do the work, and all but one {@linkplain
 * LogConsumer#warnings are warned}. Each instance serves one consumer at a time.
 *
 * @since 1.0.0
 */
public final class DatabaseCursors implements CursorStore {
  /**
   * Prefixes of the SQL states that mean another transaction came first: it inserted the same row,
   * changed it, or locked it for too long.
   */
  private static final List<String> OTHER_FIRST = List.of("23505", "23000", "40", "55P03", "HYT00");

  /** The value of {@link #changes} while the consumer has no row. A new row starts at 0. */
  private static final long NONE = -1;

  private static final String SELECT =
      "SELECT changes, reached FROM parley_cursor WHERE consumer = ?";

  private static final String INSERT =
      "INSERT INTO parley_cursor (reached, consumer, changes) VALUES (?, ?, 0)";

  /**
   * The name of the row with the database's {@link ConsumerClaim.Mark}. Its column {@code reached}
   * holds the id, and {@code changes} the version.
   */
  private static final String ID_ROW = "(database)";

  private final String consumer;
  private final DataSource database;
  private final UserTransaction transaction;

  /** The row's change count when it was loaded, plus this instance's changes since. */
  private long changes = NONE;

  /** Whether the database has passed its check, which creating the table makes too. */
  private boolean hasCheckedDurability;

  /**
   * @param consumer the consumer's name, up to 200 characters
   * @param database must take part in the server's transactions, as a server's data sources do
   */
  public DatabaseCursors(String consumer, DataSource database, UserTransaction transaction) {
    this.consumer = consumer;
    this.database = database;
    this.transaction = transaction;
  }

  @Override
  public String load() {
    try {
      return select();
    } catch (SQLException perhapsNoTable) {
      try {
        ApplicationTable.CURSOR.createIfMissing(database);
        hasCheckedDurability = true;
        return select();
      } catch (SQLException e) {
        throw failed(e);
      }
    }
  }

  private String select() throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement select = connection.prepareStatement(SELECT)) {
      select.setString(1, consumer);
      try (ResultSet rows = select.executeQuery()) {
        if (!hasCheckedDurability) {
          ApplicationTable.CURSOR.checkDurability(connection);
          hasCheckedDurability = true;
        }
        boolean known = rows.next();
        changes = known ? rows.getLong(1) : NONE;
        return known ? rows.getString(2) : "";
      }
    }
  }

  String consumer() {
    return consumer;
  }

  /**
   * Adds a step to the database's version, and returns the mark that all its servers share. Call it
   * after {@link #load}.
   */
  ConsumerClaim.Mark mark(int step) {
    try (Connection connection = database.getConnection()) {
      if (step > 0) {
        raiseVersion(connection, step);
      }
      ConsumerClaim.Mark stored = selectMark(connection);
      ConsumerClaim.Mark mark = stored == null ? insertMark(connection) : stored;
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
      return mark;
    } catch (SQLException e) {
      throw failed(e);
    }
  }

  private static void raiseVersion(Connection connection, int step) throws SQLException {
    try (PreparedStatement update =
        connection.prepareStatement(
            "UPDATE parley_cursor SET changes = changes + ? WHERE consumer = ?")) {
      update.setInt(1, step);
      update.setString(2, ID_ROW);
      update.executeUpdate();
    }
  }

  private static ConsumerClaim.@Nullable Mark selectMark(Connection connection)
      throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(SELECT)) {
      select.setString(1, ID_ROW);
      try (ResultSet rows = select.executeQuery()) {
        return rows.next() ? new ConsumerClaim.Mark(rows.getString(2), rows.getLong(1)) : null;
      }
    }
  }

  /**
   * Gives the database its id. The insert fails if another server was faster, and the next call
   * then reads that server's id.
   */
  private static ConsumerClaim.Mark insertMark(Connection connection) throws SQLException {
    String id = UUID.randomUUID().toString();
    try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
      insert.setString(1, id);
      insert.setString(2, ID_ROW);
      insert.executeUpdate();
    }
    return new ConsumerClaim.Mark(id, 0);
  }

  @Override
  public void advance(String cursor, Runnable work) {
    try {
      transaction.begin();
      try {
        // Store first, so that another consumer of this name blocks before it does its work.
        keep(cursor);
        work.run();
        transaction.commit();
      } finally {
        if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
          transaction.rollback();
        }
      }
    } catch (SQLException e) {
      throw failed(e);
    } catch (NotSupportedException
        | SystemException
        | RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException e) {
      throw new IllegalStateException(
          "the work of "
              + consumer
              + " was not committed, or the outcome is unknown. See the cause; the consumer continues from the stored cursor when it runs again",
          e);
    }
    changes++;
  }

  /** Stores the cursor, unless another consumer has changed the row since this one read it. */
  private void keep(String cursor) throws SQLException {
    String statement =
        changes == NONE
            ? INSERT
            : "UPDATE parley_cursor SET reached = ?, changes = changes + 1"
                + " WHERE consumer = ? AND changes = ?";
    try (Connection connection = database.getConnection();
        PreparedStatement write = connection.prepareStatement(statement)) {
      write.setString(1, cursor);
      write.setString(2, consumer);
      if (changes != NONE) {
        write.setLong(3, changes);
      }
      if (write.executeUpdate() == 0) {
        throw overtaken(null);
      }
    } catch (SQLException e) {
      if (OTHER_FIRST.stream().anyMatch(String.valueOf(e.getSQLState())::startsWith)) {
        throw overtaken(e);
      }
      throw e;
    }
  }

  private OvertakenException overtaken(@Nullable SQLException cause) {
    return new OvertakenException(
        "another consumer \"" + consumer + "\" has gone on from here", cause);
  }

  private IllegalStateException failed(SQLException e) {
    return new IllegalStateException(
        "parley_cursor, for the consumer \"" + consumer + "\": " + e.getMessage(), e);
  }
}
