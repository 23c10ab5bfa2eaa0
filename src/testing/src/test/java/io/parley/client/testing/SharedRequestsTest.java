package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.TEXT;
import static io.parley.client.testing.ClientContract.next;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AtomicBatch;
import io.parley.client.Codec;
import io.parley.client.Counter;
import io.parley.client.Parley;
import io.parley.client.RefusedException;
import io.parley.client.Register;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Atomic batches share requests with each other and with single writes. */
@NullMarked
class SharedRequestsTest {
  private final FaultyNetwork network = new FaultyNetwork("n1");
  private final Parley parley = network.connect("n1");
  private final Counter adds = parley.counter("adds");
  private final Counter batches = parley.counter("batches");

  @AfterEach
  void close() {
    network.close();
  }

  private long requests() {
    return network.requests().stream().filter(FaultyNetwork::isBatch).count();
  }

  /** Makes calls before a new client has reached its node, so that all of them wait together. */
  private void together(Runnable calls) {
    CountDownLatch made = new CountDownLatch(1);
    network.set(
        (_, delivery) -> {
          made.await();
          return delivery.run();
        });
    calls.run();
    made.countDown();
  }

  /**
   * The network delays each request for as long as the application needs for 20 adds and 4 batches.
   * That is a round trip of 100 ms at 200 adds and 40 batches a second.
   */
  @Test
  void onASlowNetworkNoBacklogBuildsUp() throws InterruptedException {
    BlockingQueue<CountDownLatch> underWay = new LinkedBlockingQueue<>();
    network.set(
        (request, delivery) -> {
          if (FaultyNetwork.isBatch(request)) {
            CountDownLatch arrived = new CountDownLatch(1);
            underWay.add(arrived);
            arrived.await();
          }
          return delivery.run();
        });
    int roundTrips = 30;
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (int round = 0; round < roundTrips; round++) {
      for (int i = 0; i < 20; i++) {
        calls.add(adds.addAsync(1));
        if (i % 5 == 0) {
          calls.add(parley.batch().add(batches, 1).append("e", TEXT).commitAsync());
        }
      }
      next(underWay).countDown();
    }
    CompletableFuture<?> all = CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new));
    eventually(
        "the rest is written",
        () -> {
          underWay.forEach(CountDownLatch::countDown);
          return all.isDone();
        },
        Boolean.TRUE::equals);
    all.join();

    assertTrue(requests() <= roundTrips + 4, "requests: " + requests());
    assertEquals(20 * roundTrips, adds.value().intValue());
    assertEquals(4 * roundTrips, batches.value().intValue());
  }

  @Test
  void aSingleWritePassesABacklogOfBatches() {
    List<CompletableFuture<?>> calls = new ArrayList<>();
    together(
        () -> {
          IntStream.range(0, 2000)
              .forEach(_ -> calls.add(parley.batch().add(adds, 1).commitAsync()));
          calls.add(
              adds.addAsync(1_000_000).thenAccept(sum -> assertTrue(sum.intValue() < 1_001_500)));
        });
    calls.forEach(CompletableFuture::join);
    assertEquals(1_002_000, adds.value().intValue());
    assertEquals(Math.ceilDiv(2000, 256), requests());
  }

  @Test
  void writesOfOneRequestKeepTheirOrderAndFailAlone() {
    Register<String> register = parley.register("r", TEXT);
    List<CompletableFuture<?>> calls = new ArrayList<>();
    together(
        () -> {
          calls.add(parley.batch().create(register, "first").add(batches, 1).commitAsync());
          calls.add(register.putAsync("second"));
          calls.add(parley.batch().add(batches, 10).create(register, "third").commitAsync());
          calls.add(parley.batch().add(batches, 100).commitAsync());
        });
    assertEquals(412, refusal(calls.remove(2)).status());
    calls.forEach(CompletableFuture::join);
    assertEquals("second", register.get().orElseThrow().value());
    assertEquals(101, batches.value().intValue());
    assertEquals(1, requests());
  }

  @Test
  void aMalformedBatchHarmsNoOtherAndIsToldItsOwnLine() {
    List<CompletableFuture<?>> calls = new ArrayList<>();
    together(
        () -> {
          calls.add(parley.batch().add(batches, 1).commitAsync());
          calls.add(parley.batch().add(batches, 10).add(parley.counter(""), 1).commitAsync());
          calls.add(adds.addAsync(1));
        });
    String detail = refusal(calls.remove(1)).detail();
    assertTrue(detail.startsWith("line 2:"), detail);
    calls.forEach(CompletableFuture::join);
    assertEquals(1, batches.value().intValue());
  }

  @Test
  void aBatchMayHaveAsManyLinesAsARequest() {
    AtomicBatch batch = parley.batch();
    IntStream.range(0, 10_000).forEach(_ -> batch.add(batches, 1));
    assertEquals(10_000, batch.commit().counters().get("batches").intValue());
    assertEquals(413, refusal(batch.add(batches, 1).commitAsync()).status());
  }

  @Test
  void aRequestThatReplacesTooMuchIsSplit() {
    Parley other = network.connect("n1");
    List<String> names = IntStream.range(0, 72).mapToObj(i -> "r" + i).toList();
    names.forEach(name -> other.register(name, Codec.bytes()).put(new byte[250_000]));
    long before = requests();
    List<CompletableFuture<?>> calls = new ArrayList<>();
    together(
        () ->
            names.forEach(
                name ->
                    calls.add(parley.batch().delete(parley.register(name, TEXT)).commitAsync())));
    calls.forEach(CompletableFuture::join);
    assertEquals(3, requests() - before);
    assertTrue(names.stream().allMatch(name -> parley.register(name, TEXT).get().isEmpty()));
  }

  private static RefusedException refusal(CompletableFuture<?> call) {
    return assertInstanceOf(
        RefusedException.class, assertThrows(CompletionException.class, call::join).getCause());
  }
}
