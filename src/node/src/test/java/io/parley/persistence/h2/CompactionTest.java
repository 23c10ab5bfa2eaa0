package io.parley.persistence.h2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.JpaStore;
import io.parley.persistence.LocalTransactions;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
class CompactionTest {
  private static final int STORES = 200;
  private static final int ENTRIES = 50;
  private static final int REGISTER_BYTES = 200_000;

  /** Without compaction the file keeps each of the register's values, 40 MB. */
  @Test
  void entriesDoNotKeepWhatWasReplacedBesideThem(@TempDir Path folder) throws Exception {
    ReplicaState written;
    try (Database database = Database.h2(folder);
        var pool = Database.pool(Address.h2(folder))) {
      // H2 would wait 45 s before it moves or reuses anything.
      database.execute("set retention_time 0");
      EmbeddedDatabase embedded = EmbeddedDatabase.of(pool).orElseThrow();
      AtomicLong now = new AtomicLong();
      LocalTransactions local = new LocalTransactions(database.factory());
      JpaStore store =
          new JpaStore(
              database.factory(),
              new H2Transactions(local, embedded, false, () -> Long.MAX_VALUE, now::get));
      Replica replica = open(store);
      for (int i = 0; i < STORES; i++) {
        WriteBatch batch = replica.begin(0);
        for (int entry = 0; entry < ENTRIES; entry++) {
          batch.append("text/plain", new byte[100]);
        }
        batch.put("r", "text/plain", new byte[REGISTER_BYTES]);
        store.write(batch.changes());
        replica.install(batch);
        now.addAndGet(Duration.ofSeconds(11).toNanos());
        store.relieve();
      }
      long size = Files.size(embedded.file());
      assertTrue(size < STORES * REGISTER_BYTES / 5, "bytes: " + size);
      written = replica.state();
      database.kill();
    }
    try (Database database = Database.h2(folder)) {
      JpaStore store = database.store();
      assertEquals(written, open(store).state());
      assertEquals(
          STORES * ENTRIES,
          store.entries(written.current(), 0, Long.MAX_VALUE, 1_000_000, Long.MAX_VALUE).size());
    }
  }

  /** More entries arrive between two steps than the smallest step moves. */
  @Test
  void itKeepsUpWithAHighWriteRate(@TempDir Path folder) throws Exception {
    try (Database database = Database.h2(folder);
        var pool = Database.pool(Address.h2(folder))) {
      database.execute("set retention_time 0");
      EmbeddedDatabase embedded = EmbeddedDatabase.of(pool).orElseThrow();
      AtomicLong now = new AtomicLong();
      LocalTransactions local = new LocalTransactions(database.factory());
      JpaStore store =
          new JpaStore(
              database.factory(),
              new H2Transactions(local, embedded, false, () -> Long.MAX_VALUE, now::get));
      Replica replica = open(store);
      long written = 0;
      for (int second = 0; second < 150; second++) {
        WriteBatch batch = replica.begin(0);
        for (int i = 0; i < 3; i++) {
          batch.append("text/plain", new byte[REGISTER_BYTES]);
          batch.put("r" + i, "text/plain", new byte[3 * REGISTER_BYTES]);
          written += 4 * REGISTER_BYTES;
        }
        store.write(batch.changes());
        replica.install(batch);
        now.addAndGet(Duration.ofSeconds(1).toNanos());
        store.relieve();
      }
      long size = Files.size(embedded.file());
      assertTrue(size < written * 0.6, size + " of " + written + " bytes");
    }
  }

  /** H2 alone would keep every chunk for 45 s, and the file would reach 200 MB. */
  @Test
  void theSpaceOfDeletedRowsIsReusedAtOnce(@TempDir Path folder) throws Exception {
    try (Database database = Database.h2(folder)) {
      JpaStore store = database.store();
      Replica replica = open(store);
      for (int second = 0; second < 50; second++) {
        WriteBatch batch = replica.begin(0);
        batch.append("text/plain", new byte[20_000]);
        for (int i = 0; i < 20; i++) {
          batch.put("r" + i, "text/plain", new byte[REGISTER_BYTES]);
        }
        store.write(batch.changes());
        replica.install(batch);
        store.relieve();
      }
      long size = Files.size(folder.resolve("parley.mv.db"));
      assertTrue(size < 70_000_000, "bytes: " + size);
      ReplicaState written = replica.state();
      database.crash();
      replica.reload();
      assertEquals(written, replica.state());
    }
  }

  private static Replica open(JpaStore store) {
    return Replica.open("a", store, 1, Duration.ofSeconds(60), new SplittableRandom(1));
  }
}
