package io.parley.it.dist;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.openapi.ResponseCheck;
import io.parley.it.server.Ports;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** One machine of {@link YearIT}, with a data folder, and the distribution that it runs. */
final class Office {
  /** The folders of the two distributions. */
  static final String RELEASED = "released";

  static final String TODAY = "parley";

  final String name;
  final int port = Ports.reserved(4);
  private final NodeClient client = new NodeClient(port, port + 1);
  private final Host host;
  private final Path data;
  private String distribution;
  private Host.Job server;

  Office(Host host, Path data, String distribution, String jvmOptions) throws IOException {
    this.host = host;
    this.data = Files.createDirectory(data);
    this.name = data.getFileName().toString();
    this.distribution = distribution;
    Files.writeString(
        data.resolve("parley.properties"),
        "parley.backup.unencrypted=true\nparley.run.jvm=-Xmx768m %s\n%s\n"
            .formatted(jvmOptions, DistributionIT.ports(port).replaceAll(" ?-D", "\n")));
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  String addressOption() {
    return "--address 127.0.0.1:" + (port + 3);
  }

  Path backup() {
    return data.resolveSibling(name + "-backup");
  }

  String backupOption() {
    return "--backup " + name + "-backup";
  }

  Host.Job start(String options) throws IOException {
    ResponseCheck.setReleased(port, distribution.equals(RELEASED));
    server = host.start(shell("exec parley-server " + options));
    return server;
  }

  void stop() throws Exception {
    server.stop();
  }

  /** Follows the manual's procedure for a lone node. */
  void upgrade(String options) throws Exception {
    run("parley backup");
    stop();
    distribution = TODAY;
    start(backupOption() + " " + options).ready();
  }

  /** Kills the node, and deletes its data folder. */
  void loseData() throws InterruptedException {
    server.kill();
    run("rm -rf $1", name);
  }

  /** Starts the node from its backup, and returns what the restore has said. */
  String restore(String options) throws IOException {
    String report = run("parley-server restore $1-backup $2", name, options);
    start("").ready();
    return report;
  }

  /** Returns the status as one line, because the command wraps long warnings. */
  String status() {
    return run("parley status").replaceAll("\\s+", " ");
  }

  String run(String script, Object... arguments) {
    return assertDoesNotThrow(() -> host.run(shell(script), arguments), script + " for " + data);
  }

  private String shell(String script) {
    return "export PATH=\"$PWD/%s/bin:$PATH\" PARLEY_DATA=%s JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1\n%s"
        .formatted(distribution, name, script);
  }

  String admin() throws IOException {
    String login = "admin:" + Files.readString(data.resolve("admin-password")).strip();
    return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
  }

  /** Calls the API, and tries again for as long as the node says that it is not ready. */
  JsonObject api(String login, String method, String path, String json, String... headers) {
    List<String> all = new ArrayList<>(List.of("Authorization", login));
    all.addAll(List.of(headers));
    NodeClient.Answer answer =
        eventually(
            path + " at " + name,
            () -> call(method, "/parley/api/v1" + path, json, all.toArray(String[]::new)),
            response -> response.status() != 503);
    assertEquals(2, answer.status() / 100, path + " at " + name + ": " + answer.body());
    return answer.json();
  }

  List<JsonObject> items(String login, String path) {
    return api(login, "GET", path, null).getJsonArray("items").getValuesAs(JsonObject.class);
  }

  NodeClient.Answer call(String method, String path, String json, String... headers) {
    return client.call(method, url() + path, json == null ? null : NodeClient.JSON, json, headers);
  }
}
