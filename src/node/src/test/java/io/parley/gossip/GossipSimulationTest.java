package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.Trials;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Runs the real core on several simulated nodes. */
class GossipSimulationTest {
  private static final long SEEDS = Seeds.inTier();

  /** Enough seeds to reach every checkpoint status. */
  private static final int ENOUGH_SEEDS = 500;

  private TestInfo test;

  @BeforeEach
  void remember(TestInfo test) {
    this.test = test;
  }

  @Test
  void whateverHappensNothingIsLostOrDoubledAndAllBecomeEqual() {
    simulate(
        seed -> new SimulatedWorld(seed).run(),
        Stream.of(
                CheckpointChecker.REACHED,
                Adversary.ACTS,
                SimulatedDamage.ACTS,
                TakenOverNode.ACTS,
                List.of(
                    "BriefMessage",
                    "BucketAnswer",
                    "Ack",
                    "confirmed",
                    "PageRequest",
                    "upgrades",
                    "an older disk left its origin",
                    "an older disk continued its origin",
                    "written beside another protocol"))
            .flatMap(List::stream)
            .toList());
  }

  @Test
  void aRepairTakesNoValueThatADamagedTombstoneHasDeleted() {
    assertDoesNotThrow(() -> new SimulatedWorld(10_931).run());
  }

  @Test
  void theReportOfALateDigestFromADamagedDiskEndsByItself() {
    assertDoesNotThrow(() -> new SimulatedWorld(391_711_339_805L).run());
  }

  @Test
  void i15EachConsumerGetsEachIdentityOnce() {
    simulate(seed -> new StreamWorld(seed).run(), StreamWorld.REACHED);
  }

  @Test
  void i15IdentitiesOutliveTheirEntriesAndAllNodesDeliverTheSame() {
    simulate(seed -> new OnceWorld(seed).run(), OnceWorld.REACHED, (SEEDS + 9) / 10);
  }

  @Test
  void i16EachEntryAffectsAProcessorsStateOnce() {
    // These worlds take several times as long.
    simulate(
        seed -> new ProcessorWorld(seed).run(), ProcessorWorld.PROCESSORS_REACHED, (SEEDS + 4) / 5);
  }

  @Test
  void i17NoNodeSignsContradictingHeads() {
    // Signatures are real, and take a millisecond each.
    simulate(seed -> new HeadWorld(seed).run(), HeadWorld.REACHED, (SEEDS + 9) / 10);
  }

  @Test
  void i19ToI21OnlyWhatMayGoIsDroppedAndNothingComesBack() {
    simulate(
        seed -> new RetentionWorld(seed).run(), RetentionWorld.RETENTION_REACHED, (SEEDS + 4) / 5);
  }

  @Test
  void i19ToI21HoldForPoliciesByPatternAndDefinitionsConverge() {
    simulate(seed -> new PatternWorld(seed).run(), PatternWorld.PATTERNS_REACHED, (SEEDS + 9) / 10);
  }

  @Test
  void i20IdleCountersExpireAndConcurrentChangesSurvive() {
    // Only about one world in forty ends with a counter that was counted past a reset.
    simulate(
        seed -> new IdleCounterWorld(seed).run(), IdleCounterWorld.IDLE_REACHED, (SEEDS + 3) / 4);
  }

  @Test
  void i31NoValueOfASetOrMapVanishesUnseenAndNoTwoRivalsAreAlone() {
    simulate(seed -> new ElementWorld(seed).run(), ElementWorld.ELEMENTS_REACHED);
  }

  @Test
  void eachSeriesOfCheckpointsKeepsItsOwnWhateverOthersRemove() {
    simulate(seed -> new SeriesWorld(seed).run(), SeriesWorld.SERIES_REACHED, (SEEDS + 1) / 2);
  }

  /** In both runs a removed peer returns with a value that was deleted while a row was damaged. */
  @Test
  void i20ARepairBringsNoDeletedValueBack() {
    new ElementWorld(91560056525L).run();
    new ElementWorld(91560057761L).run();
  }

  @Test
  void i20ARepairAndAReconciliationDoNotWaitForEachOther() {
    new ElementWorld(91560061982L).run();
  }

  @Test
  void i22HoldsForStreamsThatAPatternArchives() {
    simulate(seed -> new ArchiveWorld(seed, true).run(), List.of("policy set"), (SEEDS + 49) / 50);
  }

  @Test
  void i22WhatLeavesANodeCanBeReadFromTheArchive() {
    simulate(seed -> new ArchiveWorld(seed).run(), ArchiveWorld.REACHED, (SEEDS + 24) / 25);
  }

  private void simulate(LongFunction<SimulatedWorld.Outcome> world, List<String> reached) {
    simulate(world, reached, SEEDS);
  }

  private void simulate(
      LongFunction<SimulatedWorld.Outcome> world, List<String> reached, long fixedCount) {
    Seeds seeds = Seeds.of(test, fixedCount);
    Map<String, Long> counted = new ConcurrentHashMap<>();
    seeds.runInParallel(
        seed ->
            world
                .apply(seed)
                .counted()
                .forEach((what, times) -> counted.merge(what, times, Long::sum)));
    if (seeds.areFixed() && SEEDS >= ENOUGH_SEEDS) {
      for (String what : reached) {
        assertTrue(counted.containsKey(what), () -> "never seen: " + what + " in " + counted);
      }
    }
  }

  @Test
  void i11TheSameSeedGivesTheSameRun() {
    for (long seed = 0; seed < Trials.of(5); seed++) {
      SimulatedWorld.Outcome once = new SimulatedWorld(seed).run();
      assertEquals(once, new SimulatedWorld(seed).run());
      assertEquals(new StreamWorld(seed).run(), new StreamWorld(seed).run());
      assertNotEquals(once.trace(), new SimulatedWorld(seed + 1).run().trace());
    }
    assertEquals(new ProcessorWorld(0).run(), new ProcessorWorld(0).run());
    assertEquals(new HeadWorld(0).run(), new HeadWorld(0).run());
    assertEquals(new RetentionWorld(0).run(), new RetentionWorld(0).run());
    assertEquals(new ArchiveWorld(9).run(), new ArchiveWorld(9).run());
  }
}
