package io.parley.replica.internal;

/**
 * The limits that were set for a stream or a pattern.
 *
 * @param <L> the type of limits
 * @param name the stream or the pattern
 */
public record PolicyRule<L>(String name, L retention, L hardLimit, L archive) {
  /** The same limits for another stream or pattern. */
  public PolicyRule<L> named(String other) {
    return new PolicyRule<>(other, retention, hardLimit, archive);
  }
}
