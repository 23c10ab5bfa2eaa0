package io.parley.export;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.parley.app.site.proto.Flag;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.archive.store.FolderStore;
import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.StateHead;
import io.parley.merkle.Hash;
import io.parley.node.admin.Backups;
import io.parley.node.backup.ContinuousBackup;
import io.parley.node.backup.RestorePlan;
import io.parley.node.backup.RestoreWarning;
import io.parley.node.backup.Restorer;
import io.parley.node.config.Settings;
import io.parley.persistence.Database;
import io.parley.persistence.IdempotentAnswer;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.admin.LocalRows;
import io.parley.persistence.head.JpaHeadStore;
import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.SettingRow;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.UserCell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backs up a node on H2 to a real folder, and restores it. */
@ExtendWith(SharedPostgres.class)
class ContinuousBackupTest {
  @TempDir Path home;
  private final Site.World world = new Site.World(1);
  private final Map<String, String> settings = new HashMap<>();
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final List<Database> databases = new ArrayList<>();
  private Path folder;
  private Database database;
  private Site node;
  private ContinuousBackup backup;
  private Backups full;

  @BeforeEach
  void start() throws Exception {
    folder = Files.createDirectory(home.resolve("backups"));
    settings.putAll(
        Map.of(
            "parley.backup.folder",
            folder.toString(),
            "parley.backup.continuous",
            "true",
            "parley.backup.unencrypted",
            "true",
            "parley.backup.keep",
            "2"));
    database = h2();
    node = world.site("a", database.store());
  }

  @AfterEach
  void stop() {
    thread.shutdown();
    databases.forEach(Database::close);
  }

  private Database h2() throws IOException {
    databases.add(0, Database.h2(Files.createTempDirectory(home, "h2")));
    return databases.get(0);
  }

  private Settings settings() {
    return Settings.read(name -> Optional.ofNullable(settings.get(name)), "a");
  }

  static LocalRows rows(Database of) {
    return new LocalRows(new Reads(of.factory()), new LocalTransactions(of.factory()));
  }

  static JpaHeadStore heads(Database of) {
    return new JpaHeadStore(
        rows(of).reads(), rows(of).transactions(), () -> {}, new DatabaseHealth());
  }

  private Instant now() {
    return Instant.EPOCH.plus(world.now(), ChronoUnit.MICROS);
  }

  private void startBackup() throws Exception {
    backup =
        new ContinuousBackup(
            new ContinuousBackup.Parts(
                settings(),
                node,
                () -> node.replica().state(),
                rows(database),
                () -> 0,
                () -> {},
                this::now),
            thread);
    full = new Backups(backup.options(), Optional.of(backup), this::now, Runnable::run);
    tick();
  }

  /** Lets five seconds pass, in which the node signs nothing. */
  private void tick() throws Exception {
    for (int i = 0; i < 5; i++) {
      world.elapsed += 1_000_000;
      backup.tick();
      thread.submit(() -> {}).get();
      full.tick();
    }
  }

  private Instant sell() throws Exception {
    node.append(10, "<customer>");
    tick();
    return backup.upTo().orElseThrow();
  }

  private List<Path> files(String pattern) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(one -> one.toString().matches(".*" + pattern)).sorted().toList();
    }
  }

  private RestorePlan plan(Instant until, String passphrase) throws IOException {
    return RestorePlan.of(folder, "", Optional.ofNullable(until), passphrase, bytes -> {});
  }

  private boolean restore(Database into, ChunkStore chunks) {
    return Restorer.run(
        new Restorer.Parts(
            settings(),
            into.store(),
            heads(into),
            chunks,
            rows(into),
            () -> {},
            (batch, store) -> fail(),
            world::now));
  }

  private Path set(String setting, String name) {
    settings.put(setting, home.resolve(name).toString());
    return home.resolve(name);
  }

  static void assertHas(Object wanted, Object text) {
    assertTrue(text.toString().contains(wanted.toString()), text::toString);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everythingComesBackOnEitherDatabase(boolean postgres) throws Exception {
    Files.writeString(set("parley.backup.passphrase-file", "passphrase"), "open sesame");
    Files.writeString(set("parley.tlog.key-file", "key"), "ab".repeat(32));
    Path secrets = Files.createDirectory(set("parley.sinks.secrets", "secrets"));
    var archive = new FolderStore(Files.createDirectory(set("parley.archive.url", "archive")));
    archive.put("a/old", new byte[] {1}, null);
    database.execute(
        "insert into parley_user (name, roles, password) values ('leaver', 'r', 'p'), ('clerk', 'r', 'p')");
    startBackup();
    node.fill();
    node.fillCollections();
    Files.writeString(secrets.resolve("hook"), "whsec");
    database.execute("delete from parley_user where name = 'leaver'");
    archive.delete("a/old");
    archive.put("a/new", new byte[] {2}, null);
    List.of("a/old", "a/new").forEach(backup::archived);
    var answer =
        new IdempotentAnswer(
            "till 1", Hash.sha256(new byte[1]), node.origin(), 0, 1, 1, world.now());
    node.turn(batch -> batch.attach(answer));
    sell();
    assertFalse(Files.readString(files("/000001").get(0), ISO_8859_1).contains("<customer>"));
    assertHas("--passphrase-file", assertThrows(IOException.class, () -> plan(null, "")));

    Database fresh =
        postgres ? Database.postgres() : Database.h2(Files.createDirectory(home.resolve("new")));
    databases.add(fresh);
    secrets = set("parley.sinks.secrets", "new secrets");
    archive = new FolderStore(Files.createDirectory(set("parley.archive.url", "new archive")));
    settings.remove("parley.tlog.key-file");
    set("parley.restore.folder", "backups");
    // Without a store for states, the restore fails in the increment.
    assertThrows(NullPointerException.class, () -> restore(fresh, null));
    settings.remove("parley.restore.folder");
    assertHas("interrupted", assertThrows(IllegalStateException.class, () -> restore(fresh, null)));
    set("parley.restore.folder", "backups");
    assertTrue(restore(fresh, fresh.chunks()));
    assertFalse(restore(fresh, null));

    Site restored = world.site("a", fresh.store());
    assertEquals(node.digest(), restored.digest());
    assertNotEquals(node.origin(), restored.origin());
    assertEquals(List.of("<first>", "<member>", "<rival>"), restored.collections());
    assertEquals("<password>", fresh.store().all(UserCell.KIND).get(0).passwordHash());
    assertEquals(Optional.of(answer), fresh.store().answers().find("till 1"));
    node.stored
        .keySet()
        .forEach(state -> assertEquals(Optional.of(state), fresh.chunks().state(state.root())));
    assertEquals("whsec", Files.readString(secrets.resolve("hook")));
    assertEquals(List.of("a/new"), archive.list("", "", 9));
    assertEquals(
        List.of("clerk"),
        rows(fresh)
            .reads()
            .read(
                "users",
                em -> em.createNativeQuery("select name from parley_user").getResultList()));
    var heads = heads(fresh);
    assertEquals("ab".repeat(32), HexFormat.of().formatHex(heads.seed("a").orElseThrow()));
    assertTrue(heads.load().log(node.origin()).writing());
    assertHas("was restored to", new RestoreWarning(rows(fresh)).get());
    new RestoreWarning(rows(fresh)).confirm();
    assertEquals(Optional.empty(), new RestoreWarning(rows(fresh)).get());
    rows(fresh).set(Map.of(SettingRow.RESTORED, "7"));
    assertHas("from a copy of its database", new RestoreWarning(rows(fresh)).get());
  }

  private StateHead saveRound(String series, long round) {
    StateHead state = node.state(100);
    String id = series + "-" + round;
    node.turn(
        batch -> {
          Checkpoints.open(
              batch, series, id, new TreeSet<>(List.of("till")), Duration.ofHours(1), false);
          Checkpoints.submit(batch, id, "till", round, state);
        });
    return state;
  }

  @Test
  void seriesOfCheckpointsComeBackWithTheirStatesAndRemovals() throws Exception {
    StateHead inFullBackup = saveRound("mailer", 1);
    saveRound("shop", 1);
    startBackup();
    StateHead inIncrement = saveRound("shop", 2);
    node.turn(batch -> Checkpoints.end(batch, "shop-1"));
    sell();

    Database fresh = h2();
    set("parley.restore.folder", "backups");
    assertTrue(restore(fresh, fresh.chunks()));
    Site restored = world.site("a", fresh.store());
    List<Checkpoint> all = Checkpoint.all(restored.replica().state().checkpoints());
    assertEquals(
        List.of("shop: shop-2", "mailer: mailer-1"),
        all.stream().map(one -> one.series() + ": " + one.id()).toList());
    assertTrue(all.stream().allMatch(Checkpoint::complete));
    for (StateHead state : List.of(inFullBackup, inIncrement)) {
      assertEquals(Optional.of(state), fresh.chunks().state(state.root()));
    }
  }

  @Test
  void aRestoreStopsAtItsTimeOrBeforeADamagedFile() throws Exception {
    settings.put("parley.backup.keep", "1");
    startBackup();
    List<Instant> times = List.of(sell(), sell(), sell());
    List<Path> parts = files("/\\d{6}");
    assertEquals(times.get(1), plan(times.get(2).minusMillis(1), "").time());
    assertHas("as old as", assertThrows(IOException.class, () -> plan(Instant.EPOCH, "")));
    Files.delete(parts.get(2));
    assertHas(parts.get(2) + " is missing", plan(null, "").faults());
    byte[] whole = Files.readAllBytes(parts.get(1));
    for (int at = 0; at < whole.length; at += 97) {
      byte[] flipped = whole.clone();
      flipped[at]++;
      for (byte[] bytes :
          List.of(flipped, Arrays.copyOf(whole, at), Files.readAllBytes(parts.get(0)))) {
        Files.write(parts.get(1), bytes);
        assertHas(parts.get(1) + " is damaged", plan(null, "").faults());
      }
    }
    assertEquals(times.get(0), plan(null, "").time());
    // The node notices the missing file, and begins a new chain.
    assertEquals(sell(), plan(null, "").time());
    assertHas(parts.get(2) + " is missing, so the times from", full.warnings());
    assertHas("has mended", full.warnings());
    assertEquals(1, backup.breaks());
    Files.write(files("full").get(1), whole);
    assertEquals(times.get(0), plan(null, "").time());
  }

  @Test
  void aChainOutlastsIdlenessARestartAndAnAbsentFolder() throws Exception {
    startBackup();
    sell();
    node.turn(batch -> SharedRecords.write(batch, "link/state", Flag.getDefaultInstance()));
    tick();
    assertEquals(1, files("/\\d{6}").size());
    node.restart();
    startBackup();
    Path away = Files.move(folder, home.resolve("away"));
    world.run(61);
    node.append(10, "<customer>");
    tick();
    assertEquals(Optional.empty(), backup.upTo());
    assertHas("create or mount it", full.warnings());
    assertHas("lacks the writes since", full.warnings());
    Files.move(away, folder);
    assertEquals(sell(), plan(null, "").time());
    assertEquals(List.of(), full.warnings());
    assertEquals(1, files("full").size());

    Instant erased = now();
    assertEquals(full.next().map(next -> next.plus(Duration.ofDays(1))), full.keptUntil(erased));
    for (int i = 0; i < 2; i++) {
      tick();
      full.start();
    }
    assertEquals(List.of(), files("increments"));
    assertEquals(Optional.empty(), full.keptUntil(erased));
  }

  @Test
  void aNodeThatStartsEmptyNeitherDeletesNorHidesTheBackupOfItsLostDisk() throws Exception {
    settings.put("parley.backup.keep", "1");
    startBackup();
    sell();
    database = h2();
    node = world.site("a", database.store());
    startBackup();
    tick();
    full.start();
    assertEquals(2, files("full").size());
    assertHas("(10 writes up to", assertThrows(IOException.class, () -> plan(null, "")));
  }

  @Test
  void theStatusGoesBackToTheLastIntactIncrementUntilTheBackupIsMended() throws Exception {
    startBackup();
    List<Instant> times = List.of(sell(), sell(), sell());
    Files.delete(files("/000002").get(0));
    for (int second = 0; second < 5; second++) {
      backup.tick();
      thread.submit(() -> {}).get();
    }
    assertEquals(Optional.of(times.get(0)), backup.upTo());
    assertHas("not complete yet", full.warnings());
    startBackup();
    assertEquals(sell(), plan(null, "").time());
    assertHas("has mended", full.warnings());
    full.start();
    assertEquals(List.of(), full.warnings());
  }

  @Test
  void aBackupOnTheDiskOfItsDataWarns() throws Exception {
    startBackup();
    var options = backup.options().apartFrom(Optional.of(home));
    full = new Backups(options, Optional.of(backup), this::now, Runnable::run);
    tick();
    assertHas("is on the same disk", full.warnings());
    assertFalse(full.isFailing());
  }

  @Test
  void eachChainNeedsOnlyItsOwnPassphrase() throws Exception {
    startBackup();
    Instant before = sell();
    Files.writeString(set("parley.backup.passphrase-file", "passphrase"), "grün");
    startBackup();
    assertEquals(sell(), plan(null, "gru\u0308n").time());
    assertEquals(before, plan(before, "").time());
    assertHas("without a passphrase", full.warnings());
  }
}
