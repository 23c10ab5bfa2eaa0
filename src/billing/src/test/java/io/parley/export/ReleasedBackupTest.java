package io.parley.export;

import static io.parley.export.ContinuousBackupTest.heads;
import static io.parley.export.ContinuousBackupTest.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.head.NodeKeys;
import io.parley.it.Tier;
import io.parley.it.upgrade.Recording;
import io.parley.merkle.Hash;
import io.parley.node.admin.Backups;
import io.parley.node.backup.ContinuousBackup;
import io.parley.node.backup.RestoreWarning;
import io.parley.node.backup.Restorer;
import io.parley.node.config.Settings;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.view.Rewrites;
import io.parley.postgres.SharedPostgres;
import io.parley.released.Released;
import io.parley.released.SavedBackup;
import io.parley.replica.ErasureCell;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.UserCell;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores and continues the continuous backups of releases without a server. */
@NullMarked
@ExtendWith(SharedPostgres.class)
class ReleasedBackupTest {
  private static final String RELEASES = "io.parley.released.Released#withContinuousBackup";

  @TempDir Path home;
  private final Map<String, String> settings = new HashMap<>();
  private final Site.World world = new Site.World(1);
  private SavedBackup saved;

  @ParameterizedTest
  @MethodSource(RELEASES)
  void aPlainBackupRestoresWhole(Released release) throws IOException {
    unpack(release.file(SavedBackup.PLAIN));
    try (Database database = h2()) {
      restore(database);
      assertHas(SavedBackup.LAST_STAGE, database);
    }
  }

  @ParameterizedTest
  @MethodSource(RELEASES)
  void anEncryptedBackupRestoresToAPointInTime(Released release) throws IOException {
    unpack(release.file(SavedBackup.ENCRYPTED));
    assertRestores(2, h2());
  }

  /** The second stage erases archived entries, and the third deletes a user. */
  @ParameterizedTest
  @MethodSource(RELEASES)
  void theLaterErasuresAndRemovalsOfABackupAreAppliedAgain(Released release) throws IOException {
    unpack(release.file(SavedBackup.PLAIN));
    settings.put("parley.restore.until", recording(1).time().toString());
    try (Database database = h2()) {
      restore(database);
      Hash erased = ErasureCell.hashOf("customer-1");
      assertTrue(
          database.store().all(ErasureCell.KIND).stream()
              .anyMatch(one -> one.target().equals(erased) && "history".equals(one.stream())));
      assertFalse(column(database, "select name from parley_user").contains("trainee"));
      assertFalse(
          database.store().only(UserCell.KIND, "trainee").filter(UserCell::live).isPresent());
    }
  }

  /** The plain backup is from H2, and the encrypted one from PostgreSQL. */
  @Tag(Tier.FULL)
  @ParameterizedTest
  @MethodSource(RELEASES)
  void everyStageRestoresIntoEitherDatabase(Released release) throws Exception {
    for (String zip : List.of(SavedBackup.PLAIN, SavedBackup.ENCRYPTED)) {
      unpack(release.file(zip));
      for (int stage = 0; stage <= SavedBackup.LAST_STAGE; stage++) {
        assertRestores(stage, h2());
        assertRestores(stage, Database.postgres());
      }
    }
  }

  /** An upgraded node may add to the released chain, or begin a new one. */
  @Tag(Tier.FULL)
  @ParameterizedTest
  @MethodSource(RELEASES)
  void todaysNodeContinuesTheBackup(Released release) throws Exception {
    unpack(release.file(SavedBackup.PLAIN));
    String digest = appendAndBackUp();
    try (Database database = h2()) {
      restore(database);
      assertEquals(digest, open(database).digest().stateDigest().hex());
    }
    assertRestores(2, h2());
  }

  /** Returns the node's digest afterwards. */
  private String appendAndBackUp() throws Exception {
    settings.put("parley.backup.folder", saved.backups().toString());
    settings.put("parley.backup.continuous", "true");
    settings.put("parley.backup.unencrypted", "true");
    settings.put("parley.archive.url", saved.node().archive().toString());
    Address address = new Address(Address.h2(saved.node().dataAfterKill()).url(), "sa", "sa");
    Supplier<Instant> clock = () -> Instant.EPOCH.plus(world.now(), ChronoUnit.MICROS);
    ExecutorService thread = Executors.newSingleThreadExecutor();
    try (Database database = Database.at(address)) {
      Site node = world.site("n1", database.store());
      var parts =
          new ContinuousBackup.Parts(
              settings(),
              node,
              () -> node.replica().state(),
              rows(database),
              new Rewrites(rows(database).reads()),
              () -> {},
              clock);
      ContinuousBackup backup = new ContinuousBackup(parts, thread);
      Backups full = new Backups(backup.options(), Optional.of(backup), clock, Runnable::run);
      node.append(10, "after the upgrade");
      for (int second = 0; second < 10; second++) {
        world.elapsed += 1_000_000;
        backup.tick();
        thread.submit(() -> {}).get();
        full.tick();
      }
      return node.digest().hex();
    } finally {
      thread.shutdown();
    }
  }

  private void unpack(Path zip) throws IOException {
    saved = SavedBackup.unpack(zip, Files.createTempDirectory(home, "saved"));
    world.elapsed = recording(SavedBackup.LAST_STAGE).micros() - Replicas.NOW;
    settings.clear();
    if (Files.exists(saved.passphrase())) {
      settings.put("parley.backup.passphrase-file", saved.passphrase().toString());
    }
  }

  private Recording recording(int stage) throws IOException {
    return Recording.read(saved.recording(stage));
  }

  private Database h2() throws IOException {
    return Database.h2(Files.createTempDirectory(home, "h2"));
  }

  private Settings settings() {
    return Settings.read(name -> Optional.ofNullable(settings.get(name)), "n1");
  }

  private Path folderOf(String setting) {
    return Path.of(settings.get(setting));
  }

  /** Restores to the time at which a stage had ended, and closes the database. */
  private void assertRestores(int stage, Database empty) throws IOException {
    try (empty) {
      settings.put("parley.restore.until", recording(stage).time().toString());
      settings.put("parley.restore.reapply", "false");
      restore(empty);
      assertHas(stage, empty);
    }
  }

  private void restore(Database into) throws IOException {
    settings.put("parley.restore.folder", saved.backups().toString());
    for (String setting : List.of("parley.archive.url", "parley.sinks.secrets")) {
      settings.put(setting, Files.createTempDirectory(home, "restored").toString());
    }
    var parts =
        new Restorer.Parts(
            settings(),
            into.store(),
            heads(into),
            into.chunks(),
            rows(into),
            () -> {},
            (batch, store) -> fail("it is no copy"),
            world::now);
    assertTrue(Restorer.run(parts));
    String warning = new RestoreWarning(rows(into)).get().orElseThrow();
    assertFalse(warning.matches("(?s).*(missing|damaged|another digest).*"), warning);
  }

  private void assertHas(int stage, Database database) throws IOException {
    Recording recording = recording(stage);
    JsonObject recorded = recording.json("/replica");
    Replica replica = open(database);
    assertEquals(recorded.getString("stateDigest"), replica.digest().stateDigest().hex());
    Origin released = Origin.parse(recorded.getString("origin"));
    assertNotEquals(released, replica.state().current());
    assertTrue(heads(database).load().log(released).writing(), "it may sign its former log");
    assertEquals(
        Files.readAllLines(saved.objects(stage)),
        SavedBackup.objectsIn(folderOf("parley.archive.url")));
    assertEquals(
        SavedBackup.secret(stage),
        Files.readString(folderOf("parley.sinks.secrets").resolve(SavedBackup.SECRET)));
    assertHasTheStates(replica.state(), database);
    assertHasTheLocalRows(stage, recording, database);
  }

  private static void assertHasTheStates(ReplicaState state, Database database) {
    List<StateHead> states = Checkpoints.states(state.checkpoints());
    assertFalse(states.isEmpty());
    for (StateHead head : states) {
      assertEquals(Optional.of(head), database.chunks().state(head.root()));
      assertEquals(List.of(), database.chunks().missing(head.root(), 1));
    }
  }

  /** No peer has these, and the digest does not cover them. */
  private static void assertHasTheLocalRows(int stage, Recording recording, Database database) {
    assertEquals(
        items(recording, "/users").stream()
            .filter(user -> user.getString("scope").equals("node"))
            .map(user -> user.getString("name"))
            .toList(),
        column(database, "select name from parley_user order by name"));
    assertEquals(
        items(recording, "/audit?limit=1000").stream().map(one -> one.getString("path")).toList(),
        column(database, "select path from parley_audit order by id desc"));
    assertEquals(
        IntStream.rangeClosed(1, stage).mapToObj(SavedBackup::key).toList(),
        IntStream.rangeClosed(1, SavedBackup.LAST_STAGE)
            .mapToObj(SavedBackup::key)
            .filter(key -> database.store().answers().find(key).isPresent())
            .toList());
    NodeKeys keys = new NodeKeys("n1", heads(database).seed("n1").orElseThrow());
    assertEquals(
        items(recording, "/tlog/keys").get(0).getString("log"), keys.publicKeys().log().toString());
  }

  private static List<JsonObject> items(Recording recording, String path) {
    return recording.json(path).getJsonArray("items").getValuesAs(JsonObject.class);
  }

  private static List<?> column(Database database, String sql) {
    return rows(database).reads().read(sql, em -> em.createNativeQuery(sql).getResultList());
  }

  private static Replica open(Database database) {
    SplittableRandom random = new SplittableRandom(1);
    return Replica.open("n1", database.store(), random.nextLong(), Replicas.MAX_AHEAD, random);
  }
}
