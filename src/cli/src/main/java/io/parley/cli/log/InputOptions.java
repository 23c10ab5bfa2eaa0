package io.parley.cli.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How the bytes of an input are read, and whether more may come. */
final class InputOptions {
  /** How long a file must be unchanged to count as finished. */
  private static final Duration QUIET = Duration.ofSeconds(5);

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "For input without a byte order mark (default: UTF-8).")
  Charset encoding = UTF_8;

  @Option(
      names = "--growing",
      description =
          "The input is still being written: leave a last line without a line break for a later run.")
  boolean growing;

  @Option(
      names = "--finished",
      description = "The input is complete: append a last line without a line break at once.")
  boolean finished;

  /**
   * Tells whether a program may still add to an input.
   *
   * @param path where the system shows {@code in}, if it does
   */
  BooleanSupplier writerOf(InputStream in, @Nullable Path path) {
    Path file = regularFile(path);
    return () -> !finished && file != null && isWritten(in, file);
  }

  private static @Nullable Path regularFile(@Nullable Path path) {
    try {
      return path != null && Files.isRegularFile(path) ? path.toRealPath() : null;
    } catch (IOException e) {
      // Such as a shell's here-document, which is deleted already.
      return null;
    }
  }

  /**
   * Whether a process has the file open for writing, or the file changes. It waits until the file
   * has been unchanged for {@link #QUIET}, so an older file is checked only once.
   */
  private static boolean isWritten(InputStream in, Path path) {
    try {
      FileTime changed = Files.getLastModifiedTime(path);
      Duration age = Duration.between(changed.toInstant(), Instant.now());
      Backoff wait = new Backoff(QUIET.minus(age.isNegative() ? Duration.ZERO : age));
      do {
        if (OpenFiles.find(path, OWNER_WRITE).isPresent()
            || in.available() > 0
            || !Files.getLastModifiedTime(path).equals(changed)) {
          return true;
        }
      } while (age.compareTo(QUIET) < 0 && wait.pause(Duration.ZERO));
      return false;
    } catch (IOException e) {
      // It was rotated just now, and its writer may not have noticed yet.
      return true;
    }
  }

  void check() {
    if (growing && finished) {
      throw CommandException.usage("give either --growing or --finished");
    }
  }
}
