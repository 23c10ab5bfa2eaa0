package io.parley.persistence.log;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import jakarta.persistence.EntityManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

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

  /** Plain SQL for scattered rows: with an array, one statement serves any number of them. */
  private static final String SQL_HEADER =
      "select e.id, e.version, e.stamp, e.media_type, e.size_bytes, e.digest";

  private static final String SQL_AMONG =
      " from parley_entry e where e.id = any(?) order by e.id fetch first ? rows only";

  /** The entry's hash in its tile. The parameter is the origin's share of the tile's id. */
  private static final String SQL_LEAF =
      String.format(
          Locale.ROOT,
          "(select substring(t.hashes from cast(mod(e.id, %1$d) as integer) * %2$d + 1 for %2$d)"
              + " from parley_tile t where t.id = e.id / %1$d + cast(? as bigint))",
          TileRow.WIDTH,
          Hash.SIZE);

  /** H2 compares each row that it finds with every id of the statement. */
  private static final int IDS_AT_ONCE = 128;

  /** A whole row, and its leaf if a tile has it. */
  record WithLeaf(EntryRow row, byte @Nullable [] leaf) {}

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

  /** The rows of ascending sequences without their bodies, up to the first missing row. */
  public List<EntryRow> headers(List<Long> sequences) {
    if (areConsecutive(sequences)) {
      return consecutiveHeaders(sequences.get(0), sequences.get(0) + sequences.size());
    }
    List<EntryRow> rows =
        among(
            sequences,
            ids ->
                Statements.query(em, SQL_HEADER + SQL_AMONG, EntryTable::header, ids, ids.length));
    int count = 0;
    while (count < rows.size() && rows.get(count).sequence() == sequences.get(count)) {
      count++;
    }
    return rows.subList(0, count);
  }

  static boolean areConsecutive(List<Long> ascending) {
    return ascending.size() > 1
        && ascending.get(ascending.size() - 1) - ascending.get(0) < ascending.size();
  }

  /** The rows of ascending sequences. Of each tile, only the needed leaf leaves the database. */
  List<WithLeaf> withLeaves(List<Long> sequences) {
    long tiles = TileRow.id(originNo, 0, 0) - OriginKey.of(originNo, 0) / TileRow.WIDTH;
    String query = SQL_HEADER + ", e.salt, e.payload, " + SQL_LEAF + SQL_AMONG;
    return among(
        sequences,
        ids -> Statements.query(em, query, EntryTable::withLeaf, tiles, ids, ids.length));
  }

  private <R> List<R> among(List<Long> sequences, Function<Long[], List<R>> query) {
    Long[] ids = sequences.stream().map(at -> OriginKey.of(originNo, at)).toArray(Long[]::new);
    List<R> rows = new ArrayList<>();
    for (int from = 0; from < ids.length; from += IDS_AT_ONCE) {
      rows.addAll(
          query.apply(Arrays.copyOfRange(ids, from, Math.min(ids.length, from + IDS_AT_ONCE))));
    }
    return rows;
  }

  private static EntryRow header(ResultSet columns) throws SQLException {
    return row(
        new Object[] {
          columns.getLong(1),
          columns.getLong(2),
          columns.getLong(3),
          columns.getString(4),
          columns.getInt(5),
          columns.getBytes(6)
        });
  }

  private static WithLeaf withLeaf(ResultSet columns) throws SQLException {
    EntryRow row = header(columns);
    row.prefix = columns.getBytes(7);
    row.payload = columns.getBytes(8);
    return new WithLeaf(row, columns.getBytes(9));
  }

  /** As {@link #headers(long, long)}, but only up to the first missing row. */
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

  /**
   * Deletes the entries from a sequence on, with their tiles. Call it before the frontier changes.
   */
  public void truncate(long from) {
    long size = new LogTree(this).size();
    // In parts, because a database may limit the time of each statement.
    for (long at = from; at < size; at += TileRow.WIDTH) {
      em.createQuery("delete from EntryRow e where e.id >= :from and e.id < :to")
          .setParameter("from", OriginKey.of(originNo, at))
          .setParameter("to", OriginKey.of(originNo, Math.min(size, at + TileRow.WIDTH)))
          .executeUpdate();
    }
    new TileWriter(this).truncate(from);
  }

  /** The failure of a read that met a damaged or missing row. */
  public DamagedException damaged(long sequence) {
    return new DamagedException(Damage.entry(origin, sequence));
  }
}
