package io.parley.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.crdt.Origin;
import io.parley.local.MemoryStore;
import io.parley.persistence.log.StoredEntries;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.retention.Erasures;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How entries move between rows and blocks. */
class BlockStoreTest {
  private static final Origin A = new Origin("a", 1);

  private final List<Entry> written = new ArrayList<>();
  private RepairingNode node;

  Database create(Path folder) throws SQLException {
    return Database.h2(folder);
  }

  @BeforeEach
  void open(@TempDir Path folder) throws SQLException {
    node = new RepairingNode("a", create(folder));
  }

  @AfterEach
  void close() {
    node.database.close();
  }

  private void append(int count) {
    append(count, 1);
  }

  private void append(int count, int repeats) {
    Replicas.write(
        node.replica,
        batch -> {
          for (int i = 0; i < count; i++) {
            byte[] payload = ("entry " + written.size()).repeat(repeats).getBytes(UTF_8);
            written.add(batch.append("text/plain", payload));
          }
        });
  }

  /** Also checks every entry. */
  private void assertStored(long blocks, long rows) {
    List<Entry> stored = node.store.entries(A, 0, node.replica.state().version(A), 999, 1 << 20);
    ModelledStore.same(written, stored);
    assertEquals(
        List.of(blocks, rows), List.of(count("parley_entry_block"), count("parley_entry")));
  }

  private long count(String table) {
    return node.store
        .reads()
        .read(
            "a count",
            em -> Statements.query(em, "select count(*) from " + table, row -> row.getLong(1)))
        .get(0);
  }

  private void erase(int sequence) {
    Replicas.write(
        node.replica, batch -> Erasures.entry(batch, written.get(sequence), "asked", null));
    Entry erased = new LogReader(node.store).entry(node.replica.state(), A, sequence).orElseThrow();
    assertFalse(erased.hasBody());
    written.set(sequence, erased);
  }

  @Test
  void rowsAreFoldedWhenTheirBlockIsCompleteAlsoAfterARestart() {
    append(100);
    assertStored(3, 4);
    append(27);
    assertStored(3, 31);
    append(1);
    assertStored(4, 0);
    append(10);
    node.start();
    append(60);
    assertStored(6, 6);
  }

  @Test
  void largeEntriesStayRowsAmongTheirBlock() {
    append(3);
    append(1, 999);
    assertStored(0, 4);
    append(30);
    append(30, 999);
    append(32, 999);
    assertStored(2, 63);
    erase(3);
    erase(4);
    assertStored(2, 63);
  }

  @Test
  void theRowsOfAnEarlierReleaseStayAndTheirLastBlockIsCompleted() {
    append(70);
    StoredEntries.unpackAll(node.database);
    node.start();
    append(30);
    erase(5);
    assertStored(1, 68);
  }

  @Test
  void anErasedBodyDoesNotComeBackWithItsBlock() {
    append(10);
    erase(4);
    append(22);
    assertStored(1, 0);
    for (int sequence = 5; sequence < 32; sequence++) {
      erase(sequence);
    }
    assertStored(1, 0);
  }

  @Test
  void aTruncationSplitsABlockThatOtherEntriesThenComplete() {
    append(40);
    Replica fork =
        Replica.open("a", new MemoryStore(), 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
    append(300);
    Replicas.write(node.replica, batch -> batch.startIncarnation(2));
    node.replica.truncate(A, 40, Replicas.NOW);
    node.replica.reload();
    written.subList(40, 340).clear();
    assertStored(1, 8);

    // The same salts and times give the same first entries.
    Replicas.write(
        fork, batch -> written.forEach(one -> batch.append("text/plain", one.payload())));
    Replicas.write(
        fork,
        batch -> {
          while (written.size() < 70) {
            written.add(batch.append("a/b", new byte[9]));
          }
        });
    Replicas.merge(node.replica, fork, 1 << 20);
    assertStored(2, 6);
  }

  @Test
  void aReaderMissesNoEntryWhileItIsFolded() {
    append(32);
    AtomicReference<ReplicaState> state = new AtomicReference<>(node.replica.state());
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < 200; i++) {
                append(16);
                state.set(node.replica.state());
              }
            });
    try {
      do {
        long version = state.get().version(A);
        assertEquals(20, node.store.entries(A, version - 20, version, 99, 1 << 20).size());
      } while (!writer.isDone());
    } finally {
      writer.join();
    }
    assertEquals(List.of(), node.rows.takeSuspects());
  }
}
