package io.parley.replica;

import io.parley.replica.internal.Patterns;
import io.parley.replica.internal.PolicyRule;
import io.parley.replica.internal.PolicyWrites;

/** The {@link PolicyWrites} of a batch. */
record BatchPolicies(WriteBatch batch) implements PolicyWrites<RetentionLimits> {
  private PolicyTable present(String name) {
    return PolicyTable.of(batch::named, name);
  }

  @Override
  public void put(PolicyRule<RetentionLimits> rule, boolean exempt) {
    String name = rule.name();
    PolicyTable present = present(name);
    if (rule.equals(present.own(name))) {
      return;
    }
    if (Patterns.hasWildcard(name)) {
      batch.write(stamp -> PatternPolicyCell.of(stamp, rule));
      return;
    }
    boolean exempts =
        rule.equals(PolicyTable.none(name))
            && !present.isExempt(name)
            && (exempt || present.ruleIf(name, name, null) != null);
    if (exempts) {
      batch.write(stamp -> PatternPolicyCell.of(stamp, rule));
    }
    // An exemption must also replace earlier limits that have not arrived here yet.
    if (exempts || present.limits(name) != null || !rule.equals(PolicyTable.none(name))) {
      write(rule);
    }
  }

  @Override
  public void delete(String name) {
    PolicyTable present = present(name);
    if (Patterns.hasWildcard(name) ? present.own(name) != null : present.isExempt(name)) {
      batch.write(stamp -> PatternPolicyCell.deletion(stamp, name));
    }
    if (present.limits(name) != null) {
      write(PolicyTable.none(name));
    }
  }

  private void write(PolicyRule<RetentionLimits> rule) {
    batch.write(
        stamp ->
            new RetentionCell(
                stamp, rule.name(), rule.retention(), rule.hardLimit(), rule.archive()));
  }

  @Override
  public void lock(String name) {
    if (name.equals(present(name).lock(name))) {
      return;
    }
    if (Patterns.hasWildcard(name)) {
      batch.write(stamp -> new PatternLockCell(stamp, name));
    } else {
      batch.write(stamp -> new ErasureLockCell(stamp, name));
    }
  }
}
