package io.parley.replica.internal.identity;

/**
 * A callback that receives pairs of entries with the same identity.
 *
 * @param <L> the type of an entry's location
 */
@FunctionalInterface
public interface CopyPairs<L> {
  /** Takes one pair. */
  void accept(L entry, L other);
}
