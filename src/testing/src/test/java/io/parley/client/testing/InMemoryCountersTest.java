package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Codec;
import io.parley.client.ConfirmationRequiredException;
import io.parley.client.Floor;
import io.parley.client.Parley;
import io.parley.client.UnavailableException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Floors and idle counters in splits, and as time passes. */
@NullMarked
class InMemoryCountersTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private final InMemoryCluster cluster = InMemoryCluster.start(2);
  private final Parley east = cluster.client("n1");
  private final Parley west = cluster.client("n2");

  @AfterEach
  void close() {
    cluster.close();
  }

  private void assertCounters(String wanted) {
    assertEquals(wanted, east.counters("r").list().toString());
    assertEquals(wanted, west.counters("r").list().toString());
  }

  @Test
  void aFloorIsNotCheckedByAnotherNode() {
    east.counter("r").add(1);
    try (Parley hasty = cluster.connection("n2").timeout(Duration.ofMillis(500)).connect()) {
      String message =
          assertThrows(
                  UnavailableException.class,
                  () -> hasty.counter("r").trySubtract(1, new Floor(0, "n1")))
              .getMessage();
      assertTrue(message.contains("tried n1"), message);
    }
    assertCounters("{r=1}");
  }

  @Test
  void aChangeAtAnyNodeKeepsTheWholeCounter() {
    east.counters("r").expireWhenIdle(HOUR);
    east.counter("r1").add(1);
    east.counter("r2").add(1);
    cluster.advance(Duration.ofMinutes(40));
    west.counter("r1").add(2);
    cluster.advance(Duration.ofMinutes(40));
    assertCounters("{r1=3}");
    cluster.advance(Duration.ofMinutes(40));
    assertCounters("{}");
    assertEquals(BigInteger.ONE, west.counter("r1").add(1));
  }

  @Test
  void nothingExpiresInASplit() {
    east.counters("r").expireWhenIdle(HOUR);
    east.counter("r1").add(1);
    east.counter("r2").add(1);
    cluster.split();
    cluster.advance(Duration.ofHours(2));
    assertCounters("{r1=1, r2=1}");
    west.counter("r1").add(2);
    cluster.heal();
    assertCounters("{r1=3}");
  }

  @Test
  void theLongestPrefixAppliesUntilItsRuleIsRemoved() {
    east.counters("r").expireWhenIdle(HOUR);
    west.counters("r\"\\").expireWhenIdle(Duration.ofDays(1));
    east.counter("r1").add(1);
    east.counter("r\"\\1").add(1);
    cluster.advance(Duration.ofHours(2));
    assertCounters("{r\"\\1=1}");
    assertThrows(ConfirmationRequiredException.class, east.counters("r\"\\")::removeExpiry);
    assertTrue(east.counters("r\"\\").confirmed().removeExpiry());
    assertCounters("{}");
  }

  @Test
  void onlyARuleThatResetsCountersAtOnceMustBeConfirmed() {
    east.counter("r1").add(1);
    east.counter("r2").add(1);
    east.counter("r3").add(1);
    cluster.advance(Duration.ofHours(2));
    west.counter("r2").add(1);
    east.counters("r3").expireWhenIdle(Duration.ofDays(2));
    east.counters("r").expireWhenIdle(Duration.ofDays(1));
    String message =
        assertThrows(
                ConfirmationRequiredException.class, () -> east.counters("r").expireWhenIdle(HOUR))
            .getMessage();
    assertTrue(
        message.contains("1 idle counter: \"r1\".") && message.contains("confirmed()"), message);
    assertCounters("{r1=1, r2=2, r3=1}");
    east.counters("r").confirmed().expireWhenIdle(HOUR);
    assertCounters("{r2=2, r3=1}");
  }

  @Test
  void otherTypesAndTheCountersOfTheLogStay() {
    east.counters("e").expireWhenIdle(HOUR);
    east.log().append("a", Codec.text());
    east.maximum("e1").raise(1);
    east.set("e1").add("m");
    cluster.advance(Duration.ofHours(2));
    assertEquals(BigInteger.ONE, west.counter("events").value());
    assertTrue(west.maximum("e1").value().isPresent() && west.set("e1").contains("m"));
  }

  @Test
  void aRuleNeedsAPrefixAndAtLeastASecond() {
    assertThrows(IllegalArgumentException.class, () -> east.counters("").expireWhenIdle(HOUR));
    for (Duration idle : List.of(Duration.ofMillis(999), HOUR.negated(), Duration.ofDays(36_501))) {
      refused("invalid-request", () -> east.counters("r").expireWhenIdle(idle));
    }
    assertEquals(Optional.empty(), east.counters("r").expiry());
  }
}
