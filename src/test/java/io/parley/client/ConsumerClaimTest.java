package io.parley.client;

import static io.parley.client.testing.ClientContract.next;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.testing.InMemoryCluster;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ConsumerClaimTest {
  private final InMemoryCluster cluster = InMemoryCluster.start(1);
  private final Parley parley = cluster.client();

  @AfterEach
  void close() {
    cluster.close();
  }

  /** Runs a consumer, as a server would after its start, until it has handled a new entry. */
  private List<String> warnings(ApplicationDatabase database, String name, String... streams)
      throws Exception {
    parley.stream("orders").append("tea", Codec.text());
    BlockingQueue<Entry> handled = new LinkedBlockingQueue<>();
    CursorStore cursors = new DatabaseCursors(name, database.source(), database.transaction());
    LogConsumer consumer = parley.streams(streams).consumer(cursors, handled::addAll);
    Thread thread = new Thread(consumer);
    try (consumer) {
      thread.start();
      next(handled);
    }
    thread.join();
    assertEquals(List.of(), consumer.problems());
    return consumer.warnings();
  }

  private static ApplicationDatabase database(String name) throws SQLException {
    return new ApplicationDatabase("claim-" + name);
  }

  @Test
  void onlyTheSameConsumerInASecondDatabaseIsWarned() throws Exception {
    try (ApplicationDatabase first = database("first");
        ApplicationDatabase second = database("second")) {
      assertEquals(List.of(), warnings(first, "billing", "orders", "refunds"));
      String register = parley.registers("parley.", Codec.text()).names().get(0);

      String warning = warnings(second, "billing", "refunds", "orders").get(0);
      assertTrue(warning.contains("another database") && warning.endsWith(register), warning);
      assertEquals(List.of(), warnings(first, "billing", "orders", "refunds"));
      assertEquals(List.of(), warnings(second, "billing", "orders"));
      assertEquals(List.of(), warnings(second, "mail / " + "ü".repeat(190), "orders", "refunds"));

      parley.register(register, Codec.text()).delete();
      assertEquals(List.of(), warnings(second, "billing", "orders", "refunds"));
      assertEquals(3, parley.registers("parley.", Codec.text()).names().size());
    }
  }

  @Test
  void aLaterCheckNoticesThatARivalClaimHasWon() {
    ConsumerClaim claim = new ConsumerClaim(parley.log(), "billing", () -> "mine");
    claim.check();
    assertEquals(List.of(), claim.warnings());
    String register = parley.registers("parley.", Codec.text()).names().get(0);
    parley.register(register, Codec.text()).put("theirs");
    claim.check();
    assertEquals(1, claim.warnings().size());
  }
}
