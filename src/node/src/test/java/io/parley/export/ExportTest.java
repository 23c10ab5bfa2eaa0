package io.parley.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.VersionVector;
import io.parley.it.Tier;
import io.parley.local.MemoryStore;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Absence;
import io.parley.replica.Changes;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.Pruner;
import io.parley.replica.RegisterCell;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(SharedPostgres.class)
class ExportTest {
  private final Site.World world = new Site.World(1);
  private final Site a = world.site("a");
  private final Site b = world.site("b");

  static boolean contains(byte[] file, String text) {
    return new String(file, StandardCharsets.ISO_8859_1).contains(text);
  }

  static ExportException refused(Site site, byte[] file, String cause) {
    ExportException e = assertThrows(ExportException.class, () -> site.merge(file));
    assertTrue(e.getMessage().contains(cause), e.getMessage());
    return e;
  }

  private static void interrupt(Site site, byte[] file) {
    refused(site, Arrays.copyOf(file, file.length / 2), "truncated");
  }

  private MemoryStore backup() {
    return ((MemoryStore) a.store).copy();
  }

  @Test
  void everythingArrivesOnceAndNoSecret() {
    a.fill();
    byte[] file = a.export();
    ImportResult first = b.merge(file);
    assertEquals(
        List.of(23L, 1L, 0L, 0L),
        List.of(first.entries(), first.states(), first.skipped(), first.unsignedEntries()));
    assertEquals(a.digest(), b.digest());
    assertEquals(a.stored.keySet(), b.stored.keySet());
    assertTrue(b.replica().state().isReconciled());
    assertEquals(23, b.heads().log(a.origin()).latestByWriter().orElseThrow().size());
    assertEquals(a.heads().current("a"), b.heads().current("a"));
    assertEquals(
        List.of("<kept>"),
        Stream.of("<kept>", "<erased>", "<deleted>", "<password>")
            .filter(text -> contains(file, text))
            .toList());
    ImportResult again = b.merge(file);
    assertEquals(0, again.entries() + again.cells() + again.states());
    assertEquals(first.entries() + first.cells(), again.skipped());
  }

  @Test
  void setsAndMapsArriveWithTheirRivalsAndAnOldFileBringsNoMemberBack() {
    a.fillCollections();
    byte[] file = a.export();
    assertFalse(contains(file, "<removed>"));
    b.merge(file);
    assertEquals(List.of("<first>", "<member>", "<rival>"), b.collections());
    assertEquals(a.digest(), b.digest());

    String member = ElementCell.nameOf("set", "<member>");
    a.turn(batch -> Elements.remove(batch, ElementCell.SET, member, one -> true));
    world.run(4);
    b.merge(a.export());
    for (Site site : List.of(a, b)) {
      site.merge(file);
      assertEquals(List.of("<first>", "<rival>"), site.collections());
    }
  }

  @Test
  void aSeriesArrivesWithItsStatesAndAnOldFileBringsNoCheckpointBack() {
    StateHead state = a.state(100);
    a.turn(
        batch -> {
          Checkpoints.open(
              batch, "shop", "shop-1", new TreeSet<>(List.of("till")), Duration.ofHours(1), false);
          Checkpoints.submit(batch, "shop-1", "till", 1, state);
        });
    byte[] file = a.export();
    assertEquals(1, b.merge(file).states());
    Checkpoint imported = Checkpoint.of(b.replica().state().checkpoints(), "shop-1").orElseThrow();
    assertTrue(imported.complete() && imported.isIn("shop"));
    assertEquals(a.digest(), b.digest());

    b.turn(batch -> Checkpoints.end(batch, "shop-1"));
    b.merge(file);
    assertEquals(List.of(), Checkpoint.all(b.replica().state().checkpoints()));
  }

  @Test
  void aStateThatTheNodeLacksIsReported() {
    a.fill();
    a.stored.clear();
    assertEquals(1, b.merge(a.export()).file().missingStates());
  }

  @Test
  void aPendingErasureIsAppliedToTheFile() {
    a.append(Pruner.MAX_ERASED + 10, "<erased>");
    a.erase("<erased>");
    assertTrue(a.entries().stream().anyMatch(Entry::hasBody));
    assertFalse(contains(a.export(), "<erased>"));
  }

  @Test
  void anOldFileBringsNothingBack() {
    a.append(5, "k");
    a.put("r", "1");
    byte[] old = a.export();
    a.erase("k");
    a.turn(batch -> batch.delete("r"));
    world.run(4);
    b.merge(a.export());
    for (Site site : List.of(a, b)) {
      site.merge(old);
      assertFalse(site.has("r"));
      assertEquals(5, site.absent(Absence.Cause.ERASED));
    }
  }

  @Test
  void aPurgedDeletionReachesPeersThatHaveComparedTooEarly() {
    Site peer = world.site("c");
    world.connect(b, peer);
    a.put("r", "1");
    a.put("s", "1");
    b.merge(a.export());
    world.run(4);
    assertTrue(peer.has("r"));
    a.turn(batch -> batch.delete("r"));
    world.run(4);
    b.beforeStep = () -> world.run(10);
    assertEquals(1, b.merge(a.export(b.version(), 8000)).removed());
    world.run(10);
    assertFalse(peer.has("r"));
    assertTrue(peer.has("s"));
    assertEquals(b.digest(), peer.digest());
    assertEquals(Map.of(), peer.gossip.forks());
  }

  @Test
  void bodiesWaitForTheirRecordsAcrossARestartAndAtPeers() {
    Site peer = world.site("c");
    world.connect(b, peer);
    a.append(200, "k");
    a.erase("k");
    byte[] file = a.export();
    interrupt(b, file);
    b.restart();
    b.merge(world.site("empty").export());
    world.run(100);
    assertTrue(b.gossip.status().importing());
    assertFalse(peer.entries().isEmpty());
    assertEquals(VersionVector.EMPTY, b.gossip.retention().stable());
    b.merge(file);
    world.run(10);
    assertFalse(b.gossip.status().importing());
    for (Site site : List.of(b, peer)) {
      assertEquals(200, site.absent(Absence.Cause.ERASED));
      assertEquals(VersionVector.EMPTY, site.replica().state().unverified());
    }
  }

  @Test
  void anAbandonedImportStopsHoldingTheFeedAfterADay() {
    a.append(200, "k");
    a.erase("k");
    interrupt(b, a.export());
    world.elapsed += TimeUnit.DAYS.toMicros(1);
    world.run(10);
    assertTrue(b.absent(Absence.Cause.LOST) > 0);
    assertEquals(VersionVector.EMPTY, b.replica().state().unverified());
  }

  @Test
  void aNodeBehindTheCutJumpsToIt() {
    a.append(300, "k");
    b.merge(a.export());
    a.append(600, "k");
    a.keep(10, 0);
    world.run(10);
    b.merge(a.export());
    assertEquals(768, b.store.firstSequence(a.origin()));
    assertEquals(a.entries(), b.entries());
  }

  @Test
  void aCutOfAnotherHistoryDropsNothing() {
    a.put("r", "1");
    Site twin = world.site("a", backup());
    twin.turn(
        batch -> batch.append(new NewEntry("other", "a/b", new byte[1], EntryAttributes.NONE)));
    b.merge(twin.export());
    a.append(600, "k");
    a.keep(10, 0);
    world.run(10);
    refused(b, a.export(), "contradicts");
    assertEquals(twin.entries(), b.entries());
    assertEquals(Map.of(), b.gossip.forks());
  }

  @Test
  void archivedEntriesAreReadThroughTheSameArchive() {
    a.append(600, "k");
    a.keep(0, 1);
    world.run(30);
    ImportResult result = b.merge(a.export());
    assertEquals(512, result.file().archivedEntries());
    assertEquals(88, result.entries());
    assertTrue(b.reader.entry(a.origin(), 0).orElseThrow().hasBody());
  }

  @Test
  void anOlderDatabaseBeginsANewIncarnation() {
    a.append(5, "k");
    Site restored = world.site("a", backup());
    a.append(5, "k");
    assertEquals(a.origin(), restored.origin());
    restored.merge(a.export());
    assertNotEquals(a.origin(), restored.origin());
    assertEquals(a.digest(), restored.digest());
  }

  @Test
  void aRunningPeersHistoryCannotBeExtended() {
    a.append(5, "k");
    Site twin = world.site("a", backup());
    twin.append(5, "k");
    world.connect(a, b);
    refused(b, twin.export(), "import it there");
    assertEquals(a.digest(), b.digest());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10, 50, 200})
  void anotherHistoryIsRefused(int entries) {
    a.append(5, "k");
    Site twin = world.site("a", backup());
    if (entries == 0) {
      a.put("r", "1");
      twin.put("r", "2");
    } else {
      a.append(50, "x");
      twin.append(entries, "y");
    }
    b.merge(a.export());
    refused(b, twin.export(), "contradict");
    assertEquals(a.digest(), b.digest());
    assertFalse(b.gossip.status().importing());
  }

  @Test
  void aGapIsRefused() {
    a.append(5, "k");
    VersionVector after = a.version();
    a.append(5, "k");
    refused(b, a.export(after, 8000), "after version 5, and this node has version 0");
  }

  @Test
  void anotherClustersFileNeedsConsent() {
    a.append(5, "k");
    b.put("r", "1");
    refused(b, a.export(), "another cluster");
    assertEquals(5, b.merge(a.export(), true).entries());
  }

  @Test
  void aPolicyOfCheckpointsIsNoData() {
    a.append(5, "k");
    b.put("parley.checkpoint.policy.retain", "7");
    assertEquals(5, b.merge(a.export(), false).entries());
  }

  @Test
  void aRegisteredSiteIsNoOtherCluster() {
    a.append(5, "k");
    b.put("r", "1");
    b.gossip.register("a");
    assertEquals(5, b.merge(a.export()).entries());
  }

  @Test
  void writesFromTheFutureAreRefused() {
    world.elapsed += TimeUnit.DAYS.toMicros(1);
    a.append(1, "k");
    refused(new Site.World(2).site("c"), a.export(), "ahead of this node's clock");
  }

  @Test
  void aFailedExportEndsWithItsCause() {
    a.append(5, "k");
    Exporter exporter = new Exporter(a, VersionVector.EMPTY);
    a.replica().reload();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThrows(ExportException.class, () -> exporter.writeTo(out));
    refused(b, out.toByteArray(), "reloaded");
  }

  @Test
  @Tag(Tier.FULL)
  void h2ToPostgresAndBackUnderOneNodeId(@TempDir Path folder) throws SQLException {
    try (Database first = Database.h2(folder.resolve("1"));
        Database second = Database.at(Address.postgres());
        Database third = Database.h2(folder.resolve("3"))) {
      Site from = world.site("n", first.store());
      from.append(600, "k");
      from.keep(300, 0);
      from.fill();
      world.run(5);
      assertEquals(256, from.store.firstSequence(from.origin()));
      for (Database database : List.of(second, third)) {
        world.sites.clear();
        Site to = world.site("n", database.store());
        byte[] file = from.export();
        interrupt(to, file);
        to.restart();
        assertEquals(0, to.merge(file).unsignedEntries());
        to.restart();
        assertEquals(from.digest(), to.digest());
        assertEquals(from.entries(), to.entries());
        assertEquals(0, to.absent(Absence.Cause.LOST));
        to.append(1, "k");
        world.run(5);
        from = to;
      }
    }
  }

  @Test
  void aNodeWithoutTheArchiveKeepsItsBodies() {
    a.append(100, "k");
    byte[] early = a.export();
    b.merge(early);
    a.append(500, "k");
    a.keep(0, 1);
    world.run(30);
    Site.World elsewhere = new Site.World(2);
    elsewhere.elapsed = world.elapsed;
    Site far = elsewhere.site("far");
    far.merge(early);
    refused(far, a.export(), "parley.archive.url");
    elsewhere.run(5);
    assertEquals(100, far.entries().stream().filter(Entry::hasBody).count());

    b.merge(a.export());
    assertEquals(a.digest(), b.digest());
  }

  @Test
  void aMissingRowDoesNotPassForDeleted() {
    a.fill();
    b.merge(a.export());
    a.beforeStep = () -> a.turn(batch -> batch.increment("busy", 1));
    a.store.write(
        new Changes(
            a.origin(),
            List.of(),
            List.of(),
            List.of(),
            List.copyOf(a.store.all(RegisterCell.KIND))));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Exporter exporter = new Exporter(a, VersionVector.EMPTY);
    assertThrows(ExportException.class, () -> exporter.writeTo(out));
    refused(b, out.toByteArray(), "their hash");
    assertTrue(b.has("kept"));
  }

  @Test
  void aForkBeforeTheCursorDeletesNothing() {
    a.fill();
    Site twin = world.site("a", backup());
    twin.put("x", "1");
    twin.put("y", "1");
    b.merge(twin.export());
    world.run(1);
    a.put("z", "1");
    a.put("z", "2");
    refused(b, a.export(b.version(), 8000), "another write");
    assertTrue(b.has("x"));
  }

  @Test
  void anOlderFileDoesNotFinishAnInterruptedOne() {
    a.put("r", "1");
    byte[] old = a.export();
    b.merge(old);
    a.turn(batch -> batch.delete("r"));
    world.run(4);
    byte[] file = a.export();
    refused(b, Arrays.copyOf(file, file.length - 1), "truncated");
    b.merge(old);
    assertFalse(b.replica().state().isReconciled());
    assertTrue(b.gossip.status().importing());
  }
}
