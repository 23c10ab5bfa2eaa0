package io.parley.replica.internal.retention;

/**
 * The limits that were set for a stream or a pattern.
 *
 * @param <L> the type of limits
 * @param name the stream or the pattern
 * @param retention beyond these limits, entries expire unless there is a hold on them
 * @param hardLimit beyond these limits, entries expire despite any hold
 * @param archive beyond these limits, entries move to the archive
 */
public record PolicyRule<L>(String name, L retention, L hardLimit, L archive) {
  /** The same limits for another stream or pattern. */
  public PolicyRule<L> named(String other) {
    return new PolicyRule<>(other, retention, hardLimit, archive);
  }
}
