package io.parley.cli.support;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** A file that gets its name only once it is complete. Only its owner can read it. */
public final class OutputFile {
  /** Writes the content to a temporary file, and checks it. */
  public interface Content<T> {
    T fill(Path part) throws IOException;
  }

  private final Path file;
  private final boolean replace;

  /** Refuses a name that cannot be used, before any work is done. */
  public OutputFile(Path file, boolean replace) {
    if (file.toString().equals("-")
        || (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
            && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))) {
      throw CommandException.usage(file + ": want the name of a regular file");
    }
    if (Files.exists(file) && !replace) {
      throw CommandException.usage(file + ": already exists; add --force to replace it");
    }
    this.file = file;
    this.replace = replace;
  }

  /** If {@code content} fails, nothing is left of it, and an earlier file stays. */
  public <T> T save(Content<T> content) {
    try {
      Path part =
          Files.createTempFile(
              Objects.requireNonNull(file.toAbsolutePath().getParent()),
              file.getFileName() + ".",
              ".part");
      // For Ctrl+C.
      part.toFile().deleteOnExit();
      try {
        T result = content.fill(part);
        if (replace) {
          Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } else {
          Files.move(part, file);
        }
        return result;
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }

  /** Writes the temporary file from its start, with the bytes that a transfer delivers. */
  public <T> T write(Path part, ProgressBar bar, Function<Consumer<byte[]>, T> transfer) {
    AtomicLong size = new AtomicLong();
    try (FileOutputStream out = new FileOutputStream(part.toFile())) {
      T result =
          transfer.apply(
              bytes -> {
                append(out, bytes);
                bar.showBytes(size.addAndGet(bytes.length));
              });
      out.getFD().sync();
      return result;
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }

  private void append(OutputStream out, byte[] bytes) {
    try {
      out.write(bytes);
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }
}
