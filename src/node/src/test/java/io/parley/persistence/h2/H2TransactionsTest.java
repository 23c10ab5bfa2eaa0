package io.parley.persistence.h2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class H2TransactionsTest {
  @ParameterizedTest
  @ValueSource(ints = {0, Integer.MAX_VALUE})
  void aLongerTimeoutReachesTheServer(int writeDelay, @TempDir Path folder) throws Exception {
    List<Duration> timeouts = new ArrayList<>();
    Transactions server =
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
    try (var pool = Database.pool(Address.h2(folder, writeDelay))) {
      new H2Transactions(server, EmbeddedDatabase.of(pool).orElseThrow(), false)
          .run(Duration.ofMinutes(2), em -> {});
    }
    assertEquals(Duration.ofMinutes(2), timeouts.get(0));
  }

  @Test
  void nothingIsBegunThatMayNotFitOnTheDisk(@TempDir Path folder) throws Exception {
    try (var pool = Database.pool(Address.h2(folder))) {
      pool.getConnection().close();
      EmbeddedDatabase database = EmbeddedDatabase.of(pool).orElseThrow();
      AtomicLong free = new AtomicLong(H2Transactions.RESERVED_BYTES - 1);
      AtomicInteger begun = new AtomicInteger();
      H2Transactions transactions =
          new H2Transactions(
              work -> begun.incrementAndGet(), database, false, free::get, System::nanoTime);
      StoreException full =
          assertThrows(StoreException.class, () -> transactions.run(em -> begun.incrementAndGet()));
      assertTrue(full.getMessage().endsWith("got 63 MiB free, want 64"), full.getMessage());
      assertEquals(0, begun.get());
      free.incrementAndGet();
      transactions.run(em -> {});
      assertTrue(begun.get() > 0);
    }
  }
}
