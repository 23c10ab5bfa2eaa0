package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SignedHeads;
import io.parley.postgres.PostgresServer;
import io.parley.released.Folders;
import io.parley.released.Released;
import io.parley.released.SavedBackup;
import io.parley.released.SavedFiles;
import io.parley.tlog.Tile;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * As {@link DataRecorder}, for the {@link SavedBackup}s. It starts a released WAR on the data that
 * {@code DataRecorder} has saved, so the full backup has all of {@link SampleData}. Each stage adds
 * an append with an idempotency key, and changes a secret. Besides:
 *
 * <ol>
 *   <li>The first removes the peer, adds a user, and takes a checkpoint with a state.
 *   <li>The second archives a block, and erases archived entries.
 *   <li>The third deletes that user and a register, and lets archived entries expire.
 * </ol>
 */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
class BackupRecorder {
  private static final String HISTORY = "/streams/history";

  @ArquillianResource private ContainerController containers;

  private final Released release = Released.newest();

  @TempDir Path folder;
  @TempDir Path scratch;
  @TempDir Path secrets;

  @Test
  void plain() throws Exception {
    if (Files.exists(release.file(SavedBackup.PLAIN))) {
      return;
    }
    SavedFiles data = SavedFiles.unpack(release.file("h2.zip"), scratch);
    Server server = server(ServerSetup.of("wildfly"), data);
    server.restoreDatabase(data.dataAfterKill());
    record(server, data.archive());
    Folders.copy(server.data(), saved().node().data());
    Files.deleteIfExists(saved().node().data().resolve("parley.trace.db"));
    Folders.copy(data.archive(), saved().node().archive());
    Folders.pack(folder, release.file(SavedBackup.PLAIN));
  }

  @Test
  void encrypted() throws Exception {
    if (Files.exists(release.file(SavedBackup.ENCRYPTED))) {
      return;
    }
    SavedFiles data = SavedFiles.unpack(release.file("postgresql.zip"), scratch);
    Files.writeString(saved().passphrase(), "grüne Äpfel\n");
    try (PostgresServer postgres = PostgresServer.create()) {
      String database = postgres.createDatabase();
      Dumps.restoreInPlace(postgres, database, data.dump());
      ServerSetup setup =
          ServerSetup.of("wildfly")
              .onPostgres(postgres.url(database), postgres.user(), postgres.password());
      record(server(setup, data), data.archive());
    }
    Folders.pack(folder, release.file(SavedBackup.ENCRYPTED));
  }

  private SavedBackup saved() {
    return new SavedBackup(folder);
  }

  /** Only the backup of a node without other members has its archive. */
  private Server server(ServerSetup setup, SavedFiles data) throws Exception {
    Map<String, String> settings = new HashMap<>(setup.settings());
    settings.put("parley.admin-password-file", Admin.file().toString());
    settings.put("parley.archive.url", data.archive().toString());
    settings.put("parley.hazelcast.members", "127.0.0.1:" + Ports.of("n1", "hazelcast"));
    settings.put("parley.retention.identities", "1s");
    settings.put("parley.sinks.secrets", secrets.toString());
    settings.put("parley.backup.continuous", "true");
    settings.put("parley.backup.folder", Files.createDirectory(saved().backups()).toString());
    if (Files.exists(saved().passphrase())) {
      settings.put("parley.backup.passphrase-file", saved().passphrase().toString());
    }
    Files.writeString(secrets.resolve(SavedBackup.SECRET), SavedBackup.secret(0));
    return new Server(
            "n1", new ServerSetup(setup.product(), setup.installation(), settings), containers)
        .withWar(ReleasedWar.of(release));
  }

  private void record(Server server, Path archive) throws IOException {
    server.start();
    try {
      NodeClient node = server.client();
      SampleViews.awaitFilled(node);
      recordOnceBackedUp(0, node, archive);
      addLocalRowsAndAState(node);
      finish(1, node, archive);
      archiveAndErase(node);
      finish(2, node, archive);
      deleteAndExpire(node);
      finish(SavedBackup.LAST_STAGE, node, archive);
    } finally {
      server.kill();
    }
  }

  private static void addLocalRowsAndAState(NodeClient node) {
    eventually(
        "n2 is removed",
        () -> node.call("DELETE", "/peers/n2?confirm=true", null, null).expect(200));
    String user = "{'password':'%s','roles':['parley-reader']}".formatted(Recording.PASSWORD);
    send(node, "PUT", "/users/trainee", user).expect(201);
    send(node, "POST", "/checkpoints", "{'id':'later','automatic':false,'expectedNodes':['n1']}")
        .expect(201);
    node.call("PUT", "/checkpoints/later/nodes/n1?logicalTime=11", "text/plain", "a later state")
        .expect(201);
  }

  private static void archiveAndErase(NodeClient node) {
    String lines = "{}\n".repeat(2 * Tile.WIDTH);
    long archived = archived(node);
    node.call("POST", HISTORY + "/entries", "application/x-ndjson", lines).expect(201);
    eventually("a block is archived", () -> archived(node), now -> now >= archived + Tile.WIDTH);
    String erasure = "{'key':'customer-1','stream':'history','reason':'asked'}";
    send(node, "POST", "/log/erasures", erasure).expect(200);
    eventually(
        "the archive is erased",
        () -> get(node, "/status").getJsonObject("archive").getInt("pendingErasures"),
        pending -> pending == 0);
  }

  private static long archived(NodeClient node) {
    return get(node, HISTORY).getJsonObject("archived").getInt("entries");
  }

  private static void deleteAndExpire(NodeClient node) {
    node.call("DELETE", "/users/trainee", null, null).expect(204);
    node.call("DELETE", "/registers/motd", null, null).expect(200);
    send(node, "PATCH", HISTORY + "?confirm=true", "{'retention':{'age':'PT1S'}}").expect(200);
    eventually("history is empty", () -> assertEquals(0, get(node, HISTORY).getInt("entries")));
  }

  private void finish(int stage, NodeClient node, Path archive) throws IOException {
    node.append("{\"stage\":" + stage + "}", SavedBackup.key(stage));
    Files.writeString(secrets.resolve(SavedBackup.SECRET), SavedBackup.secret(stage));
    recordOnceBackedUp(stage, node, archive);
  }

  /** The node also writes by itself, so it must show the same before and after an increment. */
  private void recordOnceBackedUp(int stage, NodeClient node, Path archive) {
    eventually(
        "the backup has stage " + stage,
        () -> {
          SignedHeads.awaitOwn(node);
          JsonObject before = responses(node);
          List<String> objects = SavedBackup.objectsIn(archive);
          // An increment reads some things before it takes its time, so the first may lack them.
          Instant upTo = awaitBackup(node, awaitBackup(node, Instant.now()));
          assertEquals(before, responses(node));
          assertEquals(objects, SavedBackup.objectsIn(archive));
          new Recording(upTo, before, JsonValue.EMPTY_JSON_OBJECT).write(saved().recording(stage));
          Files.write(saved().objects(stage), objects);
        });
  }

  /** Returns the time up to which the backup has all writes, once that is later than this one. */
  private static Instant awaitBackup(NodeClient node, Instant time) {
    return eventually(
        "the next increment",
        () -> Instant.parse(get(node, "/backups").getString("upTo")),
        time::isBefore);
  }

  private static JsonObject responses(NodeClient node) {
    Responses responses = new Responses(node);
    List.of("/replica", "/users", "/audit?limit=1000", "/tlog/keys").forEach(responses::record);
    return responses.recording(JsonValue.EMPTY_JSON_OBJECT).responses();
  }
}
