package io.parley.export;

import io.parley.replica.CellKinds;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Store;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Patterns;
import io.parley.replica.internal.Policies;
import io.parley.replica.internal.PolicyRule;
import io.parley.replica.internal.PolicyWrites;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Undoes the limits of one imported page that are stricter for streams which forbid erasure. */
final class LockedPolicies {
  private final Store store;
  private final WriteBatch batch;
  private final Set<String> locked;
  private final Policies<RetentionCell, RetentionLimits> before;

  /** Create it before the page is applied. {@code locked} has streams and patterns. */
  LockedPolicies(Store store, WriteBatch batch, Set<String> locked) {
    this.store = store;
    this.batch = batch;
    this.locked = locked;
    this.before = read();
  }

  private Policies<RetentionCell, RetentionLimits> read() {
    return CellKinds.policies(store, batch.changes().put());
  }

  /**
   * Stages the limits from before the page again, and returns the names that needed it.
   *
   * @param streams the locked streams that this node knows
   */
  Set<String> restore(Set<String> streams) {
    Policies<RetentionCell, RetentionLimits> after = read();
    Set<String> restored = new TreeSet<>();
    for (String name : candidates(after, streams)) {
      PolicyRule<RetentionLimits> kept = limits(before.rule(name), name);
      if (isStricter(limits(after.rule(name), name), kept)) {
        restore(kept, after);
        restored.add(name);
        if (Patterns.hasWildcard(name)) {
          after = read();
        }
      }
    }
    return restored;
  }

  private void restore(PolicyRule<RetentionLimits> kept, Policies<?, RetentionLimits> after) {
    String name = kept.name();
    PolicyWrites<RetentionLimits> writes = CellKinds.policyWrites(batch);
    if (before.own(name) == null && limits(after.ruleIf(name, name, null), name).equals(kept)) {
      writes.delete(name);
    } else {
      writes.put(kept, false);
    }
  }

  /**
   * Where a lock meets a policy. The widest come first, because restoring one may settle the
   * narrower ones, and covers future streams too. The streams come last.
   */
  private List<String> candidates(Policies<?, ?> after, Set<String> streams) {
    SortedSet<String> names = new TreeSet<>(before.names());
    names.addAll(after.names());
    SortedSet<String> met = new TreeSet<>(Patterns.BY_SPECIFICITY.reversed());
    met.addAll(streams);
    for (String lock : locked.stream().filter(Patterns::hasWildcard).toList()) {
      names.stream()
          .flatMap(name -> Patterns.intersection(lock, name).stream())
          .filter(name -> name.length() <= StreamPattern.MAX_CHARS)
          .forEach(met::add);
    }
    return Stream.concat(
            met.stream().filter(Patterns::hasWildcard),
            met.stream().filter(name -> !Patterns.hasWildcard(name)))
        .toList();
  }

  private static PolicyRule<RetentionLimits> limits(
      @Nullable PolicyRule<RetentionLimits> rule, String name) {
    RetentionLimits none = RetentionLimits.NONE;
    return Objects.requireNonNullElse(rule, new PolicyRule<>(name, none, none, none)).named(name);
  }

  private static boolean isStricter(
      PolicyRule<RetentionLimits> next, PolicyRule<RetentionLimits> before) {
    return isStricter(next.retention(), before.retention())
        || isStricter(next.hardLimit(), before.hardLimit());
  }

  private static boolean isStricter(RetentionLimits next, RetentionLimits before) {
    return isLower(next.age(), before.age())
        || isLower(next.entries(), before.entries())
        || isLower(next.bytes(), before.bytes());
  }

  private static boolean isLower(long next, long before) {
    return next != 0 && (before == 0 || next < before);
  }
}
