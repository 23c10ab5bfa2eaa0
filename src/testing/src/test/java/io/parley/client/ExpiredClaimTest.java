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
    try (LoopbackCluster cluster = new LoopbackCluster();
        Parley parley = Parley.at(URI.create(cluster.url("n1"))).login("a", "b").connect()) {
      ParleyMap<String> seats = parley.map("seats", Codec.text());
      String stamp = seats.put("12A", "ann").version();
      cluster.next(
          "/batch",
          LoopbackCluster.json(
              200,
              "{'items':[{'status':200,'body':{'stamp':'%s','alone':true,'timestamp':'2031-01-01T00:00:00Z',%s}}]}"
                  .formatted(stamp, fields)));
      Written won = seats.claim("12A", "ann").orElseThrow();
      assertNotEquals(stamp, won.version());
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
