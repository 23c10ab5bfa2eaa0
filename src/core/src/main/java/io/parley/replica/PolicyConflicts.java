package io.parley.replica;

import io.parley.replica.internal.stream.Patterns;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Finds deletions of retention policies that could expire entries which nobody meant to expire. A
 * deletion lets a wider pattern apply, and its node checks what that would expire. If another node
 * changes the wider policies meanwhile, neither has checked the combination. Such a deletion counts
 * as a policy without limits until one of the changes is made again.
 */
@NullMarked
final class PolicyConflicts {
  private final List<PatternPolicyCell> limits;
  private final List<PatternPolicyCell> deletions;

  /**
   * Prepares the search among the present policies.
   *
   * @param patterns the cells that give patterns their limits
   * @param deletions the cells of deleted policies
   * @param changed a pattern that is about to be written again, or the empty string. Its cell is
   *     left out, because its replacement will have seen all the others and so conflicts with none
   */
  PolicyConflicts(
      Collection<PatternPolicyCell> patterns,
      Collection<PatternPolicyCell> deletions,
      String changed) {
    this.limits = others(patterns, changed);
    this.deletions = others(deletions, changed);
  }

  private static List<PatternPolicyCell> others(
      Collection<PatternPolicyCell> cells, String changed) {
    return cells.stream()
        .filter(cell -> Patterns.hasWildcard(cell.pattern()) && !cell.pattern().equals(changed))
        .toList();
  }

  /**
   * Whether a deletion is in conflict with a wider rule that was written without knowing of it.
   * Either the deletion did not know that rule either, or a policy between the two was deleted
   * concurrently. For example, one node deletes {@code orders.*} while another shortens {@code **}.
   */
  boolean includes(PatternPolicyCell deletion) {
    return limits.stream()
        .filter(rule -> !rule.saw(deletion) && isFallbackFor(rule, deletion))
        .anyMatch(rule -> !deletion.saw(rule) || lostAnotherCover(rule, deletion));
  }

  /**
   * Whether a policy that lies between the deleted one and the wider rule was deleted concurrently.
   * For example, n1 deletes {@code orders.eu.*} and expects {@code orders.**} to apply, while n2
   * deletes {@code orders.**}. The streams then fall back to {@code **}, which neither node has
   * checked for them.
   */
  private boolean lostAnotherCover(PatternPolicyCell rule, PatternPolicyCell deletion) {
    return deletions.stream()
        .filter(other -> !other.saw(deletion) && !deletion.saw(other))
        .anyMatch(other -> isFallbackFor(other, deletion) && isFallbackFor(rule, other));
  }

  /** Whether both match some stream, for which the narrow pattern takes precedence. */
  private static boolean isFallbackFor(PatternPolicyCell wide, PatternPolicyCell narrow) {
    return Patterns.BY_SPECIFICITY.compare(narrow.pattern(), wide.pattern()) < 0
        && Patterns.intersection(narrow.pattern(), wide.pattern()).isPresent();
  }
}
