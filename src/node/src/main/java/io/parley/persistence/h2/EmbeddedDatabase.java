package io.parley.persistence.h2;

import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.replica.StoreException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * An H2 database that this process keeps in a file.
 *
 * @param file the database's file. Never open it in this process: closing any descriptor of a file
 *     releases all of the process's POSIX locks on it, including H2's
 * @param delayed whether H2 writes commits to the file only on request, instead of at once
 * @param source gives out connections
 * @param health receives what is wrong with it
 * @param syncs runs all that may sync the file
 */
public record EmbeddedDatabase(
    Path file, boolean delayed, DataSource source, DatabaseHealth health, FileSyncs syncs) {
  private static final System.Logger LOG = System.getLogger(EmbeddedDatabase.class.getName());

  /** The write delay, in milliseconds, at which H2 never writes by itself. */
  private static final int NEVER = Integer.MAX_VALUE;

  /** H2's file systems, such as "retry:split:28:". A single letter is a drive of Windows. */
  private static final Pattern PREFIXES = Pattern.compile("^(?:(?:[A-Za-z]{2,}|\\d+):)*");

  private static final Pattern IN_MEMORY = Pattern.compile("(?:^|:)(?:mem|nioMem)(?:FS|LZF):");

  private static final String ASK =
      "select database_path(), setting_value from information_schema.settings"
          + " where setting_name = 'WRITE_DELAY'";

  /**
   * The database behind a data source; empty for another product or another process.
   *
   * @throws IllegalStateException if it does not answer, or may lose commits
   */
  public static Optional<EmbeddedDatabase> of(DataSource dataSource) {
    return of(dataSource, new DatabaseHealth());
  }

  /** As {@link #of(DataSource)}, and reports an H2 database that is not durable. */
  public static Optional<EmbeddedDatabase> of(DataSource dataSource, DatabaseHealth health) {
    try (Connection connection = dataSource.getConnection()) {
      if (!connection.getMetaData().getDatabaseProductName().equals("H2")) {
        return Optional.empty();
      }
      try (Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery(ASK)) {
        row.next();
        String path = row.getString(1);
        int delay = row.getInt(2);
        Optional<EmbeddedDatabase> found =
            file(path, delay, health)
                .map(
                    file ->
                        new EmbeddedDatabase(
                            file,
                            delayed(delay),
                            dataSource,
                            health,
                            new FileSyncs(file, beside(file, "unsynced"), dataSource, health)));
        if (found.isPresent()) {
          found.get().prepare();
          found.get().syncs.repair(connection);
          BackupMark.adopt(connection, found.get());
        }
        return found;
      }
    } catch (SQLException e) {
      throw new IllegalStateException("The database does not answer: " + e.getMessage(), e);
    }
  }

  private static Optional<Path> file(@Nullable String path, int delay, DatabaseHealth health) {
    if (path == null || IN_MEMORY.matcher(path).find()) {
      health.warn(
          "file",
          "H2 keeps it in memory only, so all data is lost when the server stops. Use a jdbc:h2:file: URL");
      return Optional.empty();
    }
    Path file = Path.of(PREFIXES.matcher(path).replaceFirst("") + ".mv.db");
    if (Files.exists(file)) {
      return Optional.of(file);
    }
    String elsewhere = "H2 keeps " + path + " outside this machine's files, ";
    if (delay == 0) {
      health.warn("file", elsewhere + "so commits are not forced to disk. Use a jdbc:h2:file: URL");
    } else {
      health.problem(
          "file",
          elsewhere + "so there is no redo log and a kill loses commits. Use a jdbc:h2:file: URL");
    }
    return Optional.empty();
  }

  private static boolean delayed(int delay) {
    if (delay != 0 && delay != NEVER) {
      // H2 would store during other writes, and a kill would leave half a transaction.
      throw new IllegalStateException(
          "WRITE_DELAY in the URL of the H2 database: got %d%s, want %d, or 0"
              .formatted(delay, delay == 500 ? " (H2's default)" : "", NEVER));
    }
    return delay == NEVER;
  }

  /**
   * Does what H2 needs each time it has opened: {@link SynchronousStores}, {@link H2Registry},
   * {@link StaleChunks}, and no reuse of results.
   */
  void prepare() {
    withConnection(
        connection -> {
          if (delayed) {
            SynchronousStores.require(connection, health);
          }
          H2Registry.restore(connection, health);
          StaleChunks.drop(connection, health);
          forbidReuseOfResults(connection);
          syncs.protect(connection);
        });
  }

  /**
   * H2 2.2 keeps a query's result until the table is marked as changed, and sets that mark before
   * the commit is visible. A query in between keeps the old rows until the next commit
   * (h2database/h2database#3894). H2 does not store this setting.
   */
  private static void forbidReuseOfResults(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("set optimize_reuse_results 0");
    }
  }

  /** Sets whether a reopened H2 stays open until {@link #prepare}; see {@link StaleChunks}. */
  void awaitPreparation(boolean awaited) {
    withConnection(connection -> StaleChunks.requireDrop(connection, health, awaited));
  }

  /** See {@link Compaction}. */
  void compact(long written) {
    if (delayed) {
      withConnection(connection -> Compaction.step(connection, health, written));
    }
  }

  void apply(H2Workaround workaround) {
    syncs.run(() -> withConnection(connection -> workaround.apply(connection, health)));
  }

  /** As {@link H2Internals#sync}. Returns false if this release of H2 does not allow it. */
  boolean sync() {
    return syncs.call(this::trySync);
  }

  private boolean trySync() {
    try (Connection connection = source.getConnection()) {
      H2Internals.of(connection).sync();
      return true;
    } catch (SQLException e) {
      throw new StoreException(file + " cannot be forced to disk: " + e.getMessage(), e);
    } catch (ReflectiveOperationException e) {
      return false;
    }
  }

  private interface Work {
    void on(Connection connection) throws SQLException;
  }

  private void withConnection(Work work) {
    try (Connection connection = source.getConnection()) {
      work.on(connection);
    } catch (SQLException e) {
      throw new StoreException(
          "The database does not answer, and may have closed itself: " + e.getMessage(), e);
    }
  }

  /** Restricts the file to its owner, whatever the server's umask. It holds password hashes. */
  public void closeToOthers() {
    try {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    } catch (IOException | UnsupportedOperationException e) {
      LOG.log(
          Level.WARNING,
          "Others may be able to read "
              + file
              + ", which holds password hashes. Restrict it to the server's user",
          e);
    }
  }

  /**
   * Forces each folder on the file's path to disk. Any of them may be new, and a power cut would
   * then lose it with all its files.
   */
  void forceFolders() {
    for (Path path = file.toAbsolutePath(); path.getParent() != null; path = path.getParent()) {
      try {
        RedoFiles.forceFolder(path);
      } catch (IOException e) {
        // A folder that this user cannot read, or on a read-only file system, has no new entry of
        // ours. A broken disk fails the next write.
        LOG.log(Level.DEBUG, "Cannot force the folder of " + path, e);
      }
    }
  }

  /** The size of its file and its redo log. A file that does not exist counts as empty. */
  long bytes() {
    return Stream.of(file, redo(), RedoFiles.older(redo()))
        .mapToLong(path -> path.toFile().length())
        .sum();
  }

  /** Whether a killed process left a redo log. */
  boolean hasRedo() {
    return Files.exists(redo()) || Files.exists(RedoFiles.older(redo()));
  }

  Path redo() {
    return beside("redo");
  }

  /** The file with the database's name and another extension. */
  Path beside(String extension) {
    return beside(file, extension);
  }

  private static Path beside(Path file, String extension) {
    String name = file.getFileName().toString();
    return file.resolveSibling(name.substring(0, name.length() - "mv.db".length()) + extension);
  }
}
