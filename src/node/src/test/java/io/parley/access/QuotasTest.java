package io.parley.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuotasTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** A clock may overflow: only differences count. */
  private long now = Long.MAX_VALUE - 3;

  private static Optional<Duration> waits(long nanos) {
    return Optional.of(Duration.ofNanos(nanos));
  }

  @Test
  void oneCallerHasSoManyCallsAtOnceWhateverOthersDo() {
    Quotas quotas = new Quotas(2, 0, 1);
    for (int i = 0; i < 2; i++) {
      assertEquals(Optional.empty(), quotas.entered("ann", now));
    }
    assertEquals(waits(0), quotas.entered("ann", now));
    assertEquals(Optional.empty(), quotas.entered("bob", now));
    quotas.left("ann");
    assertEquals(Optional.empty(), quotas.entered("ann", now));
    assertEquals(waits(0), quotas.entered("ann", now));
  }

  @Test
  void aBurstIsLetInAndThenSoManyASecond() {
    Quotas quotas = new Quotas(1000, 10, 5);
    for (int i = 0; i < 5; i++) {
      assertEquals(Optional.empty(), quotas.entered("ann", now));
    }
    assertEquals(waits(SECOND / 10), quotas.entered("ann", now));
    assertEquals(Optional.empty(), quotas.entered("bob", now));
    now += SECOND / 10 - 1;
    assertEquals(waits(1), quotas.entered("ann", now));
    now++;
    assertEquals(Optional.empty(), quotas.entered("ann", now));
    int let = 0;
    for (int i = 0; i < 10_000; i++) {
      now += SECOND / 1000;
      let += quotas.entered("ann", now).isEmpty() ? 1 : 0;
    }
    assertEquals(100, let);
  }

  @Test
  void withoutARateTimesMayBeOutOfOrder() {
    Quotas quotas = new Quotas(2, 0, 1);
    assertEquals(Optional.empty(), quotas.entered("ann", now));
    assertEquals(Optional.empty(), quotas.entered("ann", now - 1));
  }

  @Test
  void whoHasNoCallAndAFullBucketIsForgotten() {
    Quotas quotas = new Quotas(1, 10, 5);
    for (int i = 0; i < 100_000; i++) {
      String name = "token:" + i;
      assertEquals(Optional.empty(), quotas.entered(name, now));
      quotas.left(name);
      now += SECOND / 10_000;
      assertTrue(quotas.size() <= 2048, "remembered: " + quotas.size());
    }
    Quotas withoutRate = new Quotas(1, 0, 5);
    withoutRate.entered("ann", now);
    withoutRate.left("ann");
    assertEquals(0, withoutRate.size());
  }
}
