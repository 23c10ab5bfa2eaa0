package io.parley.replica.internal;

/**
 * Stages changes of {@link Policies} in one batch. It writes nothing that is so already.
 *
 * @param <L> the type of limits
 */
public interface PolicyWrites<L> {
  /**
   * Gives a stream or a pattern limits of its own.
   *
   * @param exempt whether a stream without limits keeps that as its own policy even while no
   *     pattern matches it
   */
  void put(PolicyRule<L> rule, boolean exempt);

  /** Drops the limits of a stream or a pattern, so that it inherits. */
  void delete(String name);

  /** Forbids erasure in a stream, or in all that match a pattern. */
  void lock(String name);
}
