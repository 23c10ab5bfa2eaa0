package io.parley.persistence.log;

import io.parley.crdt.Origin;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.Limits;
import jakarta.persistence.EntityManager;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Every query and update of the entry table. An instance is one origin's part of it, for one read
 * or transaction. Ranges of sequences include {@code from} and exclude {@code to}. Rows are not
 * managed, and {@link LogTree} checks them.
 *
 * @param first the sequence at which the stored log begins
 */
public record EntryTable(EntityManager em, int originNo, Origin origin, long first) {
  private static final String HEADER =
      "select e.id, e.version, e.stamp, e.mediaType, e.sizeBytes, e.digest";
  private static final String RANGE =
      " from EntryRow e where e.id >= :from and e.id < :to order by e.id";
  private static final int HEADER_COLUMNS = 6;

  /** Inserts entries of any origins. Later statements of the transaction see them. */
  public static void insert(EntityManager em, List<Entry> entries, ToIntFunction<Origin> numbers) {
    Statements.insert(
        em, entries.stream().map(e -> new EntryRow(numbers.applyAsInt(e.origin()), e)).toList());
  }

  /**
   * The timestamp of each log's first entry, by the origin's number. One lookup by key for each.
   */
  public static Map<Integer, Long> firstTimestamps(EntityManager em) {
    String query =
        "select o.originNo, (select e.stamp from EntryRow e where e.id = o.originNo * "
            + OriginKey.of(1, 0)
            + "L + coalesce(s.firstSequence, 0))"
            + " from OriginRow o left join LogStartRow s on s.originNo = o.originNo";
    Map<Integer, Long> timestamps = new HashMap<>();
    for (Object[] row : em.createQuery(query, Object[].class).getResultList()) {
      if (row[1] instanceof Long timestamp) {
        timestamps.put((Integer) row[0], timestamp);
      }
    }
    return timestamps;
  }

  /** Rows without their bodies. */
  public List<EntryRow> headers(long from, long to) {
    return select(HEADER + RANGE, from, to);
  }

  /** As {@link #headers}, but only up to the first missing row. */
  public List<EntryRow> consecutiveHeaders(long from, long to) {
    List<EntryRow> rows = headers(from, to);
    int count = 0;
    while (count < rows.size() && rows.get(count).sequence() == from + count) {
      count++;
    }
    return rows.subList(0, count);
  }

  /** Whole rows. */
  public List<EntryRow> rows(long from, long to) {
    return select(HEADER + ", e.prefix, e.payload" + RANGE, from, to);
  }

  private List<EntryRow> select(String query, long from, long to) {
    List<Object[]> rows =
        em.createQuery(query, Object[].class)
            .setParameter("from", OriginKey.of(originNo, Math.max(first, from)))
            .setParameter("to", OriginKey.of(originNo, to))
            .getResultList();
    return rows.stream().map(EntryTable::row).toList();
  }

  private static EntryRow row(Object[] columns) {
    EntryRow row = new EntryRow();
    row.id = (Long) columns[0];
    row.version = (Long) columns[1];
    row.stamp = (Long) columns[2];
    row.mediaType = (String) columns[3];
    row.sizeBytes = (Integer) columns[4];
    row.digest = (byte[]) columns[5];
    if (columns.length > HEADER_COLUMNS) {
      row.prefix = (byte[]) columns[6];
      row.payload = (byte[]) columns[7];
    }
    return row;
  }

  /** Writes an entry whose row is damaged or missing. */
  void replace(Entry entry) {
    em.createQuery("delete from EntryRow e where e.id = :id")
        .setParameter("id", OriginKey.of(originNo, entry.sequence()))
        .executeUpdate();
    insert(em, List.of(entry), same -> originNo);
  }

  /** From a sequence on, sets each timestamp to the entry's version plus {@code offset}. */
  public void restamp(long from, long offset) {
    em.createQuery(
            "update EntryRow e set e.stamp = e.version + :offset where e.id between :from and :last")
        .setParameter("offset", offset)
        .setParameter("from", OriginKey.of(originNo, from))
        .setParameter("last", OriginKey.of(originNo, Limits.MAX_VERSION))
        .executeUpdate();
  }

  /** The failure of a read that met a damaged or missing row. */
  public DamagedException damaged(long sequence) {
    return new DamagedException(Damage.entry(origin, sequence));
  }
}
