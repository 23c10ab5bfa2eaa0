package io.parley.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs a server's short-lived tools and builds their {@code java} arguments. */
final class Program {
  /** The option for a JVM that exits before optimised code pays off. */
  static final String BRIEF = "-XX:TieredStopAtLevel=1";

  private static final int SHOWN_LINES = 30;

  private Program() {}

  /**
   * The arguments of {@code java} that run a server's main class in a JVM that ends with this one.
   *
   * @param home the server's home, which gets a copy of only the watchdog class, because
   *     applications can see everything on the server's class path
   */
  static List<String> watched(Path home, String classPath, String mainClass) throws IOException {
    Path alone = home.resolve("parley-watched");
    String name = ParentWatchdog.class.getName().replace('.', '/') + ".class";
    Path copy = alone.resolve(name);
    byte[] code;
    try (InputStream in = ParentWatchdog.class.getClassLoader().getResourceAsStream(name)) {
      code = in.readAllBytes();
    }
    // The distribution already has the copy, and may be read-only.
    if (Files.notExists(copy) || !Arrays.equals(code, Files.readAllBytes(copy))) {
      Files.createDirectories(copy.getParent());
      Path written = alone.resolve("written-by-" + ProcessHandle.current().pid());
      Files.move(Files.write(written, code), copy, StandardCopyOption.ATOMIC_MOVE);
    }
    return List.of(
        // The manual quotes the servers' messages in English.
        "-Duser.language=en",
        "-cp",
        alone + System.getProperty("path.separator") + classPath,
        ParentWatchdog.class.getName(),
        Long.toString(ProcessHandle.current().pid()),
        mainClass);
  }

  /**
   * Runs a program to its end.
   *
   * @return its output
   * @throws RunFailure with the end of its output, if it fails or misses the deadline
   */
  static List<String> run(
      String purpose, List<String> command, Map<String, String> environment, long deadlineSeconds)
      throws IOException, InterruptedException, RunFailure {
    Path output = Files.createTempFile("parley", ".log");
    try {
      ProcessBuilder builder =
          new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
      builder.environment().putAll(environment);
      Process process = builder.start();
      try {
        process.getOutputStream().close();
        if (!process.waitFor(deadlineSeconds, TimeUnit.SECONDS)) {
          throw new RunFailure(
              purpose + " took longer than " + deadlineSeconds + " s" + end(read(output)));
        }
        List<String> lines = read(output);
        if (process.exitValue() != 0) {
          throw new RunFailure(purpose + " failed" + end(lines));
        }
        return lines;
      } finally {
        process.destroyForcibly();
      }
    } finally {
      Files.delete(output);
    }
  }

  /** The last of the lines, as the end of a message. */
  static String end(List<String> lines) {
    List<String> shown = lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size());
    return ":\n" + String.join("\n", shown);
  }

  /** Reads the output and tolerates invalid UTF-8. */
  private static List<String> read(Path output) throws IOException {
    return new ArrayList<>(
        new String(Files.readAllBytes(output), java.nio.charset.StandardCharsets.UTF_8)
            .lines()
            .toList());
  }
}
