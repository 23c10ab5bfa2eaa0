package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.Seeds;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

class FailoverSimulationTest {

  /** Enough seeds to reach every case. */
  private static final int LEAST_SEEDS = 40;

  @Test
  void i32EachWriteThatFailsOverTakesEffectOnce(TestInfo test) {
    Seeds seeds = Seeds.of(test, Math.max(LEAST_SEEDS, Seeds.inTier()));
    Map<String, Long> reached = new ConcurrentSkipListMap<>();

    seeds.runInParallel(
        seed ->
            new FailoverWorld(seed).run().forEach((what, n) -> reached.merge(what, n, Long::sum)));

    if (seeds.areFixed()) {
      assertEquals(
          List.of(),
          FailoverWorld.REACHED.stream().filter(one -> !reached.containsKey(one)).toList());
    } else {
      System.out.println("Reached " + reached);
    }
  }

  @Test
  void aChainOfFailoversDoesNotOutrunASlowClockUnnoticed() {
    assertDoesNotThrow(() -> new FailoverWorld(958_841_553_413L).run());
  }

  @Test
  void marksThatAreStableDoNotEndWhileAPeerHasALaterAttempt() {
    assertDoesNotThrow(() -> new FailoverWorld(544_582_148_002L).run());
  }
}
