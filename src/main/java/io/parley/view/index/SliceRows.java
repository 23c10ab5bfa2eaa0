package io.parley.view.index;

import io.parley.replica.ErasureCell;
import io.parley.view.ViewDefinition;
import io.parley.view.columns.Subtotals;
import io.parley.view.query.Extent;
import io.parley.view.query.Match;
import io.parley.view.query.Selection;
import io.parley.view.query.Shape;
import io.parley.view.query.Slice;
import io.parley.view.query.Subtotal;
import io.parley.view.rows.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads and counts the rows of a {@link Slice} through the index of keys and sites. */
public final class SliceRows {
  private final ViewReader reader;
  private final Selection selection;

  public SliceRows(ViewReader reader, Predicate<String> streams, Slice slice) {
    this.reader = reader;
    this.selection = Selection.of(streams, slice);
  }

  /** An entry's own key has the same term as the view's key, so test the rows that this finds. */
  static Match match(Slice slice, Key... terms) {
    List<Key> keys =
        slice.keys().stream().sorted().map(key -> Keys.keyed(ErasureCell.hashOf(key))).toList();
    List<Key> sites = slice.sites().stream().sorted().map(Keys::site).toList();
    return new Match(
        List.of(terms), Stream.of(keys, sites).filter(any -> !any.isEmpty()).toList(), null, null);
  }

  /** A rejected row has no key, unless the view takes the entry's own. */
  static boolean has(ViewDefinition view, Slice slice, ViewRow row) {
    return slice.has(view.key() == null ? row.entryKey() : row.reading().key(), row.site());
  }

  /** Passes over the rejected entries and the conflicts. */
  public void forEachListed(Consumer<ViewRow> action) {
    reader.index.read(
        snapshot -> {
          snapshot.forEachRow(
              match(selection.slice(), Keys.LISTED),
              selection.from(),
              selection.to(),
              chunk ->
                  Documents.rows(chunk).stream()
                      .filter(row -> selection.streams().test(row.stream()))
                      .filter(row -> has(reader.view, selection.slice(), row))
                      .forEach(action));
          return true;
        });
  }

  /** Counts the wanted ones among the rejected entries and the conflicts. */
  Counts listed(Predicate<ViewRow> wanted) {
    Counts[] counts = {Counts.NONE};
    forEachListed(
        row -> counts[0] = counts[0].plus(Counts.of(row.status(), wanted.test(row) ? 1 : 0)));
    return counts[0];
  }

  /** Has only the counted entries, the rejected ones and the conflicts. */
  public Counts counts() {
    long entries = counted().values().stream().mapToLong(Long::longValue).sum();
    return listed(row -> true).plus(new Counts(entries, 0, 0, 0));
  }

  /**
   * The number of counted entries by the start of their period. A view without periods has one
   * number.
   */
  public Map<Long, Long> counted() {
    Shape shape =
        new Shape(match(selection.slice()), reader.view.period(), selection.needsKey(), List.of());
    return reader.index.read(
        snapshot -> {
          Counter counter = new Counter();
          new Subtotals(reader.view, shape, List.of(), counter)
              .add(snapshot, selection.from(), selection.to());
          return counter.byStart;
        });
  }

  private final class Counter implements Subtotals.Target {
    final Map<Long, Long> byStart = new HashMap<>();
    private long rowsRead;

    @Override
    public void add(Subtotal subtotal) {
      if (reader.selects(selection, subtotal.label(), List.of())) {
        byStart.merge(subtotal.label().start(), subtotal.count(), Long::sum);
      }
    }

    @Override
    public Extent extent() {
      return Extent.ALL;
    }

    @Override
    public void count(long rows) {
      rowsRead += rows;
      ViewReader.requireWithinLimit(rowsRead);
    }
  }
}
