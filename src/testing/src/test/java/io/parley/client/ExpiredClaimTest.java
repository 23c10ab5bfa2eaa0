package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.testing.InMemoryCluster;
import io.parley.client.testing.LoopbackCluster;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A claim that has expired is not reported as won. */
class ExpiredClaimTest {
  private static void assertExpired(Executable claim) {
    String message = assertThrows(UnavailableException.class, claim).getMessage();
    assertTrue(message.contains("expired"), message);
  }

  @Test
  void aClaimWhoseExpiryHasPassedIsNotWon() {
    try (InMemoryCluster cluster = InMemoryCluster.start(3)) {
      ParleySet seats = cluster.client().set("seats");
      assertExpired(() -> seats.expiringAt(Instant.parse("2020-01-01T00:00:00Z")).claim("12A"));
      assertTrue(seats.expiringAfter(Duration.ofHours(1)).claim("12A").isPresent());
    }
  }

  /** Claims a key at a node that responds with a write that is alone and has these fields. */
  private static void assertMadeAgain(String fields) throws IOException {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        LoopbackCluster cluster = new LoopbackCluster(threads);
        Parley parley = Parley.at(URI.create(cluster.url("n1"))).login("a", "b").connect()) {
      ParleyMap<String> seats = parley.map("seats", Codec.text());
      // The first write is the reservation. The second is stored too, but gets another response.
      AtomicReference<String> stamp = new AtomicReference<>();
      cluster.next(
          "/batch",
          cluster::serve,
          exchange -> {
            cluster.swallow(exchange);
            stamp.set(seats.get("12A").orElseThrow().version());
            String[] parts = stamp.get().split(":", 2);
            LoopbackCluster.json(
                    200,
                    "{'items':[{'body':{'stamp':'%s:%d'}},{'body':{}},{'body':{'stamp':'%s','alone':true,'timestamp':'2031-01-01T00:00:00Z',%s}}]}"
                        .formatted(parts[0], Long.parseLong(parts[1]) - 2, stamp.get(), fields))
                .handle(exchange);
          });
      Written won = seats.claim("12A", "ann").orElseThrow();
      assertNotEquals(Objects.requireNonNull(stamp.get()), won.version());
      assertEquals(won.version(), seats.get("12A").orElseThrow().version());
    }
  }

  @Test
  void aClaimThatExpiresWhileItsNodeWaitsForPeersIsNotWon() throws IOException {
    assertMadeAgain("'expires':'2031-01-01T01:00:00Z','values':0");
  }

  @Test
  void aClaimThatExpiresWhileItsResponseTravelsIsNotWon() throws IOException {
    assertMadeAgain("'expires':'2031-01-01T00:00:00.000001Z','values':1");
  }
}
