package io.parley.it.server;

import io.parley.it.support.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.OS;

/**
 * Shifts the wall clock of a single process by preloading a small C library. Needs Linux and the
 * compiler {@code cc}.
 */
public final class ShiftedClock {
  private static final Path SOURCE = Path.of("src/it/src/test/resources/clock/shift.c");

  private final Path library;
  private final Path shift;

  /**
   * Compiles the library into a folder.
   *
   * @throws IOException if this is not Linux, or the compiler is missing or fails
   */
  ShiftedClock(Path folder) throws IOException, InterruptedException {
    if (!OS.LINUX.isCurrentOs()) {
      throw new IOException("LD_PRELOAD needs Linux");
    }
    Files.createDirectories(folder);
    library = folder.resolve("shift.so").toAbsolutePath();
    shift = folder.resolve("shift").toAbsolutePath();
    by(Duration.ZERO);
    Process compiler =
        new ProcessBuilder(
                "cc",
                "-shared",
                "-fPIC",
                "-O1",
                "-o",
                library.toString(),
                SOURCE.toString(),
                "-ldl")
            .redirectErrorStream(true)
            .start();
    String said = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (!compiler.waitFor(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS)
        || compiler.exitValue() != 0) {
      throw new IOException("cc: " + said);
    }
  }

  /** Returns the environment variables that the process needs. */
  Map<String, String> environment() {
    // LD_PRELOAD splits a path at spaces, and LD_LIBRARY_PATH does not.
    String inherited = System.getenv().getOrDefault("LD_LIBRARY_PATH", "");
    String folders = library.getParent() + (inherited.isEmpty() ? "" : ":" + inherited);
    return Map.of(
        "LD_PRELOAD",
        library.getFileName().toString(),
        "LD_LIBRARY_PATH",
        folders,
        "CLOCK_SHIFT",
        shift.toString());
  }

  /** Sets the clock's offset from the true time. A negative offset puts it behind. */
  public void by(Duration duration) {
    try (var file =
        Files.newByteChannel(shift, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      file.write(
          ByteBuffer.allocate(8)
              .order(ByteOrder.nativeOrder())
              .putLong(TimeUnit.MICROSECONDS.convert(duration))
              .flip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
