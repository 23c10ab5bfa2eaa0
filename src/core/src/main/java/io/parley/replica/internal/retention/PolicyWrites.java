package io.parley.replica.internal.retention;

/**
 * Stages changes of {@link Policies} in one batch. A change that is already in effect writes
 * nothing, except that an exemption and the limits of a pattern are always written.
 *
 * @param <L> the type of limits
 */
public interface PolicyWrites<L> {
  /**
   * Gives a stream or a pattern limits of its own. A stream that is given no limits at all gets an
   * <b>exemption</b>, which keeps it from inheriting a pattern's.
   *
   * @param exempt whether to store an exemption even if the stream gets limits. Its own limits take
   *     precedence, so the exemption takes effect only if they are lifted later
   */
  void put(PolicyRule<L> rule, boolean exempt);

  /** Drops the limits of a stream or a pattern, so that it inherits. */
  void delete(String name);

  /** Forbids erasure in a stream, or in all that match a pattern. */
  void lock(String name);
}
