package io.parley.persistence.transaction;

import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
      Object file = file(connection);
      Class<?> type = file.getClass();
      while (!type.getSimpleName().equals("FileStore")) {
        type = type.getSuperclass();
      }
      // Keep the delay: each new connection sets it, and a changed value restarts the threads.
      Method end = type.getDeclaredMethod("stopBackgroundThread", boolean.class);
      end.setAccessible(true);
      end.invoke(file, false);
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

  /** H2's {@code FileStore}. */
  private static Object file(Connection connection)
      throws SQLException, ReflectiveOperationException {
    Object found = ofH2(connection);
    if (found == null) {
      throw new SQLException("The pool's connection does not wrap an H2 connection");
    }
    for (String next :
        List.of("getSession", "getDatabase", "getStore", "getMvStore", "getFileStore")) {
      found = get(found, next);
      if (found == null) {
        throw new SQLException("H2 is closing: it has no answer to " + next);
      }
    }
    return found;
  }

  /** Unwraps H2's connection from the pool's wrapper. */
  private static @Nullable Object ofH2(Connection connection)
      throws SQLException, ReflectiveOperationException {
    Connection wildFly = connection.getMetaData().getConnection();
    if (isOfH2(wildFly)) {
      return wildFly;
    }
    Connection hikari = connection.unwrap(Connection.class);
    return isOfH2(hikari) ? hikari : get(connection, "getConnection"); // Payara's
  }

  private static boolean isOfH2(Connection connection) {
    return connection.getClass().getName().startsWith("org.h2.");
  }

  private static @Nullable Object get(Object from, String getter)
      throws ReflectiveOperationException {
    return from.getClass().getMethod(getter).invoke(from);
  }
}
