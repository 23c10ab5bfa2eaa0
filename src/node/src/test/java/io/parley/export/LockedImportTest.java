package io.parley.export;

import static io.parley.export.ExportTest.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.replica.Absence;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.ErasureCell;
import io.parley.replica.ErasureLockCell;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.retention.Erasures;
import io.parley.retention.StreamPolicy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The default stream forbids erasure at "here", which imports the files of "there". */
@NullMarked
class LockedImportTest {
  private static final String LOCKED = Entry.DEFAULT_STREAM;

  private final Site.World world = new Site.World(1);
  private final Site here = world.site("here");
  private final Site there = world.site("there");

  private static void lock(Site site) {
    site.turn(batch -> batch.write(stamp -> new ErasureLockCell(stamp, LOCKED)));
  }

  private static void retain(Site site, long entries) {
    site.turn(
        batch ->
            new StreamPolicy(
                    LOCKED,
                    new RetentionLimits(0, entries, 0),
                    RetentionLimits.NONE,
                    StreamPolicy.read(batch::named, LOCKED).erasable())
                .write(batch));
  }

  private static long bodies(Site site) {
    return site.entries().stream().filter(Entry::hasBody).count();
  }

  private StreamPolicy policy() {
    return StreamPolicy.read(here.store::named, LOCKED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aForeignErasureSparesTheLockedStreamOnEveryNode(boolean lockedFirst) {
    Site peer = world.site("peer");
    world.connect(here, peer);
    here.append(3, "ann");
    here.turn(
        batch ->
            batch.append(
                new NewEntry("open", "a/b", new byte[1], new EntryAttributes("ann", null, null))));
    world.run(1);
    if (lockedFirst) {
      lock(here);
    }
    world.run(1);
    there.erase("ann");
    world.run(1);
    if (!lockedFirst) {
      lock(here);
    }
    byte[] file = there.export();
    assertEquals(Map.of(LOCKED, 1L), here.merge(file, true).skippedErasures());
    here.merge(file);
    here.restart();
    Site late = world.site("late");
    world.connect(peer, late);
    world.run(10);
    for (Site site : List.of(here, peer, late)) {
      assertEquals(3, bodies(site), site.id);
      assertEquals(1, site.absent(Absence.Cause.ERASED), site.id);
      assertEquals(here.digest(), site.digest());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"key", "stream", "entry"})
  void aSiteThatHadNotHeardOfTheLockGetsItsBodiesBack(String by) {
    here.append(3, "ann");
    there.merge(here.export());
    lock(here);
    world.run(1);
    there.turn(
        batch -> {
          if (by.equals("entry")) {
            Erasures.entry(batch, there.entries().get(1), "asked", null);
          } else {
            Erasures.key(
                batch, there.store, "ann", by.equals("key") ? null : LOCKED, "asked", null);
          }
        });
    assertTrue(bodies(there) < 3);
    assertEquals(Map.of(LOCKED, 1L), here.merge(there.export()).skippedErasures());
    world.connect(here, there);
    world.run(20);
    assertEquals(3, bodies(here));
    assertEquals(3, bodies(there));
    assertEquals(here.digest(), there.digest());
    assertEquals(1, there.store.all(ErasureCell.KIND).size());
    assertEquals(Map.of(), here.gossip.forks());
  }

  @Test
  void archivedEntriesAreSparedToo() {
    here.append(600, "ann");
    there.merge(here.export());
    here.keep(0, 1);
    lock(here);
    world.run(30);
    assertEquals(512, here.store.firstSequence(here.origin()));
    // Its own archiver must not reach the archive that the sites share.
    world.sites.remove(there);
    there.turn(batch -> Erasures.entry(batch, there.entries().get(1), "asked", null));
    there.erase("ann");
    assertEquals(Map.of(LOCKED, 2L), here.merge(there.export()).skippedErasures());
    world.run(30);
    assertTrue(here.reader.entry(here.origin(), 1).orElseThrow().hasBody());
  }

  @Test
  void aStricterPolicyIsSkippedAndALooserOneTaken() {
    here.append(20, "ann");
    lock(here);
    retain(here, 50);
    world.run(1);
    retain(there, 1);
    assertEquals(Set.of(LOCKED), here.merge(there.export(), true).skippedPolicies());
    world.run(10);
    assertEquals(20, bodies(here));
    assertEquals(50, policy().retention().entries());

    retain(there, 60);
    assertEquals(Set.of(), here.merge(there.export()).skippedPolicies());
    assertEquals(60, policy().retention().entries());
    assertFalse(policy().erasable());
  }

  /** With 900 entries the file begins at a cut beyond the log's end here. */
  @ParameterizedTest
  @ValueSource(ints = {0, 900})
  void anExpiryOrACutIsRefusedUntilThePolicyHereAgrees(int more) {
    there.append(20, "ann");
    here.merge(there.export());
    lock(here);
    there.append(more, "ann");
    retain(there, 5);
    world.run(10);
    byte[] file = there.export();
    refused(here, file, "forbids erasure");
    world.run(10);
    assertEquals(20, bodies(here));
    assertEquals(RetentionLimits.NONE, policy().retention());

    here.turn(
        new StreamPolicy(LOCKED, new RetentionLimits(1, 0, 0), RetentionLimits.NONE, false)::write);
    here.merge(file);
    assertEquals(there.version().get(there.origin()), here.version().get(there.origin()));
  }

  @Test
  void anExpiryOfArchivedEntriesIsRefused() {
    here.append(600, "ann");
    there.merge(here.export());
    world.sites.remove(here);
    retain(there, 500);
    world.run(10);
    world.sites.remove(there);
    world.sites.add(here);
    here.keep(0, 1);
    lock(here);
    world.run(30);
    refused(here, there.export(), "forbids erasure");
    world.run(30);
    assertTrue(here.reader.entry(here.origin(), 1).orElseThrow().hasBody());
  }

  @Test
  void anExpiryByTheCommonPolicyIsTaken() {
    here.append(10, "ann");
    lock(here);
    retain(here, 10);
    there.merge(here.export());
    there.append(5, "ann");
    world.run(10);
    assertEquals(Set.of(), here.merge(there.export()).skippedPolicies());
    world.run(10);
    assertEquals(10, bodies(here));
  }

  private static void limit(Site site, String name, long entries) {
    RetentionLimits none = RetentionLimits.NONE;
    site.turn(
        batch ->
            CellKinds.policyWrites(batch)
                .put(
                    new PolicyRule<>(name, new RetentionLimits(0, entries, 0), none, none), false));
  }

  private static void lock(Site site, String pattern) {
    site.turn(batch -> CellKinds.policyWrites(batch).lock(pattern));
  }

  private static void append(Site site, String stream, int count) {
    NewEntry entry =
        new NewEntry(stream, "a/b", new byte[1], new EntryAttributes("ann", null, null));
    site.turn(batch -> IntStream.range(0, count).forEach(i -> batch.append(entry)));
  }

  private long retention(String stream) {
    return StreamPolicy.read(here.store::named, stream).retention().entries();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aForeignErasureSparesTheStreamsOfALockedPattern(boolean namesTheStream) {
    append(here, "audit.a", 3);
    lock(here, "audit.*");
    world.run(1);
    there.turn(
        batch ->
            Erasures.key(
                batch, there.store, "ann", namesTheStream ? "audit.a" : null, "asked", null));
    assertEquals(
        Map.of(namesTheStream ? "audit.a" : "audit.*", 1L),
        here.merge(there.export(), true).skippedErasures());
    world.run(10);
    assertEquals(3, bodies(here));
  }

  @ParameterizedTest
  @CsvSource({"audit.a,**", "audit.*,**", "audit.*,audit.*", "audit.*,*.a", "audit.**,audit.a"})
  void aStricterPolicyIsSkippedWhereItMeetsALock(String locked, String imported) {
    append(here, "audit.a", 20);
    lock(here, locked);
    limit(here, "*.*", 50);
    world.run(1);
    limit(there, imported, 1);
    limit(there, "*.*", 2);
    assertFalse(here.merge(there.export(), true).skippedPolicies().isEmpty());
    world.run(10);
    assertEquals(20, bodies(here));
    assertEquals(50, retention("audit.a"));
    assertEquals(locked.equals("audit.a") ? 2 : 50, retention("audit.future"));
    assertEquals(2, retention("open.b"));
  }

  @Test
  void aFilesPatternCannotOutrankALongerOneInLockedStreams() {
    lock(here, "**");
    limit(here, "**", 30);
    limit(here, "*.login", 3650);
    limit(there, "audit.*", 30);
    assertEquals(Set.of("audit.login"), here.merge(there.export(), true).skippedPolicies());
    assertEquals(List.of(3650L, 30L), List.of(retention("audit.login"), retention("audit.b")));
  }

  @Test
  void restoringALockedPatternLeavesAnOverlappingOneInForce() {
    lock(here, "audit.*");
    limit(here, "*.login", 10);
    limit(there, "**", 1);
    assertEquals(Set.of("audit.*"), here.merge(there.export(), true).skippedPolicies());
    assertEquals(
        List.of(10L, 0L, 1L),
        List.of(retention("audit.login"), retention("audit.b"), retention("open")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"**", "open"})
  void aPatternIsRefusedForEntriesThatItsNodeLackedUntilThePolicyHereDecides(String decided) {
    append(there, "shared", 20);
    here.merge(there.export());
    append(here, "open", 20);
    limit(there, "**", 5);
    byte[] file = there.export();
    refused(here, file, "stream \"open\", which has entries");
    world.run(10);
    assertEquals(40, bodies(here));

    limit(here, decided, decided.equals("**") ? 5 : 0);
    here.merge(file);
    world.run(10);
    assertEquals(decided.equals("**") ? 10 : 25, bodies(here));
  }

  @Test
  void aDeletionThatUncoversAStricterPatternIsSkipped() {
    limit(there, "audit.*", 50);
    limit(there, "**", 1);
    here.merge(there.export(), true);
    append(here, "audit.a", 20);
    lock(here, "audit.*");
    there.turn(batch -> CellKinds.policyWrites(batch).delete("audit.*"));
    assertEquals(Set.of("audit.*"), here.merge(there.export()).skippedPolicies());
    world.run(10);
    assertEquals(20, bodies(here));
  }

  @Test
  void anExpiryInAStreamOfALockedPatternIsRefused() {
    append(there, "audit.a", 20);
    here.merge(there.export());
    lock(here, "audit.*");
    limit(there, "**", 5);
    world.run(10);
    refused(here, there.export(), "forbids erasure");
    world.run(10);
    assertEquals(20, bodies(here));
  }

  @Test
  void aRestoreKeepsTheFilesOwnPatterns() {
    append(there, "audit.a", 3);
    there.erase("ann");
    lock(there, "audit.*");
    append(there, "audit.a", 300);
    limit(there, "**", 10);
    world.run(10);
    here.merge(there.export());
    assertEquals(there.digest(), here.digest());
  }

  @Test
  void aRestoreKeepsTheFilesOwnHistory() {
    there.append(3, "bob");
    there.erase("bob");
    lock(there);
    there.append(300, "ann");
    retain(there, 10);
    world.run(10);
    ImportResult result = here.merge(there.export());
    assertEquals(Map.of(), result.skippedErasures());
    assertEquals(Set.of(), result.skippedPolicies());
    assertEquals(there.digest(), here.digest());
  }
}
