package io.parley.export;

import static io.parley.export.ContinuousBackupTest.assertHas;
import static io.parley.export.ContinuousBackupTest.heads;
import static io.parley.export.ContinuousBackupTest.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.parley.TestFiles;
import io.parley.access.Logged;
import io.parley.app.ServerApplications;
import io.parley.app.site.proto.SiteAccess;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.archive.store.FolderStore;
import io.parley.crdt.Origin;
import io.parley.node.backup.RestorePlan;
import io.parley.node.backup.RestoreWarning;
import io.parley.node.config.RestoreSettings;
import io.parley.node.state.DefinitionService;
import io.parley.persistence.Database;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import io.parley.replica.UserCell;
import io.parley.retention.Erasures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a restore brings back and says, and how the restored node treats the backup folder. */
class RestoreTest {
  private static final List<Database> DATABASES = new ArrayList<>();

  @TempDir Path home;
  private final Site.World world = new Site.World(1);
  private final List<BackedUpNode> nodes = new ArrayList<>();
  private Path folder;
  private BackedUpNode node;

  @BeforeAll
  static void open(@TempDir Path shared) throws IOException {
    for (int i = 0; i < 3; i++) {
      DATABASES.add(Database.h2(Files.createDirectory(shared.resolve("h2-" + i))));
    }
  }

  @AfterAll
  static void close() {
    DATABASES.forEach(Database::close);
  }

  @BeforeEach
  void create() throws IOException {
    folder = Files.createDirectory(home.resolve("backups"));
    node = empty(0);
  }

  @AfterEach
  void stop() {
    nodes.forEach(BackedUpNode::close);
  }

  private BackedUpNode empty(int database) {
    nodes.add(0, new BackedUpNode(world, DATABASES.get(database), folder));
    return nodes.get(0);
  }

  private List<Path> files(String pattern) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(one -> one.toString().matches(".*" + pattern)).sorted().toList();
    }
  }

  private String refusal(String... options) {
    return assertThrows(IllegalStateException.class, () -> empty(2).restore(options)).getMessage();
  }

  private static String series(BackedUpNode of) {
    return "a-" + rows(of.database).setting("backup.id").orElseThrow();
  }

  private static List<?> ownUsers(BackedUpNode of) {
    String sql = "select name from parley_user order by name";
    return rows(of.database).reads().read(sql, em -> em.createNativeQuery(sql).getResultList());
  }

  private void siteAccess(SiteAccess.Builder access) {
    var token = ByteString.copyFromUtf8("token");
    node.site.turn(
        batch -> SharedRecords.write(batch, "access/berlin", access.setTokenHash(token).build()));
  }

  @Test
  void goingBackRevivesNoErasedPersonAndNothingThatWasRevoked() {
    node.database.execute(
        "insert into parley_user (name, roles, password) values ('admin', 'parley-admin', 'p'), ('clerk', 'r', 'p'), ('leaver', 'r', 'p')");
    node.start();
    node.site.turn(batch -> batch.write(stamp -> new UserCell(stamp, "eve", "hash", List.of())));
    siteAccess(SiteAccess.newBuilder());
    node.sell("ann");
    node.sell("bob");
    Instant before = node.sell("cleo");
    node.site.erase("ann");
    node.site.turn(batch -> DefinitionService.record(batch, "token-revocation", "stolen", "{}"));
    node.sell("dora");
    // The rest is only in a later chain.
    var _ = node.full.start();
    node.site.turn(batch -> Erasures.entry(batch, node.site.entries().get(1), "asked", null));
    node.site.turn(batch -> batch.write(stamp -> new UserCell(stamp, "eve", null, List.of())));
    siteAccess(SiteAccess.newBuilder().setRevoked(true));
    node.database.execute("delete from parley_user where name = 'leaver'");
    node.database.execute("update parley_user set password = 'new' where name = 'clerk'");
    node.pass(5);

    BackedUpNode back = empty(1);
    back.applications = new ServerApplications();
    try (Logged log = new Logged()) {
      back.restore("until=" + before);
      assertHas("cannot log in: clerk", log.lines());
    }
    assertEquals(List.of("cleo"), back.keys());
    assertEquals(1, DefinitionService.stored(back.store, "token-revocation").size());
    assertFalse(back.store.only(UserCell.KIND, "eve").orElseThrow().live());
    assertEquals(List.of("admin", "clerk"), ownUsers(back));
    var access = new SharedRecords(back.store, () -> 0).read("access/berlin", SiteAccess.parser());
    assertTrue(access.latest().orElseThrow().getRevoked());
    assertHas("Give 1 user a password", back.restoreWarning());
    assertFalse(back.restoreWarning().contains("clerk"), "only the log may name a user");
    // The erasure has kept its time.
    back.start().sell("ann");
    assertEquals(List.of("ann", "cleo"), back.keys());

    BackedUpNode declined = empty(2).restore("reapply=false", "until=" + before);
    assertEquals(List.of("ann", "bob", "cleo"), declined.keys());
    assertEquals(List.of(), declined.store.all(ErasureCell.KIND));
    assertEquals(List.of("admin", "clerk", "leaver"), ownUsers(declined));
  }

  @Test
  void aNarrowedErasureThatIsAppliedAgainStillReplacesTheWiderOne() {
    Instant before = node.start().sell("ann");
    // The narrowed record is older than the wider one, as it is after a restamping.
    Stamp ahead = new Stamp(new Origin("b", 1), 1, world.now() + 3_600_000_000L);
    ErasureCell wider =
        new ErasureCell(ahead, "asked", null, ErasureCell.hashOf("ann"), null, List.of(), null);
    node.site.turn(batch -> batch.write(stamp -> wider.sparing(List.of("audit"), stamp)));
    node.sell("bob");

    BackedUpNode back = empty(1).restore("until=" + before);
    assertEquals(List.of(), back.keys());
    List<ErasureCell> applied = back.store.all(ErasureCell.KIND);
    assertEquals(1, applied.size());
    assertTrue(applied.get(0).replaces(wider), "or else a peer's record erases in audit");
  }

  @Test
  void aRestoreSaysWhatItSkipsAndStillAppliesTheErasuresThere() throws IOException {
    node.start().sell("ann");
    node.sell("bob");
    node.sell("cleo");
    node.site.erase("ann");
    node.sell("dora");
    Files.delete(files("/000003").get(0));
    BackedUpNode back = empty(1);
    assertHas(
        "000003 is missing, so 2 increments are skipped",
        assertThrows(IllegalStateException.class, back::restore));
    assertEquals(List.of(), back.keys());
    assertEquals(List.of("bob"), back.restore("partial").keys());
    assertHas(
        "is missing, so 2 increments are skipped. The backup went up to", back.restoreWarning());
    assertHas("restore with --partial", refusal());
  }

  @Test
  void aTimeForWhichTheBackupHasLostItsIncrementsIsNamed() throws IOException {
    node.start().sell("ann");
    node.sell("bob");
    node.pass(100);
    Instant wanted = node.now();
    node.pass(5);
    var _ = node.full.start();
    Files.delete(files("/000002").get(0));
    assertHas("has no increment between", refusal("until=" + wanted));
  }

  @Test
  void aPlainRestoreHasOnlyTheStepsThatTheNodeNeeds() {
    node.start().sell("ann");
    String plain = empty(1).restore().restoreWarning();
    assertTrue(
        plain.matches(
            "this node was restored to [^.]+\\. Let your tills [^.]+\\. To end this warning[^.]+"),
        plain);
    node.site.turn(
        batch -> DefinitionService.record(batch, "view", "usage", "{\"grace\":\"P1D\"}"));
    node.pass(5);
    BackedUpNode billing = empty(1);
    billing.applications = new ServerApplications();
    assertHas("close one period of usage", billing.restore().restoreWarning());
  }

  @Test
  void theObjectsThatAnArchiveLacksReturnAndNewerOnesStay() throws IOException {
    Path objects = Files.createDirectory(home.resolve("archive"));
    var archive = new FolderStore(objects);
    node.settings.put("parley.archive.url", objects.toString());
    List<String> keys = List.of("a/expired", "a/kept", "a/lost", "a/newer");
    keys.forEach(key -> archive.put(key, new byte[] {1}, null));
    node.start();
    keys.forEach(archive::delete);
    keys.subList(1, 4).forEach(key -> archive.put(key, new byte[] {2}, null));
    keys.forEach(node.backup::archived);
    node.sell("ann");
    archive.delete("a/lost");
    archive.delete("a/newer");
    archive.put("a/newer", new byte[] {3}, null);

    BackedUpNode back = empty(1);
    back.settings.put("parley.archive.url", objects.toString());
    back.restore();
    assertEquals(
        List.of("a/kept 2", "a/lost 2", "a/newer 3"),
        archive.list("", "", 9).stream()
            .map(key -> key + " " + archive.get(key).orElseThrow().bytes()[0])
            .toList());
  }

  @Test
  void aCopyHasNeitherTheOriginalsKeyNorItsPassphrase() throws IOException {
    Path data = Files.createDirectory(home.resolve("data"));
    Path key = Files.writeString(data.resolve("n1.key"), "ab".repeat(32));
    Files.writeString(data.resolve("backup-passphrase"), "open sesame");
    Files.writeString(data.resolve("admin-password"), "secret");
    node.settings.put("parley.backup.home", data.toString());
    node.settings.put("parley.tlog.key-file", key.toString());
    node.start().sell("ann");

    Path test = Files.createDirectory(home.resolve("test"));
    var _ =
        RestorePlan.of(folder, "", Optional.empty(), "", bytes -> {})
            .files()
            .forCopy()
            .restoreHome(test);
    assertEquals(List.of("admin-password"), List.of(test.toFile().list()));
    BackedUpNode copy = empty(1).restore("copy");
    assertEquals(Optional.empty(), heads(copy.database).seed("a"));
    assertEquals(node.site.heads().keys(), heads(copy.database).load().keys());
    assertTrue(new RestoreWarning(rows(copy.database)).isCopy());
    assertHas("has the original's passwords and secrets", copy.restoreWarning());

    BackedUpNode sharing = empty(1);
    sharing.settings.put("parley.tlog.key-file", key.toString());
    assertHas(
        "has the original's signing key",
        assertThrows(IllegalStateException.class, () -> sharing.restore("copy")));
  }

  @Test
  void aKeyInTheDatabaseStaysOutOfACopyToo() {
    heads(node.database).saveSeed("a", new byte[32]);
    node.start().sell("ann");
    assertTrue(heads(empty(1).restore().database).seed("a").isPresent());
    assertFalse(heads(empty(1).restore("copy").database).seed("a").isPresent());
  }

  @Test
  void aTrialBesideItsOriginalCannotBeTakenForIt() {
    node.start().sell("real");
    BackedUpNode trial = empty(1).restore().start();
    trial.sell("test");
    // The original is idle, and still shows that it is alive.
    node.pass(5);
    trial.pass(60);
    assertNotEquals(series(node), series(trial));
    assertHas("restored from " + series(node) + ")", refusal());
    assertEquals(List.of("real"), empty(2).restore("node=" + series(node)).keys());
    assertHas(
        series(trial) + " is of a node that was restored from this one's", node.full.warnings());
    assertHas("went on writing", trial.full.warnings());
  }

  @Test
  void aRestoredNodeSucceedsItsLostOriginal() throws IOException {
    Instant first = node.start().sell("ann");
    node.sell("bob");
    BackedUpNode next = empty(1);
    next.settings.put("parley.backup.keep", "2");
    next.restore().start().sell("cleo");
    next.site.erase("ann");
    next.pass(5);
    assertEquals(List.of(), next.full.warnings());
    assertEquals(List.of("bob", "cleo"), empty(2).restore().keys());
    assertEquals(List.of(), empty(2).restore("until=" + first).keys());
    assertHas("choose " + series(next), refusal("node=" + series(node)));

    // The original's chain goes like an older one of its own, but not before the confirmation.
    var unused = next.full.start();
    assertEquals(1, files(series(node) + ".*full").size());
    assertTrue(next.full.keptUntil(first).isPresent());
    new RestoreWarning(rows(next.database)).confirm();
    next.pass(1);
    unused = next.full.start();
    assertEquals(List.of(), files(series(node) + ".*"));
    assertEquals(Optional.empty(), next.full.keptUntil(first));
    assertEquals(List.of("bob", "cleo"), empty(2).restore().keys());
  }

  @Test
  void aFormerDisksBackupsAreNamedButNotThoseOfAnotherShop() {
    node.start().sell("ann");
    BackedUpNode fresh = empty(1).start();
    assertHas("has the backups of a former disk", fresh.full.unmanaged());
    assertHas("rm -r '" + folder.resolve(series(node)) + "'*", fresh.full.warnings());
    node.pass(5);
    fresh.pass(60);
    node.pass(5);
    assertEquals(List.of(), fresh.full.warnings());
    assertEquals(List.of(), node.full.warnings());
  }

  @Test
  void theListedTimesCanBeGivenBack() throws IOException {
    node.start().sell("ann");
    node.sell("bob");
    node.sell("cleo");
    assertTrue(RestorePlan.list(folder, "", bytes -> {}).intact());
    Files.write(files("/000002").get(0), new byte[99]);
    RestorePlan.Listing listing = RestorePlan.list(folder, "", bytes -> {});
    assertFalse(listing.intact());
    List<String> lines = listing.lines();
    assertHas(series(node), lines.get(0));
    assertHas("000002 is damaged", lines.get(1));
    String[] range = lines.get(1).strip().split(" to |: ", 3);
    assertEquals(List.of(), empty(1).restore("partial", "until=" + range[0]).keys());
    assertEquals(List.of("ann"), empty(1).restore("partial", "until=" + range[1]).keys());
  }

  @Test
  void aDeletedFolderHasNoTimeAndItsLossShowsUntilItIsAccepted() throws IOException {
    node.start().sell("ann");
    TestFiles.delete(folder);
    node.pass(5);
    assertEquals(Optional.empty(), node.backup.upTo());
    assertEquals(Optional.empty(), node.start().backup.upTo());

    Files.createDirectory(folder);
    node.pass(10);
    node.sell("bob");
    assertEquals(List.of("ann", "bob"), empty(1).restore().keys());
    var _ = node.full.start();
    assertHas("are gone from " + folder, node.start().full.warnings());
    assertTrue(node.full.isFailing());
    node.full.acceptLoss();
    assertEquals(List.of(), node.start().full.warnings());
  }

  @Test
  void aFullDiskKeepsItsTimeUntilItIsEmptied() throws IOException {
    Instant sold = node.start().sell("ann");
    node.freeBytes = 0;
    assertEquals(sold, node.sell("bob"));
    TestFiles.delete(folder);
    Files.createDirectory(folder);
    node.pass(5);
    assertEquals(Optional.empty(), node.backup.upTo());
    assertHas("are gone from", node.full.loss());
  }

  @Test
  void theLostIncrementsOfAnOlderBackupShowUntilTheyReturn() throws IOException {
    node.start().sell("ann");
    var _ = node.full.start();
    Path increments = files("increments").get(0);
    Path away = Files.move(increments, home.resolve("away"));
    node.pass(5);
    assertHas("are gone from", node.full.loss());
    Files.move(away, increments);
    node.pass(5);
    assertEquals(List.of(), node.full.warnings());
  }

  @Test
  void aRestoreNamesASettingThatTheBackupHasAndTheNodeLacks() {
    node.settings.put("parley.sinks.urls", "https://crm.example.org/");
    node.start().sell("ann");
    assertHas(
        "parley.sinks.urls is not set",
        assertThrows(IllegalStateException.class, () -> empty(1).restore()).getMessage());
    assertEquals(List.of("ann"), empty(1).restore("copy").keys());
    BackedUpNode same = empty(1);
    same.settings.put("parley.sinks.urls", "https://crm.example.org/");
    assertEquals(List.of("ann"), same.restore().keys());
  }

  @Test
  void aDateMeansTheEndOfThatDay() {
    Instant midnight = LocalDate.of(2027, 1, 4).atStartOfDay(ZoneId.systemDefault()).toInstant();
    assertEquals(Optional.of(midnight.minusMillis(1)), RestoreSettings.UNTIL.value("2027-01-03"));
  }

  @Test
  void aRefusalNamesItsCause() throws IOException {
    node.start().sell("ann");
    assertHas("is not encrypted", refusalOf(folder, "guess"));
    assertHas("name the folder " + folder, refusalOf(home, ""));
    assertHas("name the folder " + folder, refusalOf(files("increments").get(0), ""));
    assertHas("is its disk mounted", refusalOf(home.resolve("usb"), ""));
    Path passphrase = Files.writeString(home.resolve("passphrase"), "open sesame");
    node.settings.put("parley.backup.passphrase-file", passphrase.toString());
    node.start();
    assertHas("is encrypted; give its passphrase", refusalOf(folder, ""));
    assertHas("another passphrase", refusalOf(folder, "guess"));
    assertHas("it needs its passphrase", RestorePlan.list(folder, "", bytes -> {}).lines().get(1));
    assertHas("another passphrase", RestorePlan.list(folder, "guess", bytes -> {}).lines().get(1));
    assertFalse(RestorePlan.list(folder, "guess", bytes -> {}).intact());
  }

  private static String refusalOf(Path backups, String passphrase) {
    return assertThrows(
            IOException.class,
            () -> RestorePlan.of(backups, "", Optional.empty(), passphrase, bytes -> {}))
        .getMessage();
  }
}
