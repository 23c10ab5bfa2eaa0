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
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A cluster of one node on WildFly and H2, started by the run command. Thread-safe. */
final class ServerNode implements AutoCloseable {
  private static final String WILDFLY = "parley.bench.wildfly";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Process launcher;
  private final ProcessHandle server;
  private final int port;
  private final String authorization;

  private ServerNode(Process launcher, int port, String password) {
    this.launcher = launcher;
    this.server = launcher.children().findFirst().orElseThrow();
    this.port = port;
    this.authorization =
        "Basic " + Base64.getEncoder().encodeToString(("admin:" + password).getBytes(UTF_8));
  }

  /** Returns once it is ready. The working directory must be the project's. */
  static ServerNode start(Path folder, Map<String, String> settings)
      throws IOException, InterruptedException {
    String home = System.getProperty(WILDFLY, "");
    if (home.isEmpty() || !Files.isDirectory(Path.of(home))) {
      throw new IllegalArgumentException(WILDFLY + ": got \"" + home + "\", want a WildFly's home");
    }
    List<Integer> ports = Ports.free(3);
    List<String> command =
        new ArrayList<>(
            List.of(
                tool("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dparley.run.nodes=1",
                "-Dparley.run.http.port=" + ports.get(0),
                "-Dparley.run.management.port=" + ports.get(1),
                "-Dparley.run.hazelcast.port=" + ports.get(2)));
    settings.forEach((name, value) -> command.add("-D" + name + "=" + value));
    command.addAll(
        List.of(
            "-cp",
            System.getProperty("java.class.path"),
            ParentWatchdog.class.getName(),
            Long.toString(ProcessHandle.current().pid()),
            Cluster.class.getName()));
    for (Path path :
        List.of(
            Path.of(home),
            Path.of("server-config/wildfly"),
            Path.of("target/parley.war"),
            folder)) {
      command.add(path.toAbsolutePath().toString());
    }
    Path log = Files.createDirectories(folder).resolve("run.log");
    Process launcher =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      Deadline deadline = new Deadline("the node in " + folder, TIMEOUT);
      while (!read(log).contains("\nStop:")) {
        if (!launcher.isAlive()) {
          throw new AssertionError("The run command has ended:\n" + read(log));
        }
        deadline.pause(Duration.ofMillis(250));
      }
      return new ServerNode(launcher, ports.get(0), read(folder.resolve("admin-password")).strip());
    } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
      launcher.destroy();
      throw e;
    }
  }

  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), UTF_8);
  }

  private static String tool(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name).toString();
  }

  /** The application's URL at a port of loopback. */
  static String url(int port) {
    return "http://127.0.0.1:" + port + "/parley";
  }

  int port() {
    return port;
  }

  JsonObject get(String path) throws IOException, InterruptedException {
    return json(send(request(path)));
  }

  JsonObject put(String path, String json) throws IOException, InterruptedException {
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
    return HttpRequest.newBuilder(URI.create(url(port) + "/api/v1" + path))
        .timeout(TIMEOUT)
        .header("Authorization", authorization);
  }

  private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() / 100 != 2) {
      throw new IOException(response + ": " + response.body());
    }
    return response.body();
  }

  private static JsonObject json(String text) {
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
    try (Stream<Path> tasks = Files.list(Path.of("/proc/" + server.pid() + "/task"))) {
      return tasks.count();
    }
  }

  Duration processorTime() {
    return server.info().totalCpuDuration().orElseThrow();
  }

  /** The bytes that survive a full collection, which stops the node for a moment. */
  long liveHeap() throws IOException, InterruptedException {
    Process jcmd =
        new ProcessBuilder(tool("jcmd"), Long.toString(server.pid()), "GC.class_histogram")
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
