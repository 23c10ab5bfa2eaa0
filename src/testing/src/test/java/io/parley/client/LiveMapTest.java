package io.parley.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.watch.LiveValues;
import io.parley.client.testing.InMemoryCluster;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A live map shows whole batches, whatever its streams and the client's callbacks do. */
class LiveMapTest {
  private static final String RESET = "event: reset\ndata: {\"reset\":true}\n\n";

  /** The event of a maximum, from text such as {@code a=1}. */
  private static String item(String text) {
    return "{\"maximum\":\"%s\",\"value\":\"%s\"}".formatted((Object[]) text.split("=", 2));
  }

  private static String page(boolean consistent, String... items) {
    return "event: page\ndata: {\"items\":[%s],\"consistent\":%b,\"cutOff\":false}\n\n"
        .formatted(
            Stream.of(items).map(LiveMapTest::item).collect(Collectors.joining(",")), consistent);
  }

  /** Waits until the client has read a whole stream with this body. */
  private static void serve(UnreliableNode node, String body) {
    node.stream(body);
    long before = streams(node);
    eventually("more streams", () -> streams(node), asked -> asked > before + 1);
  }

  private static long streams(UnreliableNode node) {
    return node.received().stream().filter(one -> one.uri().getPath().endsWith("/watch")).count();
  }

  @Test
  void nothingAfterTheLastConsistentPageIsShownAcrossResetsAndFailovers() throws IOException {
    try (UnreliableNode first = new UnreliableNode(1, 0);
        UnreliableNode second = new UnreliableNode(1, 0);
        Parley parley = Parley.at(first.uri(), second.uri()).login("a", "b").connect()) {
      second.stream(page(false, "b=7"));
      second.refuse(503);
      first.stream(page(false, "a=1"));
      LiveMap<Long> map = parley.maxima("").map();
      serve(first, page(false, "a=1"));
      assertEquals(Map.of(), map);

      Map<String, Long> whole = Map.of("a", 1L, "b", 1L);
      serve(first, page(false, "a=1") + page(true, "b=1") + page(false, "a=2", "c=2"));
      assertEquals(whole, map);
      serve(first, page(true, "a=1", "b=1") + RESET + page(false, "a=3"));
      assertEquals(whole, map);

      first.refuse(503);
      second.refuse(0);
      serve(second, page(false, "b=7"));
      assertEquals(whole, map);
      assertTrue(map.isStale());
      serve(second, page(false, "b=7") + page(true, "d=7"));
      assertEquals(Map.of("b", 7L, "d", 7L), map);
    }
  }

  @Test
  void aReaderThatHasSeenANewValueNeverGetsAnOldOne() {
    List<String> names = IntStream.range(0, 200).mapToObj(i -> "n" + i).toList();
    LiveValues<Long> values =
        new LiveValues<>(event -> event.number("value"), InstantSource.system(), () -> true);
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 1; i <= 1000; i++) {
                Optional<JsonObject> event = Optional.of(Json.members("{\"value\":" + i + "}"));
                names.forEach(name -> values.changed(name, event));
                values.consistent();
              }
            });
    long latest = 0;
    while (!writer.isDone()) {
      for (String name : names) {
        Long value = values.get(name);
        assertTrue((value == null ? 0 : value) >= latest);
        latest = value == null ? 0 : value;
      }
    }
    writer.join();
  }

  @Test
  void aBatchOfSeveralPagesShowsWholeAndASnapshotStays() throws InterruptedException {
    try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
      Parley writer = cluster.client("n1");
      writer.register("r.gone", Codec.text()).put("old");
      RegisterMap<String> map = cluster.client("n2").registers("r.", Codec.text()).map();
      assertTrue(map.awaitCurrent(Eventually.DEADLINE));
      Map<String, String> before = map.snapshot();
      AtomicBatch batch = writer.batch().delete(writer.register("r.gone", Codec.text()));
      for (int i = 0; i < 600; i++) {
        batch.put(writer.register("r." + i, Codec.text()), "x".repeat(500));
      }
      CompletableFuture<BatchResult> committed = batch.commitAsync();
      while (map.containsKey("r.gone")
          && map.size() == 1
          && !committed.isCompletedExceptionally()) {
        Thread.onSpinWait();
      }
      assertEquals(600, map.size());
      assertEquals(map.keySet().stream().sorted().toList(), List.copyOf(map.keySet()));
      assertEquals(Map.of("r.gone", "old"), before);
      assertThrows(UnsupportedOperationException.class, before::clear);
    }
  }

  @Test
  void anExpiredRegisterLeavesTheMap() throws InterruptedException {
    try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
      cluster.client().register("r", Codec.text()).expiringAfter(Duration.ofHours(1)).put("a");
      RegisterMap<String> map = cluster.client("n2").registers("", Codec.text()).map();
      assertTrue(map.awaitCurrent(Eventually.DEADLINE));
      assertEquals("a", map.get("r"));
      cluster.advance(Duration.ofHours(2));
      eventually("expired", () -> assertEquals(Map.of(), map));
    }
  }

  @Test
  void aBlockedCallbackHoldsUpNoMapAndThenGetsTheLatestValue() {
    CompletableFuture<Void> released = new CompletableFuture<>();
    try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
      Counter counter = cluster.client().counter("c");
      List<BigInteger> told = new CopyOnWriteArrayList<>();
      counter.watch(
          value -> {
            told.add(value);
            released.join();
          });
      LiveMap<BigInteger> map = cluster.client().counters("c").map();
      eventually("the callback runs", told::size, size -> size == 1);
      for (int i = 0; i < 10; i++) {
        counter.add(1);
      }
      eventually("the map follows", () -> assertEquals(BigInteger.TEN, map.get("c")));
      assertEquals(List.of(BigInteger.ZERO), told);
      released.complete(null);
      eventually("the latest value", () -> assertTrue(told.contains(BigInteger.TEN)));
    } finally {
      released.complete(null);
    }
  }

  @Test
  void onlyTheSideWithoutAMajorityIsCutOff() throws InterruptedException {
    try (InMemoryCluster cluster = InMemoryCluster.start(5)) {
      cluster.split("n1", "n2");
      for (String node : cluster.nodes()) {
        LiveMap<Long> map = cluster.client(node).maxima("").map();
        assertTrue(map.awaitCurrent(Eventually.DEADLINE));
        assertEquals(List.of("n1", "n2").contains(node), map.isCutOff(), node);
      }
    }
  }
}
