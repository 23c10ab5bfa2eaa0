package io.parley.persistence.h2;

import io.parley.persistence.transaction.DatabaseHealth;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

/**
 * Keeps a reopened database in H2's list of open databases.
 *
 * <p>When H2 has closed a database by itself, each statement on an old connection removes the
 * database's name from that list. The name may belong to the reopened database by then. H2 then
 * tries to open the file a second time for each new connection, and fails: "The file is locked".
 */
final class H2Registry {
  private static final H2Workaround RESTORE =
      new H2Workaround(
          "the node may need a restart after H2 has closed itself", h2 -> list(h2.database()));

  private H2Registry() {}

  /** Puts a connection's database back into the list, if it is open and missing there. */
  static void restore(Connection connection, DatabaseHealth health) throws SQLException {
    RESTORE.apply(connection, health);
  }

  private static void list(Object database) throws ReflectiveOperationException {
    Class<?> type = database.getClass();
    Class<?> engine = Class.forName("org.h2.engine.Engine", false, type.getClassLoader());
    Class<?> holder =
        Class.forName(engine.getName() + "$DatabaseHolder", false, type.getClassLoader());
    Field held = field(holder, "database");
    @SuppressWarnings("unchecked") // H2 declares it as a map from names to holders.
    Map<Object, Object> open = (Map<Object, Object>) field(engine, "DATABASES").get(null);
    Object name = type.getMethod("getName").invoke(database);
    // H2 marks a database as closing before it takes this lock to remove it.
    synchronized (open) {
      Object listed = open.get(name);
      // A connection that failed leaves an empty holder.
      boolean missing = listed == null || held.get(listed) == null;
      if (missing && !(boolean) type.getMethod("isClosing").invoke(database)) {
        Constructor<?> constructor = holder.getDeclaredConstructor();
        constructor.setAccessible(true);
        Object restored = constructor.newInstance();
        held.set(restored, database);
        open.put(name, restored);
      }
    }
  }

  private static Field field(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
