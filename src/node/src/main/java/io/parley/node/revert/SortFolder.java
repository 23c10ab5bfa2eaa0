package io.parley.node.revert;

import io.parley.node.error.LimitReachedException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * A private folder for the files of one sort. They hold users' values, so they must not outlive it.
 * The folder's name has the process id, by which the leftovers of a crash are found.
 */
final class SortFolder {
  private static final System.Logger LOG = System.getLogger(SortFolder.class.getName());
  private static final String PREFIX = "parley-sort-";
  private static final Pattern NAME = Pattern.compile(PREFIX + "([0-9]{1,18})-([0-9]{1,18})-.*");

  private @Nullable Path path;

  private static Path parent() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }

  /** In a container each start has the same process id, so the time of the start counts too. */
  private static long started(ProcessHandle process) {
    return process.info().startInstant().map(Instant::getEpochSecond).orElse(0L);
  }

  Path create() throws IOException {
    ProcessHandle own = ProcessHandle.current();
    path = Files.createTempDirectory(parent(), PREFIX + own.pid() + "-" + started(own) + "-");
    return path;
  }

  void delete() {
    if (path != null) {
      delete(path);
    }
  }

  /** Deletes the folders of processes that have ended. */
  static void deleteLeftovers() {
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent(), PREFIX + "*")) {
      for (Path folder : folders) {
        Matcher name = NAME.matcher(folder.getFileName().toString());
        // Keep a folder whose process still runs. Its start time may differ by a second.
        if (name.matches()
            && Files.isWritable(folder)
            && ProcessHandle.of(Long.parseLong(name.group(1)))
                .filter(process -> Math.abs(started(process) - Long.parseLong(name.group(2))) <= 1)
                .isEmpty()) {
          delete(folder);
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      LOG.log(Level.WARNING, "Could not look for old temporary files in " + parent(), e);
    }
  }

  private static void delete(Path folder) {
    try {
      IOUtils.rm(folder);
    } catch (IOException e) {
      LOG.log(Level.WARNING, "Delete " + folder + ", which may hold values of a checkpoint", e);
    }
  }

  LimitReachedException failure(IOException cause) {
    return new LimitReachedException(
        "The node cannot sort the values in %s: %s. Make room there, or ask for fewer names."
            .formatted(parent(), cause));
  }
}
