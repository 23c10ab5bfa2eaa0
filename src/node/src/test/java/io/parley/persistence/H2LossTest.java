package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Trials;
import io.parley.crdt.Origin;
import io.parley.released.Released;
import io.parley.released.SavedFiles;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node finds in its H2 folder after a kill. */
class H2LossTest {
  private final SplittableRandom random = new SplittableRandom(1);
  @TempDir private Path folder;
  private Database database;
  private JpaStore store;
  private Replica replica;

  private Origin open() {
    return open(Address.h2(folder));
  }

  private Origin open(Address address) {
    database = Database.at(address);
    store = database.store();
    replica = Replica.open("n1", store, random.nextLong(), Replicas.MAX_AHEAD, random);
    return replica.state().current();
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void append(int count) {
    for (int i = 0; i < count; i++) {
      Replicas.write(replica, batch -> batch.append("text/plain", new byte[200]));
    }
  }

  private void assertWarning(String part) {
    String warnings = store.health().warnings().toString();
    assertTrue(warnings.contains(part), warnings);
  }

  private void assertWhole(long entries) {
    assertEquals(entries, replica.state().entries());
    assertEquals(0, store.health().losses());
    assertEquals(List.of(), store.health().warnings());
    assertEquals(List.of(), store.health().problems());
  }

  /** Leaves one entry in the database's file, and 20 only in the log. */
  private Origin write() {
    Origin origin = open();
    append(1);
    database.execute("checkpoint");
    append(20);
    return origin;
  }

  /** Leaves the files as they are now. After a crash alone, the pool may reopen the database. */
  private void kill() throws IOException {
    Map<Path, byte[]> contents = new HashMap<>();
    try (var files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        contents.put(file, Files.readAllBytes(file));
      }
    }
    database.close();
    try (var files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
    for (var file : contents.entrySet()) {
      Files.write(file.getKey(), file.getValue());
    }
  }

  private Path log() {
    return folder.resolve("parley.redo");
  }

  @Test
  void aDamagedLogIsReportedAndKeptAndEndsTheIncarnationForGood() throws IOException {
    Origin origin = write();
    long before = Files.size(log());
    append(1);
    int lastRecordBytes = (int) (Files.size(log()) - before);
    kill();
    byte[] damaged = Files.readAllBytes(log());
    // In the last record but one.
    damaged[damaged.length - 100 - lastRecordBytes] ^= 1;
    Files.write(log(), damaged);
    assertNotEquals(origin, open());
    assertEquals(20, replica.state().entries());
    assertWarning("parley.redo has a damaged record");
    assertEquals(1, store.health().losses());
    kill();
    assertNotEquals(origin, open());
    try (var kept = Files.newDirectoryStream(folder, "parley.redo.damaged-*")) {
      assertArrayEquals(damaged, Files.readAllBytes(kept.iterator().next()));
    }
  }

  @Test
  void aTornLastRecordIsNoLossAndLeavesNothingBehind() throws IOException {
    Origin origin = write();
    kill();
    byte[] torn = Files.readAllBytes(log());
    Arrays.fill(torn, torn.length - 100, torn.length, (byte) 0);
    Files.write(log(), torn);
    assertNotEquals(origin, open(), "its numbers are not used again");
    assertWhole(20);
    try (var kept = Files.newDirectoryStream(folder, "*.damaged-*")) {
      assertFalse(kept.iterator().hasNext(), "such a file would hold up erasures");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, Integer.MAX_VALUE})
  void aMissingLogIsReported(int delay) throws IOException {
    Origin origin = write();
    kill();
    Files.delete(log());
    assertNotEquals(origin, open(Address.h2(folder, delay)));
    assertWarning("is missing");
    assertEquals(1, store.health().losses());
  }

  /** The redo log continues the older file without a gap, and has no record of the setting. */
  @ParameterizedTest
  @ValueSource(ints = {0, Integer.MAX_VALUE})
  void aFileThatHasGoneBackSinceAKillIsReportedOnce(int delay) throws IOException {
    Address address = Address.h2(folder, delay);
    Path file = folder.resolve("parley.mv.db");
    Origin origin = open(address);
    append(1);
    database.settings().put(Map.of("s", "old"));
    byte[] older = Files.readAllBytes(file);
    database.settings().put(Map.of("s", "new"));
    kill();
    Files.write(file, older);
    Origin next = open(address);
    assertEquals("old", database.settings().all().get("s"));
    assertWarning("is older than the node left it");
    assertEquals(1, store.health().losses());
    assertNotEquals(origin, next);
    append(1);
    kill();
    assertEquals(next, open(address));
    assertWhole(2);
  }

  @Test
  void aLogThatIsDeletedWhileInUseIsReplaced() throws IOException {
    Origin origin = write();
    Files.delete(log());
    store.relieve();
    assertWarning("was deleted");
    assertEquals(0, store.health().losses());
    append(1);
    kill();
    assertEquals(origin, open());
    assertWhole(22);
  }

  @Test
  void anUnforcedLogIsNotTrustedAfterTheMachineHasRestarted() throws IOException {
    Origin origin = write();
    database.execute("update parley_setting set content = 'other boot' where name = 'redo.open'");
    database.execute("checkpoint");
    kill();
    assertNotEquals(origin, open());
    assertWarning("parley.db.sync");
    assertEquals(1, store.health().losses());
  }

  @Test
  void aCleanStopIsNoLoss() throws IOException {
    Origin origin = write();
    database.settings().put(Map.of("s", "v"));
    store.end();
    assertFalse(Files.exists(folder.resolve("parley.stored")));
    kill();
    assertEquals(origin, open());
    assertWhole(21);
  }

  /** Whether H2 goes back depends on where its last chunk lands. */
  @ParameterizedTest
  @CsvSource({"0, false", "0, true", "40, true"})
  void aCleanStopSoonAfterAKillLosesNothing(int stores, boolean loaded) throws IOException {
    Origin origin = write();
    database.settings().put(Map.of("kept", "yes"));
    for (int i = 0; i < stores; i++) {
      database.settings().put(Map.of("s", "v" + i));
    }
    kill();
    database = Database.h2(folder);
    if (loaded) {
      store = database.store();
      store.load();
      store.end();
    }
    database.close();
    assertEquals(origin, open());
    assertWhole(21);
    assertEquals("yes", database.settings().all().get("kept"));
  }

  /**
   * A server's pool can open H2, and drop that connection before the node has used it. If H2 closes
   * then, it goes back in about one of eight cases.
   */
  @Test
  void aConnectionThatComesAndGoesAfterAKillLosesNothing() throws IOException, SQLException {
    Address address = Address.h2(folder);
    Origin origin = open();
    long entries = 0;
    for (int round = 0; round < Trials.of(60); round++) {
      for (int step = random.nextInt(20); step >= 0; step--) {
        byte[] value = new byte[random.nextInt(40_000)];
        Replicas.write(replica, batch -> batch.put("r" + random.nextInt(3), "a/b", value));
        append(1);
        entries++;
      }
      kill();
      if (round % 3 == 2) {
        DriverManager.getConnection(address.url(), address.user(), address.password()).close();
      }
      assertEquals(origin, open(), "round " + round);
      assertWhole(entries);
    }
  }

  @Test
  void aStartThatFailsBeforeTheReplayKeepsTheLog() throws IOException {
    Origin origin = write();
    database.crash();
    database.store().end();
    kill();
    assertEquals(origin, open());
    assertWhole(21);
  }

  @ParameterizedTest
  @EnumSource
  void aReleasedFolderRaisesNoAlarm(Released release) throws IOException, SQLException {
    Path data = SavedFiles.unpack(release.file("h2.zip"), folder).dataAfterKill();
    Origin origin = open(new Address(Address.h2(data).url(), "sa", "sa"));
    assertTrue(replica.state().version(origin) > 0, "the incarnation continues");
    assertEquals(List.of(), store.health().warnings());
  }

  @ParameterizedTest
  @ValueSource(strings = {"async:", "split:", "retry:", "file:split:16:async:"})
  void everyFileSystemOfH2IsDurable(String prefix) throws IOException {
    Address address = new Address(Address.h2(folder).url().replace("file:", prefix), "sa", "");
    Origin origin = open(address);
    append(50);
    kill();
    assertEquals(origin, open(address));
    assertWhole(50);
  }
}
