package io.parley.archive.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Serialises the writers of a key across threads and processes. Keys share a fixed number of slots,
 * each with a lock file and a draft. The system releases the locks of a process that dies.
 */
final class WriteSlots {
  /** Every process must map a key to the same slot, so this never changes. */
  private static final int SLOTS = 64;

  private static final String DRAFT = ".draft";
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);

  interface Write {
    /** The draft is a file name for this writer alone. */
    boolean run(Path draft) throws IOException;
  }

  private final Path folder;

  WriteSlots(Path folder) {
    this.folder = folder;
  }

  boolean write(String key, Write write) throws IOException {
    String slot = Integer.toString(Math.floorMod(key.hashCode(), SLOTS));
    long start = System.nanoTime();
    // Polls, because a blocking lock has no timeout, and POSIX sees false deadlocks among threads.
    while (System.nanoTime() - start < LOCK_TIMEOUT.toNanos()) {
      Optional<Boolean> result = tryWrite(slot, write);
      if (result.isPresent()) {
        return result.get();
      }
      LockSupport.parkNanos(1_000_000);
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("interrupted");
      }
    }
    throw new IOException(
        "another process has held %s for %s s".formatted(lockFile(slot), LOCK_TIMEOUT.toSeconds()));
  }

  /** Deletes the drafts of writers that crashed. They may hold bodies that were erased since. */
  void sweep() throws IOException {
    try (DirectoryStream<Path> drafts = Files.newDirectoryStream(folder, "*" + DRAFT)) {
      for (Path draft : drafts) {
        tryWrite(draft.getFileName().toString().replace(DRAFT, ""), _ -> true);
      }
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
  }

  /** Empty if another process has the slot. */
  private Optional<Boolean> tryWrite(String slot, Write write) throws IOException {
    Path lockFile = lockFile(slot);
    // Closing any channel of a file drops the whole process's lock on it. An interned string
    // keeps out other deployments in this JVM too, which a static field would not.
    synchronized (lockFile.toString().intern()) {
      try (FileChannel lock =
          FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        if (lock.tryLock() == null) {
          return Optional.empty();
        }
        NameCache.revalidate(folder);
        Path draft = folder.resolve(slot + DRAFT);
        try {
          Files.deleteIfExists(draft);
          return Optional.of(write.run(draft));
        } finally {
          Files.deleteIfExists(draft);
        }
      }
    }
  }

  private Path lockFile(String slot) throws IOException {
    return folder.toRealPath().resolve(slot + ".lock");
  }
}
