package io.parley.persistence;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.persistence.h2.RedoFiles;
import io.parley.persistence.query.LogReader;
import io.parley.replica.Changes;
import io.parley.replica.LocalRecord;
import io.parley.replica.Replica;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedoLogTest {
  @TempDir private Path folder;

  private Path log;
  private Database database;
  private JpaStore store;
  private Replica replica;

  @BeforeEach
  void open() {
    open(Database.h2(folder));
  }

  private void open(Database opened) {
    log = folder.resolve("parley.redo");
    database = opened;
    store = database.store();
    replica = Replica.open("a", store, 1, Duration.ofSeconds(60), new SplittableRandom(1));
  }

  @AfterEach
  void close() {
    database.close();
  }

  /** With its local record, the commit goes to the tables at once. */
  private void write() {
    WriteBatch batch = replica.begin(0);
    batch.append("text/plain", new byte[200]);
    batch.increment("c", 1);
    batch.put("r", "text/plain", new byte[] {1});
    batch.attach(new LocalRecord("k", "v"));
    store.write(batch.changes());
    replica.install(batch);
  }

  private void write(int times) {
    for (int i = 0; i < times; i++) {
      write();
    }
  }

  private void assertSameAfterLoad() {
    var before = replica.state();
    replica.reload();
    assertEquals(before, replica.state());
  }

  private static Set<String> threadsOfH2() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("H2-"))
        .collect(Collectors.toSet());
  }

  private void writeMegabytes(int count) {
    for (int i = 0; i < count; i++) {
      WriteBatch batch = replica.begin(0);
      for (int j = 0; j < 16; j++) {
        batch.put("r" + i + "." + j, "text/plain", new byte[1 << 16]);
      }
      store.write(batch.changes());
      replica.install(batch);
    }
  }

  /** Otherwise H2 may store new data before older data, and a kill would damage both. */
  @Test
  void h2HasNoThreadThatStoresAlsoWhenItWasOpenedAnew() {
    writeMegabytes(30);
    assertEquals(Set.of(), threadsOfH2());
    database.crash();
    assertThrows(StoreException.class, this::write);
    replica.reload();
    writeMegabytes(30);
    assertEquals(Set.of(), threadsOfH2());
  }

  @Test
  void maintenanceDoesNotTakeAReloadForAFailure() {
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<Void> maintenance =
        CompletableFuture.runAsync(
            () -> {
              while (!done.get()) {
                store.relieve();
              }
            });
    try {
      for (int i = 0; i < 20; i++) {
        write();
        assertSameAfterLoad();
      }
    } finally {
      done.set(true);
    }
    assertDoesNotThrow(maintenance::join);
  }

  @Test
  void aDatabaseThatWasOpenedAnewGetsBackWhatItLacks() {
    write(300);
    database.crash();
    assertSameAfterLoad();
    write();
    database.crash();
    assertSameAfterLoad();
  }

  @Test
  void aReplayBringsNoRemovedEntryBack() {
    write(300);
    Origin old = replica.state().current();
    replica.reissue(replica.restamping(0, 600), 2);
    database.crash();
    replica.reload();
    assertEquals(new Origin("a", 2), replica.state().current());
    assertEquals(300, replica.state().entries());
    write(3);
    database.crash();
    assertSameAfterLoad();

    replica.truncate(old, 0, 0);
    database.crash();
    replica.reload();
    assertEquals(Set.of(new Origin("a", 2)), replica.state().origins().keySet());
    write(3);
    database.crash();
    assertSameAfterLoad();
    assertEquals(new Origin("a", 2), replica.state().current());
  }

  @Test
  void answersAndCheckpointsComeBackToo() {
    var one = StoreContract.checkpoint("one", 1, 2, 3);
    var two = new CompletedCheckpoint("two", one.combinedRoot(), 1, 2, 2, 3, 0, 1, "shop");
    var nothing =
        new Changes(replica.state().current(), List.of(), List.of(), List.of(), List.of());
    store.write(
        nothing,
        List.of(StoreContract.answer("k", 1), StoreContract.answer("l", 1)),
        new CheckpointChanges(List.of(one, two), List.of()));
    store.write(
        nothing,
        List.of(StoreContract.answer("k", 2)),
        new CheckpointChanges(List.of(), List.of("one")));
    var totals = database.checkpoints().totals();
    database.crash();
    store.load();
    assertEquals(Optional.of(StoreContract.answer("k", 2)), store.answers().find("k"));
    assertEquals(Optional.of(StoreContract.answer("l", 1)), store.answers().find("l"));
    assertEquals(List.of(two), database.checkpoints().all());
    assertEquals(totals, database.checkpoints().totals());
  }

  @Test
  void whatAnIdleNodeHasLostIsNoticed() {
    write();
    database.crash();
    assertThrows(StoreException.class, store::relieve);
    assertThrows(StoreException.class, () -> store.probe(1));
    assertSameAfterLoad();
    store.relieve();
    store.probe(1);
  }

  @Test
  void nothingIsReadFromADatabaseThatLacksCommits() {
    write(3);
    Origin origin = replica.state().current();
    LogReader reader = new LogReader(store);
    assertTrue(reader.entry(replica.state(), origin, 2).isPresent());
    database.crash();
    assertThrows(StoreException.class, () -> reader.entry(replica.state(), origin, 2));
    assertThrows(StoreException.class, () -> store.entries(origin, 0, 9, 9, 9999));
    assertSameAfterLoad();
    assertTrue(reader.entry(replica.state(), origin, 2).isPresent());
  }

  @Test
  void whatTheDatabaseLacksAtTheEndStaysInTheLog() {
    write(3);
    var before = replica.state();
    database.crash();
    assertThrows(StoreException.class, store::end);
    database.close();
    open();
    assertEquals(before, replica.state());
  }

  @Test
  void aLogThatWasCutOffWhileItWasShortenedIsReadAlsoByADatabaseThatWritesAtOnce()
      throws Exception {
    write(3);
    var before = replica.state();
    database.kill();
    Files.move(log, RedoFiles.older(log));
    open(Database.at(Address.h2(folder, 0)));
    assertEquals(before, replica.state());
    write();
  }

  @Test
  void whatIsWrittenBesideTheWriterIsInTheFileAtOnce() {
    database.settings().put(Map.of("fanout", "5"));
    database.crash();
    assertEquals("5", database.settings().all().get("fanout"));
  }

  @Test
  void nobodyReadsItWithoutTheDatabase() throws Exception {
    WriteBatch batch = replica.begin(0);
    batch.append("text/plain", "a secret that is not to be seen".getBytes(US_ASCII));
    store.write(batch.changes());
    assertFalse(new String(Files.readAllBytes(log), ISO_8859_1).contains("secret"));
  }

  @Test
  void ofADatabaseThatIsEncryptedNothingCanBeRead() throws Exception {
    database.close();
    Address plain = Address.h2(folder.resolve("encrypted"));
    Address encrypted =
        new Address(plain.url() + ";CIPHER=AES", plain.user(), "of-the-files of-the-user");
    open(Database.at(encrypted));
    WriteBatch batch = replica.begin(0);
    batch.append("text/plain", "a secret that is not to be seen".getBytes(US_ASCII));
    store.write(batch.changes());
    replica.install(batch);
    database.crash();
    assertSameAfterLoad();
    store.end();
    assertSameAfterLoad();
    try (Stream<Path> files = Files.list(folder.resolve("encrypted"))) {
      for (Path file : files.toList()) {
        assertFalse(new String(Files.readAllBytes(file), ISO_8859_1).contains("secret"), file + "");
      }
    }
  }

  @Test
  void nothingIsWrittenBehindAGap() {
    write(3);
    database.crash();
    assertThrows(StoreException.class, this::write);
    assertSameAfterLoad();
    write();
    assertSameAfterLoad();
  }

  @Test
  void whatTheDatabaseHasIsDropped() throws Exception {
    write(200);
    long before = Files.size(log);
    store.end();
    assertTrue(Files.notExists(log));
    database.crash();
    assertSameAfterLoad();
    write();
    assertTrue(Files.size(log) < before / 50);
  }

  @Test
  void aCommitThatWasCutOffNeverWas() throws Exception {
    write(2);
    var before = replica.state();
    byte[] whole = Files.readAllBytes(log);
    write();
    database.kill();
    // A kill within an append leaves the earlier bytes as they were, and part of the new ones.
    try (FileChannel file = FileChannel.open(log, StandardOpenOption.WRITE)) {
      file.truncate(file.size() - 100).write(ByteBuffer.wrap(whole));
    }
    open();
    assertEquals(before, replica.state());
    assertEquals(List.of(), store.health().warnings());
  }

  @Test
  void aDatabaseThatIsAnOlderCopyStaysWhatItIs() throws Exception {
    write(2);
    store.end();
    var before = replica.state();
    database.close();
    Path copy = Files.copy(folder.resolve("parley.mv.db"), folder.resolve("copy"));
    open();
    write();
    store.relieve();
    replica.reload();
    write();
    database.kill();
    Files.move(copy, folder.resolve("parley.mv.db"), StandardCopyOption.REPLACE_EXISTING);
    open();
    assertEquals(Optional.empty(), store.load().current(), "the incarnation has ended");
    assertEquals(before, replica.state());
    write();
  }
}
