package io.parley.view.index;

import io.parley.view.rows.Key;
import io.parley.view.rows.SortedRows;
import io.parley.view.rows.SortedRows.Row;
import java.util.Comparator;
import java.util.List;

/** Reads a range of positions in chunks, newest first. The caller tests each row. */
final class RowScan {
  private final SortedRows rows;
  private final Keys keys;
  private final List<Key> terms;
  private final Key end;
  private Key at;

  /**
   * @param terms the prefixes of postings that every wanted row has
   * @param from the first position
   * @param end the position after the last
   */
  RowScan(SortedRows rows, Keys keys, List<Key> terms, Key from, Key end) {
    this.rows = rows;
    this.keys = keys;
    this.terms = terms;
    this.at = from;
    this.end = end;
  }

  boolean hasMore() {
    return at.compareTo(end) < 0;
  }

  List<ViewRow> next(int max) {
    if (terms.isEmpty()) {
      List<Row> chunk = read(keys.rows(), max);
      at = after(keys.rows(), chunk, max);
      return decoded(chunk);
    }
    // The term whose chunk reaches furthest is the rarest in this part of the range.
    List<Key> wanted = List.of();
    Key furthest = at;
    for (Key term : terms) {
      List<Row> chunk = read(term, max);
      Key after = after(term, chunk, max);
      int order = after.compareTo(furthest);
      if (order > 0 || (order == 0 && chunk.size() < wanted.size())) {
        furthest = after;
        wanted = chunk.stream().map(row -> keys.rows().plus(row.key().without(term))).toList();
      }
    }
    at = furthest;
    return decoded(rows.get(wanted).stream().sorted(Comparator.comparing(Row::key)).toList());
  }

  private List<Row> read(Key prefix, int max) {
    return rows.range(prefix.plus(at), prefix.plus(end), max);
  }

  private Key after(Key prefix, List<Row> chunk, int max) {
    return chunk.size() < max ? end : chunk.get(max - 1).key().without(prefix).next();
  }

  private static List<ViewRow> decoded(List<Row> chunk) {
    return chunk.stream().map(row -> ViewRow.decode(row.content())).toList();
  }
}
