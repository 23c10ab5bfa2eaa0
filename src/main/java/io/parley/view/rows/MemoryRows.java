package io.parley.view.rows;

import io.parley.replica.Changes;
import io.parley.view.rows.SortedRows.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The rows of a store in memory. Thread-safe. */
public final class MemoryRows implements SortedRows {
  private final NavigableMap<Key, Row> rows = new TreeMap<>();
  private long rewrites;

  /** Call it for each commit of the store. Like a database, it refuses a key that it has. */
  public synchronized void committed(Changes commit) {
    for (RowChanges changes : commit.attached(RowChanges.class)) {
      changes.deleted().forEach(key -> require(rows.remove(key) != null, key));
      changes.updated().forEach(row -> require(rows.put(row.key(), row) != null, row.key()));
      changes.inserted().forEach(row -> require(rows.put(row.key(), row) == null, row.key()));
    }
  }

  private static void require(boolean asExpected, Key key) {
    if (!asExpected) {
      throw new IllegalStateException("A change does not fit the view's row " + key);
    }
  }

  /** Call it when the store truncates or reissues entries. */
  public synchronized void rewritten() {
    rewrites++;
  }

  @Override
  public synchronized long rewrites() {
    return rewrites;
  }

  @Override
  public synchronized List<Row> range(Key from, Key to, int max) {
    // An iterator, because a stream would count the whole range first.
    List<Row> found = new ArrayList<>();
    if (from.compareTo(to) < 0) {
      for (var all = rows.subMap(from, to).values().iterator();
          all.hasNext() && found.size() < max; ) {
        found.add(all.next());
      }
    }
    return found;
  }

  @Override
  public synchronized List<Row> get(Collection<Key> keys) {
    return keys.stream().flatMap(key -> Stream.ofNullable(rows.get(key))).toList();
  }
}
