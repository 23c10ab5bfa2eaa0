package io.parley.replica.internal.identity;

/**
 * A callback that receives the headers of entries that retention has cut from the log, as far as
 * the node still lists them to recognise repeats.
 *
 * @param <E> the type of an entry
 */
@FunctionalInterface
public interface CutEntries<E> {
  void accept(E header);
}
