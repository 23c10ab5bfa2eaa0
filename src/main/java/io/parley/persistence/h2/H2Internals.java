package io.parley.persistence.h2;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The objects behind a connection to an embedded H2 database. The driver belongs to the server, so
 * they are reached by reflection.
 *
 * @param database H2's {@code Database}
 * @param store its {@code MVStore}
 * @param file its {@code FileStore}
 */
record H2Internals(Object database, Object store, Object file) {

  /**
   * @throws SQLException if the database is closing
   * @throws ReflectiveOperationException if this release of H2 is built otherwise
   */
  static H2Internals of(Connection connection) throws SQLException, ReflectiveOperationException {
    Object found = ofH2(connection);
    if (found == null) {
      throw new SQLException("The pool's connection does not wrap an H2 connection");
    }
    Object database = required(required(found, "getSession"), "getDatabase");
    Object store = required(required(database, "getStore"), "getMvStore");
    return new H2Internals(database, store, required(store, "getFileStore"));
  }

  /** A method of {@code FileStore}, also one that is not public. */
  Method ofFile(String name, Class<?>... parameters) throws NoSuchMethodException {
    Class<?> type = file.getClass();
    while (!type.getSimpleName().equals("FileStore")) {
      type = type.getSuperclass();
    }
    Method method = type.getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }

  /** Runs work while H2 cannot store. A failure is thrown afterwards, or H2 would close itself. */
  void locked(H2Workaround.Work work) throws ReflectiveOperationException {
    ReflectiveOperationException[] failure = new ReflectiveOperationException[1];
    Runnable operation =
        () -> {
          try {
            work.on(this);
          } catch (ReflectiveOperationException e) {
            failure[0] = e;
          }
        };
    store
        .getClass()
        .getMethod("executeFilestoreOperation", Runnable.class)
        .invoke(store, operation);
    if (failure[0] != null) {
      throw failure[0];
    }
  }

  /** Forces the file to disk. Unlike CHECKPOINT SYNC it stores nothing, so writers may go on. */
  void sync() throws SQLException, ReflectiveOperationException {
    try {
      store.getClass().getMethod("sync").invoke(store);
    } catch (InvocationTargetException e) {
      throw new SQLException("H2 has failed: " + e.getCause(), e);
    }
  }

  private static Object required(Object from, String getter)
      throws SQLException, ReflectiveOperationException {
    Object found = get(from, getter);
    if (found == null) {
      throw new SQLException("H2 is closing: it has no answer to " + getter);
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
