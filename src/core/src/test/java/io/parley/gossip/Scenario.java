package io.parley.gossip;

import java.util.Random;

/**
 * The settings that a seed picks for a run: node count, network quality and faults.
 *
 * @param nodes 2 to 7
 * @param millis how long faults and writes continue, in virtual time
 * @param loss the probability that a message is lost
 * @param duplication the probability that a message arrives twice
 * @param latencyMillis the usual maximum latency; one message in fifty takes twenty times as long
 * @param frozenClocks all nodes read the same stopped clock, which causes ties
 * @param skewMillis the maximum difference between clocks
 * @param mixedVersions nodes begin with the previous protocol, and are upgraded one by one
 * @param manyOrigins nodes begin new incarnations all the time
 * @param bigPayloads some entries and registers are big enough to need several pages
 * @param bigBatches some batches have enough writes to need several pages
 */
record Scenario(
    int nodes,
    int millis,
    GossipSettings settings,
    double loss,
    double duplication,
    int latencyMillis,
    boolean frozenClocks,
    int skewMillis,
    boolean mixedVersions,
    boolean manyOrigins,
    boolean bigPayloads,
    boolean bigBatches,
    boolean partitions,
    boolean crashes,
    boolean storeFailures,
    boolean lostDisks,
    boolean clockJumps,
    boolean clocksFarOff,
    boolean administration) {

  static Scenario of(Random random) {
    return new Scenario(
        2 + random.nextInt(6),
        4_000 + random.nextInt(8_000),
        new GossipSettings(
            1 + random.nextInt(3),
            3 + random.nextInt(8),
            false,
            GossipSettings.DEFAULT.maxMessageBytes()),
        pick(random, 0, 0.02, 0.1, 0.3),
        pick(random, 0, 0.05, 0.3),
        (int) pick(random, 2, 30, 200, 700),
        random.nextInt(4) == 0,
        (int) pick(random, 0, 20, 3_000, 50_000),
        random.nextInt(3) == 0,
        random.nextInt(3) == 0,
        random.nextInt(12) == 0,
        random.nextInt(24) == 0,
        random.nextInt(2) == 0,
        random.nextInt(2) == 0,
        random.nextInt(3) == 0,
        random.nextInt(3) == 0,
        random.nextInt(3) == 0,
        random.nextInt(6) == 0,
        random.nextInt(4) == 0);
  }

  /** The same faults in a run that takes a fraction of the time. */
  Scenario small() {
    return new Scenario(
        nodes > 5 ? 3 : nodes,
        millis / 3,
        settings,
        loss,
        duplication,
        latencyMillis,
        frozenClocks,
        skewMillis,
        mixedVersions,
        manyOrigins && nodes == 2,
        bigPayloads,
        bigBatches,
        partitions,
        crashes,
        storeFailures,
        lostDisks,
        clockJumps,
        clocksFarOff,
        administration);
  }

  private static double pick(Random random, double... values) {
    return values[random.nextInt(values.length)];
  }
}
