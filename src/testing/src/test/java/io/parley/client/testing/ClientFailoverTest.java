package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.TEXT;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AppendOptions;
import io.parley.client.Counter;
import io.parley.client.Floor;
import io.parley.client.Parley;
import io.parley.client.ParleyMap;
import io.parley.client.RefusedException;
import io.parley.client.Register;
import io.parley.client.ReplicationLevel;
import io.parley.client.UnavailableException;
import io.parley.client.UnconfirmedException;
import io.parley.client.testing.FaultyNetwork.Delivery;
import io.parley.it.Tier;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client outlives its node. Its timeout outlasts each test, so no call may wait for that. */
@NullMarked
class ClientFailoverTest {
  private enum Fate {
    /** It commits the next write, and dies before it responds. */
    DYING,
    DEAD,
    /** Requests stay in its sockets. */
    FROZEN,
    /** As frozen, but it responds to probes. */
    STALLED
  }

  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private final FaultyNetwork network = new FaultyNetwork("n1", "n2", "n3");
  private final Parley parley = network.connect("n1", "n2", "n3");
  private final Counter counter = parley.counter("c");
  private final Register<String> register = parley.register("r", TEXT);
  private final ParleyMap<String> map = parley.map("m", TEXT);
  private final Map<String, Fate> fates = new ConcurrentHashMap<>();
  private final Queue<Delivery> inSockets = new ConcurrentLinkedQueue<>();

  ClientFailoverTest() {
    network.set(this::carry);
  }

  @AfterEach
  void close() {
    network.close();
  }

  private HttpResponse<?> carry(HttpRequest request, Delivery delivery)
      throws IOException, InterruptedException {
    String node = request.uri().getHost().replace(".invalid", "");
    Fate fate = fates.get(node);
    boolean isRead = request.method().equals("GET");
    if (fate == Fate.DEAD) {
      throw new ConnectException(node + " is dead");
    }
    if (fate == Fate.FROZEN || (fate == Fate.STALLED && !isRead)) {
      inSockets.add(delivery);
      // The client interrupts a request that it abandons.
      new CountDownLatch(1).await();
    }
    HttpResponse<?> response = delivery.run();
    if (fate == Fate.DYING && !isRead) {
      fates.replace(node, Fate.DYING, Fate.DEAD);
      throw new IOException("the connection broke");
    }
    return response;
  }

  private void isolate(String... some) {
    network.nodes.split(List.of(some).stream().map(Set::of).toList());
  }

  /** Brings all nodes back, and lets them serve the requests that have waited. */
  private void converge() throws IOException, InterruptedException {
    fates.clear();
    for (Delivery late = inSockets.poll(); late != null; late = inSockets.poll()) {
      late.run();
    }
    isolate();
  }

  private void assertEverywhere(int count) {
    NODES.forEach(
        node -> assertEquals(count, network.connect(node).counter("c").value().intValue()));
  }

  private static Throwable failure(CompletableFuture<?> call) {
    return assertThrows(CompletionException.class, call::join).getCause();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWriteThatADeadNodeHasTakenCountsOnce(boolean replicated) throws Exception {
    counter.add(1);
    if (!replicated) {
      isolate("n1");
    }
    fates.put("n1", Fate.DYING);
    parley
        .batch()
        .add(counter, 10)
        .put(register, "old")
        .put(map, "k", "old")
        .append("e", TEXT)
        .commit();
    assertEquals(111, counter.add(100).intValue());
    register.put("new");
    map.remove("k");

    converge();
    assertEverywhere(111);
    Parley first = network.connect("n1");
    assertEquals("new", first.register("r", TEXT).get().orElseThrow().value());
    assertEquals(Map.of(), first.map("m", TEXT).toMap());
    assertEquals(1, first.log().read("", 10).entries().size());
  }

  @Test
  void noRequestHasMoreNamesThanANodeTakesOver() {
    isolate("n1");
    fates.put("n1", Fate.DYING);
    ParleyMap<String> wide = parley.map("m".repeat(200), TEXT);
    List<CompletableFuture<?>> calls = new ArrayList<>();
    CountDownLatch made = new CountDownLatch(1);
    network.set(
        (request, delivery) -> {
          made.await();
          return carry(request, delivery);
        });
    IntStream.range(0, 500).forEach(i -> calls.add(wide.putAsync("€".repeat(190) + i, "v")));
    made.countDown();
    calls.forEach(CompletableFuture::join);
    assertEquals(500, wide.toMap().size());
  }

  @Test
  void aWriteOutlivesTwoNodes() throws Exception {
    isolate("n1", "n2");
    fates.putAll(Map.of("n1", Fate.DYING, "n2", Fate.DYING));
    assertEquals(1, counter.add(1).intValue());
    assertTrue(network.sent("Parley-Failover").getLast().matches("n1~.*@\\d+, n2~.*@\\d+"));
    converge();
    assertEverywhere(1);
  }

  @Test
  void allCallsLeaveAFrozenNodeWhichThenUndoesNoLaterWrite() throws Exception {
    Counter safe = counter.withLevel(ReplicationLevel.MAJORITY);
    Floor floor = new Floor(0, "n1");
    counter.add(3);
    safe.add(1);
    assertTrue(counter.trySubtract(1, floor));
    isolate("n1");
    // The client has seen a write that no other node has.
    counter.add(1);
    fates.put("n1", Fate.FROZEN);
    Parley stranger = network.connect("n1", "n2");

    List<CompletableFuture<?>> moving =
        List.of(
            register.putAsync("old"),
            map.putAsync("k", "old"),
            counter.addAsync(10),
            safe.addAsync(100),
            counter.valueAsync(),
            stranger.counter("c").addAsync(1000),
            stranger.counter("c").trySubtractAsync(1_000_000, new Floor(0, "n2")),
            CompletableFuture.runAsync(parley::listViews),
            CompletableFuture.runAsync(() -> assertTrue(stranger.isReady())));
    List<CompletableFuture<?>> unconfirmed =
        List.of(
            counter.trySubtractAsync(1, floor), parley.checkpoints().openAsync("c", Set.of("n1")));
    moving.forEach(CompletableFuture::join);
    unconfirmed.forEach(call -> assertInstanceOf(UnconfirmedException.class, failure(call)));
    register.put("new");
    map.put("k", "new");

    converge();
    Parley first = network.connect("n1");
    assertTrue(Set.of(1113, 1114).contains(first.counter("c").value().intValue()));
    assertEquals("new", first.register("r", TEXT).get().orElseThrow().value());
    assertEquals(Map.of("k", "new"), first.map("m", TEXT).toMap());
  }

  @Test
  void aReadDemandsOnlyThoseWritesOfASilentNodeThatAnotherHas() {
    counter.add(1);
    isolate("n2");
    counter.add(10);
    isolate("n1", "n2");
    counter.add(100);
    String cursor = parley.cursor();
    fates.put("n1", Fate.FROZEN);

    // n2 lacks a write that n3 has.
    assertEquals(11, counter.value().intValue());
    assertEquals(cursor, parley.cursor());
  }

  @Test
  void aConditionIsConfirmedOnlyByANodeThatHasItsWrite() {
    fates.put("n1", Fate.DYING);
    register.create("replicated");

    isolate("n2");
    fates.put("n2", Fate.DYING);
    assertThrows(UnconfirmedException.class, () -> map.create("k", "isolated"));
    assertEquals(Map.of(), network.connect("n3").map("m", TEXT).toMap());
  }

  @Test
  void whatNoOtherNodeCanTakeOverEndsWithItsNode() {
    counter.add(5);
    fates.put("n1", Fate.DYING);
    assertThrows(UnconfirmedException.class, () -> counter.trySubtract(1, new Floor(0, "n1")));
    assertThrows(UnavailableException.class, () -> counter.trySubtract(1, new Floor(0, "n1")));
    fates.putAll(Map.of("n2", Fate.DYING));
    AppendOptions keyed = AppendOptions.DEFAULT.withIdempotencyKey("k");
    assertThrows(UnconfirmedException.class, () -> parley.log().append("e", TEXT, keyed));
    assertEquals(4, counter.value().intValue());
    assertEquals(1, parley.log().read("", 10).entries().size());
  }

  @Test
  void aSingleCallEndsWithItsNodeAndTheNextGoesOn() {
    fates.put("n1", Fate.DYING);
    assertThrows(UnconfirmedException.class, () -> parley.checkpoints().open("a", Set.of("n1")));
    assertEquals("b", parley.checkpoints().open("b", Set.of("n1")).id());
  }

  @Test
  void withoutAHealthyNodeAConditionWaitsForItsOwn() {
    register.put("taken");
    fates.putAll(Map.of("n1", Fate.DYING, "n2", Fate.DEAD, "n3", Fate.DEAD));
    CompletableFuture<String> create = register.createAsync("second");
    eventually(
        "it has looked for another node",
        () ->
            network.requests().stream().filter(one -> one.uri().getHost().startsWith("n3")).count(),
        probes -> probes >= 3);
    assertFalse(create.isDone());
    fates.remove("n1");
    assertEquals(412, assertInstanceOf(RefusedException.class, failure(create)).status());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLostRequestWhoseDeadlineHasPassedIsSentAnew(boolean firstOfLane) {
    if (!firstOfLane) {
      register.put("contact");
    }
    AtomicBoolean lost = new AtomicBoolean();
    network.set(
        (request, delivery) -> {
          if (FaultyNetwork.isBatch(request) && !lost.getAndSet(true)) {
            network.nodes.advance(Duration.ofSeconds(10));
            throw new IOException("the connection broke");
          }
          return delivery.run();
        });
    assertEquals(1, counter.add(1).intValue());
    assertEverywhere(1);
  }

  @Test
  @Tag(Tier.FULL)
  void aWriteLeavesANodeThatRespondsOnlyToProbes() throws Exception {
    counter.add(1);
    fates.put("n1", Fate.STALLED);
    List.of(parley.log().appendAsync("e", TEXT), counter.addAsync(10))
        .forEach(CompletableFuture::join);
    converge();
    assertEverywhere(11);
    assertEquals(1, network.connect("n1").log().read("", 10).entries().size());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @Tag(Tier.FULL)
  void sumsAreExactAndLastWritesWinWhileNodesFailInTurn(long seed) throws Exception {
    Random random = new Random(seed);
    AtomicBoolean over = new AtomicBoolean();
    AtomicInteger rounds = new AtomicInteger();
    List<Future<Integer>> last = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      IntStream.range(0, 16)
          .forEach(i -> last.add(threads.submit(() -> write("t" + i, over, rounds))));
      try {
        for (int fault = 0; fault < 6; fault++) {
          String node = NODES.get(fault % 2);
          if (random.nextBoolean()) {
            isolate(node);
          }
          fates.put(node, random.nextInt(3) == 0 ? Fate.FROZEN : Fate.DYING);
          int before = rounds.get();
          eventually("writes go on", rounds::get, now -> now > before + 100);
          converge();
        }
      } finally {
        over.set(true);
      }
    }
    converge();
    assertEverywhere(3 * rounds.get());
    Parley third = network.connect("n3");
    for (int i = 0; i < last.size(); i++) {
      String value = last.get(i).get().toString();
      assertEquals(value, third.register("t" + i, TEXT).get().orElseThrow().value());
      assertEquals(value, third.map("m", TEXT).get("t" + i).orElseThrow().value());
    }
  }

  /** Writes until the test is over, and returns the last value. */
  private int write(String name, AtomicBoolean over, AtomicInteger rounds) {
    int value = 0;
    while (!over.get()) {
      String text = Integer.toString(++value);
      counter.add(1);
      parley.register(name, TEXT).put(text);
      parley.batch().add(counter, 2).put(map, name, text).commit();
      rounds.incrementAndGet();
    }
    return value;
  }
}
