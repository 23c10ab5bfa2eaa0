package io.parley.client;

import static io.parley.client.ParleyTest.connect;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.UnreliableNode.Fault;
import java.io.IOException;
import java.math.BigInteger;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The client runs on its own threads, and leaves none behind. */
class ClientThreadsTest {
  private static final BigInteger SEVEN = BigInteger.valueOf(7);

  /** Less than the minute after which idle threads end even without a close. */
  private static final Duration BEFORE_IDLE_ENDS = Duration.ofSeconds(30);

  private final UnreliableNode node = new UnreliableNode(1, 0).named("n1");
  private final Semaphore occupied = new Semaphore(0);
  private final Semaphore released = new Semaphore(0);

  ClientThreadsTest() throws IOException {}

  @AfterEach
  void close() {
    released.release(Integer.MAX_VALUE);
    node.close();
  }

  /** Blocks each thread of the common pool, and the one that times {@code orTimeout}. */
  private void occupySharedThreads() throws InterruptedException {
    Runnable block =
        () -> {
          occupied.release();
          released.acquireUninterruptibly();
        };
    CompletableFuture<Boolean> timed = new CompletableFuture<>();
    var _ = timed.thenRun(block);
    var _ = timed.completeOnTimeout(true, 1, TimeUnit.NANOSECONDS);
    occupied.acquire();
    int workers = ForkJoinPool.getCommonPoolParallelism();
    for (int i = 0; i < workers; i++) {
      ForkJoinPool.commonPool().execute(block);
      occupied.acquire();
    }
  }

  @Test
  void timeoutsRetriesAndManyRequestsNeedNoSharedThread() throws InterruptedException {
    occupySharedThreads();
    try (Parley parley = connect(node.uri())) {
      // The retry waits for a probe of the node.
      node.failNext(Fault.LOST_AFTER);
      assertEquals(SEVEN, parley.counter("x").add(1));

      node.freeze();
      Counter hasty = parley.withTimeout(Duration.ofMillis(50)).counter("x");
      assertThrows(UnconfirmedException.class, () -> hasty.add(1));
      assertThrows(UnavailableException.class, hasty::value);

      List<CompletableFuture<String>> many =
          IntStream.range(0, 140)
              .mapToObj(i -> parley.checkpoints().submitAsync("c" + i, "n1", 1, new byte[1]))
              .toList();
      node.thaw();
      many.forEach(call -> assertEquals("r", call.join()));
    }
  }

  @Test
  void openCallsFinishAfterACloseAndThenAllThreadsEnd() throws Exception {
    // A thread joins the group of the thread that creates it.
    ThreadGroup group = new ThreadGroup("client");
    FutureTask<Parley> use =
        new FutureTask<>(
            () -> {
              Parley parley = connect(node.uri());
              parley.counter("first").add(1);
              node.freeze();
              CompletableFuture<BigInteger> write = parley.counter("x").addAsync(1);
              CompletableFuture<BigInteger> read = parley.counter("x").valueAsync();
              CompletableFuture<Void> closing = WaitingClose.of(parley);
              node.thaw();
              closing.join();
              assertEquals(List.of(SEVEN, SEVEN), List.of(write.join(), read.join()));
              return parley;
            });
    Thread.ofPlatform().group(group).start(use);
    Parley closed = use.get();

    Thread[] threads = new Thread[100];
    for (int count = group.enumerate(threads); count > 0; count = group.enumerate(threads)) {
      assertTrue(threads[0].join(BEFORE_IDLE_ENDS), threads[0].getName());
    }
    assertEquals(SEVEN, closed.counter("x").value(), "a closed client still reads");
  }

  @Test
  void theApplicationsHttpClientStaysOpen() throws Exception {
    try (HttpClient http = HttpClient.newBuilder().executor(Runnable::run).build()) {
      try (Parley parley = Parley.at(node.uri()).login("a", "b").httpClient(http).connect()) {
        parley.counter("x").add(1);
      }
      HttpRequest request = HttpRequest.newBuilder(node.uri()).build();
      assertEquals(200, http.send(request, BodyHandlers.discarding()).statusCode());
    }
  }
}
