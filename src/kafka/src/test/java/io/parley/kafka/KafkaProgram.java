package io.parley.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.support.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The program in a JVM of its own: the jar in {@code parley.kafka.jar}, or else our class path. */
final class KafkaProgram implements AutoCloseable {
  final Process process;
  private final Path log;

  /** Its output goes to a file beside the settings. */
  KafkaProgram(List<String> jvmOptions, Path settings, String... arguments) throws IOException {
    String jar = System.getProperty("parley.kafka.jar");
    List<String> command = new ArrayList<>(jvmOptions);
    command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // A killed JVM leaves the library of RocksDB behind.
    command.add("-Djava.io.tmpdir=" + settings.getParent());
    command.addAll(
        jar == null
            ? List.of("-cp", System.getProperty("java.class.path"), Main.class.getName())
            : List.of("-jar", jar));
    command.add(settings.toString());
    command.addAll(List.of(arguments));
    log = Files.createTempFile(settings.getParent(), settings.getFileName() + "-", ".log");
    process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  String output() throws IOException {
    return Files.readString(log);
  }

  /** Waits for this exit code, and returns the output. */
  String expect(int code) throws IOException, InterruptedException {
    assertTrue(process.waitFor(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES), output());
    assertEquals(code, process.exitValue(), output());
    return output();
  }

  /** Sends SIGTERM, and waits for the exit. */
  void stop() {
    process.destroy();
    process.onExit().join();
  }

  /** Sends SIGKILL, and waits for the exit. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
