package io.parley.node.admin;

import io.parley.persistence.h2.BackupFolder;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists and prunes the files in the backup folder. It remembers what it last read, so that the
 * status and the metrics never touch a mount that may hang. One thread may use the folder, and any
 * thread may read the results.
 */
final class BackupInventory {
  private static final System.Logger LOG = System.getLogger(Backups.class.getName());

  private final BackupFolderAccess access;
  private final Optional<Backups.Source> source;
  private final Backups.Options options;
  private final LostBackups lost;
  private final Supplier<Instant> clock;

  private volatile @Nullable Backup newest;
  private volatile @Nullable String unreadable;
  private volatile @Nullable String sameDisk;
  private volatile @Nullable String ofFormerDisk;
  private volatile List<Instant> times = List.of();

  /** When this database took its first backup. Earlier files are of a former disk. */
  private Instant ownSince = Instant.EPOCH;

  BackupInventory(
      BackupFolderAccess access,
      Optional<Backups.Source> source,
      Backups.Options options,
      LostBackups lost,
      Supplier<Instant> clock) {
    this.access = access;
    this.source = source;
    this.options = options;
    this.lost = lost;
    this.clock = clock;
  }

  /** Reads the folder, deletes unfinished files, and fails unless the folder can be written. */
  void inspect() throws IOException {
    read();
    sameDisk =
        options.checksDisk() ? access.folder().unsafeDisk(options.data()).orElse(null) : null;
    access.folder().deletePartial();
    access.folder().requireWritable();
  }

  /** Notices a folder that was deleted or emptied. It changes no file. */
  void review() {
    try {
      read();
    } catch (IOException e) {
      // The schedule keeps the newest backup, because the disk may only be unmounted for a while.
      unreadable = Backups.describe(e);
    }
  }

  private void read() throws IOException {
    newest =
        access.folder().list().stream()
            .filter(file -> !file.taken().isAfter(clock.get()))
            .findFirst()
            .map(Backup::of)
            .orElse(null);
    listTimes();
    unreadable = null;
  }

  /** This database's backups in the folder, as {@link LostBackups} names them. */
  SortedSet<String> present() throws IOException {
    SortedSet<String> all = new TreeSet<>();
    for (BackupFolder.Item one : access.folder().list()) {
      if (!one.taken().isBefore(ownSince)) {
        all.add(LostBackups.full(one.taken()));
        if (Files.exists(BackupFolder.increments(access.folder().path().resolve(one.name())))) {
          all.add(LostBackups.increments(one.taken()));
        }
      }
    }
    return all;
  }

  /**
   * Reads the times of the backups. It also looks for one from before this database's first backup,
   * which must be of a former disk.
   */
  void listTimes() throws IOException {
    List<Instant> found = access.folder().list().stream().map(BackupFolder.Item::taken).toList();
    if (!found.equals(times)) {
      ownSince = found.isEmpty() ? Instant.EPOCH : source.orElseThrow().first(clock.get());
      times = found;
    }
    lost.compare(present());
    ofFormerDisk =
        times.stream()
            .filter(ownSince::isAfter)
            .findFirst()
            .map(taken -> access.folder().path().resolve(access.folder().name(taken)))
            .map(
                file ->
                    file
                        + " is the backup of a former disk. No schedule deletes it, and no erasure"
                        + " reaches it, so delete it once nobody needs it")
            .orElse(null);
  }

  /**
   * Deletes all but {@code keep} backups, and returns a warning if that fails. Inherited backups,
   * which were taken before this database was restored, count too. For example, if three are kept
   * and this database has taken one, the two newest inherited ones stay.
   *
   * @param first when this database took its first backup; see {@link BackupFolder#prune}
   * @param latest the time of the backup that has just been taken
   */
  @Nullable String prune(int keep, Instant first, Instant latest) {
    try {
      access
          .folder()
          .prune(keep, first, latest)
          .ifPresent(
              file ->
                  LOG.log(
                      Level.WARNING,
                      "Backup {0} is of an earlier database, and stays until you delete it",
                      file.name()));
      source.orElseThrow().pruneInherited(Math.max(0, keep - access.folder().list().size()));
      return null;
    } catch (IOException e) {
      return "old backups cannot be deleted: " + e + ". Check the permissions of their folder";
    }
  }

  void add(Backup complete) {
    newest = complete;
  }

  /** The newest complete backup. A backup from the future, after a wrong clock, does not count. */
  Optional<Backup> newest() {
    return Optional.ofNullable(newest).filter(one -> !one.started().isAfter(clock.get()));
  }

  /** Why the folder could not be listed the last time. */
  Optional<String> unreadable() {
    return Optional.ofNullable(unreadable);
  }

  /** When the backups in the folder were taken. */
  List<Instant> times() {
    return times;
  }

  /** A warning, if the folder is on the disk that it should protect, or on no lasting one. */
  Optional<String> sameDiskWarning() {
    return Optional.ofNullable(sameDisk);
  }

  /** A warning, if the folder has a backup of an earlier database with this node's id. */
  Optional<String> formerDiskWarning() {
    return Optional.ofNullable(ofFormerDisk);
  }
}
