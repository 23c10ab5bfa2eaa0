package io.parley.gossip;

import static io.parley.replica.RetentionLimits.NONE;

import io.parley.replica.CellKinds;
import io.parley.replica.RetentionLimits;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.replica.internal.retention.PolicyWrites;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * The writes that a {@link PatternWorld} adds. In whatever order they merge, only the hard streams
 * get a hard limit. The kept stream gets no limit at all, because no node agrees to one.
 */
record PatternWorkload(SimulatedWorld world) {
  static final String SOFT = RetentionWorkload.SOFT + ".*";
  static final String HARD = RetentionWorkload.HARD + ".**";
  static final String LOCKED = RetentionWorkload.KEPT + ".*";
  static final String KEPT = RetentionWorkload.KEPT + ".a";
  static final List<String> STREAMS = List.of("soft.a", "soft.b", "hard.a", "hard.a.b", KEPT);

  void write(WriteBatch batch) {
    Policies<?, RetentionLimits> present = CellKinds.policies(batch::named, KEPT);
    Violation.unless(
        isUnlimited(present.rule(KEPT)), "I19 nobody agreed to %s", present.rule(KEPT));
    if (present.isConflict(KEPT) || present.isConflict(LOCKED)) {
      world.count("policy conflict");
    }

    change(batch, world.random());
  }

  private static boolean isUnlimited(@Nullable PolicyRule<RetentionLimits> rule) {
    return rule == null || rule.retention().equals(NONE);
  }

  /** As an administrator who never confirms a loss in the kept stream. */
  private static void changeUnlessLimiting(
      WriteBatch batch, String name, @Nullable PolicyRule<RetentionLimits> rule) {
    if (!isUnlimited(CellKinds.policies(batch::named, KEPT).ruleIf(KEPT, name, rule))) {
      return;
    }
    if (rule == null) {
      CellKinds.policyWrites(batch).delete(name);
    } else {
      CellKinds.policyWrites(batch).put(rule, false);
    }
  }

  private void change(WriteBatch batch, Random random) {
    PolicyWrites<RetentionLimits> policies = CellKinds.policyWrites(batch);
    RetentionLimits limits = new RetentionLimits(0, RetentionWorkload.LIMIT, 0);
    switch (random.nextInt(16)) {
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
      case 7 -> changeUnlessLimiting(batch, "**", new PolicyRule<>("**", limits, NONE, NONE));
      case 8 -> changeUnlessLimiting(batch, LOCKED, new PolicyRule<>(LOCKED, NONE, NONE, NONE));
      case 9, 10 -> changeUnlessLimiting(batch, LOCKED, null);
      case 11, 12 -> changeUnlessLimiting(batch, KEPT, null);
      default -> {
        String name = "view" + random.nextInt(3);
        String json = random.nextInt(3) == 0 ? null : "{\"n\":" + random.nextInt(9) + "}";
        batch.write(stamp -> CellKinds.definitions().cell(stamp, "view", name, json));
        world.count(json == null ? "definition deleted" : "definition written");
      }
    }
  }
}
