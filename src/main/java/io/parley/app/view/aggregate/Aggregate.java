package io.parley.app.view.aggregate;

import io.parley.app.view.rows.Key;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One of a view's values for some entries. The result depends only on which entries it has, and not
 * on their order. Signed statements hold its result and its parts. For one thread.
 */
public interface Aggregate {
  /**
   * Adds an entry that has the value.
   *
   * @param position gives the entry's place in the order of events
   */
  void add(List<String> texts, Supplier<Key> position);

  /** Adds the entries of another one of the same class, which stays as it is. */
  void combine(Aggregate other);

  /**
   * A new one that cancels these entries when it is combined. It is empty if that cannot be done.
   */
  Aggregate negated();

  /**
   * Null if no entry has the value.
   *
   * @param entries the number of all entries, with or without the value
   */
  @Nullable String result(long entries);

  /** What {@link #restore} needs beside the result, if anything. */
  default @Nullable String parts() {
    return null;
  }

  /** Makes an empty one equal to the one that gave this result and these parts. */
  void restore(String result, @Nullable String parts);
}
