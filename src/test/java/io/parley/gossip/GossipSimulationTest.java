package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.parley.Trials;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Runs the real core on several simulated nodes. Uses {@code parley.sim.seeds} seeds, or only the
 * seed {@code parley.sim.seed}.
 */
class GossipSimulationTest {
  private static final long SEEDS = Long.getLong("parley.sim.seeds", 500);

  /** Enough seeds to reach every checkpoint status. */
  private static final int ENOUGH_SEEDS = 500;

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
                    "BriefMessage", "BucketAnswer", "Ack", "confirmed", "PageRequest", "upgrades"))
            .flatMap(List::stream)
            .toList());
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
  void i22HoldsForStreamsThatAPatternArchives() {
    simulate(seed -> new ArchiveWorld(seed, true).run(), List.of("policy set"), (SEEDS + 49) / 50);
  }

  @Test
  void i22WhatLeavesANodeCanBeReadFromTheArchive() {
    simulate(seed -> new ArchiveWorld(seed).run(), ArchiveWorld.REACHED, (SEEDS + 24) / 25);
  }

  private static void simulate(LongFunction<SimulatedWorld.Outcome> world, List<String> reached) {
    simulate(world, reached, SEEDS);
  }

  private static void simulate(
      LongFunction<SimulatedWorld.Outcome> world, List<String> reached, long seeds) {
    Long one = Long.getLong("parley.sim.seed");
    Map<String, Long> counted = new ConcurrentHashMap<>();
    LongStream.range(one == null ? 0 : one, one == null ? seeds : one + 1)
        .parallel()
        .mapToObj(seed -> failure(world, seed, counted))
        .flatMap(Optional::stream)
        .findAny()
        .ifPresent(violation -> fail(violation.getMessage(), violation));
    if (one == null && SEEDS >= ENOUGH_SEEDS) {
      for (String what : reached) {
        assertTrue(counted.containsKey(what), () -> "never seen: " + what + " in " + counted);
      }
    }
  }

  /** Returns the violation, its step and how to reproduce it, or empty if the run passes. */
  private static Optional<Violation> failure(
      LongFunction<SimulatedWorld.Outcome> world, long seed, Map<String, Long> counted) {
    try {
      world.apply(seed).counted().forEach((what, times) -> counted.merge(what, times, Long::sum));
      return Optional.empty();
    } catch (Violation e) {
      Violation named =
          new Violation(
              "seed %d, %s%nreplay it: mvn -q test -Dtest=GossipSimulationTest -Dparley.sim.seed=%d"
                  .formatted(seed, e.getMessage(), seed));
      named.initCause(e);
      return Optional.of(named);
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
