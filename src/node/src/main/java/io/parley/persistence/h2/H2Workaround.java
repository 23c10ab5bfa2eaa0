package io.parley.persistence.h2;

import io.parley.persistence.transaction.DatabaseHealth;
import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * An operation on H2's private {@link H2Internals}, which may fail with another release of H2. A
 * failure is reported as a health problem, so the node is not ready. The operation is still tried
 * each time, because the cause may be temporary. Thread-safe.
 */
final class H2Workaround {
  interface Work {
    void on(H2Internals h2) throws ReflectiveOperationException;
  }

  private final String otherwise;
  private final Work work;

  /**
   * Defines a workaround without running it.
   *
   * @param otherwise what the operator must expect without this work
   */
  H2Workaround(String otherwise, Work work) {
    this.otherwise = otherwise;
    this.work = work;
  }

  /**
   * Does the work on a connection's database.
   *
   * @throws SQLException if H2 itself fails, as it does while the database is closing
   */
  void apply(Connection connection, DatabaseHealth health) throws SQLException {
    try {
      work.on(H2Internals.of(connection));
      health.solved(otherwise);
    } catch (InvocationTargetException e) {
      throw new SQLException("H2 has failed: " + e.getCause(), e);
    } catch (ReflectiveOperationException | RuntimeException e) {
      health.problem(
          otherwise,
          "a workaround for H2 has failed, so %s. Use H2 2.2.224, embedded. Cause: %s"
              .formatted(otherwise, e));
    }
  }

  boolean hasFailed(DatabaseHealth health) {
    return health.hasProblem(otherwise);
  }
}
