package io.parley.persistence.cell;

import io.parley.crdt.Origin;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Cell;
import jakarta.persistence.EntityManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the earliest timestamp and the last version of each origin's stored cells. With them a
 * reader skips the origins that have nothing for it; otherwise each page of the log would cost
 * queries for every origin that has ever existed. A bound may be too wide, but never too narrow.
 * Thread-safe.
 */
public final class CellBounds {
  /**
   * Selects each origin with the timestamp of its first named cell, by one lookup of the key. The
   * factor is the distance between the keys of two origins; see {@link OriginKey}.
   */
  private static final String FIRST =
      String.format(
          Locale.ROOT,
          "select o.node, o.incarnation, o.version, o.origin_no,"
              + " (select c.stamp from parley_cell c where c.id >= o.origin_no * %1$d"
              + " and c.id < (o.origin_no + 1) * %1$d order by c.id fetch first 1 row only)"
              + " from parley_origin o",
          OriginKey.of(1, 0));

  /** No cell has an earlier timestamp or a later version. */
  private record Bound(long timestamp, long version) {
    Bound widened(Bound other) {
      return new Bound(Math.min(timestamp, other.timestamp), Math.max(version, other.version));
    }
  }

  private final Map<Origin, Bound> bounds = new ConcurrentHashMap<>();
  private volatile boolean loaded;

  public void load(EntityManager em) {
    Map<Integer, Long> entries = EntryTable.firstTimestamps(em);
    Statements.query(
            em,
            FIRST,
            row ->
                Map.entry(
                    new Origin(row.getString(1), row.getLong(2)),
                    new Bound(firstTimestamp(row, entries), row.getLong(3))))
        .forEach(one -> bounds.merge(one.getKey(), one.getValue(), Bound::widened));
    loaded = true;
  }

  private static long firstTimestamp(ResultSet row, Map<Integer, Long> entries)
      throws SQLException {
    long entry = entries.getOrDefault(row.getInt(4), Long.MAX_VALUE);
    long cell = row.getLong(5);
    return row.wasNull() ? entry : Math.min(entry, cell);
  }

  /** Call it before the cells are written. */
  public void include(List<? extends Cell> cells) {
    for (Cell cell : cells) {
      bounds.merge(cell.origin(), new Bound(cell.timestamp(), cell.version()), Bound::widened);
    }
  }

  /**
   * Lowers an origin's earliest timestamp to 0, and keeps its last version. Call it before the
   * origin's timestamps change.
   */
  public void forgetTimestamps(Origin origin) {
    bounds.merge(origin, new Bound(0, 0), Bound::widened);
  }

  /**
   * Notes that committed versions in ({@code after}, {@code upTo}] have no cells left. That lowers
   * the last version only if the range reaches it.
   */
  public void emptied(Origin origin, long after, long upTo) {
    bounds.computeIfPresent(
        origin,
        (same, bound) ->
            bound.version() <= upTo
                ? new Bound(bound.timestamp(), Math.min(after, bound.version()))
                : bound);
  }

  /** As {@link io.parley.replica.Store#earliest}. */
  public long earliest(Origin origin, long after) {
    if (!loaded) {
      return 0;
    }
    Bound bound = bounds.get(origin);
    return bound == null || bound.version() <= after ? Long.MAX_VALUE : bound.timestamp();
  }
}
