package io.parley.persistence.cell;

import io.parley.replica.CellKey;
import io.parley.replica.Changes;
import io.parley.replica.ElementCell;
import io.parley.replica.NamedCell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the sizes of large sets and maps, so that only their first count reads all rows.
 * Thread-safe.
 *
 * <p>A collection is divided into <b>ranges</b> of a few hundred names, each with its count. A
 * commit only notes the names that it has changed. The next count reads the ranges of those names
 * again, and the ranges in which a value has expired. It takes the notes before it reads, so a
 * commit that the read misses is still noted for the count after it.
 */
@NullMarked
public final class CollectionSizes {
  /** The rows of one query. A range that has so many is divided. */
  public static final int ROWS = 512;

  private static final int MAX_COLLECTIONS = 32;

  /** After more changes, most ranges would have to be read anyway. */
  private static final int MAX_CHANGES = 4096;

  /**
   * One value of a name.
   *
   * @param expires {@code Long.MAX_VALUE} if it never does
   */
  public record Row(String name, long expires) {}

  /** The values of one collection. */
  public interface Table {
    /** The order of its names. */
    Comparator<String> order();

    /**
     * Runs work that reads what has been committed before this call.
     *
     * @param work gets a query for the next {@link #ROWS} values after a name, in order
     */
    void read(Consumer<Function<String, List<Row>>> work);
  }

  /** How many names a range has, until the first of its values expires. */
  private record Range(long count, long expires) {
    static final Range STALE = new Range(0, Long.MIN_VALUE);
  }

  /** By the kind, and the prefix of the collection's names. */
  private final Map<CellKey, Ranges> known = new ConcurrentHashMap<>();

  /**
   * Counts the wanted names that have a value. It is no snapshot.
   *
   * @param collection its kind, and the prefix of its names
   * @param wanted another instance than at the last call causes a whole count
   * @param table has no values that have expired at {@code now}
   */
  public long count(CellKey collection, Predicate<String> wanted, long now, Table table) {
    if (known.size() >= MAX_COLLECTIONS && !known.containsKey(collection)) {
      known.keySet().stream().findAny().ifPresent(known::remove);
    }
    Comparator<String> order = table.order();
    return known
        .compute(
            collection,
            (_, old) ->
                old != null && old.wanted.equals(wanted)
                    ? old
                    : new Ranges(collection, wanted, order))
        .count(now, table);
  }

  /** Call it once queries can see the commit, and before its callers learn of it. */
  public void changed(Changes changes) {
    if (!known.isEmpty()) {
      changes.removed().forEach(this::changed);
      changes.put().forEach(this::changed);
    }
  }

  private void changed(NamedCell cell) {
    CellKey collection =
        new CellKey(cell.kind(), ElementCell.nameOf(ElementCell.collectionOf(cell.name()), ""));
    Ranges ranges = known.get(collection);
    if (ranges != null && !ranges.changed.offer(cell.name())) {
      known.remove(collection, ranges);
    }
  }

  /** Call it after rows may have changed in any other way. */
  public void clear() {
    known.clear();
  }

  private final class Ranges {
    private final CellKey collection;
    private final Predicate<String> wanted;
    private final Comparator<String> order;
    private final Queue<String> changed = new LinkedBlockingQueue<>(MAX_CHANGES);

    /** Each range has the names after its key, up to and including the next key. */
    private final NavigableMap<String, Range> byStart;

    Ranges(CellKey collection, Predicate<String> wanted, Comparator<String> order) {
      this.collection = collection;
      this.wanted = wanted;
      this.order = order;
      this.byStart = new TreeMap<>(order);
    }

    synchronized long count(long now, Table table) {
      // Commits note nothing for a collection that was forgotten while this call waited.
      if (byStart.isEmpty() || !equals(known.get(collection))) {
        byStart.clear();
        byStart.put("", Range.STALE);
      }
      for (int left = changed.size(); left > 0; left--) {
        byStart.put(byStart.lowerKey(changed.remove()), Range.STALE);
      }
      List<String> stale = new ArrayList<>();
      byStart.forEach(
          (start, range) -> {
            if (range.expires() <= now) {
              stale.add(start);
            }
          });
      if (!stale.isEmpty()) {
        table.read(query -> stale.forEach(start -> recount(start, query)));
      }
      if (byStart.size() == 1) {
        known.remove(collection, this);
      }
      return byStart.values().stream().mapToLong(Range::count).sum();
    }

    private void recount(String start, Function<String, List<Row>> query) {
      String end = byStart.higherKey(start);
      for (String after = start; ; ) {
        List<Row> rows = end == null ? query.apply(after) : upTo(end, query.apply(after));
        if (rows.size() < ROWS || rows.getLast().name().equals(end)) {
          byStart.put(after, range(rows));
          if (rows.isEmpty() && !after.isEmpty()) {
            byStart.remove(after);
          }
          return;
        }
        List<Row> half = upTo(rows.get(ROWS / 2).name(), rows);
        byStart.put(after, range(half));
        byStart.put(half.getLast().name(), range(rows.subList(half.size(), rows.size())));
        after = rows.getLast().name();
        // The next query may fail.
        byStart.put(after, Range.STALE);
      }
    }

    private List<Row> upTo(String last, List<Row> rows) {
      return rows.stream().takeWhile(row -> order.compare(row.name(), last) <= 0).toList();
    }

    private Range range(List<Row> rows) {
      return new Range(
          rows.stream().map(Row::name).distinct().filter(wanted).count(),
          rows.stream().mapToLong(Row::expires).min().orElse(Long.MAX_VALUE));
    }
  }
}
