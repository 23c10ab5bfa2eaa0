package io.parley.bench.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.bench.Ports;
import io.parley.bench.ServerNode;
import io.parley.run.Database;
import io.parley.run.ParentWatchdog;
import java.io.File;
import java.io.IOException;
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
  static final int MEMBERS = 3;

  /** The default of a million leaves no room beside a million registers. */
  static final String MAX_NAMES = "100000000";

  private static final String GENERATOR = "generator";

  private final String name;
  private final Path folder;
  private final List<Process> processes = new ArrayList<>();
  private @Nullable ServerNode cluster;
  private @Nullable Process generator;

  /** The process that reads at the last member, if the generator cannot. */
  private @Nullable Process checker;

  Contender(String name, Path folder) throws IOException {
    this.name = name;
    this.folder = Files.createDirectories(folder);
  }

  String name() {
    return name;
  }

  ServerNode startServers(Path war, Database database) throws IOException, InterruptedException {
    Map<String, String> settings =
        Map.of(
            "parley.run.nodes",
            Integer.toString(MEMBERS),
            "parley.max-names",
            MAX_NAMES,
            "parley.db.sync",
            "true",
            "parley.run.database",
            database.name().toLowerCase(Locale.ROOT));
    cluster = ServerNode.launch(folder, war, settings).awaitReady();
    return cluster;
  }

  void startParley(Path war, Path clientJar, Database database)
      throws IOException, InterruptedException {
    int port = startServers(war, database).port();
    startGenerator(
        clientJar + File.pathSeparator,
        "parley",
        port,
        port + MEMBERS - 1,
        folder.resolve("admin-password"));
  }

  void startEmbedded() throws IOException {
    int first = startEmbeddedPeers();
    generator = java(GENERATOR, "", EmbeddedMember.class, folder, first, 0);
    run("prepare");
  }

  /** Starts all embedded members but the first, and returns that one's port. */
  int startEmbeddedPeers() throws IOException {
    // The last port is for a node that joins later.
    int first = Ports.consecutive(MEMBERS + 1);
    EmbeddedMember.createSecret(folder);
    for (int i = 1; i < MEMBERS; i++) {
      checker = java("member-" + i, "", EmbeddedMember.class, folder, first, i);
    }
    return first;
  }

  /** Starts a primary and two replicas. */
  void startRedis(String program) throws IOException {
    int first = Ports.consecutive(MEMBERS);
    for (int i = 0; i < MEMBERS; i++) {
      Path data = Files.createDirectories(folder.resolve("member-" + i));
      Process server =
          new ProcessBuilder(RedisState.server(program, data, first + i, first)).start();
      processes.add(server);
      if (server.inputReader(UTF_8).lines().noneMatch(line -> line.contains("Ready to accept"))) {
        throw new IOException(program + " has ended before it was ready");
      }
      // A full pipe would stop the server.
      Thread.ofVirtual().start(() -> server.inputReader(UTF_8).lines().forEach(_ -> {}));
    }
    startGenerator("", "redis", first, first + MEMBERS - 1);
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
    startGenerator("", "hazelcast", first, first + MEMBERS - 1);
  }

  /**
   * @param writeBehind how long its store may delay a write, or {@code off}
   */
  void startPekko(String writeBehind) throws IOException {
    int first = Ports.consecutive(MEMBERS);
    for (int i = MEMBERS - 1; i >= 0; i--) {
      String log = i == 0 ? GENERATOR : "member-" + i;
      Path store = folder.resolve("store-" + i).toAbsolutePath();
      generator = java(log, "", PekkoState.class, first + i, first, store, writeBehind);
    }
  }

  private void startGenerator(String classesFirst, Object... arguments) throws IOException {
    generator = java(GENERATOR, classesFirst, LoadGenerator.class, arguments);
    run("prepare");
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
    return run(Objects.requireNonNull(generator), command);
  }

  /** Fails unless the last member counts exactly the acknowledged increments. */
  void checkCounters() throws IOException {
    run(Objects.requireNonNullElse(checker, generator), "check " + (long) run("added")[0]);
  }

  private double[] run(Process process, String command) throws IOException {
    process.outputWriter(UTF_8).append(command).append('\n').flush();
    String line = process.inputReader(UTF_8).readLine();
    if (line == null) {
      throw new IOException(
          "%s failed at \"%s\": %s"
              .formatted(name, command, Files.readString(folder.resolve("generator.log"))));
    }
    return Arrays.stream(line.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
  }

  @Override
  public void close() {
    processes.forEach(Process::destroyForcibly);
    if (cluster != null) {
      cluster.close();
    }
  }
}
