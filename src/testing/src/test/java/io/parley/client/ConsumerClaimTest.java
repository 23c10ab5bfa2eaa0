package io.parley.client;

import static io.parley.client.testing.ClientContract.next;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.testing.InMemoryCluster;
import io.parley.client.testing.LoopbackCluster;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class ConsumerClaimTest {
  private static final ConsumerClaim.Mark MINE = new ConsumerClaim.Mark("mine", 1);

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

  private static ApplicationDatabase copyOf(ApplicationDatabase original, Path folder)
      throws SQLException {
    Path dump = folder.resolve("dump.sql");
    try (Connection connection = original.source().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("SCRIPT TO '" + dump + "'");
    }
    return new ApplicationDatabase(
        "claim-" + folder.getFileName(), "RUNSCRIPT FROM '" + dump + "'");
  }

  /** The claim of a server that has just started, after its first check. */
  private ConsumerClaim started(ApplicationDatabase database, String name) {
    DatabaseCursors cursors = new DatabaseCursors(name, database.source(), database.transaction());
    assertEquals("", cursors.load());
    ConsumerClaim claim = new ConsumerClaim(parley.log(), name, cursors::mark);
    claim.check();
    return claim;
  }

  @Test
  void theLaterOfADatabaseAndItsCopyIsWarned(@TempDir Path folder) throws Exception {
    try (ApplicationDatabase original = database("original")) {
      assertEquals(List.of(), warnings(original, "billing", "orders"));
      try (ApplicationDatabase copy = copyOf(original, folder)) {
        for (int starts = 0; starts < 2; starts++) {
          assertEquals(List.of(), warnings(original, "billing", "orders"));
          String warning = warnings(copy, "billing", "orders").get(0);
          assertTrue(warning.contains("a copy of this one"), warning);
        }
      }
    }
  }

  @Test
  void aRunningConsumerIsWarnedOnceACopyOfItsDatabaseIsUsed(@TempDir Path folder) throws Exception {
    try (ApplicationDatabase original = database("running")) {
      ConsumerClaim running = started(original, "billing");
      try (ApplicationDatabase copy = copyOf(original, folder)) {
        // This could be a database that has moved.
        assertEquals(List.of(), started(copy, "billing").warnings());
        running.check();
        assertEquals(1, running.warnings().size());
      }
    }
  }

  @Test
  void serversThatShareADatabaseAreNotWarnedWhenOthersStart() throws Exception {
    try (ApplicationDatabase shared = database("shared")) {
      ConsumerClaim running = started(shared, "billing");
      for (String name : List.of("billing", "mail", "billing", "mail")) {
        assertEquals(List.of(), started(shared, name).warnings());
        running.check();
        assertEquals(List.of(), running.warnings());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConsumerThatMayNotUseTheRegisterSaysSo(boolean mayRead) throws Exception {
    try (LoopbackCluster nodes = new LoopbackCluster();
        Parley limited = Parley.at(URI.create(nodes.url("n1"))).login("test", "test").connect()) {
      nodes.otherwise(
          exchange -> {
            if (mayRead && exchange.getRequestMethod().equals("GET")) {
              nodes.serve(exchange);
            } else {
              LoopbackCluster.problem(403, "forbidden", "no right").handle(exchange);
            }
          });
      ConsumerClaim claim = new ConsumerClaim(limited.log(), "billing", step -> MINE);
      claim.check();
      String warning = claim.warnings().get(0);
      assertTrue(warning.contains("write the register parley.consumers.billing."), warning);
    }
  }

  @Test
  void aLaterCheckNoticesThatARivalClaimHasWon() {
    ConsumerClaim claim = new ConsumerClaim(parley.log(), "billing", step -> MINE);
    claim.check();
    assertEquals(List.of(), claim.warnings());
    String register = parley.registers("parley.", Codec.text()).names().get(0);
    parley.register(register, Codec.text()).put("theirs");
    claim.check();
    assertEquals(1, claim.warnings().size());
  }
}
