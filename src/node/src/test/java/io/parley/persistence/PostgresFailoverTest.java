package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.it.Tier;
import io.parley.postgres.PostgresServer;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.StoreException;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A lagging standby takes over under a running store. A copy of the database stands for it. */
@ExtendWith(SharedPostgres.class)
@Tag(Tier.FULL)
class PostgresFailoverTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private PostgresServer server;
  private String name;
  private Database database;
  private JpaStore store;
  private Replica replica;
  private Origin origin;

  @BeforeEach
  void open() throws SQLException {
    server = SharedPostgres.server();
    name = server.createDatabase();
    database = Database.at(new Address(server.url(name), server.user(), server.password()));
    store = database.store();
    replica = Replica.open("a", store, 1, Replicas.MAX_AHEAD, random);
    origin = replica.state().current();
    append(5);
    server.execute("alter database " + name + " allow_connections false");
    server.execute(
        "select pg_terminate_backend(pid) from pg_stat_activity where datname = '" + name + "'");
    database.pool().getHikariPoolMXBean().softEvictConnections();
    server.execute("create database " + name + "_standby template " + name);
    server.execute("alter database " + name + " allow_connections true");
  }

  private void failOver() throws SQLException {
    server.execute("drop database " + name + " with (force)");
    server.execute("create database " + name + " template " + name + "_standby");
    database.pool().getHikariPoolMXBean().softEvictConnections();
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

  @Test
  void noHoleIsWrittenOrReadAndNoSequenceIsIssuedAgain() throws SQLException {
    append(3);
    Replica peer = Replicas.open("b");
    Replicas.merge(peer, replica, 1 << 20);
    var entries = store.entries(origin, 0, 8, 99, 1 << 20);
    failOver();
    assertThrows(StoreException.class, () -> append(1));
    assertThrows(StoreException.class, () -> store.entries(origin, 0, 8, 99, 1 << 20));
    replica.reload();
    assertNotEquals(origin, replica.state().current());
    assertWarning("went back from commit 8 to 5");
    // A reader may still hold the state from before the reload.
    assertThrows(StoreException.class, () -> store.entries(origin, 0, 8, 99, 1 << 20));
    append(2);
    Replicas.merge(replica, peer, 1 << 20);
    Replicas.merge(peer, replica, 1 << 20);
    assertEquals(entries, store.entries(origin, 0, 8, 99, 1 << 20));
    assertEquals(10, peer.state().entries());
    assertEquals(peer.digest(), replica.digest());
  }

  @Test
  void anIdleStoreNoticesAndARestartDoesNotForget() throws SQLException {
    append(1);
    store.relieve();
    failOver();
    assertThrows(StoreException.class, store::relieve);
    store.load();
    Replica restarted = Replica.open("a", database.store(), 2, Replicas.MAX_AHEAD, random);
    assertNotEquals(origin, restarted.state().current());
  }

  @Test
  void lostCellsOfPeersComeBackInAnyOrder() throws SQLException {
    Replica b = Replicas.open("b");
    Replica c = Replicas.open("c");
    Replicas.write(b, batch -> batch.increment("n", 1));
    Replicas.write(c, batch -> batch.increment("n", 2));
    Replicas.merge(replica, b, 1 << 20);
    failOver();
    assertThrows(StoreException.class, () -> Replicas.merge(replica, c, 1 << 20));
    replica.reload();
    // Now c gets the row number that b had.
    Replicas.merge(replica, c, 1 << 20);
    Replicas.merge(replica, b, 1 << 20);
    Replica fresh = Replicas.open("d");
    Replicas.merge(fresh, replica, 1 << 20);
    assertEquals(3, fresh.state().origins().size());
    assertEquals(replica.digest(), fresh.digest());
  }

  @Test
  void aStandbyThatHasEverythingChangesNothing() throws SQLException {
    failOver();
    replica.reload();
    append(1);
    assertEquals(6, replica.state().version(origin));
    assertEquals(List.of(), store.health().warnings());
  }
}
