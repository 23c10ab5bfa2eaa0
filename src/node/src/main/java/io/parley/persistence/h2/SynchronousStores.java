package io.parley.persistence.h2;

import io.parley.persistence.transaction.DatabaseHealth;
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
  private static final H2Workaround END_THREADS =
      new H2Workaround(
          "a kill of the process may damage the database",
          // The threads are stopped directly, and H2's write delay is left as it is. Each new
          // connection sets that delay, and a changed value would restart the threads.
          h2 -> h2.ofFile("stopBackgroundThread", boolean.class).invoke(h2.file(), false));

  private SynchronousStores() {}

  /** Ends the threads of a connection's database, if it has any. */
  static void require(Connection connection, DatabaseHealth health) throws SQLException {
    END_THREADS.apply(connection, health);
  }
}
