package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.server.NodeContainer;
import io.parley.it.server.Nodes;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerProcess;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually.Check;
import io.parley.it.support.NodeClient;
import io.parley.postgres.PostgresServer;
import io.parley.released.Folders;
import io.parley.released.Released;
import io.parley.released.SavedFiles;
import io.parley.run.Database;
import io.parley.run.NodeSpec;
import io.parley.run.ServerProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes the files that {@link ReleasedDataIT} opens, where they are missing: runs two nodes of the
 * newest released WAR, writes {@link SampleData}, runs {@link SamplePrograms} and saves n1's
 * database. It is a tool and in no tier: {@code mvn verify -Dit.test=DataRecorder}. It needs Git
 * and {@code pg_dump}.
 */
class DataRecorder {
  private final Released release = Released.newest();
  private final Map<String, ServerProcess> processes = new HashMap<>();

  @TempDir Path folder;

  /** For the nodes' files that are not saved as they are. */
  @TempDir Path scratch;

  @Test
  void h2() throws Exception {
    if (Files.exists(release.file("h2.zip"))) {
      return;
    }
    Path data = scratch.resolve("data");
    String url = "jdbc:h2:file:%s/parley;WRITE_DELAY=%d;DB_CLOSE_ON_EXIT=FALSE";
    ServerSetup setup = ServerSetup.of("wildfly");
    Map<String, String> settings = Map.of("parley.db.url", url.formatted(data, Integer.MAX_VALUE));
    record(
        new ServerSetup(setup.product(), setup.installation(), settings),
        () -> copyAsAfterAKill(data));
    pack(release.file("h2.zip"));
  }

  /** A node that ran on would move its last writes from the redo log into H2's file. */
  private void copyAsAfterAKill(Path data) throws IOException {
    processes.get("n1").freeze();
    Folders.copy(data, saved().data());
    processes.get("n1").thaw();
    Files.deleteIfExists(saved().data().resolve("parley.trace.db"));
  }

  @Test
  void postgresql() throws Exception {
    if (Files.exists(release.file("postgresql.zip"))) {
      return;
    }

    try (PostgresServer postgres = PostgresServer.create()) {
      String database = postgres.createDatabase();
      record(
          ServerSetup.of("wildfly")
              .onPostgres(postgres.url(database), postgres.user(), postgres.password()),
          () -> {});
      Dumps.save(postgres, database, saved().dump());
    }
    pack(release.file("postgresql.zip"));
  }

  private SavedFiles saved() {
    return new SavedFiles(folder);
  }

  private void pack(Path zip) throws IOException {
    Files.createDirectories(zip.getParent());
    Folders.pack(folder, zip);
  }

  private void record(ServerSetup first, Check afterLastWrite) throws Exception {
    NodeClient n1 = start("n1", first);
    NodeClient n2 = start("n2", ServerSetup.of("wildfly"));
    awaitReady(n1);
    awaitReady(n2);

    String url = "http://127.0.0.1:" + Ports.of("n1", "http");
    SampleData data = new SampleData(n1, url, n2, saved());
    SamplePrograms programs = new SamplePrograms(release, n1, url, saved());
    data.writeAtBothNodes();
    programs.runWithPeer();
    data.awaitEqual();
    processes.get("n2").kill();
    eventually("n2 is stale", () -> assertEquals("stale", n1.peer("n2").getString("state")));
    // A node that starts without its peers marks this in its log.
    processes.get("n1").kill();
    awaitReady(start("n1", first));
    data.writeAlone();
    programs.exportAndAudit();
    data.record().write(saved().earlierRecording());
    data.writeLast();
    afterLastWrite.run();
    data.record().write(saved().recording());
    processes.get("n1").kill();
  }

  /** Unlike {@link Server}, passes only the settings that the release knows. */
  private NodeClient start(String name, ServerSetup setup) throws Exception {
    Map<String, String> settings = new HashMap<>(setup.settings());
    settings.put(
        "parley.hazelcast.members",
        Stream.of("n1", "n2")
            .map(member -> "127.0.0.1:" + Ports.of(member, "hazelcast"))
            .collect(Collectors.joining(",")));
    settings.put("parley.admin-password-file", Admin.file().toString());
    settings.put("parley.cluster.secret-file", Server.secret().toString());
    settings.put("parley.archive.url", Files.createDirectories(saved().archive()).toString());
    settings.put("parley.retention.identities", "1s");
    settings.put("parley.retention.tombstones", "1s");
    if (setup.installation().database() == Database.H2) {
      settings.put("parley.backup.folder", scratch.toString());
    }
    NodeSpec node =
        new NodeSpec(name, Nodes.folder().resolve(name), Server.ports(name), settings, true);
    ServerProduct product = setup.server();
    Server.delete(node.directory());
    product.configure(setup.scripts());
    product.prepare(node);
    Files.copy(ReleasedWar.of(release), product.deployments(node).resolve("parley.war"));
    Files.createDirectories(node.console().getParent());
    List<String> command = new ArrayList<>(product.command(node));
    command.addAll(1, NodeContainer.SHORT_LIVED);
    command.add(1, "-XX:TieredStopAtLevel=1");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(node.console().toFile())
            .start();
    processes.put(name, new ServerProcess(process.toHandle()));
    return new NodeClient(node.http().number(), product.health(node).number());
  }

  private static void awaitReady(NodeClient node) {
    eventually(
        "the node is ready",
        () -> {
          node.replica();
          node.health().expect(200);
        });
  }

  @AfterEach
  void killWhatStillRuns() {
    processes.values().forEach(ServerProcess::kill);
  }
}
