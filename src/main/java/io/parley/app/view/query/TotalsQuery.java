package io.parley.app.view.query;

import io.parley.app.view.Window;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks for totals.
 *
 * @param window null: one total for the whole time
 * @param by positions of fields, {@link Selection#KEY}, {@link Selection#STREAM} and {@link
 *     Selection#SITE}
 * @param values the positions of the values to compute
 * @param sort empty: by window, and then by group
 */
public record TotalsQuery(
    Selection selection,
    @Nullable Window window,
    List<Integer> by,
    List<Integer> values,
    List<Sort> sort) {
  /** What totals are sorted by. */
  public enum Column {
    START,
    /** The index is a position in {@link TotalsQuery#by}. */
    GROUP,
    /** The index is a position in the definition. */
    VALUE
  }

  /** One criterion of an order. */
  public record Sort(Column column, int index, boolean descending) {}

  /** The positions of the values that it sorts by. */
  public List<Integer> sortedValues() {
    return sort.stream().filter(one -> one.column() == Column.VALUE).map(Sort::index).toList();
  }

  /** The positions of the values that it shows or sorts by. */
  public List<Integer> neededValues() {
    return Stream.concat(values.stream(), sortedValues().stream()).distinct().toList();
  }
}
