package io.parley.app.view.aggregate;

import io.parley.app.view.rows.Key;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates one of a view's values, such as a sum, over some entries. The result depends only on
 * which entries it has, and not on their order. Signed statements hold its result and its parts.
 * For one thread.
 */
public interface Aggregate {
  /**
   * Adds an entry that has the value.
   *
   * @param position gives the entry's place in the order of events
   */
  void add(List<String> texts, Supplier<Key> position);

  /** Adds the entries of another aggregate of the same class, which stays as it is. */
  void combine(Aggregate other);

  /**
   * A new aggregate that cancels these entries when it is combined, as a credit does. It is empty
   * for a kind that cannot take entries back, such as a maximum.
   */
  Aggregate negated();

  /**
   * The figure as a text; null if no entry has the value.
   *
   * @param entries the number of all entries, with or without the value
   */
  @Nullable String result(long entries);

  /** What {@link #restore} needs beside the result, if anything. */
  default @Nullable String parts() {
    return null;
  }

  /** Makes an empty aggregate equal to the one that gave this result and these parts. */
  void restore(String result, @Nullable String parts);
}
