package io.parley.persistence.transaction;

import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Work on {@link H2Internals} that another release of H2 may not allow. Such a failure is logged
 * once. The work is still tried each time, because the failure may have had a passing cause.
 * Thread-safe.
 */
final class H2Workaround {
  private static final System.Logger LOG = System.getLogger(H2Workaround.class.getName());

  interface Work {
    void on(H2Internals h2) throws ReflectiveOperationException;
  }

  private final String otherwise;
  private final Work work;
  private final AtomicBoolean warned = new AtomicBoolean();

  /**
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
  void apply(Connection connection) throws SQLException {
    try {
      work.on(H2Internals.of(connection));
    } catch (InvocationTargetException e) {
      throw new SQLException("H2 has failed: " + e.getCause(), e);
    } catch (ReflectiveOperationException | RuntimeException e) {
      if (!warned.getAndSet(true)) {
        LOG.log(
            Level.WARNING,
            "A workaround for H2 has failed, perhaps for another release. If that lasts, "
                + otherwise,
            e);
      }
    }
  }
}
