package io.parley.persistence.transaction;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Optional;
import java.util.Set;

/**
 * A named text in the table {@code parley_setting}. The table holds the administrator's settings,
 * and the store's own bookkeeping under the names in {@link #OWN}.
 */
@Entity
@Table(name = "parley_setting")
public class SettingRow {
  /** The origin under which this database was last written. */
  public static final String CURRENT_ORIGIN = "origin.current";

  /** {@code CheckpointTotals}. */
  public static final String CHECKPOINT_TOTALS = "checkpoint.totals";

  /** The position of the {@link CommitCounter}. */
  public static final String COMMIT = "commit.number";

  /** The count of the {@link SideCommits}. */
  static final String SIDE_COMMITS = "commit.side";

  /** The {@code WriteToken}, which changes whenever the H2 file is written. */
  public static final String STORED = "file.stored";

  /** Present from the start of a {@code RedoLog} to its clean end. */
  public static final String REDO_OPEN = "redo.open";

  /** The time that the node last went by, and how sure it was of it. */
  public static final String CLOCK = "clock.last";

  /** How often the end of a log was removed or moved. */
  public static final String REWRITES = "log.rewrites";

  /** When the database was last restored from a backup, in microseconds since the epoch. */
  public static final String RESTORED = "restored";

  /** Present from the start of a restore to its end. It names the backup. */
  public static final String RESTORING = "restore.unfinished";

  /** The time of a restore, and then its warning unless that is confirmed. */
  public static final String RESTORE_WARNING = "restore.warning";

  /** The backup folder, and the mount point that it was on. */
  public static final String BACKUP_MOUNT = "backup.mount";

  /** The chain that was last found broken, and on a second line the warning about it. */
  public static final String BACKUP_DAMAGE = "backup.damage";

  /** The backups that the folder should have, and those that it has lost. */
  public static final String BACKUP_KNOWN = "backup.known";

  /** When this database began its series of backups. */
  public static final String BACKUP_SINCE = "backup.since";

  /** The series of backups that this database was restored from. */
  public static final String BACKUP_PARENT = "backup.parent";

  /** The {@code StartStamp}. */
  public static final String START = "file.start";

  /** The {@link PostgresLease}. */
  static final String LEASE = "node.lease";

  /** The rows of {@link PostgresRestores}. The anchor is written once, and never updated. */
  static final String ANCHOR = "postgres.anchor";

  static final String IDENTITY = "postgres.identity";
  static final String TIMELINE = "postgres.timeline";

  /** The rows of {@link WipeMark}. */
  static final String WIPE_REQUESTS = "wipe.requests";

  static final String WIPE_FILES = "wipe.files";

  /** The stores' internal settings, hidden from callers of {@code StoredSettings}. */
  public static final Set<String> OWN =
      Set.of(
          CURRENT_ORIGIN,
          CHECKPOINT_TOTALS,
          COMMIT,
          SIDE_COMMITS,
          STORED,
          REDO_OPEN,
          CLOCK,
          REWRITES,
          RESTORED,
          RESTORING,
          RESTORE_WARNING,
          BACKUP_MOUNT,
          BACKUP_DAMAGE,
          BACKUP_KNOWN,
          BACKUP_SINCE,
          BACKUP_PARENT,
          START,
          LEASE,
          ANCHOR,
          IDENTITY,
          TIMELINE,
          WIPE_REQUESTS,
          WIPE_FILES);

  public @Id String name;

  @Column(nullable = false)
  public String content;

  protected SettingRow() {}

  public SettingRow(String name, String content) {
    this.name = name;
    this.content = content;
  }

  /** Reads the current value from the database, bypassing loaded entities. */
  public static Optional<String> content(EntityManager em, String name) {
    return Statements.query(
            em, "select content from parley_setting where name = ?", row -> row.getString(1), name)
        .stream()
        .findFirst();
  }

  /** Deletes a setting, and returns whether it existed. */
  public static boolean delete(EntityManager em, String name) {
    return Statements.update(em, "delete from parley_setting where name = ?", name) > 0;
  }
}
