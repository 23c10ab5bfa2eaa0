package io.parley.app.view.index;

import io.parley.app.view.columns.Newest;
import io.parley.app.view.query.EntryOrder;
import io.parley.app.view.query.Match;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.app.view.rows.Key;
import io.parley.replica.ErasureCell;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds one page of rows for a {@link ViewReader}. The terms of the index only narrow the
 * candidates, so each row is decoded and tested. The candidates are fetched in chunks that grow
 * fourfold, until the page is full.
 */
final class RowSearch {
  private static final int MAX_CHUNK = 16_384;

  /** A page of a search ends after this many rows, even if few of them match. */
  private static final int MAX_EXAMINED = 65_536;

  private final ViewReader reader;

  RowSearch(ViewReader reader) {
    this.reader = reader;
  }

  static Match match(Selection selection) {
    List<Key> terms = new ArrayList<>();
    String key = selection.key();
    if (key != null) {
      terms.add(Keys.keyed(ErasureCell.hashOf(key)));
    }
    String site = selection.site();
    if (site != null) {
      terms.add(Keys.site(site));
    }
    new TreeMap<>(selection.fields()).forEach((at, value) -> terms.add(Keys.field(at, value)));
    return new Match(
        terms, match(selection.slice()).choices(), selection.words(), selection.filter());
  }

  /**
   * The terms that find a slice's rows. An entry's own key has the same term as the view's key, so
   * the caller must test the rows that this finds.
   */
  static Match match(Slice slice, Key... terms) {
    List<Key> keys =
        slice.keys().stream().sorted().map(key -> Keys.keyed(ErasureCell.hashOf(key))).toList();
    List<Key> sites = slice.sites().stream().sorted().map(Keys::site).toList();
    return new Match(
        List.of(terms), Stream.of(keys, sites).filter(any -> !any.isEmpty()).toList(), null, null);
  }

  ResultPage<ViewRow> page(
      Selection selection, Match match, boolean counted, @Nullable String after, int limit) {
    return page(selection, match, counted, EntryOrder.NEWEST, row -> true, after, limit);
  }

  ResultPage<ViewRow> page(
      Selection selection,
      Match match,
      boolean counted,
      EntryOrder order,
      Predicate<ViewRow> wanted,
      @Nullable String after,
      int limit) {
    var query =
        new Newest.Query(
            match, counted, selection.streams(), selection.from(), selection.to(), order);
    EntryOrder.Place resumed = after == null ? null : order.placeOf(after);
    return reader.index.read(
        snapshot -> {
          List<ViewRow> found = new ArrayList<>();
          EntryOrder.Place at = resumed;
          // One row more than the page holds tells whether there is a next page.
          int chunk = Math.min(limit + 1, MAX_CHUNK);
          for (long examined = 0; ; chunk = Math.min(4 * chunk, MAX_CHUNK)) {
            List<ViewRow> rows = reader.build.rows(Newest.find(snapshot, query, at, chunk));
            for (ViewRow row : rows) {
              boolean visible = reader.isVisible(selection.slice(), row);
              if (visible && wanted.test(row)) {
                if (found.size() == limit) {
                  return new ResultPage<>(found, ViewReader.after(order, found.get(limit - 1)));
                }
                found.add(row);
              }
              // In an order by value, the token reveals its row's value, so the row must be
              // visible.
              if (++examined > MAX_EXAMINED && (visible || !order.isByValue())) {
                return new ResultPage<>(found, ViewReader.after(order, row));
              }
            }
            if (rows.size() < chunk) {
              return new ResultPage<>(found, null);
            }
            at = order.placeOf(ViewReader.after(order, rows.get(chunk - 1)));
          }
        });
  }
}
