package io.parley;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Runs the tools that tests need. */
@NullMarked
public final class Program {
  private record Result(int status, String output) {}

  private Program() {}

  /** Whether the program is installed and succeeds. */
  public static boolean works(String... command) throws InterruptedException {
    try {
      return run(Path.of("."), command).status() == 0;
    } catch (IOException notInstalled) {
      return false;
    }
  }

  /** Returns both output streams of a program, which must succeed. */
  public static String output(Path directory, String... command)
      throws IOException, InterruptedException {
    Result result = run(directory, command);
    assertEquals(0, result.status(), result.output());
    return result.output();
  }

  private static Result run(Path directory, String... command)
      throws IOException, InterruptedException {
    Path log = Files.createTempFile("program", ".log");
    try {
      Process process =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      try {
        assertTrue(process.waitFor(5, TimeUnit.MINUTES), command[0] + " timed out");
        return new Result(process.exitValue(), Files.readString(log));
      } finally {
        process.destroyForcibly();
      }
    } finally {
      Files.delete(log);
    }
  }
}
