package io.parley.persistence.log;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Every query and update of the entry table. An instance is one origin's part of it, for one read
 * or transaction. Ranges of sequences include {@code from} and exclude {@code to}. Rows are not
 * managed, and {@link LogTree} checks them.
 *
 * @param cut where the stored log began when this instance was made; null at 0
 */
public record EntryTable(
    EntityManager em, int originNo, Origin origin, @Nullable LogStart cut, LogStarts starts) {
  private static final String HEADER =
      "select e.id, e.version, e.stamp, e.mediaType, e.sizeBytes, e.digest, e.prefix";
  private static final String RANGE =
      " from EntryRow e where e.id >= :from and e.id < :to order by e.id";
  private static final int HEADER_COLUMNS = 7;

  /** Plain SQL for scattered rows: with an array, one statement serves any number of them. */
  private static final String SQL_HEADER =
      "select e.id, e.version, e.stamp, e.media_type, e.size_bytes, e.digest, e.salt";

  private static final String SQL_OUTLINE =
      SQL_HEADER + ", case when " + EntryRow.SQL_ABSENT + " then e.payload end";

  private static final String SQL_RANGE = " from parley_entry e where e.id >= ? and e.id < ?";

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

  /** Where the log is cut. */
  public Optional<LogStart> start() {
    return Optional.ofNullable(cut);
  }

  /** The sequence at which the stored log begins. */
  public long first() {
    return cut == null ? 0 : cut.size();
  }

  /** The version of the last cut entry, or 0. */
  public long cutVersion() {
    return cut == null ? 0 : cut.version();
  }

  /** The key of a sequence's row. */
  public long id(long sequence) {
    return OriginKey.of(originNo, sequence);
  }

  /** How many rows of a range exist and have a body. */
  public long bodies(long from, long to) {
    return Statements.query(
            em,
            "select count(*)" + SQL_RANGE + " and not " + EntryRow.SQL_ABSENT,
            row -> row.getLong(1),
            id(from),
            id(to))
        .get(0);
  }

  /** The rows that exist among ascending sequences, with their absences but without payloads. */
  public List<EntryRow> outlines(List<Long> sequences) {
    return query(SQL_OUTLINE, EntryTable::withPayload, sequences);
  }

  /** As {@link #outlines}, but without rows whose size or absence is damaged. */
  public List<EntryRow> sized(List<Long> sequences) {
    return query(SQL_OUTLINE + ", octet_length(e.payload)", EntryTable::ifSized, sequences).stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<EntryRow> ifSized(ResultSet columns) throws SQLException {
    int bytes = columns.getInt(9);
    return Optional.of(withPayload(columns))
        .filter(row -> row.hasBody() ? row.sizeBytes == bytes : row.matchesChecksum());
  }

  private <R> List<R> query(String select, Statements.RowMapper<R> mapper, List<Long> sequences) {
    if (areConsecutive(sequences)) {
      long from = id(sequences.get(0));
      return Statements.query(
          em, select + SQL_RANGE + " order by e.id", mapper, from, from + sequences.size());
    }
    return among(
        sequences, ids -> Statements.query(em, select + SQL_AMONG, mapper, ids, ids.length));
  }

  /** Rows without their payloads. */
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
    String query = SQL_HEADER + ", e.payload, " + SQL_LEAF + SQL_AMONG;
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
          columns.getBytes(6),
          columns.getBytes(7)
        });
  }

  private static EntryRow withPayload(ResultSet columns) throws SQLException {
    EntryRow row = header(columns);
    row.payload = columns.getBytes(8);
    return row;
  }

  private static WithLeaf withLeaf(ResultSet columns) throws SQLException {
    return new WithLeaf(withPayload(columns), columns.getBytes(9));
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
    return select(HEADER + ", e.payload" + RANGE, from, to);
  }

  private List<EntryRow> select(String query, long from, long to) {
    long low = Math.max(first(), from);
    List<Object[]> rows =
        em.createQuery(query, Object[].class)
            .setParameter("from", OriginKey.of(originNo, low))
            .setParameter("to", OriginKey.of(originNo, to))
            .getResultList();
    if (rows.size() < to - low) {
      requireUncut(low);
    }
    return rows.stream().map(EntryTable::row).toList();
  }

  /** Makes the read start over. It would take cut rows for damage, or for the end of the log. */
  private void requireUncut(long sequence) {
    LogStart now = starts.of(em, originNo);
    if (now != null && now.size() > sequence) {
      throw new StoreException(
          "The log of %s was cut at %d during the read; try again".formatted(origin, now.size()),
          null);
    }
  }

  private static EntryRow row(Object[] columns) {
    EntryRow row = new EntryRow();
    row.id = (Long) columns[0];
    row.version = (Long) columns[1];
    row.stamp = (Long) columns[2];
    row.mediaType = (String) columns[3];
    row.sizeBytes = (Integer) columns[4];
    row.digest = (byte[]) columns[5];
    row.prefix = (byte[]) columns[6];
    if (columns.length > HEADER_COLUMNS) {
      row.payload = (byte[]) columns[7];
    }
    return row;
  }

  /** Stores the bodies or absences of ascending entries in their rows. */
  public void changeBodies(List<Entry> entries) {
    List<Object[]> updates = new ArrayList<>();
    int next = 0;
    while (next < entries.size()) {
      EntryRow row = new EntryRow(originNo, entries.get(next++));
      while (next < entries.size() && continuesAbsence(entries.get(next - 1), entries.get(next))) {
        next++;
      }
      updates.add(
          new Object[] {row.prefix, row.payload, row.id, id(entries.get(next - 1).sequence())});
    }
    Statements.updateEach(
        em,
        "update parley_entry set salt = ?, payload = ? where id between ? and ?",
        updates,
        parameters -> parameters);
  }

  private static boolean continuesAbsence(Entry before, Entry entry) {
    return entry.sequence() == before.sequence() + 1
        && entry.absence() != null
        && entry.absence().equals(before.absence());
  }

  /** Deletes the entries before a later start, and returns the rest of the log. */
  public EntryTable cutAt(LogStart start) {
    starts.write(em, originNo, start);
    Statements.update(em, "delete" + SQL_RANGE, id(first()), id(start.size()));
    EntryTable rest = new EntryTable(em, originNo, origin, start, starts);
    new TileWriter(rest).cut(start);
    return rest;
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
   * From 0, the cut goes too.
   */
  public void truncate(long from) {
    long size = new LogTree(this).size();
    // In parts, because a database may limit the time of each statement.
    for (long at = Math.max(first(), from); at < size; at += TileRow.WIDTH) {
      em.createQuery("delete from EntryRow e where e.id >= :from and e.id < :to")
          .setParameter("from", OriginKey.of(originNo, at))
          .setParameter("to", OriginKey.of(originNo, Math.min(size, at + TileRow.WIDTH)))
          .executeUpdate();
    }
    new TileWriter(this).truncate(from);
    if (from < first()) {
      starts.delete(em, originNo);
    }
  }

  /** The failure of a read that met a damaged or missing row. */
  public DamagedException damaged(long sequence) {
    return new DamagedException(Damage.entry(origin, sequence));
  }
}
