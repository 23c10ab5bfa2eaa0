package io.parley.bench.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.bench.Ports;
import io.parley.bench.ServerNode;
import io.parley.run.Database;
import io.parley.run.ParentWatchdog;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Three members of one product, and the process of its {@link LoadGenerator}. */
final class Contender implements AutoCloseable {
  private static final int MEMBERS = 3;

  private final String name;
  private final Path folder;
  private final List<Process> processes = new ArrayList<>();
  private @Nullable ServerNode cluster;
  private @Nullable Writer commands;
  private @Nullable BufferedReader results;

  Contender(String name, Path folder) throws IOException {
    this.name = name;
    this.folder = Files.createDirectories(folder);
  }

  String name() {
    return name;
  }

  void startParley(Path war, Path clientJar, Database database)
      throws IOException, InterruptedException {
    Map<String, String> settings =
        Map.of(
            "parley.run.nodes",
            Integer.toString(MEMBERS),
            // The default of a million leaves no room beside a million registers.
            "parley.max-names",
            "100000000",
            "parley.run.database",
            database.name().toLowerCase(Locale.ROOT));
    cluster = ServerNode.launch(folder, war, settings).awaitReady();
    int port = cluster.port();
    startGenerator(
        clientJar + File.pathSeparator, port, port + MEMBERS - 1, folder.resolve("admin-password"));
  }

  /** Each member has the heap of a Parley node. */
  void startHazelcast() throws IOException {
    int first = Ports.consecutive(MEMBERS);
    for (int i = 0; i < MEMBERS; i++) {
      Process member = java("member-" + i, "", HazelcastState.class, first + i, first);
      String size = member.inputReader(UTF_8).readLine();
      if (!Integer.toString(i + 1).equals(size)) {
        throw new IOException("Hazelcast's members have not joined; see " + folder);
      }
    }
    startGenerator("", first, first + MEMBERS - 1);
  }

  /**
   * @param writeBehind how long its store may delay a write, or {@code off}
   */
  void startPekko(String writeBehind) throws IOException {
    int first = Ports.consecutive(MEMBERS);
    for (int i = MEMBERS - 1; i >= 0; i--) {
      String log = i == 0 ? "generator" : "member-" + i;
      Path store = folder.resolve("store-" + i).toAbsolutePath();
      connect(java(log, "", PekkoState.class, first + i, first, store, writeBehind));
    }
  }

  private void startGenerator(String classesFirst, Object... arguments) throws IOException {
    connect(java("generator", classesFirst, LoadGenerator.class, arguments));
    run("prepare");
  }

  private void connect(Process generator) {
    commands = generator.outputWriter(UTF_8);
    results = generator.inputReader(UTF_8);
  }

  private Process java(String log, String classesFirst, Class<?> main, Object... arguments)
      throws IOException {
    Stream<Object> command =
        Stream.of(
            ServerNode.tool("java"),
            "-Xmx512m",
            // Pekko's store needs these.
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "-cp",
            classesFirst + System.getProperty("java.class.path"),
            ParentWatchdog.class.getName(),
            ProcessHandle.current().pid(),
            main.getName());
    Process process =
        new ProcessBuilder(
                Stream.concat(command, Stream.of(arguments)).map(Object::toString).toList())
            .redirectError(folder.resolve(log + ".log").toFile())
            .start();
    processes.add(process);
    return process;
  }

  /** Calls a second. */
  double rate(String call, int threads, Duration time) throws IOException {
    return run(call + " " + threads + " " + time.toMillis())[0];
  }

  /** Runs a command of the generator, and returns its numbers. */
  double[] run(String command) throws IOException {
    Objects.requireNonNull(commands).append(command).append('\n').flush();
    String line = Objects.requireNonNull(results).readLine();
    if (line == null) {
      throw new IOException(
          "%s failed at \"%s\": %s"
              .formatted(name, command, Files.readString(folder.resolve("generator.log"))));
    }
    return Arrays.stream(line.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
  }

  /** The first node's heap after a full collection, in MiB. */
  double liveHeap() throws IOException, InterruptedException {
    return (double) Objects.requireNonNull(cluster).liveHeap() / (1 << 20);
  }

  @Override
  public void close() {
    processes.forEach(Process::destroyForcibly);
    if (cluster != null) {
      cluster.close();
    }
  }
}
