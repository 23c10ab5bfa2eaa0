package io.parley.persistence.transaction;

import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Makes an H2 database write its file in the calling thread instead of background threads.
 *
 * <p>With background threads, H2 starts a new store before the previous one ends. It may then reuse
 * pages that the newer state still needs. A process that is killed at that moment leaves a file
 * with missing pages ("Chunk … not found"). This affects all releases from 2.2 to 2.5. No setting
 * makes H2 keep commits in memory without these threads, so they are ended here.
 */
final class SynchronousStores {
  private static final System.Logger LOG = System.getLogger(SynchronousStores.class.getName());

  private static volatile boolean unknown;

  private SynchronousStores() {}

  /** Ends the threads of a connection's database, if it has any. */
  static void require(Connection connection) throws SQLException {
    if (unknown) {
      return;
    }
    try {
      H2Internals h2 = H2Internals.of(connection);
      // Keep the delay: each new connection sets it, and a changed value restarts the threads.
      h2.ofFile("stopBackgroundThread", boolean.class).invoke(h2.file(), false);
    } catch (InvocationTargetException e) {
      // The database is closing. The next call gets a reopened one.
      throw new SQLException("H2 does not say where it stores", e);
    } catch (ReflectiveOperationException | RuntimeException e) {
      unknown = true;
      LOG.log(
          Level.WARNING,
          "This release of H2 is not known: when the process is killed, the database may be"
              + " damaged",
          e);
    }
  }
}
