package io.parley.replica;

import io.parley.crdt.VersionVector;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.replica.internal.retention.PolicyWrites;
import io.parley.replica.internal.stream.Patterns;
import java.util.Objects;

/**
 * Stages changes to the retention policies and erasure locks of streams in one batch.
 *
 * <p>A stream's own limits are a {@link RetentionCell}, and those of a pattern such as {@code
 * orders.*} are a {@link PatternPolicyCell}. An <b>exemption</b> says that a stream has no limits
 * although a pattern matches it. {@link PolicyTable} reads these cells.
 */
record BatchPolicies(WriteBatch batch) implements PolicyWrites<RetentionLimits> {
  private PolicyTable present(String name) {
    return PolicyTable.of(batch::named, name);
  }

  @Override
  public void put(PolicyRule<RetentionLimits> rule, boolean exempt) {
    String name = rule.name();
    if (Patterns.hasWildcard(name)) {
      VersionVector seen = batch.seen();
      batch.write(stamp -> PatternPolicyCell.of(stamp, rule, seen));
      return;
    }
    PolicyTable present = present(name);
    PolicyRule<RetentionLimits> none = PolicyTable.none(name);
    // A stream that is given no limits needs an exemption, or it would inherit a pattern's. It is
    // written even if it seems needless, because a pattern, or the deletion of an earlier
    // exemption, may not have arrived here yet.
    boolean exempts = exempt || rule.equals(none);
    if (exempts) {
      batch.write(stamp -> PatternPolicyCell.of(stamp, none, VersionVector.EMPTY));
    }
    // Write the stream's limits if they change, and always with an exemption, because a
    // stream's own limits take precedence over its exemption. Suppose that n2 has given the
    // stream limits which have not reached n1, and n1 then exempts it. Only n1's later "no
    // limits" replaces those of n2.
    if (exempts || !rule.equals(Objects.requireNonNullElse(present.limits(name), none))) {
      write(rule);
    }
  }

  @Override
  public void delete(String name) {
    PolicyTable present = present(name);
    if (present.own(name) != null) {
      VersionVector seen = batch.seen();
      batch.write(stamp -> PatternPolicyCell.deletion(stamp, name, seen));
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
