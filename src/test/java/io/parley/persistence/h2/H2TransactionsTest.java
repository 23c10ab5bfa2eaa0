package io.parley.persistence.h2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.replica.StoreException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class H2TransactionsTest {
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
