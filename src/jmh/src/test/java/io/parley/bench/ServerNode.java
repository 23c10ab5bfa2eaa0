package io.parley.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.run.Cluster;
import io.parley.run.ParentWatchdog;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A cluster on WildFly, started by the run command. Unless the settings say otherwise, it is one
 * node on H2. Methods that name no node use the first. Thread-safe.
 */
public final class ServerNode implements AutoCloseable {
  /** The WAR of this checkout. */
  public static final Path WAR = Path.of("target/parley.war");

  private static final String WILDFLY = "parley.bench.wildfly";
  private static final String NODES = "parley.run.nodes";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** An upgrade of a large database may take this long. */
  private static final Duration START_TIMEOUT = Duration.ofHours(1);

  private static final Pattern PROCESS = Pattern.compile("n1 .*\\(process (\\d+)");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Process launcher;
  private final Path folder;
  private final int port;
  private volatile String authorization = "";

  private ServerNode(Process launcher, Path folder, int port) {
    this.launcher = launcher;
    this.folder = folder;
    this.port = port;
  }

  /** Returns once it is ready. The working directory must be the project's. */
  static ServerNode start(Path folder, Map<String, String> settings)
      throws IOException, InterruptedException {
    return launch(folder, WAR, settings).awaitReady();
  }

  /** Returns at once. The nodes keep the data that an earlier cluster has left in the folder. */
  public static ServerNode launch(Path folder, Path war, Map<String, String> settings)
      throws IOException {
    String home = System.getProperty(WILDFLY, "");
    if (home.isEmpty() || !Files.isDirectory(Path.of(home))) {
      throw new IllegalArgumentException(WILDFLY + ": got \"" + home + "\", want a WildFly's home");
    }
    int nodes = Integer.parseInt(settings.getOrDefault(NODES, "1"));
    int port = Ports.consecutive(3 * nodes);
    List<String> command =
        new ArrayList<>(
            List.of(
                tool("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-D" + NODES + "=" + nodes,
                "-Dparley.run.deadline=" + START_TIMEOUT,
                // The baselines do not sync either.
                "-Dparley.db.sync=false",
                "-Dparley.run.port.step=1",
                "-Dparley.run.http.port=" + port,
                "-Dparley.run.management.port=" + (port + nodes),
                "-Dparley.run.hazelcast.port=" + (port + 2 * nodes)));
    settings.forEach((name, value) -> command.add("-D" + name + "=" + value));
    command.addAll(
        List.of(
            "-cp",
            System.getProperty("java.class.path"),
            ParentWatchdog.class.getName(),
            Long.toString(ProcessHandle.current().pid()),
            Cluster.class.getName()));
    for (Path path : List.of(Path.of(home), Path.of("server-config/wildfly"), war, folder)) {
      command.add(path.toAbsolutePath().toString());
    }
    Path log = Files.createDirectories(folder).resolve("run.log");
    Process launcher =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    return new ServerNode(launcher, folder, port);
  }

  /** Returns this cluster once it is ready, and ends it if it fails to start. */
  public ServerNode awaitReady() throws IOException, InterruptedException {
    try {
      Deadline deadline = new Deadline("the node in " + folder, START_TIMEOUT);
      while (!isReady()) {
        deadline.pause(Duration.ofMillis(100));
      }
      String login = "admin:" + read(folder.resolve("admin-password")).strip();
      authorization = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
      return this;
    } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  /** Fails if the run command has ended. */
  public boolean isReady() throws IOException {
    if (!launcher.isAlive()) {
      throw new AssertionError("The run command has ended:\n" + output());
    }
    return output().contains("\nStop:");
  }

  /** What the run command has printed. */
  public String output() throws IOException {
    return read(folder.resolve("run.log"));
  }

  /** The first node's process, once it is ready. */
  public ProcessHandle server() throws IOException {
    long pid =
        Long.parseLong(PROCESS.matcher(output()).results().findFirst().orElseThrow().group(1));
    return ProcessHandle.of(pid).orElseThrow(() -> new AssertionError("The node has ended"));
  }

  /** Kills the nodes, but not their PostgreSQL servers, and ends the run command. */
  public void kill() {
    launcher
        .children()
        .filter(child -> child.info().command().orElse("").endsWith("java"))
        .forEach(ProcessHandle::destroyForcibly);
    close();
  }

  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), UTF_8);
  }

  public static String tool(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name).toString();
  }

  /** The application's URL at a port of loopback. */
  static String url(int port) {
    return "http://127.0.0.1:" + port + "/parley";
  }

  public int port() {
    return port;
  }

  JsonObject get(String path) throws IOException, InterruptedException {
    return json(send(request(path)));
  }

  public JsonObject put(String path, String json) throws IOException, InterruptedException {
    return json(
        send(
            request(path)
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(json))));
  }

  void post(String path) throws IOException, InterruptedException {
    send(request(path).POST(HttpRequest.BodyPublishers.noBody()));
  }

  void append(String stream, String mediaType, byte[] body)
      throws IOException, InterruptedException {
    send(
        request("/streams/" + stream + "/entries")
            .header("Content-Type", mediaType)
            .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
  }

  private HttpRequest.Builder request(String path) {
    return request(0, path);
  }

  /** A request to a path of the API, for a node that is counted from 0. */
  public HttpRequest.Builder request(int node, String path) {
    return HttpRequest.newBuilder(URI.create(url(port + node) + "/api/v1" + path))
        .timeout(TIMEOUT)
        .header("Authorization", authorization);
  }

  /** Repeats a request while the node is busy, behind or still working on it. */
  public String sendUntilDone(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    Deadline deadline = new Deadline("a response to " + request.build(), START_TIMEOUT);
    while (true) {
      HttpResponse<String> response =
          http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      if (!Set.of(202, 429, 503).contains(response.statusCode())) {
        return body(response);
      }
      deadline.pause(Duration.ofMillis(50));
    }
  }

  /** Sends a request once, and fails unless it succeeds. */
  public String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return body(http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
  }

  private static String body(HttpResponse<String> response) throws IOException {
    if (response.statusCode() / 100 != 2) {
      throw new IOException(response + ": " + response.body());
    }
    return response.body();
  }

  public static JsonObject json(String text) {
    try (JsonReader reader = Json.createReader(new StringReader(text))) {
      return reader.readObject();
    }
  }

  /** How many writes it has made. */
  long writes() throws IOException, InterruptedException {
    return get("/replica").getJsonArray("origins").getValuesAs(JsonObject.class).stream()
        .mapToLong(origin -> origin.getJsonNumber("version").longValue())
        .sum();
  }

  /** Needs Linux. */
  long threads() throws IOException {
    try (Stream<Path> tasks = Files.list(Path.of("/proc/" + server().pid() + "/task"))) {
      return tasks.count();
    }
  }

  public Duration processorTime() throws IOException {
    return server().info().totalCpuDuration().orElseThrow();
  }

  /** The bytes that survive a full collection, which stops the node for a moment. */
  public long liveHeap() throws IOException, InterruptedException {
    Process jcmd =
        new ProcessBuilder(tool("jcmd"), Long.toString(server().pid()), "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    String output = new String(jcmd.getInputStream().readAllBytes(), UTF_8).strip();
    if (jcmd.waitFor() != 0 || !output.contains("\nTotal ")) {
      throw new IOException("jcmd has failed: " + output);
    }
    return Long.parseLong(output.substring(output.lastIndexOf(' ') + 1));
  }

  @Override
  public void close() {
    launcher.destroy();
    try {
      launcher.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    launcher.destroyForcibly();
  }
}
