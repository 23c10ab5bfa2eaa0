package io.parley.app.view.query;

import io.parley.app.view.Window;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A parsed query for totals: which entries to add up, how to group them, and what to show.
 *
 * @param window null: one total for the whole time
 * @param by positions of fields, {@link Selection#KEY}, {@link Selection#STREAM} and {@link
 *     Selection#SITE}
 * @param values the slots to show; see {@link Derivation}
 * @param sort empty: by window, and then by group
 */
public record TotalsQuery(
    Selection selection,
    @Nullable Window window,
    List<Integer> by,
    List<Integer> values,
    List<Sort> sort,
    Derivation derivation) {

  /** A query without formulas over its totals. */
  public TotalsQuery(
      Selection selection,
      @Nullable Window window,
      List<Integer> by,
      List<Integer> values,
      List<Sort> sort) {
    this(selection, window, by, values, sort, Derivation.NONE);
  }

  /** What totals are sorted by. */
  public enum Column {
    START,
    /** The index is a position in {@link TotalsQuery#by}. */
    GROUP,
    /** The index is a slot. */
    VALUE
  }

  /** One criterion of an order. */
  public record Sort(Column column, int index, boolean descending) {}

  /** The slots that it sorts by. */
  public List<Integer> sortedValues() {
    return sort.stream().filter(one -> one.column() == Column.VALUE).map(Sort::index).toList();
  }

  /** The positions of the view's values that decide which groups are on a page. */
  public List<Integer> decidingValues() {
    return measured(sortedValues(), derivation.inputs());
  }

  /** The positions of the view's values that it shows, sorts by or derives others from. */
  public List<Integer> neededValues() {
    return measured(values, decidingValues());
  }

  private List<Integer> measured(List<Integer> some, List<Integer> more) {
    return Stream.concat(some.stream(), more.stream())
        .filter(slot -> !derivation.isDerived(slot))
        .distinct()
        .toList();
  }
}
