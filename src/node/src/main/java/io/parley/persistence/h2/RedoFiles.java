package io.parley.persistence.h2;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Manages the files of the {@link RedoLog}. Records are appended to the current {@link RedoFile}.
 * To shorten the log, that file is renamed to the older file and a new one begins. The older file
 * is deleted once the database has its commits on disk. Thread-safe.
 */
public final class RedoFiles {
  private static final System.Logger LOG = System.getLogger(RedoFiles.class.getName());

  private final Path path;
  private final Path older;
  private final boolean preallocated;

  /**
   * Held while forcing a file, which must stay open meanwhile. Take it before this object's lock.
   */
  private final Object forcing = new Object();

  private @Nullable RedoFile file;
  private byte[] secret = {};

  /** The number of the last commit that was appended, or after which the log began. */
  private long last;

  /** Whether the last replay found damage, so that the files must be kept instead of replaced. */
  private boolean damaged;

  /**
   * The folder must exist.
   *
   * @param path the older file has the same name with ".old" appended
   */
  RedoFiles(Path path, boolean preallocated) {
    this.preallocated = preallocated;
    this.path = path;
    this.older = older(path);
  }

  public static Path older(Path path) {
    return path.resolveSibling(path.getFileName() + ".old");
  }

  Path path() {
    return path;
  }

  /** Replays the files that exist. */
  synchronized void read(RedoReplay replay) throws IOException {
    for (Path part : List.of(older, path)) {
      if (Files.exists(part)) {
        replay.read(part);
      }
    }
    damaged = replay.damage().isPresent();
  }

  /** Moves a damaged log aside, because it may hold the only copy of later commits. */
  private void keepDamaged() throws IOException {
    if (damaged) {
      String suffix = ".damaged-" + System.currentTimeMillis();
      for (Path part : List.of(older, path)) {
        if (Files.exists(part)) {
          Files.move(part, part.resolveSibling(part.getFileName() + suffix));
        }
      }
      damaged = false;
    }
  }

  /** Whether the open file was deleted, so that its records would end with the process. */
  synchronized boolean isDeleted() {
    return file != null && Files.notExists(path);
  }

  /** Starts a new log after a commit and discards all earlier records. */
  synchronized void begin(byte[] ofDatabase, long number) throws IOException {
    close();
    keepDamaged();
    file = RedoFile.create(path, ofDatabase, number + 1, preallocated);
    Files.deleteIfExists(older);
    forceFolder(path);
    secret = ofDatabase;
    last = number;
  }

  /** Appends a record. After a failure, appends fail until {@link #begin}. */
  synchronized void append(long number, byte[] record) throws IOException {
    if (number != last + 1) {
      throw new IllegalArgumentException("record: got number " + number + ", want " + (last + 1));
    }
    try {
      open().append(number, record);
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    last = number;
  }

  private synchronized RedoFile open() throws IOException {
    if (file == null) {
      throw new IOException(path + ": closed after a failure");
    }
    return file;
  }

  /**
   * Forces earlier appends to disk. Other appends may continue meanwhile. A failure closes the
   * file, because the system reports it only once and a retry would seem to succeed.
   */
  void force() throws IOException {
    synchronized (forcing) {
      RedoFile forced = open();
      try {
        forced.force();
      } catch (IOException e) {
        closeUnlessReplaced(forced);
        throw e;
      }
    }
  }

  private synchronized void closeUnlessReplaced(RedoFile failed) {
    if (failed.equals(file)) {
      close();
    }
  }

  /** Whether the database's file has all that was appended. */
  synchronized boolean isEmpty() {
    return bytes() == 0 && !Files.exists(older);
  }

  /** How much was appended to the file that is written; 0 if there is none. */
  synchronized long bytes() {
    return file == null ? 0 : file.bytes();
  }

  /**
   * Makes the current file the older one, and begins a new one. It does nothing while an older file
   * still exists.
   */
  void turn() throws IOException {
    synchronized (forcing) {
      synchronized (this) {
        if (!Files.exists(older)) {
          try (RedoFile full = open()) {
            // The log is closed until the new file exists. The old file is marked as continued only
            // once the new one is on disk, or a crash would look like a lost file.
            file = null;
            full.force();
            if (Files.exists(path)) {
              Files.move(path, older, StandardCopyOption.ATOMIC_MOVE);
            }
            file = RedoFile.create(path, secret, last + 1, preallocated);
            forceFolder(path);
            full.continued(last + 1);
          }
        }
      }
    }
  }

  /** Deletes the older file. The database must have all its commits. */
  synchronized void dropOlder() throws IOException {
    Files.deleteIfExists(older);
  }

  /** Deletes both files once their records are no longer needed. */
  synchronized void delete() throws IOException {
    close();
    keepDamaged();
    dropOlder();
    Files.deleteIfExists(path);
  }

  /** Whether it takes records. */
  synchronized boolean isOpen() {
    return file != null;
  }

  /** Closes the file and keeps its records. */
  synchronized void close() {
    RedoFile open = file;
    file = null;
    if (open != null) {
      try {
        open.close();
      } catch (IOException e) {
        // The records that matter were already forced, or their failure was reported.
        LOG.log(System.Logger.Level.DEBUG, "Closing " + path, e);
      }
    }
  }

  /** Forces the folder to disk. Otherwise a power cut could lose a new file, even a forced one. */
  static void forceFolder(Path path) throws IOException {
    // Non-POSIX systems cannot open a folder, and persist file names by themselves.
    if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      try (FileChannel folder =
          FileChannel.open(path.toAbsolutePath().getParent(), StandardOpenOption.READ)) {
        folder.force(true);
      }
    }
  }
}
