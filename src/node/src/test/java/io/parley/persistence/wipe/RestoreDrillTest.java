package io.parley.persistence.wipe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.crdt.Origin;
import io.parley.it.Tier;
import io.parley.merkle.Hash;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.h2.BackupFolder;
import io.parley.persistence.h2.EmbeddedDatabase;
import io.parley.persistence.h2.H2Backup;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.replica.Entry;
import io.parley.replica.StoreException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backs up a busy H2 database, and starts a node without peers from the file. */
class RestoreDrillTest {
  private static final Instant TAKEN = Instant.parse("2026-03-01T10:00:00Z");

  @TempDir private Path data;
  @TempDir private Path backups;
  @TempDir private Path restored;

  private Path backUp(WipingNode node, IntConsumer progress) throws IOException {
    BackupFolder folder = new BackupFolder(backups, "a");
    H2Backup source = new H2Backup((H2Transactions) node.transactions, node.store.reads());
    Instant taken = TAKEN.plusSeconds(folder.list().size());
    folder.write(taken, file -> source.write(file, taken, progress));
    return backups.resolve(folder.name(taken));
  }

  private void restore(Path backup) throws IOException {
    Files.copy(backup, restored.resolve("parley.mv.db"), StandardCopyOption.REPLACE_EXISTING);
  }

  /** Reading checks each entry against the tree. */
  private static List<Entry> entries(WipingNode node, Origin origin) {
    return node.store.entries(origin, 0, node.state().version(origin), 1_000_000, Long.MAX_VALUE);
  }

  @Test
  void everyAcknowledgedWriteSurvivesAmongWritesErasuresAndCompaction() throws Exception {
    Map<Path, Long> acknowledged = new LinkedHashMap<>();
    List<Hash> leaves;
    Origin origin;
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try (WipingNode node = new WipingNode(Address.h2(data))) {
      origin = node.state().current();
      node.fill();
      AtomicLong written = new AtomicLong(node.state().entries());
      AtomicBoolean done = new AtomicBoolean();
      Future<?> writer =
          threads.submit(
              () -> {
                for (int i = 100; !done.get(); i++) {
                  node.append("request" + i, WipingNode.secret(i, 200), WipingNode.kept());
                  written.addAndGet(2);
                  if (i % 5 == 0) {
                    node.erase(WipingNode.SECRETS[1]);
                  }
                }
              });
      Future<?> maintenance =
          threads.submit(
              () -> {
                while (!done.get()) {
                  node.store.relieve();
                  node.wipe.step();
                }
              });
      try {
        for (int i = 0; i < Integer.getInteger("parley.drill.backups", 3); i++) {
          long before = written.get();
          acknowledged.put(backUp(node, percent -> {}), before);
        }
      } finally {
        done.set(true);
        threads.shutdown();
      }
      writer.get();
      maintenance.get();
      assertEquals(List.of(), node.store.health().problems());
      leaves = entries(node, origin).stream().map(Entry::leaf).toList();
    }
    for (var backup : acknowledged.entrySet()) {
      restore(backup.getKey());
      try (WipingNode node = new WipingNode(Address.h2(restored), 2)) {
        List<Hash> found = entries(node, origin).stream().map(Entry::leaf).toList();
        assertTrue(found.size() >= backup.getValue());
        assertEquals(leaves.subList(0, (int) node.state().entries()), found);
        assertEquals(0, found.size() % 2, "whole transactions");
        node.store.end();
      }
    }
  }

  @Test
  void theWipeWaitsForTheCopyAndNoBackupHasWhatWasErasedBeforeIt() throws Exception {
    List<Entry> before;
    Path first;
    try (WipingNode node = new WipingNode(Address.h2(data))) {
      node.fill();
      before = entries(node, node.state().current());
      // Otherwise the copy would find all pages in memory.
      node.database.execute("set cache_size 1");
      node.append(null, WipingNode.secret(9, 50_000), WipingNode.secret(10, 50_000));
      AtomicBoolean erased = new AtomicBoolean();
      first =
          backUp(
              node,
              percent -> {
                if (!erased.getAndSet(true)) {
                  node.erase(WipingNode.SECRETS[1]);
                  node.minute();
                  assertTrue(node.pending());
                }
              });
      backUp(node, percent -> {});
      assertFalse(FileSearch.find(data, WipingNode.SECRETS).isEmpty());
      assertEquals(List.of(first), FileSearch.find(backups, WipingNode.SECRETS));
      node.minute();
      assertEquals(List.of(), FileSearch.find(data, WipingNode.SECRETS));
    }
    restore(first);
    try (WipingNode node = new WipingNode(Address.h2(restored), 2)) {
      assertEquals(before, entries(node, before.get(0).origin()).subList(0, before.size()));
      node.erase(WipingNode.SECRETS[1]);
      node.minute();
      assertEquals(List.of(), FileSearch.find(restored, WipingNode.SECRETS));
    }
  }

  @Test
  @Tag(Tier.FULL)
  void aRestoreEndsTheIncarnationOnceAndReplaysNoLeftoverLog() throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(data))) {
      node.append(null, WipingNode.kept());
      restore(backUp(node, percent -> {}));
      node.append(null, WipingNode.kept());
      Files.copy(data.resolve("parley.redo"), restored.resolve("parley.redo"));
    }
    // A start that gets no further than opening the database.
    try (HikariDataSource pool = Database.pool(Address.h2(restored))) {
      DatabaseHealth health = EmbeddedDatabase.of(pool).orElseThrow().health();
      assertTrue(health.warnings().toString().contains("restored from the backup of " + TAKEN));
    }
    try (WipingNode node = new WipingNode(Address.h2(restored), 2)) {
      assertEquals(new Origin("a", 2), node.state().current());
      assertEquals(1, node.state().entries());
      node.append(null, WipingNode.kept());
      node.database.kill();
    }
    try (WipingNode node = new WipingNode(Address.h2(restored), 3)) {
      assertEquals(new Origin("a", 2), node.state().current());
      assertEquals(2, node.state().entries());
      assertEquals(List.of(), node.store.health().warnings());
      assertTrue(Files.exists(backUp(node, percent -> {})));
    }
  }

  @ParameterizedTest
  @CsvSource({"file:, 0, ''", "file:, 2147483647, ;CIPHER=AES", "split:16:, 2147483647, ''"})
  void aBackupOpensWithTheUrlAndPasswordOfItsDatabase(String prefix, int delay, String cipher)
      throws Exception {
    Function<Path, Address> address =
        folder ->
            new Address(
                Address.h2(folder, delay).url().replace("file:", prefix) + cipher,
                "sa",
                "file user");
    List<Entry> before;
    try (WipingNode node = new WipingNode(address.apply(data))) {
      node.fill();
      before = entries(node, node.state().current());
      restore(backUp(node, percent -> {}));
    }
    assertEquals(cipher.isEmpty() ? 1 : 0, FileSearch.find(backups, "keptkept").size());
    try (WipingNode node = new WipingNode(address.apply(restored), 2)) {
      assertEquals(new Origin("a", 2), node.state().current());
      assertEquals(before, entries(node, before.get(0).origin()));
      assertEquals(List.of(), node.store.health().warnings());
    }
  }

  @Test
  @Tag(Tier.FULL)
  void aCancelledOrDamagedCopyLeavesNoFileAndHoldsUpNoWipe() throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(data))) {
      node.fill();
      assertThrows(
          CancellationException.class,
          () ->
              backUp(
                  node,
                  percent -> {
                    throw new CancellationException();
                  }));
      StoreException e =
          assertThrows(StoreException.class, () -> backUp(node, percent -> damageAPayload()));
      assertTrue(e.getMessage().contains("differs from what was written"), e.getMessage());
      assertEquals(List.of(), FileSearch.find(backups, ""));
      node.erase(WipingNode.SECRETS[1]);
      node.minute();
      assertFalse(node.pending());
    }
  }

  private void damageAPayload() {
    try {
      for (Path path : FileSearch.find(backups, "keptkept")) {
        // The copy may have only compressed payloads so far.
        int at = Files.readString(path, StandardCharsets.ISO_8859_1).indexOf("keptkept");
        if (at >= 0) {
          try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(at);
            file.write('w');
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @Tag(Tier.FULL)
  void aDatabaseThatLacksCommitsIsNotCopied() throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(data))) {
      node.append(null, WipingNode.kept());
      node.database.execute(
          "update parley_setting set content = '00:0' where name = 'commit.number'");
      StoreException e = assertThrows(StoreException.class, () -> backUp(node, percent -> {}));
      assertTrue(e.getMessage().contains("lacks commits"), e.getMessage());
    }
  }

  @Test
  @Tag(Tier.FULL)
  void aTruncatedBackupIsRefusedAtEveryStart() throws Exception {
    byte[] whole;
    try (WipingNode node = new WipingNode(Address.h2(data))) {
      node.fill();
      whole = Files.readAllBytes(backUp(node, percent -> {}));
    }
    for (int length :
        new int[] {
          16_384, whole.length / 4, whole.length / 2, whole.length - 4096, whole.length - 1
        }) {
      Files.write(restored.resolve("parley.mv.db"), Arrays.copyOf(whole, length));
      for (int start = 0; start < 2; start++) {
        try (HikariDataSource pool = Database.pool(Address.h2(restored))) {
          String cause =
              assertThrows(
                      IllegalStateException.class,
                      () -> EmbeddedDatabase.of(pool),
                      length + " bytes")
                  .getMessage();
          assertTrue(cause.contains("truncated or damaged backup"), length + ": " + cause);
        }
      }
    }
  }

  @Test
  @Tag(Tier.FULL)
  void anAbandonedCopyHoldsUpNoWipeAndFails() {
    try (WipingNode node = new WipingNode(Address.h2(data))) {
      node.fill();
      H2Backup source = new H2Backup((H2Transactions) node.transactions, node.store.reads());
      node.erase(WipingNode.SECRETS[1]);
      IntConsumer stalled =
          percent -> {
            if (node.pending()) {
              source.abandon();
              node.minute();
              assertFalse(node.pending());
            }
          };
      assertThrows(StoreException.class, () -> source.write(backups.resolve("a"), TAKEN, stalled));
    }
  }
}
