package io.parley.persistence.h2;

import io.parley.persistence.transaction.DatabaseHealth;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/**
 * Works around an H2 fault that can roll the database back when a kill is soon followed by a
 * restart and a clean stop.
 *
 * <p>After a kill, H2 2.2 reuses the space of dead chunks at once, but lists them in the file for
 * up to 45 s more. If it closes meanwhile, the next start finds them overwritten, and silently
 * falls back to an older state or refuses the file. So this class takes them off the list.
 *
 * <p>The compaction that H2 runs while it closes can leave such a list too, so it is turned off.
 *
 * <p>H2 closes with its last connection, and a server's pool may open and drop one before the node
 * has cleaned the list. So while a redo log is open, the file stores {@code DB_CLOSE_DELAY -1},
 * which keeps H2 open. {@link #drop} resets that setting in memory only, once the list is clean.
 */
final class StaleChunks {
  private static final H2Workaround DROP =
      new H2Workaround(
          "a stop soon after a kill may lose data",
          h2 -> {
            h2.locked(StaleChunks::unlist);
            closeWithoutCompaction(h2);
            H2Internals.method(h2.database(), "setCloseDelay", int.class).invoke(h2.database(), 0);
          });

  private StaleChunks() {}

  /** Call it after {@link SynchronousStores}, whenever the database may have been opened. */
  static void drop(Connection connection, DatabaseHealth health) throws SQLException {
    DROP.apply(connection, health);
  }

  /** Sets whether H2 must wait for {@link #drop} before it closes, from its next opening on. */
  static void requireDrop(Connection connection, DatabaseHealth health, boolean required)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("set db_close_delay " + (required ? -1 : 0));
    }
    // The statement has changed the open database too.
    drop(connection, health);
  }

  private static void unlist(H2Internals h2) throws ReflectiveOperationException {
    Method getChunks = h2.ofFile("getChunks");
    Class<?> fileStore = getChunks.getDeclaringClass();
    Class<?> type = Class.forName("org.h2.mvstore.Chunk", false, fileStore.getClassLoader());
    Method allocated = type.getDeclaredMethod("isAllocated");
    Method live = type.getDeclaredMethod("isLive");
    Field layout = fileStore.getDeclaredField("layout");
    List.of(allocated, live, layout).forEach(member -> member.setAccessible(true));
    Map<?, ?> chunks = (Map<?, ?>) getChunks.invoke(h2.file());
    for (var all = chunks.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<?, ?> chunk = all.next();
      if (!(boolean) allocated.invoke(chunk.getValue())
          && !(boolean) live.invoke(chunk.getValue())) {
        ((Map<?, ?>) layout.get(h2.file()))
            .remove("chunk." + Integer.toHexString((Integer) chunk.getKey()));
        all.remove();
      }
    }
  }

  /** Do not set MAX_COMPACT_TIME in the URL: without {@link #unlist}, that makes a loss likely. */
  private static void closeWithoutCompaction(H2Internals h2) throws ReflectiveOperationException {
    Object settings = h2.database().getClass().getMethod("getSettings").invoke(h2.database());
    Field time = settings.getClass().getField("maxCompactTime");
    time.setAccessible(true);
    time.setInt(settings, 0);
  }
}
