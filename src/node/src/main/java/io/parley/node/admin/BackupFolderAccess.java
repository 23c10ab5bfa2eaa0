package io.parley.node.admin;

import io.parley.node.config.BackupSettings;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.ReplicationException;
import io.parley.persistence.h2.BackupFolder;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Hands out the backup folder, or explains to the administrator why it cannot be used. Thread-safe.
 */
final class BackupFolderAccess {
  private static final int FOLDER_WAIT_SECONDS = 5;

  private final Optional<BackupFolder> configured;
  private final boolean hasSource;
  private final ReentrantLock requesting = new ReentrantLock();

  BackupFolderAccess(Optional<BackupFolder> configured, boolean hasSource) {
    this.configured = configured;
    this.hasSource = hasSource;
  }

  /** Returns the folder without touching it, unless this node cannot take backups. */
  BackupFolder folder() {
    if (!hasSource) {
      throw new BackupRefusedException(
          "This node's database is not an embedded H2 file. Set parley.backup.continuous, or back up PostgreSQL with pg_dump",
          null);
    }
    return configured.orElseThrow(
        () -> new BackupRefusedException(BackupSettings.FOLDER.name() + " is not set", null));
  }

  /** Returns the folder after checking that it exists and has room. */
  BackupFolder writableFolder() {
    try {
      folder().requireWritable();
      return folder();
    } catch (BackupFolder.FullException e) {
      throw new LimitReachedException(Backups.describe(e));
    } catch (IOException e) {
      throw new BackupRefusedException(Backups.describe(e), null);
    }
  }

  /** Runs one request at a time, so that a mount that hangs blocks only one server thread. */
  <T> T inTurn(Supplier<T> request) {
    try {
      if (requesting.tryLock(FOLDER_WAIT_SECONDS, TimeUnit.SECONDS)) {
        try {
          return request.get();
        } finally {
          requesting.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new ReplicationException(
        BackupSettings.FOLDER.name() + " does not respond. Check its disk or share");
  }
}
