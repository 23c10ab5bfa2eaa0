package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.server.ShiftedClock;
import io.parley.it.support.LogEntry;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An unwritable database only causes 503s for that node's writers. The node counts and gossips
 * nothing uncommitted, and recovers by itself.
 */
@Tag(Tier.FULL)
public class StoreFailureIT extends ClusterTest {
  private static final String BREAKER = "breaker.war";

  @ParameterizedTest
  @CsvSource({"lock, wildfly", "lock, payara", "exclusive, wildfly", "exclusive, payara"})
  void aDatabaseThatIsTakenAwayIsAnErrorForWritersAndHealsByItself(String way, String product)
      throws IOException {
    Server server = cluster.on(product);
    NodeClient node = server.client();
    NodeClient other = cluster.client(0);
    String counter = "store." + way + "." + product;
    node.increment(counter, 1);
    cluster.awaitEqual();
    List<LogEntry> log = other.entries();
    String origin = node.origin();
    int sequence = node.append("{\"id\":\"last\"}").getInt("sequence");
    cluster.awaitEqual();
    long version = version(other, origin);

    int logged = server.log().length();
    withoutStore(
        server,
        way,
        () -> {
          // First, because small writes need only H2's redo log until a failure is known.
          checkRefused(
              node.call("POST", "/log/entries", "application/x-ndjson", "{}\n".repeat(512)));
          checkRefused(node.call("POST", "/counters/" + counter + "/increments", null, null));
          checkRefused(node.call("POST", "/log/entries", NodeClient.JSON, "{\"id\":\"never\"}"));
          checkRefused(node.call("PUT", "/registers/" + counter, "text/plain", "never"));
          eventually("its health says so", node::health, health -> health.status() == 503);
          eventually("so does the metric", () -> failure(node), List.of("1.0")::equals);
          other.increment(counter, 10);
          assertEquals(version, version(other, origin), "versions that went out");
        });
    JsonObject first =
        eventually("it takes writes again", () -> node.append("{\"id\":\"next\"}"), a -> true);
    assertEquals(sequence + 1, first.getInt("sequence"), "the number of the next entry");
    eventually("it is healthy again", node::health, health -> health.status() == 200);
    assertEquals(List.of("0.0"), failure(node));
    eventually(
        "the log has the failure, and then its end",
        () -> server.log().substring(logged),
        said ->
            said.matches("(?s).*The writer cannot commit and will try again: .*commits again.*"));
    cluster.awaitEqual();
    for (Server each : cluster.servers()) {
      NodeClient client = each.client();
      assertEquals(11, client.counter(counter), counter + " on " + each);
      assertTrue(client.register(counter).isEmpty(), "a write that was refused, on " + each);
      List<LogEntry> now = client.entries();
      assertEquals(log.size() + 2, now.size(), "entries on " + each);
      assertTrue(now.stream().noneMatch(e -> e.text("id").equals("never")));
      assertEquals(0, client.verify().getJsonArray("mismatches").size());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void aDatabaseThatHasClosedItselfIsOpenedAgainAndLosesNothing(String product) throws IOException {
    Server server = cluster.on(product);
    NodeClient node = server.client();
    server.clock().ifPresent(clock -> useThePoolAndSetBack(clock, server));
    int logged = server.log().length();
    // If H2 happens to store just before it closes, the pool reconnects and nothing fails.
    for (int i = 0; i < 3 && !server.log().substring(logged).contains("closed"); i++) {
      closeDatabaseBetweenAppends(server);
    }
    assertTrue(server.log().substring(logged).contains("closed"), "the log names the failure");
    eventually("it opens new connections", () -> readAtOnce(node), Set.of(200)::equals);
    for (int i = 0; i < 5; i++) {
      assertEquals(Set.of(200), readAtOnce(node), "no dead connection is left");
    }
    cluster.awaitEqual();
    eventually(
        "all that was answered can be read",
        () -> assertEquals(cluster.client(0).entries(), node.entries()));
    eventually(
        "its database is whole",
        () -> assertEquals(0, node.verify().getJsonArray("mismatches").size()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void aConnectionThatIsDeadWhenATransactionBeginsIsNotUsedAgain(String product) {
    Server server = cluster.on(product);
    NodeClient node = server.client();
    String counter = "store.dropped." + product;
    // Repeated, because the pool's own check or a read may find the dead connections first.
    for (int i = 0; i < 3; i++) {
      readAtOnce(node);
      // An append reads nothing before its transaction, and a large one is not deferred.
      withoutStore(
          server,
          "exclusive",
          () ->
              checkRefused(
                  node.call("POST", "/log/entries", "application/x-ndjson", "{}\n".repeat(512))));
      eventually("it takes writes again", () -> node.append("{\"id\":\"again\"}"), a -> true);
    }
    eventually("it opens new connections", () -> readAtOnce(node), Set.of(200)::equals);
    server.awaitReady();
    // The writer moves from thread to thread, and none may have kept a dead connection.
    for (int i = 0; i < 100; i++) {
      node.increment(counter, 1);
    }
    assertEquals(100, node.counter(counter));
    cluster.awaitEqual();
  }

  private void closeDatabaseBetweenAppends(Server server) throws IOException {
    NodeClient node = server.client();
    deployBreaker(server);
    int sequence = node.append("{\"id\":\"before closing\"}").getInt("sequence");
    try {
      // The pool then has several connections, and some are used after the database has closed.
      readAtOnce(node);
      node.call("PUT", server.url() + "/breaker/store", null, null).expect(200);
      readAtOnce(node);
    } finally {
      server.deployments().undeploy(BREAKER);
    }
    JsonObject next =
        eventually("it takes writes again", () -> node.append("{\"id\":\"after\"}"), a -> true);
    assertEquals(sequence + 1, next.getInt("sequence"), "the number of the next entry");
  }

  /** The pool then believes that it has checked its connections two hours from now. */
  private static void useThePoolAndSetBack(ShiftedClock clock, Server server) {
    clock.by(Duration.ofHours(2));
    try {
      readAtOnce(server.client());
      eventually("it notices", server.client()::problems, said -> said.contains("clock: "));
    } finally {
      clock.by(Duration.ZERO);
    }
    server.awaitReady();
  }

  /** Has several callers read from the database at once, and returns the statuses they got. */
  private static Set<Integer> readAtOnce(NodeClient node) {
    ExecutorService callers = Executors.newFixedThreadPool(8);
    try {
      Supplier<Integer> read = () -> node.call("GET", "/log/entries?limit=10", null, null).status();
      List<CompletableFuture<Integer>> statuses =
          Stream.generate(() -> CompletableFuture.supplyAsync(read, callers)).limit(64).toList();
      return statuses.stream().map(CompletableFuture::join).collect(Collectors.toSet());
    } finally {
      callers.shutdown();
    }
  }

  private static void deployBreaker(Server server) {
    server
        .deployments()
        .deploy(ShrinkWrap.create(WebArchive.class, BREAKER).addClass(StoreBreaker.class));
  }

  /**
   * Does something while a server's database takes no writes.
   *
   * @param way how to block the database; see {@link StoreBreaker}
   */
  public static void withoutStore(Server server, String way, Runnable meanwhile) {
    NodeClient node = server.client();
    String breaker = server.url() + "/breaker/";
    deployBreaker(server);
    try {
      node.call("POST", breaker + way, null, null).expect(200);
      try {
        meanwhile.run();
      } finally {
        // Payara 7 refuses the root of such an application with 401.
        node.call("DELETE", breaker + way, null, null).expect(200);
      }
    } finally {
      server.deployments().undeploy(BREAKER);
    }
  }

  private static void checkRefused(NodeClient.Answer answer) {
    answer.expect(503);
    assertEquals(
        "application/problem+json", answer.headers().firstValue("Content-Type").orElse(""));
  }

  private static List<String> failure(NodeClient node) {
    String metric = "parley_writer_failure ";
    return node.call("GET", "/metrics", null, null)
        .body()
        .lines()
        .filter(line -> line.startsWith(metric))
        .map(line -> line.substring(metric.length()))
        .toList();
  }

  /** Returns the node's version of an origin. */
  private static long version(NodeClient node, String origin) {
    return node.replica().getJsonArray("origins").getValuesAs(JsonObject.class).stream()
        .filter(o -> o.getString("origin").equals(origin))
        .mapToLong(o -> o.getJsonNumber("version").longValueExact())
        .sum();
  }
}
