package io.parley.persistence.h2;

import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.persistence.transaction.SettingRow;
import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;

/** A line in H2's catalogue that only a backup has. A node that finds it was restored. */
final class BackupMark {
  private static final String KEY = "setting.parleyBackup";

  private BackupMark() {}

  static void set(Object store, Instant taken) throws ReflectiveOperationException {
    H2Internals.catalogue(store).put(KEY, taken.toString());
  }

  /**
   * Separates a restored database from its original, which may have written on. It ends the
   * incarnation (I7), and drops the secret without which no leftover redo log can be replayed. The
   * mark goes last, so a crash repeats this.
   */
  static void adopt(Connection connection, DatabaseHealth health) throws SQLException {
    new H2Workaround(
            "a restored backup may fork the history",
            h2 -> {
              Object taken = H2Internals.catalogue(h2.store()).get(KEY);
              if (taken == null) {
                return;
              }
              try (Statement statement = connection.createStatement()) {
                statement.execute(
                    "delete from parley_setting where name in ('%s', '%s', '%s')"
                        .formatted(
                            SettingRow.CURRENT_ORIGIN, SettingRow.COMMIT, SettingRow.REDO_OPEN));
                statement.execute("commit");
                H2Internals.catalogue(h2.store()).remove(KEY);
                H2Internals.call(h2.store(), "markMetaChanged");
                statement.execute("checkpoint sync");
              } catch (SQLException e) {
                throw new InvocationTargetException(e);
              }
              health.lost(
                  "it was restored from the backup of "
                      + taken
                      + ". The node writes as a new incarnation, and peers return later writes. Repeat later changes to its own users and peers");
            })
        .apply(connection, health);
  }
}
