package io.parley.it.upgrade;

import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.it.Tier;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.LogEntry;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SignedHeads;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.postgres.PostgresServer;
import io.parley.released.OneRelease;
import io.parley.released.Released;
import io.parley.released.SavedFiles;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
import org.junit.jupiter.params.provider.MethodSource;

/** Starts today's WAR on the databases that {@link DataRecorder} took from released WARs. */
@ExtendWith({ArquillianExtension.class, OneRelease.class})
@RunAsClient
@Tag(Tier.DEFAULT)
class ReleasedDataIT {
  /**
   * What belongs to one node, and so differs at the node that imports its export. The statistics
   * count only the streams of which a node has had a body, and a period waits only for its peers.
   */
  private static final Pattern NOT_EXPORTED =
      Pattern.compile(
          String.join(
              "|",
              "^/(audit|events|users|gossip|peers|tlog/keys|checkpoints/policy)",
              "^/replica \\S*json\\.origin:",
              "^/views/\\w+/periods \\S+\\.missing:",
              "^/stats \\S*log\\.streams:"));

  @ArquillianResource private ContainerController containers;

  @TempDir Path folder;

  static List<Released> older() {
    return Stream.of(Released.values()).filter(release -> release != Released.newest()).toList();
  }

  @Test
  void theNewestH2FolderOpensWithEverythingInIt() throws Exception {
    anH2FolderOpensWithEverythingInIt(Released.newest());
  }

  @Tag(Tier.FULL)
  @ParameterizedTest
  @MethodSource("older")
  void anH2FolderOpensWithEverythingInIt(Released release) throws Exception {
    SavedFiles saved = SavedFiles.unpack(release.file("h2.zip"), folder);
    Server server = server(ServerSetup.of("wildfly"), saved);
    server.restoreDatabase(saved.dataAfterKill());
    assertOpensWhole(server, release, saved);
  }

  @Tag(Tier.FULL)
  @ParameterizedTest
  @EnumSource
  void aPostgresDatabaseOpensWithEverythingInIt(Released release) throws Exception {
    SavedFiles saved = SavedFiles.unpack(release.file("postgresql.zip"), folder);
    try (PostgresServer postgres = PostgresServer.create()) {
      // Format 1 has another digest.
      if (release != Released.FORMAT_1) {
        assertACopyHasTheRecordedDigest(postgres, saved);
      }
      String database = postgres.createDatabase();
      String url = postgres.url(database);
      Dumps.restoreInPlace(postgres, database, saved.dump());
      ServerSetup setup =
          ServerSetup.of("wildfly").onPostgres(url, postgres.user(), postgres.password());
      assertOpensWhole(server(setup, saved), release, saved);
    }
  }

  @Tag(Tier.FULL)
  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withCommandLine")
  void anEmptyNodeImportsAnExportWithEverythingInIt(Released release) throws Exception {
    SavedFiles saved = SavedFiles.unpack(release.file("h2.zip"), folder);
    Recording recording = Recording.read(saved.earlierRecording());
    Server server = server(ServerSetup.of("wildfly"), saved);
    server.wipe();
    setClock(server, release, recording);
    server.boot();
    try {
      server.deploy();
      ContinuedPrograms programs = new ContinuedPrograms(server, saved);
      programs.parley("import", saved.export()).expect(0);
      if (Released.withViews().contains(release)) {
        SampleViews.awaitFilled(server.client());
      }
      List<String> differences = new ArrayList<>(differences(release, recording, server.client()));
      differences.removeIf(NOT_EXPORTED.asPredicate());
      if (!Released.withTraces().contains(release)) {
        differences.removeIf(SampleTraces::needsTraces);
      }
      assertEquals(List.of(), differences);
      programs.assertAppendAndTailContinue();
      assertEquals(JsonValue.EMPTY_JSON_ARRAY, server.client().verify().get("mismatches"));
    } finally {
      server.kill();
    }
  }

  /** Opens the database without a node, which would add cells of its own. */
  private static void assertACopyHasTheRecordedDigest(PostgresServer postgres, SavedFiles saved)
      throws IOException, SQLException {
    String copy = postgres.createDatabase();
    Dumps.restoreInPlace(postgres, copy, saved.dump());
    try (Database database =
        Database.at(new Address(postgres.url(copy), postgres.user(), postgres.password()))) {
      Replica replica =
          Replica.open("n1", database.store(), 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
      assertEquals(
          Recording.read(saved.recording()).json("/replica").getString("stateDigest"),
          replica.digest().stateDigest().hex());
    }
  }

  /**
   * A node adds the cells that an earlier format lacks, such as traces and the sources' numbers. So
   * {@code ReleasedStoreTest} and {@code ReleasedExportTest} check those formats' digests.
   */
  private static List<String> differences(Released release, Recording recording, NodeClient node) {
    return release == Released.newest()
        ? Replay.differences(recording, node)
        : Replay.differencesBesideOwnCells(recording, node);
  }

  /** A server without peers that takes its users from the database, not from a file. */
  private Server server(ServerSetup setup, SavedFiles saved) throws IOException {
    Cluster.stopShared();
    Map<String, String> settings = new HashMap<>(setup.settings());
    settings.put("parley.admin-password-file", Admin.file().toString());
    settings.put("parley.archive.url", Files.createDirectories(saved.archive()).toString());
    settings.put("parley.hazelcast.members", "127.0.0.1:" + Ports.of("n1", "hazelcast"));
    return new Server(
        "n1", new ServerSetup(setup.product(), setup.installation(), settings), containers);
  }

  private static void assertSnapshotsAreRead(NodeClient node) {
    String id =
        node
            .call("GET", "/checkpoints?status=complete", null, null)
            .json()
            .getJsonArray("items")
            .getValuesAs(JsonObject.class)
            .stream()
            .filter(checkpoint -> checkpoint.getBoolean("automatic"))
            .findFirst()
            .orElseThrow()
            .getString("id");
    String path = "/checkpoints/" + id;
    String values = node.call("GET", path + "/values", null, null).expect(200).body();
    String changed = node.call("GET", path + "/diff", null, null).expect(200).body();
    for (String type : List.of("counter", "register")) {
      // What has not changed since was read just as the database has it.
      assertTrue(
          values
              .lines()
              .filter(line -> line.startsWith("{\"type\":\"" + type))
              .anyMatch(line -> !changed.contains(line.substring(0, line.indexOf("\"values\"")))),
          changed);
    }
  }

  private static void setClock(Server server, Released release, Recording recording) {
    Replay.setClock(recording, server);
    assumeTrue(
        server.clock().isPresent() || !Released.withCorrections().contains(release),
        "the recorded links expire, so this needs Linux and a C compiler to set the node's clock back");
  }

  private void assertOpensWhole(Server server, Released release, SavedFiles saved)
      throws Exception {
    Recording recording = Recording.read(saved.recording());
    setClock(server, release, recording);
    server.boot();
    try {
      server.deploy();
      NodeClient node = server.client();
      boolean hasViews = Released.withViews().contains(release);
      if (hasViews) {
        SampleViews.awaitFilled(node);
      }
      assertEquals(List.of(), differences(release, recording, node));
      assertEquals(JsonValue.EMPTY_JSON_ARRAY, node.verify().get("mismatches"));
      if (server.clock().isPresent()) {
        assertRetriesChangeNothing(node, release, recording);
      }
      if (release != Released.FORMAT_1) {
        getAs(Recording.USER, server, "/stats").expect(200);
      }
      if (release.isAtLeast(Released.FORMAT_3)) {
        getAs(Recording.RESTRICTED_USER, server, "/streams/orders.berlin").expect(200);
        getAs(Recording.RESTRICTED_USER, server, "/streams/people").expect(403);
      }
      if (!release.isAtLeast(Released.FORMAT_3)) {
        assertEveryLogIsSigned(node);
      }
      assertSnapshotsAreRead(node);
      assertWritesContinue(node);
      if (release.isAtLeast(Released.FORMAT_3)) {
        assertTheGroupContinues(node);
      }
      if (Released.withCommandLine().contains(release)) {
        ContinuedPrograms programs = new ContinuedPrograms(server, saved);
        assertAll(
            programs::assertAppendAndTailContinue,
            programs::assertTheProcessorContinues,
            programs::assertTheOutboxIsSent,
            programs::assertTheAuditContinues);
      }
      if (hasViews) {
        SampleViews.assertBillingContinues(node);
        new ContinuedPrograms(server, saved).assertEveryStatementIsProved();
      }
      if (Released.withCorrections().contains(release)) {
        assertCorrectedBillingContinues(server, saved);
      }
      if (Released.withTraces().contains(release)) {
        assertAll(
            new SampleCustomers(node, server.url(), saved)::assertNarrowLinksHideTheRest,
            new SampleLosses(node)::assertBillingContinues,
            new SampleCosts(node)::assertLoadsAreReplacedAgain);
      }
      if (release.isAtLeast(Released.FORMAT_7)) {
        new SampleRecovery(node, server.url(), saved).assertTheSavepointLoads();
      }
    } finally {
      server.kill();
    }
  }

  private static void assertCorrectedBillingContinues(Server server, SavedFiles saved)
      throws IOException {
    NodeClient node = server.client();
    SampleCustomers customers = new SampleCustomers(node, server.url(), saved);

    assertAll(
        customers::assertTokensKeepTheirRights,
        customers::assertLinksKeepTheirScope,
        customers::assertThresholdsContinue,
        new SampleInvoices(node)::assertBillingContinues,
        new SampleTraces(node)::assertBillingContinues);
    ContinuedPrograms programs = new ContinuedPrograms(server, saved);
    programs
        .recompute("bill", "2020-01")
        .expect(
            0,
            "recomputed 3 of its 3 entries",
            "recomputed 1 of its 1 entry and 2 of its 2 credits",
            "recomputed 2 of its 2 entries and 2 of its 2 credits");
    programs.recompute("bill", "2020-02").expect(0, "recomputed 2 of its 2 entries");
  }

  private static void assertRetriesChangeNothing(
      NodeClient node, Released release, Recording recording) {
    // With an earlier format, the node may still be adding cells, which changes its digest.
    Supplier<Object> state =
        release == Released.newest() ? node::digest : () -> logsAndCounters(node);
    Object before = state.get();
    JsonObject replayed = node.append(Recording.KEYED, Recording.KEY);
    recording.keyed().forEach((field, value) -> assertEquals(value, replayed.get(field), field));
    if (release.isAtLeast(Released.FORMAT_3)) {
      SampleData.writeWithKeys(node);
      SampleStreams.assertRetriesAreDuplicates(node);
    }
    if (Released.withViews().contains(release)) {
      // From this format on, an id outlives its entry's cut and expiry.
      SampleStreams.appendOnBothSides(node).expect(200);
      SampleViews.appendExpiring(node).expect(200);
    }
    assertEquals(before, state.get());
  }

  /** Each of the retries would append an entry or increment a counter. */
  private static List<Object> logsAndCounters(NodeClient node) {
    return List.of(
        node.replica().getJsonArray("origins").getValuesAs(JsonObject.class).stream()
            .map(origin -> origin.getString("logRoot"))
            .toList(),
        Calls.get(node, "/counters"));
  }

  private static NodeClient.Answer getAs(String user, Server server, String path) {
    String login = Admin.basic(user, Recording.PASSWORD);
    return server
        .client()
        .call("GET", server.url() + "/parley/api/v1" + path, null, null, Admin.HEADER, login);
  }

  private static void assertTheGroupContinues(NodeClient node) {
    node.call("PUT", SampleStreams.MEMBER, null, null).expect(200);
    JsonObject page = send(node, "POST", SampleStreams.MEMBER + "/poll", "{}").expect(200).json();
    assertEquals(
        List.of("till-1", "unread"),
        page.getJsonArray("items").getValuesAs(JsonObject.class).stream()
            .map(SampleStreams::order)
            .sorted()
            .toList());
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
    // The node's peer is away, so it writes as a new incarnation.
    assertTrue(before.stream().noneMatch(e -> e.origin().equals(appended.getString("origin"))));
    assertEquals(0, appended.getInt("sequence"));
    assertEquals(before, node.entries().subList(0, before.size()));
    assertEquals(visits + 1, node.counter("visits"));
    assertEquals(JsonValue.EMPTY_JSON_ARRAY, node.verify().get("mismatches"));
  }
}
