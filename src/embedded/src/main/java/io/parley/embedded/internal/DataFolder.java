package io.parley.embedded.internal;

import io.parley.persistence.h2.Disks;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileStore;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A node's folder, which it has to itself until it is closed. */
final class DataFolder implements AutoCloseable {
  /**
   * The folders that this JVM has open. Trying their lock would not do, because closing any
   * descriptor of a file releases the process's locks on it.
   */
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final FileChannel lock;

  private DataFolder(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  /**
   * @param temporary whether it may be in memory
   */
  static DataFolder open(Path given, boolean temporary) {
    Path path = create(given, temporary);
    if (!OPEN.add(path)) {
      throw inUse(path, null);
    }
    try {
      return new DataFolder(path, lock(path));
    } catch (IOException e) {
      OPEN.remove(path);
      throw unusable(path, e);
    } catch (RuntimeException e) {
      OPEN.remove(path);
      throw e;
    }
  }

  private static Path create(Path given, boolean temporary) {
    if (!given.getFileSystem().equals(FileSystems.getDefault())) {
      throw new IllegalArgumentException(
          "folder: got " + given.toUri() + ", want one on this machine's disk");
    }
    // H2's URL gives these a meaning.
    Path path = given.toAbsolutePath();
    if (path.toString().contains(";")
        || (File.separatorChar != '\\' && path.toString().contains("\\"))) {
      throw new IllegalArgumentException("folder: got " + path + ", want a path without ; and \\");
    }
    try {
      Path existing = path;
      while (Files.notExists(existing, LinkOption.NOFOLLOW_LINKS)) {
        existing = existing.resolveSibling("");
      }
      FileStore store = Files.getFileStore(existing);
      if (!temporary && Disks.isInMemory(store.type(), store.name())) {
        throw new IllegalArgumentException(
            "folder: %s is in memory (%s), so a restart of the machine would lose the data. Choose a folder on a disk, or call temporary() in a test"
                .formatted(path, store.type()));
      }
      if (!existing.equals(path) && store.supportsFileAttributeView("posix")) {
        Files.createDirectories(path.resolveSibling(""));
        Files.createDirectories(
            path,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      }
      return Files.createDirectories(path).toRealPath();
    } catch (IOException e) {
      throw unusable(path, e);
    }
  }

  private static FileChannel lock(Path folder) throws IOException {
    FileChannel file =
        FileChannel.open(
            folder.resolve("parley.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (file.tryLock() != null) {
        return file;
      }
    } catch (OverlappingFileLockException e) {
      // Another application of this JVM has the folder, so the file must stay open.
      throw inUse(folder, e);
    } catch (IOException e) {
      file.close();
      throw e;
    }
    file.close();
    throw inUse(folder, null);
  }

  static IllegalStateException inUse(Path folder, @Nullable Throwable cause) {
    return new IllegalStateException(
        "Another node is using the folder %s. Stop it first, or give each node a folder of its own"
            .formatted(folder),
        cause);
  }

  private static IllegalArgumentException unusable(Path folder, IOException cause) {
    return new IllegalArgumentException(
        "folder: got %s, want a folder that this user may write to (%s)".formatted(folder, cause),
        cause);
  }

  Path path() {
    return path;
  }

  @Override
  public void close() throws IOException {
    try {
      lock.close();
    } finally {
      OPEN.remove(path);
    }
  }
}
