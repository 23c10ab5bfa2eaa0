package io.parley.persistence.h2;

import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.replica.StoreException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Makes the first failed sync of H2's file last. Thread-safe.
 *
 * <p>The system reports a failed write only once. It then treats the pages as written, and may keep
 * showing them from its cache. The next sync would succeed without them, and the {@link RedoLog}
 * would drop their only other copy. So after a failure nothing is stored any more, and the redo log
 * stays. A marker file makes the next start write the whole file anew, before it replays the log.
 */
final class FileSyncs {
  /** How H2 reports the failure. Its exception has no code of its own. */
  private static final String REPORT = "Could not sync file";

  /** A chain of causes can have a cycle. */
  private static final int MAX_CAUSES = 20;

  private static final int STEP_BYTES = 4 << 20;

  /** H2 would store when it closes, and might overwrite the last state that is surely on disk. */
  private static final H2Workaround READ_ONLY =
      new H2Workaround(
          "H2 may write its file after a failed sync",
          h2 -> h2.field("FileStore", "readOnly").setBoolean(h2.file(), true));

  private final Path file;
  private final Path marker;
  private final DataSource source;
  private final DatabaseHealth health;
  private volatile @Nullable String failure;

  FileSyncs(Path file, Path marker, DataSource source, DatabaseHealth health) {
    this.source = source;
    this.file = file;
    this.marker = marker;
    this.health = health;
  }

  /** As {@link #call}. */
  void run(Runnable work) {
    call(
        () -> {
          work.run();
          return true;
        });
  }

  /**
   * Runs work that syncs the file, one at a time. Of two concurrent syncs, only one would learn of
   * a failure.
   */
  synchronized boolean call(BooleanSupplier work) {
    requireNoFailure();
    try {
      return work.getAsBoolean();
    } catch (RuntimeException e) {
      notice(e);
      throw e;
    }
  }

  /** Records the error if it is a failed sync. */
  void notice(RuntimeException error) {
    List<Throwable> causes =
        Stream.<Throwable>iterate(error, Objects::nonNull, Throwable::getCause)
            .limit(MAX_CAUSES)
            .toList();
    Throwable root = causes.get(causes.size() - 1);
    // A closed channel is no fault of the disk: H2 has closed itself, and is reopened.
    if (hasFailed()
        || root instanceof ClosedChannelException
        || !(root instanceof IOException)
        || causes.stream().noneMatch(one -> String.valueOf(one.getMessage()).contains(REPORT))) {
      return;
    }
    String text =
        ("%s could not be synced to disk (%s), so this node takes no more writes. Check the disk,"
                + " and restart the server. Keep the files beside it, from which the node recovers")
            .formatted(file, root.getMessage());
    failure = text;
    try {
      // It needs no sync. After a reboot, the system shows only what the disk really has.
      Files.write(marker, new byte[0]);
      health.problem("sync", text);
    } catch (IOException e) {
      health.problem("sync", text + ". Restart the machine too, because " + e);
    }
    try (Connection connection = source.getConnection()) {
      protect(connection);
    } catch (SQLException e) {
      // H2 has closed itself, and is protected once it is prepared again.
      error.addSuppressed(e);
    }
  }

  boolean hasFailed() {
    return failure != null;
  }

  void requireNoFailure() {
    String text = failure;
    if (text != null) {
      throw new StoreException(text, null);
    }
  }

  /** Keeps H2 from writing after a failure. Call it whenever H2 may have been reopened. */
  void protect(Connection connection) throws SQLException {
    if (hasFailed()) {
      READ_ONLY.apply(connection, health);
    }
  }

  /**
   * Writes the file anew if a sync has failed in an earlier run. The disk then has all that H2 has
   * read. Whatever the system's cache had already dropped, the redo log restores.
   *
   * @throws IllegalStateException if the disk still fails
   */
  void repair(Connection connection) throws SQLException {
    if (!Files.exists(marker)) {
      return;
    }
    try {
      H2Internals.of(connection).locked(FileSyncs::rewrite);
      Files.delete(marker);
    } catch (ReflectiveOperationException | IOException e) {
      throw new IllegalStateException(
          "%s cannot be written anew after a failed sync: %s. Check the disk, and restart the server"
              .formatted(file, Objects.requireNonNullElse(e.getCause(), e)),
          e);
    }
  }

  /** The bytes pass through H2, which holds the file's lock and cipher. */
  private static void rewrite(H2Internals h2) throws ReflectiveOperationException {
    // After a mere redeployment, H2 still relies on pages that it wrote before the failure.
    if ((boolean) H2Internals.call(h2.file(), "isReadOnly")) {
      throw new IllegalStateException("H2 has stayed open since then");
    }
    Method read = h2.ofFile("readFully", h2.type("Chunk"), long.class, int.class);
    Method write = h2.ofFile("writeFully", h2.type("Chunk"), long.class, ByteBuffer.class);
    long size = (long) H2Internals.call(h2.file(), "size");
    for (long at = 0; at < size; at += STEP_BYTES) {
      int length = (int) Math.min(STEP_BYTES, size - at);
      write.invoke(h2.file(), null, at, read.invoke(h2.file(), null, at, length));
    }
    H2Internals.call(h2.file(), "sync");
  }
}
