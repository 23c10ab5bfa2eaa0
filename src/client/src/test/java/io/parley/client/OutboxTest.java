package io.parley.client;

import static io.parley.client.ParleyTest.connect;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.access.Logged;
import io.parley.client.UnreliableNode.Fault;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An outbox publishes committed rows only, and each at one node. */
class OutboxTest {
  private final List<Thread> senders = new ArrayList<>();
  private ApplicationDatabase database;

  @BeforeEach
  void createTable() throws SQLException {
    database =
        new ApplicationDatabase("outbox" + System.nanoTime(), ApplicationTransactionsTest.OUTBOX);
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Thread sender : senders) {
      sender.join();
    }
    database.close();
  }

  /** Sends until the client is closed. */
  private void send(EventLog log) {
    Thread sender = new Thread(log.outbox(database.source()), "sender");
    senders.add(sender);
    sender.start();
  }

  private long rows() {
    return database.number("SELECT count(*) FROM parley_outbox");
  }

  private void awaitSent() {
    eventually("all rows are sent", this::rows, rows -> rows == 0);
  }

  private void update(String assignment) throws SQLException {
    try (Connection connection = database.source().getConnection();
        Statement statement = connection.createStatement()) {
      statement.executeUpdate("UPDATE parley_outbox SET " + assignment);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true"})
  void twoOutboxesBehindABalancerAppendEachRowOnce(boolean advertised, boolean addressClaims)
      throws Exception {
    try (Balancer balancer = new Balancer(false, advertised);
        Parley one = connect(balancer.uri());
        Parley other = connect(balancer.uri())) {
      List<String> entries = IntStream.range(100, 300).mapToObj(i -> "entry " + i).toList();
      Outbox outbox = one.log().outbox(database.source());
      entries.forEach(entry -> outbox.append(entry, Codec.text()));
      if (addressClaims) {
        update("node = '" + balancer.uri() + "'");
      }
      IntStream.range(0, 3).forEach(i -> balancer.node(i).failNext(Fault.LOST_AFTER));
      send(one.log());
      send(other.log());
      awaitSent();
      assertEquals(
          entries, UnreliableNode.merged(balancer.node(0), balancer.node(1), balancer.node(2)));
    }
  }

  /** As when each server calls its own node 127.0.0.1. */
  @Test
  void aRowFollowsItsNodeWhenItsAddressLeadsToAnother() throws Exception {
    try (Balancer cluster = new Balancer(false, true);
        Parley parley = connect(cluster.node(0).uri())) {
      parley.log().outbox(database.source()).append("a", Codec.text());
      update("node = '" + cluster.node(0).uri() + "#n2'");
      send(parley.log());
      awaitSent();
      assertEquals(List.of("a"), cluster.node(1).entries());
      assertEquals(List.of("a"), cluster.entries());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRowStaysUntilItsLevelIsReachedOrItsKeyGetsOld(boolean reached) throws Exception {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1");
        Parley parley = connect(node.uri())) {
      node.reachLevels(false);
      parley.log().outbox(database.source()).append("a", Codec.text());
      send(parley.log().withLevel(ReplicationLevel.ALL));
      eventually("it is retried", node::levels, levels -> levels.size() > 1);
      assertEquals(1, rows());
      if (reached) {
        node.reachLevels(true);
      } else {
        update("written = 0");
      }
      awaitSent();
      assertEquals(List.of("a"), node.entries());
    }
  }

  @Test
  void aStrictOutboxPublishesOnlyWithACommit() throws Exception {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(node.uri());
        Connection connection = database.source().getConnection()) {
      Outbox outbox = parley.log().outbox(database.source()).strict();
      assertThrows(
          IllegalStateException.class,
          () -> outbox.append(connection, "auto-commit", Codec.text()));
      connection.setAutoCommit(false);
      assertThrows(
          IllegalStateException.class, () -> outbox.append("another connection", Codec.text()));
      outbox.append(connection, "rolled back", Codec.text());
      connection.rollback();
      outbox.append(connection, "committed", Codec.text());
      connection.commit();
      database.transaction().begin();
      outbox.append("managed", Codec.text());
      database.transaction().commit();
      send(parley.log());
      awaitSent();
      assertEquals(List.of("committed", "managed"), node.entries().stream().sorted().toList());
    }
  }

  @Test
  void autoCommitWorksByDefaultWithOneWarning() throws Exception {
    try (Logged logged = new Logged();
        UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(node.uri())) {
      Outbox outbox = parley.log().outbox(database.source());
      outbox.append("a", Codec.text());
      outbox.append("b", Codec.text());
      assertEquals(2, rows());
      assertEquals(1, logged.lines().stream().filter(text -> text.contains("auto-commit")).count());
    }
  }

  @Test
  void rowsLeaveAFrozenNodeWithTheirIds() throws Exception {
    try (UnreliableNode first = new UnreliableNode(1, 0).named("n1");
        UnreliableNode second = new UnreliableNode(2, 0).named("n2");
        Parley parley = connect(first.uri(), second.uri())) {
      first.reachLevels(false);
      parley.log().outbox(database.source()).append("a", Codec.text());
      parley.stream("orders").outbox(database.source()).append("b", Codec.text());
      send(parley.log().withLevel(ReplicationLevel.MAJORITY));
      eventually("the first node has both", first::entries, entries -> entries.size() == 2);
      first.freeze();
      awaitSent();
      assertEquals(2, Set.copyOf(second.stored("id")).size());
      assertEquals(Set.copyOf(first.stored("id")), Set.copyOf(second.stored("id")));
      assertEquals(Set.of("", "orders"), Set.copyOf(second.stored("stream")));
    }
  }

  @Test
  void sendersWithDifferentNearestNodesStoreOneCopy() throws Exception {
    try (Balancer cluster = new Balancer(false, true);
        Parley one = connect(cluster.node(0).uri());
        Parley other = connect(cluster.node(1).uri())) {
      List<String> entries = IntStream.range(100, 600).mapToObj(i -> "entry " + i).toList();
      Outbox outbox = one.stream("orders").outbox(database.source());
      entries.forEach(entry -> outbox.append(entry, Codec.text()));
      send(one.log());
      send(other.log());
      awaitSent();
      assertEquals(entries, cluster.entries());
    }
  }

  @Test
  void aRowThatWasClaimedWithoutAnIdentityKeepsItsKey() throws Exception {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(node.uri())) {
      parley.log().outbox(database.source()).append("a", Codec.text());
      update("id = 'row', node = '" + node.uri() + "'");
      parley.log().appendAsync("a", Codec.text(), "row").join();
      send(parley.log());
      awaitSent();
      assertEquals(List.of("a"), node.entries());
    }
  }

  @Test
  void aRowWithAnIdentityLeavesANodeThatCannotBeFound() throws Exception {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1");
        Parley parley = connect(node.uri())) {
      Outbox orders = parley.stream("orders").outbox(database.source());
      orders.append("claimed", Codec.text());
      update("written = 0, node = 'identified:" + node.uri() + "#n0'");
      orders.append("unclaimed", Codec.text());
      send(parley.log());
      awaitSent();
      assertEquals(List.of("orders", "orders"), node.stored("stream"));
    }
  }

  @Test
  void aForbiddenStreamHoldsUpNoOtherAndLosesNothing() throws Exception {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1")) {
      node.forbid("secret");
      try (Parley parley = connect(node.uri())) {
        Outbox secret = parley.stream("secret").outbox(database.source());
        IntStream.range(0, 1300).forEach(i -> secret.append("s" + i, Codec.text()));
        parley.stream("orders").outbox(database.source()).append("a", Codec.text());
        send(parley.log());
        eventually("the allowed row passes", node::entries, List.of("a")::equals);
      }
      senders.get(0).join();
      node.forbid("");
      try (Parley parley = connect(node.uri())) {
        send(parley.log());
        awaitSent();
        assertEquals(1301, node.entries().size());
      }
    }
  }
}
