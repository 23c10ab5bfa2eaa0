package io.parley.it.support;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** A Java program in a JVM of its own. */
@NullMarked
public final class Program implements AutoCloseable {
  private final Path output;
  private final Process process;

  /** Starts {@code java} with these arguments. */
  public Program(Path output, String... arguments) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of(arguments));
    this.output = output;
    this.process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
  }

  public List<String> lines() {
    try {
      return Files.readAllLines(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void awaitLine(String line) {
    eventually(line, this::lines, lines -> lines.contains(line) || !isAlive());
    assertTrue(lines().contains(line), () -> line + " in " + lines());
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Sends SIGTERM, and waits for the exit. */
  public void stop() throws InterruptedException {
    process.destroy();
    assertTrue(process.waitFor(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES), "see " + output);
  }

  /** Sends SIGKILL, and waits for the exit. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
