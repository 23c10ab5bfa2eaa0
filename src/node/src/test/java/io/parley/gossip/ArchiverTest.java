package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.archive.ArchiveException;
import io.parley.archive.ArchiveReader;
import io.parley.archive.Archiver;
import io.parley.archive.ObjectStore;
import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.archive.store.FolderStore;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.local.MemoryHeadStore;
import io.parley.local.MemoryTiles;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryBody;
import io.parley.replica.EntryFilter;
import io.parley.replica.ErasureCell;
import io.parley.replica.Feed;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogIndex;
import io.parley.replica.LogStart;
import io.parley.replica.LostWrites;
import io.parley.replica.NewEntry;
import io.parley.replica.Replicas;
import io.parley.replica.RetentionLimits;
import io.parley.retention.Cleaner;
import io.parley.retention.Erasures;
import io.parley.retention.Hold;
import io.parley.retention.StreamPolicy;
import io.parley.tlog.Tile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node and a folder: what the archive holds, and what a reader gets when that is changed. */
class ArchiverTest {
  private static final int BLOCK = LogStart.BLOCK;

  @TempDir Path folder;
  private final List<Server> all = Server.group(1);
  private final Server node = all.get(0);
  private final Origin origin = node.replica.state().current();
  private final LogTiles tiles = new MemoryTiles(node.store);
  private final Map<String, String> records = new HashMap<>();
  private final Heads heads =
      new Heads(
          new NodeKeys(node.id, new byte[NodeKeys.SEED_BYTES]),
          new MemoryHeadStore(),
          tiles,
          node.replica::state,
          node.gossip::status,
          () -> Replicas.NOW + node.elapsed,
          node,
          new Random(1));
  private ObjectStore objects;
  private Archiver archiver;
  private Cleaner cleaner;

  @BeforeEach
  void start() {
    objects = new FolderStore(folder);
    LocalRecord.Source source = key -> Optional.ofNullable(records.get(key));
    archiver = new Archiver(objects, reader(), heads::state, source, Runnable::run, () -> {});
    cleaner =
        new Cleaner(node.replica, node.gossip, node.store.index(), source, Cleaner.Options.DEFAULT);
    cleaner.archiveWith(archiver);
  }

  private ArchiveReader reader() {
    return new ArchiveReader(
        objects,
        node.replica,
        node.store.index(),
        tiles,
        node.replica::state,
        () -> LostWrites.NONE,
        Runnable::run);
  }

  private void run() {
    for (int i = 0; i < 50; i++) {
      step();
    }
  }

  private void step() {
    Server.round(all);
    heads.tick();
    node.elapsed += 1_000_000;
    node.turn(
        batch -> {
          cleaner.step(batch, batch.now());
          batch
              .attached(LocalRecord.class)
              .forEach((key, record) -> records.put(key, record.text()));
        });
    archiver.run();
  }

  private void append(String stream, int count, int bytes) {
    node.turn(
        batch ->
            IntStream.range(0, count)
                .forEach(
                    i ->
                        batch.append(
                            new NewEntry(
                                stream,
                                "a/b",
                                new byte[bytes],
                                new EntryAttributes("<key" + i + ">", null, null)))));
  }

  private void keep(String stream, long local, long total) {
    node.turn(
        new StreamPolicy(
                stream,
                new RetentionLimits(0, total, 0),
                RetentionLimits.NONE,
                true,
                new RetentionLimits(0, local, 0))
            ::write);
    run();
  }

  private void archive(int count) {
    append("sales", count, 3);
    keep("sales", 1, 0);
    assertNull(archiver.status().problem());
  }

  private List<Feed> pages(EntryFilter filter) {
    LogIndex index = reader().index();
    List<Feed> pages = new ArrayList<>();
    for (Feed page = new Feed(List.of(), VersionVector.EMPTY, true); page.more(); pages.add(page)) {
      page =
          Feed.read(
              node.store,
              index,
              node.replica.state(),
              page.next(),
              filter,
              LostWrites.NONE,
              300,
              1 << 20);
    }
    return pages;
  }

  private List<Long> bodies(EntryFilter filter) {
    return pages(filter).stream()
        .flatMap(page -> page.entries().stream())
        .filter(Entry::hasBody)
        .map(Entry::sequence)
        .toList();
  }

  private static List<Long> range(long from, long to) {
    return LongStream.range(from, to).boxed().toList();
  }

  private static EntryFilter key(int number) {
    return new EntryFilter(List.of(), "<key" + number + ">", 0, Long.MAX_VALUE);
  }

  private boolean holdsKey(int number) {
    return objects.list("", "", 1000).stream()
        .anyMatch(
            name ->
                new String(objects.get(name).orElseThrow().bytes(), StandardCharsets.ISO_8859_1)
                    .contains(key(number).key()));
  }

  @Test
  void wholeBlocksMoveAndThenNothingMoreIsWritten() {
    append("sales", 3, 20_000);
    archive(1000);
    assertEquals(3 * BLOCK, node.store.firstSequence(origin));
    assertEquals(range(0, 1003), bodies(EntryFilter.ALL));
    long commits = node.store.commits();
    long uploads = archiver.status().uploadedObjects();
    start();
    run();
    assertEquals(commits, node.store.commits());
    assertTrue(uploads > 0);
    assertEquals(0, archiver.status().uploadedObjects());
  }

  @Test
  void archivedEntriesAreNotRestamped() {
    append("kept", 1, 1);
    archive(600);
    assertThrows(InvalidInputException.class, () -> node.replica.restamping(0, 0));
    assertTrue(node.replica.restamping(0, reader().archived().get(0).latest()).count() > 0);
  }

  @Test
  void streamsThatDifferInCaseShareNoFolder() {
    append("Sales", 10, 1);
    keep("Sales", 1, 0);
    archive(600);
    assertFalse(Layout.bodies(origin, "Sales").equalsIgnoreCase(Layout.bodies(origin, "sales")));
    append("Sales", 1, 1);
    run();
    assertEquals(2 * BLOCK, node.store.firstSequence(origin));
    assertEquals(range(0, 611), bodies(EntryFilter.ALL));
  }

  @Test
  void aKeptEntryHoldsTheCutButNotTheBodies() {
    append("kept", 1, 1);
    archive(600);
    assertEquals(0, node.store.firstSequence(origin));
    assertEquals(601 - 2 * BLOCK, node.store.index().streams().get("sales").entries());
    assertEquals(List.of("kept"), cleaner.status().holds().stream().map(Hold::name).toList());
    assertEquals(range(0, 601), bodies(EntryFilter.ALL));
    assertEquals(List.of(0L, 1L), bodies(key(0)));
  }

  @Test
  void aLongSearchTakesSeveralPagesAndATimeNeedsNone() {
    archive(40 * BLOCK + 1);
    assertEquals(List.of(10_000L), bodies(key(10_000)));
    assertEquals(List.of(), pages(key(10_000)).get(0).entries());
    long time = reader().entry(origin, 10_000).orElseThrow().timestamp();

    objects.delete(Layout.bundle(origin, new Tile(0, 12, BLOCK)));
    assertEquals(range(10_000, 10_005), bodies(new EntryFilter(List.of(), null, time, time + 5)));
  }

  @Test
  void retentionCountsBothPartsAndEmptiesTheArchive() {
    archive(1000);
    keep("sales", 1, 700);
    assertEquals(range(300, 1000), bodies(EntryFilter.ALL));
    assertEquals(3 * BLOCK - 300, reader().archived().get(0).entries());
    assertFalse(holdsKey(299));
    assertTrue(holdsKey(300));
    assertEquals(BLOCK, reader().firstSequence(origin));
    assertTrue(objects.get(Layout.bundle(origin, new Tile(0, 0, BLOCK))).isEmpty());
    keep("sales", 1, 10);
    assertEquals(range(990, 1000), bodies(EntryFilter.ALL));
    assertEquals(List.of(), objects.list(Layout.bodies(origin, "sales"), "", 10));
    assertNull(archiver.status().problem());
  }

  @Test
  void anErasureHidesAtOnceAndPassesADamagedObject() throws IOException {
    append("sales", BLOCK, 1);
    archive(600);
    node.turn(batch -> Erasures.key(batch, node.store, key(7).key(), null, "request", null));
    assertEquals(List.of(), bodies(key(7)));
    Path first = folder.resolve(Layout.body(reader().entry(origin, 0).orElseThrow()));
    byte[] intact = Files.readAllBytes(first);
    Files.write(first, new byte[9]);
    run();
    assertFalse(holdsKey(7));
    assertEquals(1, archiver.status().pendingErasures());
    Files.write(first, intact);
    node.elapsed += TimeUnit.HOURS.toMicros(1);
    run();
    assertFalse(holdsKey(7));
    assertEquals(0, archiver.status().pendingErasures());
    assertEquals("request", reader().entry(origin, 7).orElseThrow().absence().reason());
  }

  @Test
  void aChangedOrMissingObjectIsNamed() throws IOException {
    archive(600);
    Entry entry = reader().entry(origin, 5).orElseThrow();
    String bundle = Layout.bundle(origin, new Tile(0, 0, BLOCK));
    assertRefused(
        bundle, objects.get(Layout.bundle(origin, new Tile(0, 1, BLOCK))).orElseThrow().bytes());
    assertRefused(bundle, new byte[1]);
    for (BodyObject.Item forged :
        List.of(
            new BodyObject.Item(
                5,
                entry.version(),
                entry.timestamp(),
                new EntryBody(entry.salt(), new byte[] {1, 2, 3}),
                null),
            BodyObject.Item.of(entry.without(new Absence(Absence.Cause.ERASED, 1, "no record"))))) {
      assertRefused(Layout.body(entry), BodyObject.encode(List.of(forged)));
    }
    objects.delete(Layout.body(entry));
    assertThrows(ArchiveException.class, () -> bodies(EntryFilter.ALL));
  }

  private void assertRefused(String key, byte[] content) throws IOException {
    byte[] intact = Files.readAllBytes(folder.resolve(key));
    Files.write(folder.resolve(key), content);
    ArchiveReader reader = reader();
    String message =
        assertThrows(ArchiveException.class, () -> reader.entry(origin, 5)).getMessage();
    assertTrue(message.contains(key), message);
    Files.write(folder.resolve(key), intact);
    assertTrue(reader.entry(origin, 5).orElseThrow().hasBody());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void damageThatAReadMetIsReportedUntilItIsRepairedOrExpires(boolean inHeaders) {
    archive(1000);
    String key =
        inHeaders
            ? Layout.bundle(origin, new Tile(0, 0, BLOCK))
            : Layout.body(reader().entry(origin, 5).orElseThrow());
    byte[] intact = objects.get(key).orElseThrow().bytes();
    objects.delete(key);
    List<ArchiveReader> readers = List.of(reader(), reader());
    for (ArchiveReader reader : readers) {
      assertDoesNotThrow(reader::recheck);
      assertThrows(ArchiveException.class, () -> reader.entry(origin, 5));
      assertTrue(assertThrows(ArchiveException.class, reader::recheck).getMessage().contains(key));
    }
    objects.put(key, intact, null);
    assertDoesNotThrow(readers.get(0)::recheck);
    keep("sales", 1, 700);
    assertTrue(objects.get(key).isEmpty());
    assertDoesNotThrow(readers.get(1)::recheck);
  }

  @Test
  void anErasureWaitsForTheDiskThatWasNotMountedAtTheStart(@TempDir Path elsewhere)
      throws IOException {
    // This entry keeps the headers in the database, so no read of them reveals the missing disk.
    append("kept", 1, 1);
    archive(600);
    Path disk = Files.move(folder, elsewhere.resolve("disk"));
    Files.createDirectory(folder);
    start();
    node.turn(batch -> Erasures.key(batch, node.store, key(7).key(), null, "request", null));
    run();
    assertEquals(1, archiver.status().pendingErasures());

    Files.move(folder, elsewhere.resolve("mount-point"));
    Files.move(disk, folder);
    node.elapsed += TimeUnit.HOURS.toMicros(1);
    run();
    assertFalse(holdsKey(7));
    assertEquals(0, archiver.status().pendingErasures());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void erasedBodiesThatAnOlderCopyBringsBackStayHiddenAndAreErasedAgain(boolean restart)
      throws IOException {
    archive(20 * BLOCK + 1);
    int late = 19 * BLOCK + 7;
    Entry entry = reader().entry(origin, late).orElseThrow();
    Path object = folder.resolve(Layout.body(entry));
    byte[] older = Files.readAllBytes(object);
    // The other erased entries are more than one look at the archive covers.
    for (int number = 7; number <= late; number += BLOCK) {
      String key = key(number).key();
      node.turn(batch -> Erasures.key(batch, node.store, key, null, "request", null));
    }
    run();
    assertFalse(holdsKey(late));

    Files.write(object, older);
    assertTrue(holdsKey(late));
    assertFalse(reader().entry(origin, late).orElseThrow().hasBody());
    assertEquals(List.of(), bodies(key(late)));
    assertFalse(bodies(EntryFilter.ALL).contains((long) late));
    if (restart) {
      start();
    } else {
      node.elapsed += TimeUnit.HOURS.toMicros(1);
    }
    for (int i = 0; i < 100 && !archiver.hasReturnedBodies(); i++) {
      step();
    }
    assertTrue(archiver.hasReturnedBodies());
    assertTrue(node.store.all(ErasureCell.KIND).stream().noneMatch(archiver::hasApplied));
    run();
    run();
    assertFalse(archiver.hasReturnedBodies());
    assertFalse(holdsKey(late));
    assertEquals(0, archiver.status().pendingErasures());
    assertEquals(20, archiver.erased().entries());
  }

  @Test
  void nothingMoreMovesToAnArchiveThatWasEmptied() {
    archive(600);
    objects.list("", "", 100).forEach(objects::delete);
    append("sales", 600, 1);
    run();
    assertEquals(1200 - 2 * BLOCK, node.store.index().streams().get("sales").entries());
    assertTrue(archiver.status().problem().contains("has lost objects"));
  }
}
