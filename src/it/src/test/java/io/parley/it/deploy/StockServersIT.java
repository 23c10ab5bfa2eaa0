package io.parley.it.deploy;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.Run;
import io.parley.it.Tier;
import io.parley.it.server.Deployments;
import io.parley.it.server.WildFlyDeployments;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.run.Secrets;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies the WAR into servers that nobody has configured, and does what their logs say. */
@Tag(Tier.FULL)
class StockServersIT {
  private static final String EMBEDDED = "runs as a single node on the embedded H2";

  @TempDir private Path folder;
  private Path passwordFile;
  private String authorization;
  private String origin;
  private int entries;

  @Test
  void wildFlyRunsOnAnEmbeddedDatabaseUntilItIsConfigured() throws Exception {
    try (StockServer server = new StockServer("wildfly")) {
      Path deployments = server.base().resolve("deployments");
      Files.copy(Deployments.WAR, deployments.resolve("parley.war"));
      server.start();
      logIn(server);
      appendAndReadAll(server);
      assertTrue(server.log().contains(EMBEDDED));
      importBeyondMaxPostSize(server);
      assertFalse(server.log().contains("\tat "), "a stack trace in the log");

      server.kill();
      server.start();
      appendAndReadAll(server);

      Files.createFile(deployments.resolve("parley.war.dodeploy"));
      logged(server, "(Redeployed|Replaced deployment) \"parley.war\"");
      appendAndReadAll(server);

      WildFlyDeployments settings = new WildFlyDeployments(server.management);
      settings.setProperty("parley.hazelcast.members", "127.0.0.1:" + server.member);
      settings.setProperty(
          "parley.cluster.secret-file", Secrets.file(folder.resolve("secret")).toString());
      awaitFile(deployments.resolve("parley.war.dodeploy"), false);
      Files.createFile(deployments.resolve("parley.war.dodeploy"));
      Matcher command = logged(server, "parley.hazelcast.members is set.* run: (\\S+) (.+)");
      awaitFile(deployments.resolve("parley.war.failed"), true);
      assertTrue(server.run(1, command.group(1), command.group(2)).contains("stop it first"));

      server.stop();
      server.run(0, command.group(1), command.group(2));
      server.start();
      appendAndReadAll(server);
      assertFalse(server.log().contains("embedded H2"), "the configured datasource wins");
      assertStopsCleanly(server);
    }
  }

  @Test
  void payaraNamesTheCommandThatDeploysIt() throws Exception {
    try (StockServer server = new StockServer("payara")) {
      Path autodeploy = Files.createDirectories(server.base().resolve("autodeploy"));
      Files.copy(Deployments.WAR, autodeploy.resolve("parley.war"));
      server.start();
      Matcher command = logged(server, "without Hibernate and the data.* run: (\\S+) (.+)]]");
      awaitFile(autodeploy.resolve("parley.war_deployFailed"), true);
      server.run(0, command.group(1), command.group(2));
      logIn(server);
      appendAndReadAll(server);

      server.kill();
      server.start();
      appendAndReadAll(server);

      server.run(0, command.group(1), command.group(2));
      appendAndReadAll(server);
      assertFalse(server.log().contains("Parley cannot start"));
      assertStopsCleanly(server);
    }
  }

  private void logIn(StockServer server) throws IOException {
    passwordFile = Path.of(logged(server, "its password is in (.+-password)").group(1));
    authorization = Admin.basic(Admin.NAME, Files.readString(passwordFile).strip());
  }

  /** The node must go on under the same origin: a new one would mean that commits were lost. */
  private void appendAndReadAll(StockServer server) {
    JsonObject status =
        eventually(
            "a ready node",
            () -> call(server, "GET", "/status", null).json(),
            json -> json.getBoolean("ready"));
    assertEquals(1, status.getJsonArray("warnings").size(), status::toString);
    assertTrue(status.getJsonArray("warnings").getString(0).contains("no continuous backup"));
    origin = origin == null ? status.getString("origin") : origin;
    call(server, "POST", "/log/entries", Integer.toString(entries++)).expect(201);
    for (int i = 0; i < entries; i++) {
      assertEquals(
          Integer.toString(i),
          call(server, "GET", "/log/entries/" + origin + "/" + i, null).expect(200).body());
    }
  }

  private void importBeyondMaxPostSize(StockServer server) throws IOException {
    for (int i = 0; i < 60; i++) {
      call(server, "PUT", "/registers/large" + i, '"' + "x".repeat(200_000) + '"').expect(200);
    }
    Object[] login = {
      "--url",
      "http://127.0.0.1:" + server.http + "/parley",
      "-u",
      Admin.NAME,
      "--password-file",
      passwordFile
    };
    Path export = folder.resolve("export");
    Run.of("export", export, login).expect(0);
    assertTrue(Files.size(export) > 10 << 20);
    Run.of("import", export, login).expect(0, "Imported");
  }

  private NodeClient.Answer call(StockServer server, String method, String path, String json) {
    String url = "http://127.0.0.1:" + server.http + "/parley/api/v1" + path;
    return new NodeClient(server.http, server.management)
        .call(method, url, NodeClient.JSON, json, Admin.HEADER, authorization);
  }

  private static void assertStopsCleanly(StockServer server) throws Exception {
    Path redo = server.base().resolve("data/parley.redo");
    assertTrue(Files.exists(redo));
    server.stop();
    assertFalse(Files.exists(redo), "a clean stop deletes the redo log");
  }

  private static Matcher logged(StockServer server, String pattern) {
    return eventually(pattern, () -> Pattern.compile(pattern).matcher(server.log()), Matcher::find);
  }

  private static void awaitFile(Path file, boolean exists) {
    eventually(file + " exists: " + exists, () -> assertEquals(exists, Files.exists(file)));
  }
}
