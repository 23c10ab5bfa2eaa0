package io.parley.client.testing;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AppendOptions;
import io.parley.client.Appended;
import io.parley.client.AtomicBatch;
import io.parley.client.BatchResult;
import io.parley.client.BelowFloorException;
import io.parley.client.Checkpoint;
import io.parley.client.Checkpoints;
import io.parley.client.Codec;
import io.parley.client.Counter;
import io.parley.client.CursorStore;
import io.parley.client.Entry;
import io.parley.client.EventLog;
import io.parley.client.Floor;
import io.parley.client.Lag;
import io.parley.client.LogConsumer;
import io.parley.client.Maximum;
import io.parley.client.NotReplicatedException;
import io.parley.client.Outbox;
import io.parley.client.Parley;
import io.parley.client.RefusedException;
import io.parley.client.Register;
import io.parley.client.Registers;
import io.parley.client.ReplicationLevel;
import io.parley.client.Stored;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * What an application sees of three nodes, whether they are real or in memory. The cluster may hold
 * other tests' data.
 */
public interface ClientContract {
  Codec<String> TEXT = Codec.text();
  List<String> NODES = List.of("n1", "n2", "n3");

  /** The same client for each call with this node. */
  Parley client(String node);

  /** A name that only the running test uses. */
  String name(String suffix);

  /** Waits until all nodes have all writes. */
  void awaitReplication();

  /** Stops replication between all nodes. */
  void split();

  /** Ends a split, and waits until the nodes are equal. */
  void heal();

  @Test
  default void theLogIsReadByCursorAndById() {
    EventLog log = client("n2").log();
    String start = log.end();
    byte[] binary = {0, -1, 10};
    Appended first = client("n1").log().append("grüß \"dich\"\n", TEXT);
    Appended second = client("n1").log().append(binary, Codec.bytes());
    awaitReplication();

    assertEquals(2, log.lag(start).entries());
    EventLog.Page page = log.read(start, 1);
    assertEquals(List.of("grüß \"dich\"\n"), texts(page));
    assertTrue(page.more());
    EventLog.Page last = log.read(page.next(), 10);
    assertArrayEquals(binary, last.entries().get(0).bytes());
    assertFalse(last.more());
    assertEquals(new Lag(0, Duration.ZERO), log.lag(last.next()));
    assertEquals(List.of(second, first), log.latest(2).entries().stream().map(Entry::id).toList());
    Entry found = log.entry(second).orElseThrow();
    assertEquals(second, found.id());
    assertArrayEquals(binary, found.bytes());
    assertEquals(Optional.empty(), log.entry(second.origin(), second.sequence() + 1));
  }

  @Test
  default void aKeyAppendsOnceOnEachNode() {
    AppendOptions keyed = AppendOptions.DEFAULT.withIdempotencyKey(name("key"));
    EventLog log = client("n1").log();
    Appended first = log.append("a", TEXT, keyed);
    assertEquals(first, log.append("a", TEXT, keyed));
    refused("merge-conflict", () -> log.append("b", TEXT, keyed));
    assertNotEquals(first, client("n2").log().append("a", TEXT, keyed.atLeastOnce()));
  }

  @Test
  default void aConsumerFromNowGetsWhatAnOutboxCommits() throws Exception {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:" + name("shop") + ";OPTIMIZE_REUSE_RESULTS=0");
    EventLog log = client("n2").log();
    log.append("earlier", TEXT);
    BlockingQueue<Entry> consumed = new LinkedBlockingQueue<>();
    ExecutorService threads = Executors.newCachedThreadPool();
    try (var connection = database.getConnection();
        var statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE TABLE parley_outbox (id VARCHAR(36) PRIMARY KEY, written BIGINT, media_type VARCHAR(200),
            payload BYTEA, node VARCHAR(500), refused VARCHAR(1000))""");
      connection.setAutoCommit(false);
      try (Outbox outbox = client("n1").log().outbox(database);
          LogConsumer consumer = log.consumer(CursorStore.inMemory(), consumed::addAll).fromNow()) {
        threads.execute(outbox);
        threads.execute(consumer);
        outbox.append(connection, "rolled back", TEXT);
        connection.rollback();
        outbox.append(connection, "committed", TEXT);
        connection.commit();
        assertEquals("committed", next(consumed).as(TEXT));
      } finally {
        threads.shutdown();
      }
      assertTrue(threads.awaitTermination(1, TimeUnit.MINUTES));
      assertEquals(List.of(), List.copyOf(consumed));
    }
  }

  @Test
  default void concurrentSubtractionsStopAtTheFloor() {
    Counter stock = client("n1").counter(name("stock"));
    Floor floor = new Floor(2, "n1");
    assertFalse(stock.trySubtract(1, floor));
    stock.add(12);
    List<CompletableFuture<Boolean>> sales =
        Stream.generate(() -> stock.trySubtractAsync(1, floor)).limit(30).toList();
    assertEquals(10, sales.stream().filter(CompletableFuture::join).count());
    assertEquals(BigInteger.TWO, stock.value());
    assertTrue(stock.trySubtract(5, new Floor(-3, "n1")));
    assertFalse(stock.trySubtract(Long.MAX_VALUE, new Floor(Long.MIN_VALUE, "n1")));
    assertThrows(IllegalArgumentException.class, () -> stock.trySubtract(0, floor));
  }

  @Test
  default void aFloorRefusesItsWholeBatch() {
    Parley parley = client("n1");
    Counter from = parley.counter(name("from"));
    Counter to = parley.counter(name("to"));
    Floor floor = new Floor(0, "n1");
    from.add(5);
    AtomicBatch tooMuch =
        parley.batch().add(to, 6).subtract(from, 3, floor).subtract(from, 3, floor);
    String detail = assertThrows(BelowFloorException.class, tooMuch::commit).detail();
    assertTrue(detail.contains(from.name()), detail);
    assertEquals(Map.of(from.name(), BigInteger.valueOf(5)), parley.counters(name("")).list());

    assertEquals(
        Map.of(from.name(), BigInteger.ZERO, to.name(), BigInteger.valueOf(6)),
        parley.batch().add(from, 1).subtract(from, 6, floor).add(to, 6).commit().counters());
    assertThrows(IllegalArgumentException.class, () -> tooMuch.subtract(to, 1, new Floor(0, "n2")));
  }

  @Test
  default void registersCheckTheirConditions() {
    Register<String> register = client("n1").register(name("a/b ü+%"), TEXT);
    assertEquals(Optional.empty(), register.get());
    String first = register.create("one");
    refused("precondition-failed", () -> register.create("again"));
    String second = register.replace(first, "");
    refused("precondition-failed", () -> register.replace(first, "late"));
    assertEquals(second, register.get().orElseThrow().stamp());
    assertEquals("", register.get().orElseThrow().value());
    register.delete();
    assertEquals(Optional.empty(), register.get());
  }

  @Test
  default void anAtomicBatchWritesAllOrNothing() {
    Parley parley = client("n1");
    Counter stock = parley.counter(name("stock"));
    Maximum highest = parley.maximum(name("highest"));
    Register<String> order = parley.register(name("order"), TEXT);
    String start = parley.log().end();
    assertEquals(OptionalLong.empty(), highest.value());

    BatchResult result =
        parley
            .batch()
            .append("first", TEXT)
            .add(stock, -2)
            .raise(highest, 7)
            .create(order, "a")
            .commit();
    refused(
        "precondition-failed",
        parley.batch().append("second", TEXT).add(stock, -3).raise(highest, 8).create(order, "b")
            ::commit);

    assertEquals(Map.of(order.name(), order.get().orElseThrow().stamp()), result.stamps());
    assertEquals(List.of("first"), texts(parley.log().read(start, 10)));
    assertEquals(-1, stock.add(1).intValue());
    assertEquals(7, highest.raise(3));
  }

  @Test
  default void listsHaveEveryValueOfAPrefix() {
    Parley parley = client("n1");
    AtomicBatch batch = parley.batch().add(parley.counter(name("other")), 1);
    Map<String, BigInteger> counters = new HashMap<>();
    // More than one page.
    for (int i = 1; i <= 1001; i++) {
      batch.add(parley.counter(name("in." + i)), i);
      counters.put(name("in." + i), BigInteger.valueOf(i));
    }
    Stream.of("in.c", "in.b", "in.a", "other")
        .forEach(one -> batch.put(parley.register(name(one), TEXT), one));
    batch.raise(parley.maximum(name("in.max")), -4).commit();
    parley.register(name("in.b"), TEXT).delete();

    assertEquals(counters, parley.counters(name("in.")).list());
    assertEquals(Map.of(name("in.max"), -4L), parley.maxima(name("in.")).list());
    Registers<String> registers = parley.registers(name("in."), TEXT);
    assertEquals(List.of(name("in.a"), name("in.c")), registers.names());
    assertEquals("in.c", registers.list().get(name("in.c")).value());
    assertEquals(parley.counter("events").value(), parley.counters("even").list().get("events"));
  }

  @Test
  default void aWatchReportsNotSetAndThenEachState() throws InterruptedException {
    BlockingQueue<Optional<Stored<String>>> seen = new LinkedBlockingQueue<>();
    Register<String> register = client("n1").register(name("motd"), TEXT);
    client("n2").register(register.name(), TEXT).watch(seen::add);
    assertEquals(Optional.empty(), next(seen));
    register.put("hello");
    assertEquals(register.get(), next(seen));
    register.delete();
    assertEquals(Optional.empty(), next(seen));
  }

  @Test
  default void aPrefixWatchReportsOldAndNewNames() throws InterruptedException {
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    Parley watcher = client("n3");
    watcher.counter(name("in.a")).add(1);
    watcher
        .registers(name("in."), TEXT)
        .watch((name, now) -> seen.add(name + "=" + now.orElseThrow().value()));
    watcher.counters(name("in.")).watch((name, value) -> seen.add(name + "=" + value));
    assertEquals(name("in.a=1"), next(seen));
    client("n1").counter(name("other")).add(1);
    client("n1").register(name("in.b"), TEXT).put("new");
    assertEquals(name("in.b=new"), next(seen));
  }

  @Test
  default void maximaAreWatchedByNameAndByPrefix() throws InterruptedException {
    BlockingQueue<OptionalLong> byName = new LinkedBlockingQueue<>();
    BlockingQueue<String> byPrefix = new LinkedBlockingQueue<>();
    client("n2").maximum(name("peak")).watch(byName::add);
    client("n3")
        .maxima(name("pe"))
        .watch((name, now) -> byPrefix.add(name + "=" + now.orElseThrow()));
    assertEquals(OptionalLong.empty(), next(byName));
    client("n1").maximum(name("peak")).raise(-3);
    assertEquals(OptionalLong.of(-3), next(byName));
    assertEquals(name("peak=-3"), next(byPrefix));
  }

  @Test
  default void aClientHasAThousandWatches() throws InterruptedException {
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    Set<String> unset = new HashSet<>();
    for (int i = 0; i < 1000; i++) {
      String name = name("c" + i);
      unset.add(name + "=0");
      client("n1").counter(name).watch(value -> seen.add(name + "=" + value));
    }
    while (!unset.isEmpty()) {
      assertTrue(unset.remove(next(seen)));
    }
    client("n2").counter(name("c777")).add(5);
    assertEquals(name("c777=5"), next(seen));
  }

  @Test
  default void aCheckpointIsRestoredAtAnotherNode() {
    Checkpoints checkpoints = client("n1").checkpoints().withLevel(ReplicationLevel.ALL);
    String id = name("checkpoint");
    // Above the logical times of other tests.
    long time = Long.MAX_VALUE;
    byte[] state = new byte[100_000];
    new Random(1).nextBytes(state);
    assertEquals(Optional.empty(), checkpoints.get(id));
    refused("node-not-registered", () -> checkpoints.open(id, Set.of("n9")));
    assertEquals(Checkpoint.Status.COLLECTING, checkpoints.open(id, Set.of("n1", "n2")).status());
    refused("invalid-request", () -> checkpoints.submit(id, "n1", -1, state));
    refused("serialisation", () -> checkpoints.submit(id, "n1", time, new byte[0]));
    String root = checkpoints.submit(id, "n1", time, state);
    refused("merge-conflict", () -> checkpoints.submit(id, "n1", time, new byte[1]));
    refused("node-not-registered", () -> checkpoints.state(id, "n2"));
    assertEquals(List.of("n2"), checkpoints.get(id).orElseThrow().missingNodes());
    assertEquals(root, checkpoints.submit(id, "n2", time, state));

    Checkpoints other = client("n3").checkpoints();
    assertEquals(checkpoints.get(id), other.latest());
    assertArrayEquals(state, other.state(id, "n1"));
  }

  @Test
  default void eachSeriesHasItsOwnCheckpoints() {
    String series = name("shop");
    Checkpoints shop = client("n1").checkpoints(series + "/eu").withLevel(ReplicationLevel.ALL);
    Checkpoints mailer = client("n2").checkpoints(name("mailer")).withLevel(ReplicationLevel.ALL);
    Set<String> till = Set.of("till");
    assertEquals(Optional.empty(), shop.latest());
    shop.open(series + "-1", till);
    shop.submit(series + "-1", "till", 1, new byte[] {1});
    refused("merge-conflict", () -> mailer.open(series + "-1", till));
    mailer.open(series + "-m", till);
    mailer.submit(series + "-m", "till", 1000, new byte[] {9});
    shop.withTimeout(Duration.ofDays(1)).open(series + "-2", till);
    refused("merge-conflict", () -> shop.withTimeout(Duration.ofDays(2)).open(series + "-2", till));
    shop.end(series + "-2");
    shop.open(series + "-3", till);
    shop.submit(series + "-3", "till", 3, new byte[] {3});

    Checkpoints other = client("n3").checkpoints(series + "/eu");
    assertEquals(
        List.of(Checkpoint.Status.COMPLETE, Checkpoint.Status.ABORTED, Checkpoint.Status.COMPLETE),
        other.list().stream().map(Checkpoint::status).toList());
    Checkpoint latest = other.latest().orElseThrow();
    assertEquals(series + "-3", latest.id());
    assertEquals(Optional.of(series + "/eu"), latest.series());
    String before = other.before(latest.id()).orElseThrow().id();
    assertArrayEquals(new byte[] {1}, other.state(before, "till"));
    assertEquals(Optional.empty(), other.before(before));
    refused("unknown-name", () -> other.before(series + "-m"));
    assertTrue(client("n3").checkpoints().list().stream().allMatch(one -> one.series().isEmpty()));

    shop.list().forEach(one -> shop.end(one.id()));
    assertEquals(List.of(), other.list());
    assertEquals(series + "-m", mailer.latest().orElseThrow().id());
    mailer.end(series + "-m");
  }

  @Test
  default void badCallsAreRefused() {
    Parley parley = client("n1");
    refused("invalid-request", () -> parley.log().read("no cursor", 1));
    refused("invalid-request", () -> parley.log().entry("no-origin", 0));
    refused("invalid-request", () -> parley.counter("x".repeat(201)).add(1));
    refused("invalid-request", () -> parley.counter("x".repeat(201)).value());
    refused("merge-conflict", () -> parley.counter("events").add(1));
    refused("too-large", () -> parley.log().append(new byte[(1 << 20) + 1], Codec.bytes()));
    refused("serialisation", () -> parley.log().append("{", Codec.json()));
  }

  @Test
  default void allSidesOfASplitWriteAndThenConverge() throws InterruptedException {
    String start = client("n1").log().end();
    String name = name("shared");
    BlockingQueue<Optional<Stored<String>>> seen = new LinkedBlockingQueue<>();
    Map<String, Stored<String>> written = new HashMap<>();
    try {
      split();
      for (String node : List.of("n3", "n1", "n2")) {
        Parley side = client(node);
        side.log().append(node, TEXT);
        side.register(name, TEXT).create(node);
        written.put(node, side.register(name, TEXT).get().orElseThrow());
        assertEquals(1, side.counter(name).add(1).intValue());
        assertEquals(List.of(node), texts(side.log().read(start, 10)));
      }
      client("n1").maximum(name).raise(9);
      assertEquals(4, client("n2").maximum(name).raise(4));
      client("n3").register(name, TEXT).watch(seen::add);
      assertEquals("n3", next(seen).orElseThrow().value());
      Counter safe =
          client("n1")
              .counter(name)
              .withLevel(ReplicationLevel.MAJORITY.within(Duration.ofSeconds(1)));
      assertEquals(
          List.of("n1"), assertThrows(NotReplicatedException.class, () -> safe.add(10)).nodes());
    } finally {
      heal();
    }

    List<String> order = texts(client("n1").log().read(start, 10));
    assertEquals(NODES, order.stream().sorted().toList());
    Optional<Stored<String>> winner =
        written.values().stream()
            .max(Comparator.comparing(Stored<String>::timestamp).thenComparing(Stored::value));
    for (String node : NODES) {
      Parley side = client(node);
      assertEquals(order, texts(side.log().read(start, 10)));
      assertEquals(13, side.counter(name).value().intValue());
      assertEquals(OptionalLong.of(9), side.maximum(name).value());
      assertEquals(winner, side.register(name, TEXT).get());
      assertEquals(client("n1").replica().stateDigest(), side.replica().stateDigest());
    }
    for (Optional<Stored<String>> shown = Optional.of(written.get("n3")); !shown.equals(winner); ) {
      shown = next(seen);
      assertTrue(written.containsValue(shown.orElseThrow()));
    }
  }

  static List<String> texts(EventLog.Page page) {
    return page.entries().stream().map(entry -> entry.as(TEXT)).toList();
  }

  static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    T next = queue.poll(1, TimeUnit.MINUTES);
    assertNotNull(next, "nothing was delivered");
    return next;
  }

  static void refused(String type, Executable call) {
    RefusedException refusal = assertThrows(RefusedException.class, call);
    assertEquals("urn:parley:problem:" + type, refusal.type(), refusal.getMessage());
  }
}
