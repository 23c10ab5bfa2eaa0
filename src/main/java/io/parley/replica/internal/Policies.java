package io.parley.replica.internal;

import java.util.List;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves which policy applies to a stream. Its own limits win, and otherwise those of the {@link
 * Patterns#BY_SPECIFICITY most specific} pattern. Every lock that matches it forbids erasure. A
 * name is a stream or a pattern, and a pattern inherits from those that cover it. For one thread.
 *
 * @param <C> the type of a stream's retention cell
 * @param <L> the type of limits
 */
public interface Policies<C, L> {
  /** The limits that apply to a name, under the name that they were set for; null if none were. */
  @Nullable PolicyRule<L> rule(String name);

  /** The limits that were set for exactly this name. */
  default @Nullable PolicyRule<L> own(String name) {
    PolicyRule<L> rule = rule(name);
    return rule != null && rule.name().equals(name) ? rule : null;
  }

  /**
   * A stream's own cell, or one with the limits that it inherits and their stamp. A deleted policy
   * leaves a cell without limits, so that the work which it began is still finished.
   */
  @Nullable C cell(String stream);

  /**
   * The {@link #cell}s of all streams that have their own, and of these, by stream.
   *
   * @param streams not consumed unless there are patterns
   */
  List<C> cells(Stream<String> streams);

  /** Whether the limits of any stream or pattern pass a test. */
  boolean anyRule(Predicate<PolicyRule<L>> test);

  /** Whether limits were set or deleted for any stream that a name matches. */
  boolean concerns(String name);

  /**
   * Whether the name's policy was deleted while another node changed a wider one. It then has a
   * {@link #rule} without limits.
   */
  boolean isConflict(String name);

  /** False if a row was left out because it is damaged. */
  boolean isComplete();

  /** The streams and patterns that have limits or a lock of their own. */
  SortedSet<String> names();

  /** The streams and patterns that forbid erasure. */
  SortedSet<String> locks();

  /** The most specific of the {@link #locks} that covers a name. */
  @Nullable String lock(String name);

  /**
   * The {@link #rule} of a name, if one stream or pattern had other limits of its own.
   *
   * @param own null: {@code changed} would have none
   */
  @Nullable PolicyRule<L> ruleIf(String name, String changed, @Nullable PolicyRule<L> own);
}
