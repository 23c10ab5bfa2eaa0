package io.parley.replica.internal.retention;

import io.parley.replica.internal.stream.Patterns;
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
   * Returns the {@link #cell} of each stream that has one of its own, and of each given stream that
   * inherits one, sorted by stream.
   *
   * @param streams the names of the existing streams. They are read only if there are patterns or
   *     deleted policies
   */
  List<C> cells(Stream<String> streams);

  /** Whether the limits of any stream or pattern pass a test. */
  boolean anyRule(Predicate<PolicyRule<L>> test);

  /** When limits were last set or deleted for any stream or pattern; 0 if never. */
  long lastChange();

  /** Whether limits were set or deleted for any stream that a name matches. */
  boolean concerns(String name);

  /**
   * Whether the name's policy was deleted while another node changed a wider one. It then has a
   * {@link #rule} without limits.
   */
  boolean isConflict(String name);

  /**
   * Whether all stored policies could be read. If a damaged one was left out, a stream may seem to
   * inherit limits that do not apply to it.
   */
  boolean isComplete();

  /** The streams and patterns that have limits or a lock of their own. */
  SortedSet<String> names();

  /** The streams and patterns that forbid erasure. */
  SortedSet<String> locks();

  /** The most specific of the {@link #locks} that covers a name. */
  @Nullable String lock(String name);

  /**
   * Previews a change: returns the {@link #rule} that {@code name} would have if {@code changed}
   * had other limits of its own. For example, {@code ruleIf(s, s, null)} is what the stream {@code
   * s} would inherit.
   *
   * @param changed the stream or pattern whose limits would change
   * @param own its new limits; null if they would be deleted
   */
  @Nullable PolicyRule<L> ruleIf(String name, String changed, @Nullable PolicyRule<L> own);
}
