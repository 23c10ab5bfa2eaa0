package io.parley.node.admin;

import io.parley.persistence.h2.BackupFolder;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A backup, or an attempt at one.
 *
 * @param name the name of its file
 * @param bytes the bytes written so far
 * @param error why it failed; null unless it has
 */
@NullMarked
public record Backup(
    String name, State state, Instant started, long bytes, int percent, @Nullable String error) {
  /** Only a complete backup has a file. */
  public enum State {
    RUNNING,
    COMPLETE,
    FAILED
  }

  static Backup of(BackupFolder.Item file) {
    return new Backup(file.name(), State.COMPLETE, file.taken(), file.bytes(), 100, null);
  }

  Backup progressed(long written, int done) {
    return new Backup(name, state, started, written, done, null);
  }

  Backup failed(String cause) {
    return new Backup(name, State.FAILED, started, 0, 0, cause);
  }
}
