package io.parley.cli.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiFunction;
import org.apache.commons.io.FileUtils;
import org.jspecify.annotations.Nullable;

/**
 * Where a long command keeps what does not fit in memory, and shows its progress. The folder is
 * made on first use, is private to the user, and is deleted also after Ctrl+C. Thread-safe.
 */
public final class Workspace implements AutoCloseable {
  /** How many bytes a sort may keep in memory. */
  public final int bufferBytes;

  private final Path parent;
  private final BiFunction<String, Long, ProgressBar> progress;
  private @Nullable Path folder;
  private boolean closed;
  private final Thread hook = new Thread(this::delete);

  public Workspace(Path parent, int bufferBytes, Terminal terminal, boolean showsProgress) {
    this.parent = parent;
    this.bufferBytes = bufferBytes;
    this.progress = (label, total) -> new ProgressBar(terminal.err(), showsProgress, label, total);
  }

  public ProgressBar progress(String label, long total) {
    return progress.apply(label, total);
  }

  public synchronized Path folder() throws IOException {
    if (closed) {
      throw new CommandException(Exit.UNAVAILABLE, "interrupted");
    }
    if (folder == null) {
      folder = Files.createTempDirectory(parent, "parley-");
      Runtime.getRuntime().addShutdownHook(hook);
    }
    return folder;
  }

  public CommandException failure(IOException cause) {
    String message = "cannot use temporary files in %s: %s. Name another folder with --temp-dir";
    return new CommandException(
        Exit.USAGE, message.formatted(parent, CommandException.reason(cause)), cause);
  }

  @Override
  public void close() {
    delete();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The process is ending already.
    }
  }

  private synchronized void delete() {
    closed = true;
    // After Ctrl+C, the command may still add a file while the folder is emptied.
    for (int tries = 0; tries < 10 && folder != null && Files.exists(folder); tries++) {
      FileUtils.deleteQuietly(folder.toFile());
    }
  }
}
