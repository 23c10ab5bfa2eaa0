package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.server.Ports;
import io.parley.it.support.Eventually;
import jakarta.transaction.UserTransaction;
import java.net.URI;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parley work in an application's transaction takes effect with that transaction, exactly once. */
class ApplicationTransactionsTest {
  /** The schema as the manual gives it. */
  static final String OUTBOX =
      "CREATE TABLE parley_outbox (id VARCHAR(36) PRIMARY KEY, written BIGINT NOT NULL,"
          + " media_type VARCHAR(200) NOT NULL, payload BYTEA NOT NULL, node VARCHAR(500),"
          + " refused VARCHAR(1000))";

  private static final String CURSORS =
      "CREATE TABLE parley_cursor"
          + " (consumer VARCHAR(200) PRIMARY KEY, changes BIGINT NOT NULL, reached TEXT NOT NULL)";

  private static final int WRITES = 120;

  private static long left(ApplicationDatabase database) {
    return database.number("SELECT count(*) FROM parley_outbox");
  }

  private static void bill(ApplicationDatabase database, String entry) {
    try (Connection connection = database.source().getConnection();
        PreparedStatement insert = connection.prepareStatement("INSERT INTO bill VALUES (?)")) {
      insert.setString(1, entry);
      insert.executeUpdate();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Each sender stops midway, as in a crash. Two senders run at once. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void whatWasCommittedIsAppendedOnceAndWhatWasTakenBackIsNot(long seed) throws Exception {
    try (ApplicationDatabase database = new ApplicationDatabase("outbox" + seed, OUTBOX);
        UnreliableNode one = new UnreliableNode(seed, 40).named("n1");
        UnreliableNode other = new UnreliableNode(-seed, 40);
        Parley parley =
            Parley.at(URI.create("http://127.0.0.1:" + Ports.reserved()), one.uri(), other.uri())
                .login("test", "test")
                .timeout(Eventually.DEADLINE)
                .connect()) {
      UserTransaction transaction = database.transaction();
      Outbox writing = parley.log().outbox(database.source());
      List<Thread> senders = new ArrayList<>();
      for (int i = 0; i < WRITES; i++) {
        transaction.begin();
        writing.append("entry " + i, Codec.text());
        if (i % 4 == 0) {
          transaction.rollback();
        } else {
          transaction.commit();
        }
        if (i % 10 == 0) {
          senders.forEach(Thread::interrupt);
          for (int sender = 0; sender < 2; sender++) {
            Thread thread = new Thread(parley.log().outbox(database.source()), "sender " + i);
            thread.start();
            senders.add(thread);
          }
        }
      }
      Eventually.eventually("all is sent", () -> left(database), left -> left == 0);
      for (Thread sender : senders) {
        sender.interrupt();
        sender.join();
      }
      assertEquals(
          IntStream.range(0, WRITES)
              .filter(i -> i % 4 != 0)
              .mapToObj(i -> "entry " + i)
              .sorted()
              .toList(),
          UnreliableNode.merged(one, other));
    }
  }

  @Test
  void whatNoNodeTakesStaysWithTheReasonAndHoldsUpNothing() throws Exception {
    try (ApplicationDatabase database = new ApplicationDatabase("refused", OUTBOX);
        UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = Parley.at(node.uri()).login("test", "test").connect()) {
      Thread sender;
      try (Outbox outbox = parley.log().outbox(database.source())) {
        outbox.append("poison", Codec.text());
        outbox.append("good", Codec.text());
        sender = new Thread(outbox, "sender");
        sender.start();
        Eventually.eventually("the other one is sent", () -> left(database), left -> left == 1);
        Eventually.eventually(
            "it says why",
            () -> database.number("SELECT count(*) FROM parley_outbox WHERE refused = 'why'"),
            said -> said == 1);
      }
      sender.join();
      assertEquals(List.of("good"), node.entries());
    }
  }

  @Test
  void creatingATableDoesNotCommitTheCallersTransaction() throws Exception {
    try (ApplicationDatabase database =
            new ApplicationDatabase("missing", "CREATE TABLE bill (entry VARCHAR(100))");
        UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = ParleyTest.connect(node.uri())) {
      database.transaction().begin();
      bill(database, "a");
      parley.log().outbox(database.source()).append("a", Codec.text());
      database.transaction().rollback();
      assertEquals(0, left(database));
      assertEquals(0, database.number("SELECT count(*) FROM bill"));
    }
  }

  @Test
  void aUserWhoMayNotCreateTheTableGetsItsDefinition() throws Exception {
    try (ApplicationDatabase database =
        new ApplicationDatabase("limited", "CREATE USER shop PASSWORD ''")) {
      JdbcDataSource limited = new JdbcDataSource();
      limited.setURL("jdbc:h2:mem:limited");
      limited.setUser("shop");
      CursorStore cursors = new DatabaseCursors("billing", limited, database.transaction());
      String error = assertThrows(IllegalStateException.class, cursors::load).getMessage();
      assertTrue(error.contains("run: CREATE TABLE parley_cursor"), error);
    }
  }

  @Test
  void aCursorIsKeptWithTheWorkAndOneOfTwoConsumersGoesOn() throws Exception {
    try (ApplicationDatabase database =
        new ApplicationDatabase("cursors", CURSORS, "CREATE TABLE bill (entry VARCHAR(100))")) {
      DatabaseCursors one =
          new DatabaseCursors("billing", database.source(), database.transaction());
      DatabaseCursors other =
          new DatabaseCursors("billing", database.source(), database.transaction());
      assertEquals("", one.load());
      assertEquals("", other.load());
      one.advance("a", () -> bill(database, "a"));
      assertThrows(
          CursorStore.OvertakenException.class,
          () -> other.advance("a", () -> bill(database, "a again")));
      assertEquals("a", other.load());
      other.advance("b", () -> bill(database, "b"));
      assertThrows(
          CursorStore.OvertakenException.class,
          () -> one.advance("b", () -> bill(database, "b again")));
      assertEquals("b", one.load());
      assertThrows(
          UnsupportedOperationException.class,
          () ->
              one.advance(
                  "c",
                  () -> {
                    bill(database, "c");
                    throw new UnsupportedOperationException("the application's fault");
                  }));
      assertEquals("b", one.load());
      one.advance("c", () -> bill(database, "c"));
      assertEquals(3, database.number("SELECT count(*) FROM bill"));
    }
  }
}
