package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.testing.InMemoryCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Updates of one key all succeed, or fail with their timeout. */
class ContendedUpdatesTest {
  private final InMemoryCluster cluster = InMemoryCluster.start(1);
  private final ParleyMap<Long> map = cluster.client().map("m", Codec.longs());
  private final AtomicInteger attempts = new AtomicInteger();

  @AfterEach
  void close() {
    cluster.close();
  }

  private Optional<Long> increment(Optional<Long> count) {
    attempts.incrementAndGet();
    return Optional.of(count.orElse(0L) + 1);
  }

  @Test
  void sixteenThreadsTakeTurns() {
    int each = 10;
    Runnable updates =
        () -> {
          for (int i = 0; i < each; i++) {
            cluster.client().map("m", Codec.longs()).update("k", this::increment);
          }
        };
    IntStream.range(0, 16)
        .mapToObj(_ -> CompletableFuture.runAsync(updates, Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);
    assertEquals(16L * each, map.get("k").orElseThrow().value());
    // An update loses at most once before it queues, and each success outside the queue can spoil
    // one attempt within it.
    assertTrue(attempts.get() <= 2 * 16 * each, attempts::toString);
  }

  @Test
  void aFailingUpdateDoesNotHoldUpTheOthers() {
    List<CompletableFuture<Optional<Long>>> updates =
        IntStream.range(0, 30)
            .mapToObj(
                _ ->
                    map.updateAsync(
                        "k",
                        count -> {
                          if (count.orElse(0L) == 10) {
                            throw new AssertionError("sold out");
                          }
                          return increment(count);
                        }))
            .toList();
    List<String> outcomes =
        updates.stream()
            .map(one -> one.handle((_, failure) -> failure == null ? "" : failure.getMessage()))
            .map(CompletableFuture::join)
            .toList();
    assertEquals(20, outcomes.stream().filter("sold out"::equals).count());
    assertEquals(10, map.get("k").orElseThrow().value());
  }

  @Test
  void anUpdateThatAlwaysLosesNamesItsTimeout() {
    try (Parley hasty = cluster.connection("n1").timeout(Duration.ofSeconds(1)).connect()) {
      ParleyMap<Long> same = hasty.map("m", Codec.longs());
      same.put("k", 0L);
      CompletableFuture<Void> queued = new CompletableFuture<>();
      CompletableFuture<Void> released = new CompletableFuture<>();
      CompletableFuture<?> loser =
          same.updateAsync(
              "k",
              count -> {
                map.put("k", 7L);
                if (attempts.get() > 0) {
                  queued.complete(null);
                  released.join();
                }
                return increment(count);
              });
      queued.join();
      try {
        assertTimedOut(same.updateAsync("k", this::increment), "earlier updates");
        assertEquals(Optional.of(1L), same.update("other", this::increment));
      } finally {
        released.complete(null);
      }
      assertTimedOut(loser, "other writes");
      assertEquals(Optional.of(8L), same.update("k", this::increment));
    }
  }

  private static void assertTimedOut(CompletableFuture<?> update, String cause) {
    Throwable failure = assertThrows(CompletionException.class, update::join).getCause();
    String message = assertInstanceOf(UnavailableException.class, failure).getMessage();
    assertTrue(message.contains("timeout of PT1S") && message.contains(cause), message);
  }
}
