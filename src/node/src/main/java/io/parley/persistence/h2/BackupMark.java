package io.parley.persistence.h2;

import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.persistence.transaction.SettingRow;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Marks a backup file by a line in H2's catalogue, which a running database never has. A node that
 * finds the mark at its start knows that it was restored.
 */
final class BackupMark {
  private static final String KEY = "setting.parleyBackup";

  /**
   * The mark until the backup's last write. H2 silently opens a truncated file at an earlier state,
   * and this mark reveals that.
   */
  private static final String INCOMPLETE = "incomplete";

  /** The consequence that is reported if H2's catalogue cannot be reached. */
  private static final String OTHERWISE = "a restored backup may fork the history";

  private BackupMark() {}

  static void begin(Object store) throws ReflectiveOperationException {
    set(store, INCOMPLETE);
  }

  static void complete(Object store, Instant taken) throws ReflectiveOperationException {
    set(store, taken.toString());
  }

  private static void set(Object store, @Nullable String mark) throws ReflectiveOperationException {
    H2Internals.catalogue(store).compute(KEY, (key, old) -> mark);
    H2Internals.call(store, "markMetaChanged");
  }

  /**
   * Separates a restored database from its original, which may have written on. It ends the
   * incarnation, so that no version is issued twice. It also drops the redo log's secret, so that a
   * leftover redo log cannot be replayed, and the original's {@link TokenFile}. The mark is removed
   * last, so after a crash all of this is repeated.
   *
   * @throws IllegalStateException if the backup is incomplete
   */
  static void adopt(Connection connection, EmbeddedDatabase database) throws SQLException {
    AtomicReference<@Nullable Object> mark = new AtomicReference<>();
    DatabaseHealth health = database.health();
    new H2Workaround(OTHERWISE, h2 -> mark.set(H2Internals.catalogue(h2.store()).get(KEY)))
        .apply(connection, health);
    if (mark.get() == null) {
      return;
    }
    if (INCOMPLETE.equals(mark.get())) {
      throw new IllegalStateException(
          database.file() + " is a truncated or damaged backup. Copy it again, or restore another");
    }
    new TokenFile(database).delete();
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "delete from parley_setting where name in ('%s', '%s', '%s')"
              .formatted(SettingRow.CURRENT_ORIGIN, SettingRow.COMMIT, SettingRow.REDO_OPEN));
      statement.execute(
          "merge into parley_setting (name, content) key (name) values ('%s', '%s')"
              .formatted(
                  SettingRow.RESTORED, ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now())));
      statement.execute("commit");
      new H2Workaround(OTHERWISE, h2 -> set(h2.store(), null)).apply(connection, health);
      statement.execute("checkpoint sync");
    }
    health.restored(
        "it was restored from the backup of "
            + mark.get()
            + ". The node writes as a new incarnation, and peers return later writes. Repeat later changes to its own users and peers."
            + " If it has no peers, also repeat later erasures");
  }
}
