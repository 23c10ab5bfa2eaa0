package io.parley;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

class SeedsTest {
  private final List<Long> ran = new CopyOnWriteArrayList<>();
  private TestInfo test;

  @BeforeEach
  void remember(TestInfo test) {
    this.test = test;
  }

  /** There are three fixed seeds, and each run takes a second on the clock. */
  private Seeds seeds(Map<String, String> properties) {
    return new Seeds(test, 3, properties::get, () -> Duration.ofSeconds(ran.size()).toNanos());
  }

  private List<Long> run(Map<String, String> properties) {
    ran.clear();
    seeds(properties).run(ran::add);
    return List.copyOf(ran);
  }

  @Test
  void theSeedsAreFixedByDefault() {
    assertTrue(seeds(Map.of()).areFixed());
    seeds(Map.of()).runInParallel(ran::add);
    assertEquals(List.of(0L, 1L, 2L), ran.stream().sorted().toList());
  }

  @Test
  void newSeedsDifferFromRunToRun() {
    Map<String, String> five = Map.of("parley.sim.new", "5");
    assertFalse(seeds(five).areFixed());
    List<Long> before = run(five);
    assertEquals(5, before.stream().distinct().count());
    assertNotEquals(before, run(five));
  }

  @Test
  void theFirstLimitEndsTheRun() {
    assertEquals(60, run(Map.of("parley.sim.budget", "PT1M")).size());
    assertEquals(5, run(Map.of("parley.sim.budget", "PT1M", "parley.sim.new", "5")).size());
    assertEquals(1, run(Map.of("parley.sim.budget", "PT0S", "parley.sim.new", "5")).size());
  }

  @Test
  void aReplayRunsOnlyItsSeed() {
    assertEquals(List.of(77L), run(Map.of("parley.sim.seed", "77", "parley.sim.budget", "PT1M")));
  }

  @Test
  void aMistypedPropertyIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> seeds(Map.of("parley.sim.seed", "7x")));
    assertThrows(IllegalArgumentException.class, () -> seeds(Map.of("parley.sim.new", "0")));
  }

  @Test
  void aFailureNamesItsSeed() {
    Seeds seeds = seeds(Map.of("parley.sim.new", "5"));
    LongConsumer failsSecond =
        seed -> {
          ran.add(seed);
          assertEquals(1, ran.size());
        };
    String message = assertThrows(AssertionError.class, () -> seeds.run(failsSecond)).getMessage();
    assertTrue(
        message.endsWith("SeedsTest#aFailureNamesItsSeed\" -Dparley.sim.seed=" + ran.get(1)),
        message);
  }

  private static final class Broken extends AssertionError implements Seeds.BrokenRule {
    @Override
    public String rule() {
      return "even seeds pass";
    }
  }

  @Test
  void aRunGoesOnAfterAFailureAndCountsTheFailuresByRule() {
    Seeds seeds = new Seeds(test, 6, name -> null, () -> 0);
    LongConsumer simulation =
        seed -> {
          ran.add(seed);
          if (seed % 2 == 0) {
            throw new AssertionError("a report", new Broken());
          }
          assertNotEquals(3, seed);
        };
    AssertionError failure = assertThrows(AssertionError.class, () -> seeds.run(simulation));
    assertEquals(6, ran.size());
    assertLinesMatch(
        List.of(
            "6 seeds ran, and 4 failed",
            " +1  AssertionFailedError at SeedsTest.java:\\d+, with the seeds \\[3]",
            "     3  even seeds pass, with the seeds [0, 2, 4]",
            ">> the first rule's failure >>"),
        failure.getMessage().lines().toList());
    assertTrue(failure.getSuppressed()[0].getMessage().endsWith("-Dparley.sim.seed=0"));
  }
}
