package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.cli.remote.Fields;
import io.parley.client.testing.LoopbackCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against nodes in memory. */
@NullMarked
abstract class CommandFixture {
  @TempDir Path folder;
  LoopbackCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new LoopbackCluster();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  Map<String, String> environment() {
    return Map.of("PARLEY_URL", cluster.url("n1"));
  }

  /** The first argument is split at spaces. */
  Run parley(String command, Object... more) {
    return piped("", command, more);
  }

  Run piped(String input, String command, Object... more) {
    return Run.reading(
        new ByteArrayInputStream(input.getBytes(UTF_8)),
        environment(),
        false,
        command.split(" ", -1),
        more);
  }

  Run typed(String input, String command) {
    return Run.reading(
        new ByteArrayInputStream(input.getBytes(UTF_8)),
        environment(),
        true,
        (Object) command.split(" ", -1));
  }

  Path file(String text) throws IOException {
    return Files.writeString(folder.resolve("input"), text);
  }

  String payloads() {
    return parley("tail --raw --from-beginning").expect(0).out();
  }

  static String numbers(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(n -> n + "\n").collect(Collectors.joining());
  }

  String lastSource() {
    return Fields.parse(parley("tail -n 1 --json").expect(0).out()).orElseThrow().text("source");
  }
}
