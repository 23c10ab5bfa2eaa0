package io.parley.it.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.parley.api.stream.FeedPosition;
import io.parley.client.Checkpoint;
import io.parley.client.Codec;
import io.parley.client.Counter;
import io.parley.client.CursorStore;
import io.parley.client.Entry;
import io.parley.client.Lag;
import io.parley.client.LogConsumer;
import io.parley.client.NotReplicatedException;
import io.parley.client.Parley;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.UnconfirmedException;
import io.parley.client.Watch;
import io.parley.client.testing.StreamsContract;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.it.Tier;
import io.parley.it.api.CheckpointApi;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application that writes and consumes while its nodes fail. */
@Tag(Tier.DEFAULT)
class ClientIT extends ClusterTest {
  private static final int CALLERS = 32;

  /** How long nodes go on failing after each kind of failure was tried once. */
  private static final Duration SOAK = Duration.parse(System.getProperty("it.soak", "PT0S"));

  private static final long PAUSE_NANOS = 500_000_000;

  private Parley connect(int... order) throws java.io.IOException {
    List<URI> nodes = new ArrayList<>();
    for (int index : order) {
      nodes.add(URI.create(cluster.server(index).url()));
    }
    return Parley.at(nodes.get(0), nodes.subList(1, nodes.size()).toArray(URI[]::new))
        .login(Admin.NAME, Admin.password())
        .timeout(Duration.ofMinutes(5))
        .connect();
  }

  @Test
  @Tag(Tier.FULL)
  void nothingThatWasAnsweredIsLostOrDoubledWhileNodesAreKilledAndFrozen() throws Exception {
    String run = "client " + System.nanoTime() + " ";
    Set<String> answered = ConcurrentHashMap.newKeySet();
    Set<String> unconfirmed = ConcurrentHashMap.newKeySet();
    AtomicBoolean over = new AtomicBoolean();
    AtomicBoolean slowly = new AtomicBoolean();
    AtomicInteger number = new AtomicInteger();
    Map<String, Integer> consumed = new HashMap<>();
    ExecutorService threads = Executors.newFixedThreadPool(CALLERS + 1);
    AtomicReference<BigInteger> watched = new AtomicReference<>();
    try (Parley writer = connect(2, 0, 1);
        Parley watcher = connect(2, 0, 1);
        Parley reader = connect(1, 0, 2)) {
      Watch watch = watcher.counter("events").watch(watched::set);
      LogConsumer consumer =
          reader
              .log()
              .consumer(
                  new CursorInMemory(reader.log().end()),
                  entries -> entries.forEach(e -> count(e, run, consumed)));
      Future<?> consuming = threads.submit(consumer);
      List<Future<?>> writing = new ArrayList<>();
      Runnable append =
          () -> {
            while (!over.get()) {
              String text = run + number.incrementAndGet();
              try {
                writer.log().append(text, Codec.text());
                answered.add(text);
              } catch (UnconfirmedException e) {
                unconfirmed.add(text);
              }
              if (slowly.get()) {
                LockSupport.parkNanos(PAUSE_NANOS);
              }
            }
          };
      start(threads, append, writing);
      awaitMore(answered, 500);
      cluster.server(2).kill();
      // The same callers go on, because no append waits for the node that got it.
      awaitMore(answered, 500);
      cluster.server(0).process().freeze();
      awaitMore(answered, 200);
      cluster.server(0).process().thaw();
      // Slow down. Under thousands of writes a second, the node takes a minute to start and we
      // learn nothing more.
      slowly.set(true);
      cluster.server(2).start();
      slowly.set(false);
      awaitMore(answered, 500);
      failNodesInTurn(answered);
      over.set(true);
      for (Future<?> caller : writing) {
        caller.get();
      }
      cluster.awaitEqual();
      BigInteger events = reader.counter("events").value();
      eventually("the watch is up to date", watched::get, events::equals);
      watch.close();
      eventually(
          "all was consumed",
          () -> {
            synchronized (consumed) {
              return consuming.isDone() || consumed.keySet().containsAll(answered);
            }
          },
          Boolean.TRUE::equals);
      if (consuming.isDone()) {
        consuming.get();
        fail("the consumer has ended");
      }
      eventually("no lag", consumer::lag, lag -> lag.entries() == 0);
      consumer.close();
      consuming.get();
    } finally {
      threads.shutdownNow();
    }
    assertEquals(Set.of(1), Set.copyOf(consumed.values()), "how often an entry came");
    consumed.keySet().removeAll(answered);
    assertTrue(unconfirmed.containsAll(consumed.keySet()), () -> "never written: " + consumed);
  }

  @Test
  @Tag(Tier.FULL)
  void writesFailOverAndCountOnce() throws Exception {
    FailoverLoad.run(cluster);
  }

  @Test
  void aCheckpointIsWrittenAtOneNodeAndRestoredFromAnother() throws Exception {
    String id = "client-" + System.nanoTime();
    byte[] state = CheckpointApi.random(200_000);
    try (Parley writer = connect(0);
        Parley reader = connect(1)) {
      // Use a separate node id. Logical times only grow, and other tests use the servers' ids.
      cluster.client(0).call("PUT", "/peers/" + id, null, null).expect(200);
      assertEquals(Optional.empty(), reader.checkpoints().get(id));
      assertEquals(List.of(id), writer.checkpoints().open(id, Set.of(id)).missingNodes());
      String root = writer.checkpoints().submit(id, id, 7, state);
      assertEquals(root, writer.checkpoints().submit(id, id, 7, state));
      assertThrows(
          RefusedException.class, () -> writer.checkpoints().submit(id, id, 7, new byte[1]));
      cluster.awaitEqual();

      Checkpoint latest = reader.checkpoints().latest().orElseThrow();
      assertEquals(writer.checkpoints().get(id), Optional.of(latest));
      assertEquals(Map.of(id, 7L), latest.logicalTimes());
      assertArrayEquals(state, reader.checkpoints().state(id, id));
      assertEquals("n2", reader.replica().node());
    } finally {
      cluster.client(0).call("DELETE", "/peers/" + id + "?confirm=true", null, null);
    }
  }

  @Test
  void aConsumersLagCountsEntriesAndNoOtherWrites() throws Exception {
    try (Parley parley = connect(1)) {
      String end =
          cluster.client(1).call("GET", "/log/latest", null, null).json().getString("feed");
      assertEquals(new Lag(0, Duration.ZERO), parley.log().lag(end));
      for (Server server : cluster.servers()) {
        server.client().increment("lag", 1);
        server.client().append("{}");
        parley.register("lag", Codec.text()).delete();
      }
      cluster.awaitEqual();
      assertEquals(3, parley.log().lag(end).entries());
      Lag later = parley.log().lag(parley.log().read(end, 1).next());
      assertEquals(2, later.entries());
      assertTrue(later.age().toNanos() > 0);
    }
  }

  @Test
  void aLostResponseBehindABalancerDoublesNoWrite() throws Exception {
    for (int first = 0; first < 2; first++) {
      String name = "balanced-" + System.nanoTime();
      List<URI> nodes =
          Stream.of(first, 1 - first, 2).map(i -> URI.create(cluster.server(i).url())).toList();
      try (Parley reader = connect(first)) {
        cluster.awaitEqual();
        String start = reader.log().end();
        withLostResponse(nodes, parley -> parley.log().append(name, Codec.text()));
        withLostResponse(nodes, parley -> parley.counter(name).add(5));
        Consumer<Parley> create = parley -> parley.register(name, Codec.text()).create("once");
        withLostResponse(nodes, create);
        withLostResponse(
            nodes,
            parley ->
                assertEquals(
                    412,
                    assertThrows(RefusedException.class, () -> create.accept(parley)).status()));
        cluster.awaitEqual();
        // The append may have reached a second node before gossip did. The feed drops that copy.
        assertEquals(List.of(name), StreamsContract.consume(reader.log(), start));
        assertEquals(BigInteger.valueOf(5), reader.counter(name).value());
      }
    }
  }

  /**
   * Uses a new client, because one that has noticed the balancer goes to the advertised address.
   */
  private static void withLostResponse(List<URI> nodes, Consumer<Parley> write) throws Exception {
    try (LossyBalancer balancer = new LossyBalancer(nodes);
        Parley parley =
            Parley.at(balancer.uri())
                .login(Admin.NAME, Admin.password())
                .timeout(Eventually.DEADLINE)
                .connect()) {
      write.accept(parley);
      assertTrue(balancer.hasLostIt());
    }
  }

  @Test
  void aWriteReachesItsLevelOrSaysWhereItIs() throws Exception {
    String name = "level-" + System.nanoTime();
    try (Parley writer = connect(0);
        Parley reader = connect(1)) {
      Counter counter = writer.counter(name);
      counter.withLevel(ReplicationLevel.of(3).within(Duration.ofSeconds(25))).add(1);
      assertEquals(BigInteger.ONE, reader.counter(name).value());
      ReplicationLevel tooMany = ReplicationLevel.of(4).within(Duration.ofSeconds(1));
      NotReplicatedException stored =
          assertThrows(NotReplicatedException.class, () -> counter.withLevel(tooMany).add(1));
      assertTrue(stored.nodes().contains("n1"), stored.getMessage());
      assertEquals(BigInteger.TWO, counter.value());
    }
  }

  @Test
  void aWriteWithAWrongPasswordIsRefused() {
    try (Parley parley =
        Parley.at(URI.create(cluster.server(0).url()))
            .login("client-unknown", "wrong")
            .timeout(Eventually.DEADLINE)
            .connect()) {
      assertEquals(
          401, assertThrows(RefusedException.class, () -> parley.counter("x").add(1)).status());
    }
  }

  private static void start(ExecutorService threads, Runnable caller, List<Future<?>> all) {
    for (int i = 0; i < CALLERS; i++) {
      all.add(threads.submit(caller));
    }
  }

  private void failNodesInTurn(Set<String> answered) {
    long end = System.nanoTime() + SOAK.toNanos();
    for (int turn = 0; System.nanoTime() - end < 0; turn++) {
      Server killed = cluster.server(turn % 3);
      Server frozen = cluster.server((turn + 1) % 3);
      killed.kill();
      frozen.process().freeze();
      killed.boot();
      frozen.process().thaw();
      killed.deploy();
      awaitMore(answered, 2000);
      System.out.printf(
          "%s was killed and %s frozen; %d appends so far%n", killed, frozen, answered.size());
    }
  }

  private static void count(Entry entry, String run, Map<String, Integer> consumed) {
    if (entry.mediaType().startsWith("text/plain")) {
      String text = entry.as(Codec.text());
      synchronized (consumed) {
        if (text.startsWith(run)) {
          consumed.merge(text, 1, Integer::sum);
        }
      }
    }
  }

  private static void awaitMore(Set<String> answered, int more) {
    int before = answered.size();
    eventually("writes go on", answered::size, size -> size >= before + more);
  }

  /** Begins after the entries of other tests, whose corrections would stop the consumer. */
  private static final class CursorInMemory implements CursorStore {
    private String kept;

    CursorInMemory(String start) {
      kept = start;
    }

    @Override
    public String load() {
      return kept;
    }

    @Override
    public void advance(String cursor, Runnable work) {
      work.run();
      kept = cursor;
    }
  }

  @Test
  void aCursorOfThousandsOfOriginsReachesBothServers() throws Exception {
    Map<Origin, Long> earlier = new HashMap<>();
    for (int i = 0; i < 5000; i++) {
      earlier.put(new Origin("earlier-" + i, i), 1L);
    }
    String cursor = new FeedPosition(VersionVector.of(earlier), FeedPosition.NOT_YET).text();
    for (int node = 0; node < 2; node++) {
      try (Parley parley = connect(node)) {
        cluster.client(node).append("{}");
        String next = parley.log().read(cursor, 1).next();
        assertTrue(FeedPosition.parse(next).cursor().size() > earlier.size());
        assertTrue(parley.log().lag(cursor).entries() > 0);
      }
    }
  }
}
