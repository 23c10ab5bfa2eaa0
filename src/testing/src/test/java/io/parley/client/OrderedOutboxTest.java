package io.parley.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import io.parley.access.Logged;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.outbox.OrderedClaim;
import io.parley.client.internal.outbox.OrderedSender;
import io.parley.client.internal.outbox.OutboxProblems;
import io.parley.client.internal.outbox.OutboxTable;
import io.parley.client.internal.write.Endpoints;
import io.parley.client.testing.LoopbackCluster;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the senders of batches and corrections step by step. A new sender is a restart, and has no
 * pauses.
 */
class OrderedOutboxTest {
  private final LoopbackCluster cluster = new LoopbackCluster();
  private final ApplicationDatabase database = new ApplicationDatabase("ordered");
  private final List<URI> addresses =
      List.of(URI.create(cluster.url("n1")), URI.create(cluster.url("n2")));
  private final Calls calls =
      new Calls(
          threads -> HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(),
          () -> "Bearer test",
          new ClientFailures());
  private final Nodes nodes =
      new Nodes(
          addresses,
          Endpoints.from(addresses, calls, ReplicationLevel.ONE),
          calls,
          Eventually.DEADLINE,
          1 << 20);
  private final Parley parley = new Parley(nodes);
  private final TypedStream<String> orders = parley.stream("orders", Codec.text());
  private final Counter total = parley.counter("total");
  private final Register<String> last = parley.register("last", Codec.text());
  private final Outbox outbox = new Outbox(database.source(), nodes, "orders", true);
  private final OutboxProblems problems = new OutboxProblems();
  private int depth;

  OrderedOutboxTest() throws IOException, SQLException {}

  @AfterEach
  void close() {
    parley.close();
    cluster.close();
    database.close();
  }

  private AtomicBatch order(int number) {
    return parley
        .batch()
        .append(orders, "" + number, AppendOptions.DEFAULT.withId("o" + number))
        .add(total, number);
  }

  private void replace(int number, String value) {
    outbox.replace(orders.log().eventWithId("o" + number), value, Codec.text(), "typo");
  }

  private OrderedSender sender(DataSource source) {
    return new OrderedSender(new OutboxTable(source), nodes, problems);
  }

  private void drain() throws Exception {
    OrderedSender sender = sender(database.source());
    for (int steps = 0; sender.step(); steps++) {
      assertTrue(steps < 1000);
    }
  }

  private long rows() {
    return database.number("SELECT count(*) FROM parley_outbox");
  }

  private void backdateClaims(Duration age) throws SQLException {
    OutboxTable table = new OutboxTable(database.source());
    for (String text : table.nodes()) {
      OrderedClaim claim = OrderedClaim.parse(text).orElse(null);
      if (claim != null) {
        table.reclaim(
            text,
            new OrderedClaim(
                    claim.stage(), claim.time() - age.toMillis(), claim.key(), claim.origin())
                .text());
      }
    }
  }

  /** The values that the stream's events have had, in the order of the feed. */
  private List<String> history() {
    return orders
        .log()
        .feed("", 1000, true, false)
        .join()
        .objects("items", item -> EventChange.in(item, ref -> false, Assertions::fail).get(0))
        .stream()
        .map(change -> change.after().map(orders::valueOf).orElse("void"))
        .toList();
  }

  @Test
  void onlyCommittedWritesTakeEffectAndACorrectionFollowsItsEvent() throws Exception {
    try (Outbox running = orders.log().outbox(database.source()).strict()) {
      database.transaction().begin();
      running.add(order(5));
      database.transaction().rollback();
      database.transaction().begin();
      orders
          .log()
          .outbox(database.source())
          .append("91", Codec.text(), AppendOptions.DEFAULT.withId("o91"));
      replace(91, "19");
      running.add(order(7));
      running.append("8", Codec.text());
      running.markVoid(orders.log().eventWithId("o7"), "returned");
      database.transaction().commit();
      assertThrows(IllegalStateException.class, () -> running.add(order(1)));
      new Thread(running).start();
      eventually("sent", () -> assertEquals(0, rows()));
    }
    assertEquals(List.of("91", "19", "7", "8", "void"), history());
    assertEquals(7, total.value().intValue());
  }

  @Test
  void aRefusedBatchAndTheCorrectionsOfAMissingEventHoldUpNothingElse() throws Exception {
    replace(3, "a");
    outbox.add(order(1).create(last, "first"));
    outbox.add(order(2).create(last, "second"));
    outbox.add(order(3));
    replace(3, "b");
    drain();
    assertEquals(4, total.value().intValue());
    assertTrue(problems.recent().get(0).contains("finds no event"));
    drain();
    assertEquals(List.of("1", "3", "a", "b"), history());
    assertEquals(1, rows());
    assertTrue(outbox.problems().get(0).startsWith("A row is refused"));
  }

  @Test
  void aMissingRightKeepsTheOrder() throws Exception {
    HttpHandler forbidden = LoopbackCluster.problem(403, "forbidden", "no right");
    cluster.next("/batch", forbidden, forbidden);
    outbox.add(order(1));
    outbox.add(order(2));
    drain();
    assertEquals(2, rows());
    assertTrue(problems.recent().get(0).endsWith("no right"));
    drain();
    assertEquals(List.of("1", "2"), history());
  }

  @ParameterizedTest
  @CsvSource({"true, 1, 3, 0", "false, 1, 3, 0", "true, 24, 3, 1", "false, 24, 2, 1"})
  void onlyACounterWaitsForADeadNode(boolean taken, int hoursDown, int sum, int refused)
      throws Exception {
    cluster.split();
    cluster.next(
        "/batch",
        exchange -> {
          if (taken) {
            cluster.swallow(exchange);
          }
          cluster.otherwise(
              later -> {
                if (later.getRequestURI().getPath().startsWith("/n2")) {
                  cluster.serve(later);
                }
              });
        });
    outbox.add(order(1).put(last, "first"));
    replace(1, "a");
    outbox.add(order(2).put(last, "second"));
    drain();
    assertEquals(List.of("1", "a", "2"), history());
    assertEquals(2, total.value().intValue());

    backdateClaims(Duration.ofHours(hoursDown));
    cluster.otherwise(cluster::serve);
    drain();
    cluster.heal();
    assertEquals(List.of("1", "a", "2"), history());
    assertEquals(sum, total.value().intValue());
    assertEquals("second", last.get().orElseThrow().value());
    assertEquals(refused, rows());
    assertEquals(refused, outbox.problems().size());
  }

  static IntStream seeds() {
    return IntStream.range(0, Math.min(100, Integer.getInteger("parley.sim.seeds", 10)) / 3);
  }

  /** Before any statement, the sender may crash, or a rival may take a step. */
  private DataSource disturbed(Random random) {
    return (DataSource)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {DataSource.class},
            (self, method, arguments) -> {
              if (random.nextInt(20) == 0) {
                throw new SQLException("crash");
              }
              if (depth < 2 && random.nextInt(5) == 0) {
                stepUntilCrash((DataSource) self);
              }
              return database.source().getConnection();
            });
  }

  private void stepUntilCrash(DataSource source) throws InterruptedException {
    depth++;
    try {
      sender(source).step();
    } catch (SQLException e) {
      assertEquals("crash", e.getMessage());
    } finally {
      depth--;
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachWriteTakesEffectOnceAndInOrderThroughCrashesAndLostMessages(int seed) throws Exception {
    Random random = new Random(seed);
    cluster.otherwise(
        exchange -> {
          switch (random.nextInt(8)) {
            case 0 -> cluster.swallow(exchange);
            case 1 -> exchange.close();
            case 2 -> LoopbackCluster.problem(503, "unavailable", "stopping").handle(exchange);
            default -> cluster.serve(exchange);
          }
        });
    List<String> expected = new ArrayList<>();
    for (int i = 1; i <= 30; i++) {
      outbox.add(i % 5 == 0 ? order(i).put(last, "" + i) : order(i));
      expected.add("" + i);
      if (random.nextInt(4) == 0) {
        replace(1 + random.nextInt(i), "r" + i);
        expected.add("r" + i);
      }
      for (int steps = random.nextInt(4); steps > 0; steps--) {
        stepUntilCrash(disturbed(random));
        backdateClaims(Duration.ofSeconds(6));
      }
    }
    cluster.otherwise(cluster::serve);
    drain();
    assertEquals(0, rows());
    assertEquals(expected, history());
    assertEquals(465, total.value().intValue());
    assertEquals("30", last.get().orElseThrow().value());
  }

  @ParameterizedTest
  @CsvSource({"mem:, '', every restart", "file:, '', WRITE_DELAY=0", "file:, ;WRITE_DELAY=0,"})
  void aDatabaseThatLosesCommitsGetsAWarning(
      String kind, String options, String warning, @TempDir Path folder) throws Exception {
    JdbcConnectionPool pool =
        JdbcConnectionPool.create("jdbc:h2:" + kind + folder.resolve("shop") + options, "sa", "");
    try (Logged logged = new Logged()) {
      parley.outbox(pool).close();
      // The second finds its table, as after a redeployment.
      new DatabaseCursors("first", pool, null).load();
      new DatabaseCursors("second", pool, null).load();
      assertEquals(
          warning == null ? List.of() : List.of(true, true, true),
          logged.lines().stream()
              .filter(line -> line.contains(folder.toString()))
              .map(line -> line.contains("" + warning))
              .toList());
    } finally {
      pool.dispose();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<h1>Back soon</h1>"})
  void aRowOutlivesA200ThatIsNotParleys(String page) throws Exception {
    cluster.next(
        "/batch",
        exchange -> {
          if (!page.isEmpty()) {
            exchange.getResponseHeaders().set("Content-Type", "text/html");
          }
          LoopbackCluster.json(200, page).handle(exchange);
        });
    database.transaction().begin();
    outbox.add(order(5));
    database.transaction().commit();
    drain();
    drain();
    assertEquals(List.of("5"), history());
    assertEquals(0, rows());
  }
}
