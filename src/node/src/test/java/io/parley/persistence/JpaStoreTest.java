package io.parley.persistence;

import static io.parley.persistence.StoreContract.changes;
import static io.parley.persistence.StoreContract.entry;
import static io.parley.persistence.StoreContract.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.it.Tier;
import io.parley.persistence.log.BlockRow;
import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.TileRow;
import io.parley.replica.Replica;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the store on H2 with the release's settings, in addition to the shared contract. */
class JpaStoreTest extends StoreContract {
  private static final Duration AHEAD = Duration.ofSeconds(60);
  private static final Origin A = new Origin("a", 1);

  @TempDir Path folder;

  @Override
  Database create() {
    return Database.h2(folder.resolve("contract"));
  }

  @Test
  void aReopenedReplicaHasTheSameDigest() {
    Replica replica;
    try (Database database = Database.h2(folder)) {
      replica = Replica.open("a", database.store(), 7, AHEAD, new SplittableRandom(1));
      for (int i = 0; i < 5; i++) {
        WriteBatch batch = replica.begin(1_000 + i);
        batch.append("text/plain", ("x" + i).getBytes(StandardCharsets.UTF_8));
        batch.increment("c" + i % 2, 3);
        batch.put("r" + i % 3, "text/plain", new byte[] {1});
        replica.store().write(batch.changes());
        replica.install(batch);
      }
    }
    try (Database database = Database.h2(folder)) {
      Replica again = Replica.open("a", database.store(), 8, AHEAD, new SplittableRandom(1));
      assertEquals(replica.digest(), again.digest());
      assertEquals(replica.state(), again.state());
      assertEquals(10, again.store().cells(again.state().current(), 0, 100, 100, 100_000).size());
    }
  }

  @Test
  void entriesAreInsertedAsEntitiesInBatches() {
    try (Database database = Database.h2(folder)) {
      Replica replica = Replica.open("a", database.store(), 7, AHEAD, new SplittableRandom(1));
      WriteBatch batch = replica.begin(0);
      for (int i = 0; i < 200; i++) {
        batch.append("text/plain", new byte[8]);
      }
      var statistics = database.statistics();
      statistics.clear();

      replica.store().write(batch.changes());

      assertEquals(6, statistics.getEntityStatistics(BlockRow.class.getName()).getInsertCount());
      assertEquals(8, statistics.getEntityStatistics(EntryRow.class.getName()).getInsertCount());
      assertTrue(statistics.getPrepareStatementCount() < 10, statistics::toString);
    }
  }

  @Test
  @Tag(Tier.FULL)
  void startUpReadsTheOriginsAndNotTheLog() throws SQLException {
    int batches = 50;
    int size = 2_000;
    try (Database database = Database.h2(folder)) {
      Replica replica = Replica.open("a", database.store(), 7, AHEAD, new SplittableRandom(1));
      for (int i = 0; i < batches; i++) {
        WriteBatch batch = replica.begin(i);
        for (int j = 0; j < size; j++) {
          batch.append("text/plain", new byte[8]);
        }
        replica.store().write(batch.changes());
        replica.install(batch);
      }
    }
    try (Database database = Database.h2(folder)) {
      database.statistics().clear();
      Replica replica = Replica.open("a", database.store(), 8, AHEAD, new SplittableRandom(1));
      assertEquals((long) batches * size, replica.state().entries());
      // Loads one origin, the marker of the current origin, and the last commit's number. There are
      // no checkpoints.
      assertEquals(3, database.statistics().getEntityLoadCount());
      assertEquals(8, database.statistics().getPrepareStatementCount());
      assertEquals(batches * size / TileRow.WIDTH, StoreContract.checkTiles(database, replica));
    }
  }

  @Test
  void aLockedRowIsAnErrorAndTheNextWriteGoesOn() throws Exception {
    Address address = Address.h2(folder);
    try (Database database =
        Database.at(
            new Address(address.url() + ";LOCK_TIMEOUT=100", address.user(), address.password()))) {
      JpaStore store = database.store();
      store.write(
          changes(A, List.of(state(A, 1)), List.of(entry(A, 1, 0, 1)), List.of(), List.of()));
      // The first commit after a load is never deferred.
      store.load();
      var both = state(A, 2, List.of(entry(A, 1, 0, 1), entry(A, 2, 1, 1)));
      var next = changes(A, List.of(both), List.of(entry(A, 2, 1, 1)), List.of(), List.of());
      try (Connection other = database.connection();
          var statement = other.createStatement()) {
        other.setAutoCommit(false);
        statement.execute("update parley_origin set stamp = stamp");
        assertThrows(StoreException.class, () -> store.write(next));
        // A commit whose answer was lost may be about to change the locked row.
        assertThrows(StoreException.class, store::load);
        other.rollback();
      }
      store.write(next);
      assertEquals(2, store.entries(A, 0, 10, 10, 1_000).size());
    }
  }

  @Test
  void aClosedDatabaseIsAnError() {
    try (Database database = Database.h2(folder)) {
      JpaStore store = database.store();
      var write = changes(A, List.of(state(A, 1)), List.of(), List.of(), List.of());
      database.pool().close();
      assertThrows(StoreException.class, () -> store.write(write));
      assertThrows(StoreException.class, store::load);
      assertThrows(StoreException.class, () -> store.cells(A, 0, 1, 1, 1));
    }
  }
}
