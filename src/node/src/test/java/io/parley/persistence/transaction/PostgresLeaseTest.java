package io.parley.persistence.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.schema.Migration;
import io.parley.postgres.PostgresServer;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedPostgres.class)
class PostgresLeaseTest {
  private final DatabaseHealth health = new DatabaseHealth();
  private final AtomicLong now = new AtomicLong();
  private HikariDataSource pool;
  private PostgresLease first;
  private PostgresLease second;

  @BeforeEach
  void open() throws SQLException {
    PostgresServer server = SharedPostgres.server();
    pool =
        Database.pool(
            new Address(server.url(server.createDatabase()), server.user(), server.password()));
    Migration.run(pool);
    first = new PostgresLease(pool, health, () -> 0);
    second =
        new PostgresLease(
            pool, new DatabaseHealth(), () -> now.addAndGet(PostgresLease.EXPIRY.toNanos()));
    first.acquire();
  }

  @AfterEach
  void close() {
    pool.close();
  }

  private void endSessions() throws SQLException {
    String name = PostgresDatabase.of(pool).orElseThrow().name();
    SharedPostgres.server()
        .execute(
            "select pg_terminate_backend(pid, 60000) from pg_stat_activity where datname = '"
                + name
                + "'");
    pool.getHikariPoolMXBean().softEvictConnections();
  }

  @Test
  void aKilledHolderIsNotWaitedFor() throws SQLException {
    endSessions();
    second.acquire();
    assertEquals(PostgresLease.EXPIRY.toNanos(), now.get(), "it looked once");
  }

  @Test
  void aRedeployedNodeDoesNotWaitEvenAfterALateRenewal() {
    first.release();
    first.renew();
    second.acquire();
    assertEquals(0, now.get(), "it saw no holder");
  }

  @Test
  void aLostConnectionDoesNotCostTheLease() throws SQLException {
    endSessions();
    first.renew();
    assertEquals(List.of(), health.problems());
  }

  @Test
  void aLongTransactionKeepsItsTimeout() {
    List<Duration> timeouts = new ArrayList<>();
    Transactions recording =
        new Transactions() {
          @Override
          public void run(Consumer<EntityManager> work) {
            run(TIMEOUT, work);
          }

          @Override
          public void run(Duration timeout, Consumer<EntityManager> work) {
            timeouts.add(timeout);
          }
        };
    first.guard(recording).run(Duration.ofMinutes(10), em -> {});
    assertEquals(List.of(Duration.ofMinutes(10)), timeouts);
  }

  @Test
  void aFrozenHolderIsReplacedAndThenRefusesWrites() {
    second.acquire();
    first.renew();
    assertTrue(health.problems().get(0).contains("another node is using it"));
    Transactions guarded = first.guard(work -> {});
    assertThrows(StoreException.class, () -> guarded.run(em -> {}));
    second.release();
    first.renew();
    guarded.run(em -> {});
    assertEquals(List.of(), health.problems());
  }
}
