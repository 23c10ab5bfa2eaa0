package io.parley.gossip;

import static io.parley.replica.RetentionLimits.NONE;

import io.parley.replica.CellKinds;
import io.parley.replica.RetentionLimits;
import io.parley.replica.UnknownKindException;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.PolicyRule;
import io.parley.replica.internal.PolicyWrites;
import java.util.List;
import java.util.Random;

/**
 * The writes that a {@link PatternWorld} adds. In whatever order they merge, only the hard streams
 * get a hard limit, and the kept stream no limit at all.
 */
record PatternWorkload(SimulatedWorld world) {
  static final String SOFT = RetentionWorkload.SOFT + ".*";
  static final String HARD = RetentionWorkload.HARD + ".**";
  static final String LOCKED = RetentionWorkload.KEPT + ".*";
  static final String KEPT = RetentionWorkload.KEPT + ".a";
  static final List<String> STREAMS = List.of("soft.a", "soft.b", "hard.a", "hard.a.b", KEPT);

  void write(WriteBatch batch) {
    try {
      change(batch, world.random());
    } catch (UnknownKindException e) {
      world.count("pattern gated");
    }
  }

  private void change(WriteBatch batch, Random random) {
    PolicyWrites<RetentionLimits> policies = CellKinds.policyWrites(batch);
    RetentionLimits limits = new RetentionLimits(0, RetentionWorkload.LIMIT, 0);
    switch (random.nextInt(10)) {
      case 0, 1 -> policies.put(new PolicyRule<>(SOFT, limits, NONE, NONE), false);
      case 2 -> policies.put(new PolicyRule<>(HARD, NONE, limits, NONE), false);
      case 3 -> {
        policies.put(new PolicyRule<>(KEPT, NONE, NONE, NONE), true);
        policies.put(new PolicyRule<>("**", limits, NONE, NONE), false);
      }
      case 4 -> {
        long before = batch.version(batch.current());
        policies.delete(List.of(SOFT, HARD, "**").get(random.nextInt(3)));
        if (batch.version(batch.current()) > before) {
          world.count("pattern deleted");
        }
      }
      case 5 -> policies.delete(STREAMS.get(random.nextInt(STREAMS.indexOf(KEPT))));
      case 6 -> policies.lock(LOCKED);
      default -> {
        String name = "view" + random.nextInt(3);
        String json = random.nextInt(3) == 0 ? null : "{\"n\":" + random.nextInt(9) + "}";
        batch.write(stamp -> CellKinds.definitions().cell(stamp, "view", name, json));
        world.count(json == null ? "definition deleted" : "definition written");
      }
    }
  }
}
