package io.parley.bench;

import io.parley.crdt.VersionVector;
import io.parley.export.Exporter;
import io.parley.export.ImportResult;
import io.parley.export.Importer;
import io.parley.run.NodeSpec.JvmOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Export and import beside a new node's catch-up. Both nodes of each pair share one process with
 * the run command's heap.
 */
public final class ExportBenchmark {
  private static final int ENTRIES = Integer.getInteger("parley.bench.entries", 1_000_000);

  /** The first round warms up. */
  private static final int ROUNDS = 2;

  private static final Duration DEADLINE = Duration.ofMinutes(30);
  private static final String RESULT = "seconds.txt";
  private static final String FILE = "n0.parley";

  private ExportBenchmark() {}

  static List<Row> measure(Path folder) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+ExitOnOutOfMemoryError",
                JvmOptions.H2));
    command.addAll(JvmOptions.COMPILATION);
    command.addAll(JvmOptions.COLLECTOR);
    command.addAll(
        List.of(
            "-Dparley.bench.entries=" + ENTRIES,
            "-cp",
            System.getProperty("java.class.path"),
            ExportBenchmark.class.getName(),
            folder.toString()));
    Process process = new ProcessBuilder(command).inheritIO().start();
    try {
      if (!process.waitFor(DEADLINE.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
        throw new AssertionError("The measuring process has failed: " + process);
      }
    } finally {
      process.destroyForcibly();
    }
    double[] seconds =
        Files.readAllLines(folder.resolve(RESULT)).stream()
            .mapToDouble(Double::parseDouble)
            .toArray();
    return List.of(
        row(
            "Export of %s entries of 200 B (%s MB) / a new node's catch-up"
                .formatted(Row.number(ENTRIES), Row.number(Files.size(folder.resolve(FILE)) / 1e6)),
            seconds[1],
            seconds[0]),
        row("… import", seconds[2], seconds[0]),
        row("… export and import", seconds[1] + seconds[2], seconds[0]));
  }

  private static Row row(String line, double seconds, double catchUp) {
    return Row.atLeast(
        line,
        Row.number(ENTRIES / seconds) + "/s",
        Row.number(ENTRIES / catchUp) + "/s",
        catchUp / seconds,
        0.5);
  }

  /** Measures in the given folder. */
  public static void main(String[] args) throws Exception {
    Benchmarks.quieten();
    Path folder = Path.of(args[0]);
    List<Integer> port = Ports.free(1);
    try (ClusterNode old = node("n0", port, folder)) {
      old.awaitJoined(0);
      Bootstrap.fill(old, ENTRIES);
      for (int round = 0; round < ROUNDS; round++) {
        Files.write(
            folder.resolve(RESULT),
            Stream.of(
                    catchUp("p" + round, port.get(0), folder),
                    export(old, folder),
                    merge("i" + round, old, folder))
                .map(String::valueOf)
                .toList());
      }
    }
    System.exit(0);
  }

  private static ClusterNode node(String id, List<Integer> ports, Path folder) throws IOException {
    return new ClusterNode(
        id, ports.get(0), ports, Files.createDirectories(folder.resolve(id)), state -> {});
  }

  private static double catchUp(String id, int peer, Path folder) throws Exception {
    try (ClusterNode node = node(id, List.of(Ports.free(1).get(0), peer), folder)) {
      long first = await(node, 1);
      long began = System.nanoTime();
      await(node, ENTRIES);
      // The wait for the first page does not count.
      return since(began) * ENTRIES / (ENTRIES - first);
    }
  }

  private static long await(ClusterNode node, long entries) throws InterruptedException {
    Deadline deadline = new Deadline("catching up", DEADLINE);
    while (node.writer().state().entries() < entries) {
      deadline.pause(Duration.ofMillis(5));
    }
    return node.writer().state().entries();
  }

  private static double export(ClusterNode node, Path folder) throws IOException {
    long began = System.nanoTime();
    try (OutputStream out = Files.newOutputStream(folder.resolve(FILE))) {
      new Exporter(node.exports, VersionVector.EMPTY).writeTo(out);
    }
    return since(began);
  }

  private static double merge(String id, ClusterNode old, Path folder) throws Exception {
    try (ClusterNode node = node(id, Ports.free(1), folder);
        InputStream in = Files.newInputStream(folder.resolve(FILE))) {
      node.awaitJoined(0);
      long began = System.nanoTime();
      ImportResult result = Importer.run(node.exports, in, false);
      if (result.unsignedEntries() > 0
          || !node.writer()
              .state()
              .digest()
              .stateDigest()
              .equals(old.writer().state().digest().stateDigest())) {
        throw new AssertionError("The import differs: " + result);
      }
      return since(began);
    }
  }

  private static double since(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
