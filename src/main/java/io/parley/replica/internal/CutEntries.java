package io.parley.replica.internal;

/**
 * Takes the headers that a node still lists of its cut entries.
 *
 * @param <E> the type of an entry
 */
@FunctionalInterface
public interface CutEntries<E> {
  void accept(E header);
}
