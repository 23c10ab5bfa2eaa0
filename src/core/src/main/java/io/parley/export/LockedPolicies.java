package io.parley.export;

import io.parley.replica.CellKinds;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Store;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.replica.internal.retention.PolicyWrites;
import io.parley.replica.internal.stream.Patterns;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an import from tightening the retention of <b>locked</b> streams, which forbid erasure.
 *
 * <p>Suppose that {@code audit.*} is locked and keeps 50 entries, and a file lowers that to 1. The
 * file's policy cannot be left out (see {@link LockedStreams}). So this class reads the policies
 * before and after the page is added to the batch, and writes the limit of 50 again in the same
 * commit. A limit of 60 would stay as imported.
 *
 * <p>Patterns can also meet in streams that neither names. Suppose that {@code **} is locked,
 * {@code *.login} keeps 3,650 entries here, and the file gives {@code audit.*} a limit of 30. That
 * pattern takes precedence in {@code audit.login}, a stream that may not exist yet. So each
 * intersection of a locked, an earlier and an imported pattern is checked too, and {@code
 * audit.login} gets 3,650 as a limit of its own.
 */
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
    this.before = policiesWithBatch();
  }

  private Policies<RetentionCell, RetentionLimits> policiesWithBatch() {
    return CellKinds.policies(store, batch.changes().put());
  }

  /**
   * Stages the limits from before the page again, and returns the names that needed it.
   *
   * <p>Each locked stream or pattern should end up with its earlier limits if the imported ones are
   * stricter, and with the imported ones otherwise. Restoring a pattern also changes the names that
   * inherit from it. So those are checked after it, and may have to get their imported limits back.
   *
   * <p>For example, {@code audit.*} is locked and has no limits, {@code *.login} keeps 10 entries,
   * and the file sets {@code **} to 1. Restoring gives {@code audit.*} a policy without limits,
   * which takes precedence in {@code audit.login}. So that name is checked next, and gets its 10.
   *
   * @param streams the locked streams that this node knows
   */
  Set<String> restore(Set<String> streams) {
    // The wanted limits come from two fixed states: before the page, and with the page (imported).
    // The third state, staged, also has the patterns that this method has written so far.
    Policies<RetentionCell, RetentionLimits> imported = policiesWithBatch();
    Policies<RetentionCell, RetentionLimits> staged = imported;
    // These are the locked parts in which an earlier and an imported pattern meet. Both sets
    // include **, so the parts that only one of them covers, or neither, are among them.
    Set<String> overlaps =
        intersections(intersections(locked, patterns(before)), patterns(imported));
    // The widest come first, because restoring one may settle the narrower ones.
    NavigableSet<String> toCheck =
        new TreeSet<>(
            Comparator.comparing((String name) -> !Patterns.hasWildcard(name))
                .thenComparing(Patterns.BY_SPECIFICITY.reversed()));
    toCheck.addAll(overlaps);
    toCheck.addAll(streams);
    Stream.concat(before.names().stream(), imported.names().stream())
        .filter(name -> Patterns.anyCovers(locked, name))
        .forEach(toCheck::add);
    Set<String> restored = new TreeSet<>();
    for (String name = toCheck.pollFirst(); name != null; name = toCheck.pollFirst()) {
      boolean stricter = isStricter(limits(imported, name), limits(before, name));
      PolicyRule<RetentionLimits> wanted = limits(stricter ? before : imported, name);
      if (!wanted.equals(limits(staged, name))) {
        stageLimits(wanted, staged);
        if (stricter) {
          restored.add(name);
        }
        // Nothing inherits from a single stream, so only a pattern can change other names.
        if (Patterns.hasWildcard(name)) {
          staged = policiesWithBatch();
          // The restored pattern may now govern names that an overlapping one governed before,
          // so check those again. Its own name is among the intersections, and is done. The
          // others are narrower, so the loop ends.
          toCheck.addAll(intersections(Set.of(name), overlaps));
          toCheck.remove(name);
        }
      }
    }
    return restored;
  }

  /**
   * Gives a name the wanted limits. If it had no policy of its own before, and would inherit the
   * wanted limits without the imported one, that policy is deleted, so that the name goes on
   * inheriting. A partly overlapping pattern rules that out, because it would govern some of the
   * name's streams.
   */
  private void stageLimits(
      PolicyRule<RetentionLimits> wanted, Policies<?, RetentionLimits> staged) {
    String name = wanted.name();
    PolicyWrites<RetentionLimits> writes = CellKinds.policyWrites(batch);
    // ruleIf(name, name, null) is what the name would inherit without a policy of its own.
    if (before.own(name) == null
        && limits(staged.ruleIf(name, name, null), name).equals(wanted)
        && patterns(staged).stream().noneMatch(other -> overlapsPartly(name, other))) {
      writes.delete(name);
    } else {
      writes.put(wanted, /* exempt= */ false);
    }
  }

  private static boolean overlapsPartly(String one, String other) {
    return !Patterns.covers(one, other)
        && !Patterns.covers(other, one)
        && Patterns.intersection(one, other).isPresent();
  }

  /**
   * Returns the patterns that have a policy, and {@code **}, which stands for all other streams.
   */
  private static Set<String> patterns(Policies<?, ?> policies) {
    return Stream.concat(Stream.of("**"), policies.names().stream().filter(Patterns::hasWildcard))
        .collect(Collectors.toSet());
  }

  private static Set<String> intersections(Set<String> some, Set<String> others) {
    return some.stream()
        .flatMap(
            one -> others.stream().flatMap(other -> Patterns.intersection(one, other).stream()))
        .filter(name -> name.length() <= StreamPattern.MAX_CHARS)
        .collect(Collectors.toSet());
  }

  /**
   * The limits that govern a stream or pattern, whether they are its own or inherited. The result
   * bears that name, so that two results are equal if their limits are.
   */
  static PolicyRule<RetentionLimits> limits(Policies<?, RetentionLimits> policies, String name) {
    return limits(policies.rule(name), name);
  }

  private static PolicyRule<RetentionLimits> limits(
      @Nullable PolicyRule<RetentionLimits> rule, String name) {
    RetentionLimits none = RetentionLimits.NONE;
    return Objects.requireNonNullElse(rule, new PolicyRule<>(name, none, none, none)).named(name);
  }

  static boolean isStricter(PolicyRule<RetentionLimits> next, PolicyRule<RetentionLimits> before) {
    return isStricter(next.retention(), before.retention())
        || isStricter(next.hardLimit(), before.hardLimit());
  }

  private static boolean isStricter(RetentionLimits next, RetentionLimits before) {
    return isLower(next.age(), before.age())
        || isLower(next.entries(), before.entries())
        || isLower(next.bytes(), before.bytes());
  }

  /** Compares two limits, of which 0 means none. */
  private static boolean isLower(long next, long before) {
    return next != 0 && (before == 0 || next < before);
  }
}
