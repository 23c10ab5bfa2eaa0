package io.parley.persistence.h2;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Map;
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
   * Finds the objects behind a connection.
   *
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
    return method(file, name, parameters);
  }

  /** A method of an object's class or superclass, also one that is not public. */
  static Method method(Object of, String name, Class<?>... parameters)
      throws NoSuchMethodException {
    for (Class<?> type = of.getClass(); type != null; type = type.getSuperclass()) {
      for (Method method : type.getDeclaredMethods()) {
        if (method.getName().equals(name)
            && Arrays.equals(method.getParameterTypes(), parameters)) {
          method.setAccessible(true);
          return method;
        }
      }
    }
    throw new NoSuchMethodException(of.getClass().getName() + "." + name);
  }

  /** Calls a method without parameters. */
  static Object call(Object on, String name) throws ReflectiveOperationException {
    return method(on, name).invoke(on);
  }

  /** Another class of H2's package {@code mvstore}. */
  Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("org.h2.mvstore." + name, false, file.getClass().getClassLoader());
  }

  /** A field of such a class. */
  Field field(String type, String name) throws ReflectiveOperationException {
    Field field = type(type).getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  /** The names and settings of the maps of an {@code MVStore}. */
  @SuppressWarnings("unchecked")
  static Map<Object, Object> catalogue(Object store) throws ReflectiveOperationException {
    return (Map<Object, Object>) call(store, "getMetaMap");
  }

  /** The number of the last store. */
  long version() throws ReflectiveOperationException {
    return (long) call(store, "getCurrentVersion");
  }

  /**
   * Makes the last store the oldest that a restart can return to. H2 would find it through earlier
   * chunks, which may be overwritten afterwards. Call it while {@link #locked}.
   */
  void anchor() throws ReflectiveOperationException {
    call(file, "sync");
    call(file, "writeStoreHeader");
    call(file, "sync");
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
          } catch (RuntimeException e) {
            failure[0] = new ReflectiveOperationException(e);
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
