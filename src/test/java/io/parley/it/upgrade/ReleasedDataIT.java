package io.parley.it.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.LogEntry;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SignedHeads;
import io.parley.postgres.PostgresServer;
import io.parley.released.Folders;
import io.parley.released.Released;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Starts today's WAR on the databases that {@link DataRecorder} took from released WARs. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(Tier.DEFAULT)
class ReleasedDataIT {
  @ArquillianResource private ContainerController containers;

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource
  void anH2FolderOpensWithEverythingInIt(Released release) throws IOException {
    Folders.unpack(release.file("h2.zip"), folder);
    Server server = server(ServerSetup.of("wildfly"));
    server.restoreDatabase(folder.resolve("data"));
    assertOpensWhole(server, release);
  }

  @Tag(Tier.FULL)
  @ParameterizedTest
  @EnumSource
  void aPostgresDatabaseOpensWithEverythingInIt(Released release) throws Exception {
    Folders.unpack(release.file("postgresql.zip"), folder);
    try (PostgresServer postgres = PostgresServer.create()) {
      String url = postgres.url(postgres.createDatabase());
      try (Connection connection =
              DriverManager.getConnection(url, postgres.user(), postgres.password());
          Statement statement = connection.createStatement()) {
        statement.execute(Files.readString(folder.resolve("dump.sql")));
      }
      assertOpensWhole(
          server(ServerSetup.of("wildfly").onPostgres(url, postgres.user(), postgres.password())),
          release);
    }
  }

  /** Otherwise the test above would pass without replaying the redo log. */
  @Test
  void someEntriesOfFormat2AreOnlyInTheRedoLog() throws IOException, SQLException {
    Folders.unpack(Released.FORMAT_2.file("h2.zip"), folder);
    JsonObject stats = Recording.read(folder).responses().getJsonObject("/stats");
    int acknowledged = stats.getJsonObject("json").getJsonObject("log").getInt("entries");
    String url = "jdbc:h2:file:" + folder.resolve("data/parley");
    try (Connection connection = DriverManager.getConnection(url, "sa", "sa");
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select count(*) from parley_entry")) {
      assertTrue(rows.next());
      assertTrue(rows.getInt(1) < acknowledged, rows.getInt(1) + " of " + acknowledged);
    }
  }

  /** A server that takes its users from the database, not from a file. */
  private Server server(ServerSetup setup) {
    Cluster.stopShared();
    Map<String, String> settings = new HashMap<>(setup.settings());
    settings.put("parley.admin-password-file", Admin.file().toString());
    return new Server(
            "n1", new ServerSetup(setup.product(), setup.installation(), settings), containers)
        .withItsOwnClock();
  }

  private void assertOpensWhole(Server server, Released release) throws IOException {
    Recording recording = Recording.read(folder);
    // Idempotency keys expire after a day, so the node's clock goes back to the recording.
    Duration back = Duration.between(Instant.now(), recording.time()).plusMinutes(1);
    server.clock().ifPresent(clock -> clock.by(back));
    server.boot();
    try {
      server.deploy();
      NodeClient node = server.client();
      assertEquals(List.of(), recording.differences(node));
      assertEquals(JsonValue.EMPTY_JSON_ARRAY, node.verify().get("mismatches"));
      if (server.clock().isPresent()) {
        JsonObject replayed = node.append(Recording.KEYED, Recording.KEY);
        recording
            .keyed()
            .forEach((field, value) -> assertEquals(value, replayed.get(field), field));
      }
      if (release != Released.FORMAT_1) {
        String login = Admin.basic(Recording.USER, Recording.PASSWORD);
        node.call("GET", server.url() + "/parley/api/v1/stats", null, null, Admin.HEADER, login)
            .expect(200);
      }
      assertEveryLogIsSigned(node);
      assertWritesContinue(node);
    } finally {
      server.kill();
    }
  }

  /**
   * The node signs its own log as the writer, and those of absent or lost nodes as their custodian.
   */
  private static void assertEveryLogIsSigned(NodeClient node) {
    Map<String, JsonObject> logs = SignedHeads.awaitAll(node);
    assertTrue(logs.size() > 1, logs::toString);
    logs.forEach(
        (origin, log) -> {
          assertEquals("n1", log.getString("signer"), origin);
          assertEquals(
              origin.equals(node.origin()) ? "writer" : "custodian", log.getString("role"), origin);
        });
  }

  private static void assertWritesContinue(NodeClient node) {
    List<LogEntry> before = node.entries();
    long visits = node.counter("visits");
    JsonObject appended = node.append("{}");
    node.increment("visits", 1);
    assertEquals(
        before.stream().filter(e -> e.origin().equals(appended.getString("origin"))).count(),
        appended.getInt("sequence"));
    assertEquals(before, node.entries().subList(0, before.size()));
    assertEquals(visits + 1, node.counter("visits"));
    assertEquals(JsonValue.EMPTY_JSON_ARRAY, node.verify().get("mismatches"));
  }
}
