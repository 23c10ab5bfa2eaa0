package io.parley.persistence.transaction;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.hibernate.Session;
import org.hibernate.StatelessSession;
import org.hibernate.engine.spi.SharedSessionContractImplementor;

/**
 * Runs standard SQL on the connection of an entity manager, in its transaction. For the few
 * statements of every commit and page, where translating and binding a JPA query costs more than
 * the database's own work.
 *
 * <p>A statement does not see entities that are not flushed yet. Failures are unchecked, like those
 * of JPA.
 */
public final class Statements {
  /** Makes an object of the current row. */
  @FunctionalInterface
  public interface RowMapper<T> {
    /** Reads columns without moving the cursor. */
    T map(ResultSet row) throws SQLException;
  }

  /** As hibernate.jdbc.batch_size, for which the statement caches are sized. */
  private static final int BATCH_ROWS = 64;

  private Statements() {}

  /** Inserts entities at once, in batches, without the cost of a persistence context. */
  public static void insert(EntityManager em, List<?> entities) {
    if (entities.isEmpty()) {
      return;
    }
    Session owner = em.unwrap(Session.class);
    owner.doWork(
        connection -> {
          try (StatelessSession session =
              owner.getSessionFactory().openStatelessSession(connection)) {
            // Hibernate batches only in a transaction that it knows of. It finds one of JTA by
            // itself. Either way it is the owner's transaction, which the owner ends.
            if (!session.isJoinedToTransaction()) {
              session.beginTransaction();
            }
            // Hibernate 7 ignores the configured size in a stateless session.
            session.setJdbcBatchSize(Math.min(BATCH_ROWS, entities.size()));
            entities.forEach(session::insert);
            // Closing would drop the last batch, and Hibernate 6 has no API that sends it.
            ((SharedSessionContractImplementor) session).getJdbcCoordinator().executeBatch();
          }
        });
  }

  /** Runs an insert, update or delete, and returns the number of changed rows. */
  public static int update(EntityManager em, String sql, Object... parameters) {
    return em.unwrap(Session.class)
        .doReturningWork(connection -> update(connection, sql, parameters));
  }

  /** The same on a plain connection. */
  public static int update(Connection connection, String sql, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, parameters);
      return statement.executeUpdate();
    }
  }

  /** Runs an update or delete for each item, in one batch. Returns those that changed no row. */
  public static <T> List<T> updateEach(
      EntityManager em, String sql, List<T> items, Function<T, Object[]> parameters) {
    if (items.isEmpty()) {
      return List.of();
    }
    int[] counts =
        em.unwrap(Session.class)
            .doReturningWork(
                connection -> {
                  try (PreparedStatement statement = connection.prepareStatement(sql)) {
                    for (T item : items) {
                      bind(statement, parameters.apply(item));
                      statement.addBatch();
                    }
                    return statement.executeBatch();
                  }
                });
    return IntStream.range(0, counts.length)
        .filter(i -> counts[i] == 0)
        .mapToObj(items::get)
        .toList();
  }

  /** Reads all rows of a query, which must bound their number. */
  public static <T> List<T> query(
      EntityManager em, String sql, RowMapper<T> mapper, Object... parameters) {
    return em.unwrap(Session.class)
        .doReturningWork(
            connection -> {
              try (PreparedStatement statement = connection.prepareStatement(sql)) {
                bind(statement, parameters);
                try (ResultSet rows = statement.executeQuery()) {
                  List<T> all = new ArrayList<>();
                  while (rows.next()) {
                    all.add(mapper.map(rows));
                  }
                  return all;
                }
              }
            });
  }

  private static void bind(PreparedStatement statement, Object[] parameters) throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      // Drivers try many other types before these two.
      if (parameters[i] instanceof Long number) {
        statement.setLong(i + 1, number);
      } else if (parameters[i] instanceof byte[] bytes) {
        statement.setBytes(i + 1, bytes);
      } else {
        statement.setObject(i + 1, parameters[i]);
      }
    }
  }
}
