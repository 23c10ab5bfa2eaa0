package io.parley.view.rows;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Port: a sorted map that belongs to one node's store. It changes only by the {@link RowChanges} of
 * a commit. Any thread may read it, and may get a {@link io.parley.replica.StoreException}.
 */
public interface SortedRows {
  /** A key and its content. */
  record Row(Key key, byte[] content) {}

  /**
   * The first rows from one key up to before another. There is no descending form, because H2 would
   * sort the whole range for it.
   */
  List<Row> range(Key from, Key to, int max);

  /** The rows that exist, in any order. */
  List<Row> get(Collection<Key> keys);

  default Optional<byte[]> get(Key key) {
    return get(List.of(key)).stream().findFirst().map(Row::content);
  }

  /** How often the store has removed or moved the end of a log, which outdates every view. */
  long rewrites();
}
