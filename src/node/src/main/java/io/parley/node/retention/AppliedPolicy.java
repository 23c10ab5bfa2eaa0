package io.parley.node.retention;

import static io.parley.replica.RetentionLimits.NONE;

import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.retention.StreamPolicy;
import org.jspecify.annotations.Nullable;

/**
 * The policy that applies to a stream or a pattern, and where it comes from.
 *
 * @param limitsFrom the stream or pattern whose limits apply; null if there are none
 * @param lockFrom the stream or pattern that forbids erasure
 * @param conflict whether it has no limits only because of {@link Policies#isConflict}
 * @param correctionLock the stream or pattern that forbids corrections
 */
public record AppliedPolicy(
    StreamPolicy policy,
    @Nullable String limitsFrom,
    @Nullable String lockFrom,
    boolean conflict,
    @Nullable String correctionLock) {

  public static AppliedPolicy of(
      Policies<?, RetentionLimits> policies, CorrectionLocks corrections, String name) {
    PolicyRule<RetentionLimits> rule = policies.rule(name);
    String lock = policies.lock(name);
    return new AppliedPolicy(
        policy(name, rule, lock == null),
        rule == null ? null : rule.name(),
        lock,
        rule != null && policies.isConflict(rule.name()),
        corrections.lock(name));
  }

  static StreamPolicy policy(
      String name, @Nullable PolicyRule<RetentionLimits> rule, boolean erasable) {
    return rule == null
        ? new StreamPolicy(name, NONE, NONE, erasable)
        : new StreamPolicy(name, rule.retention(), rule.hardLimit(), erasable, rule.archive());
  }

  public String name() {
    return policy.stream();
  }

  /** Whether any limits or lock were set for it, or for a pattern that covers it. */
  public boolean isSet() {
    return limitsFrom != null || lockFrom != null;
  }

  public boolean hasOwnLimits() {
    return name().equals(limitsFrom);
  }

  public boolean hasOwnLock() {
    return name().equals(lockFrom);
  }

  /** Whether it forbids corrections itself, and not only by a pattern. */
  public boolean hasOwnCorrectionLock() {
    return name().equals(correctionLock);
  }

  /** Whether its own policy is to have no limits. */
  public boolean isExempt() {
    return hasOwnLimits() && policy.equals(policy(name(), null, policy.erasable()));
  }

  /** The other pattern that gives it its limits or, if nothing does, its lock. */
  public @Nullable String inheritedFrom() {
    String from = limitsFrom == null ? lockFrom : limitsFrom;
    return name().equals(from) ? null : from;
  }
}
