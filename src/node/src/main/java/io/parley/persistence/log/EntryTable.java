package io.parley.persistence.log;

import io.parley.crdt.Origin;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The stored entries of one origin, for one read or transaction. Each is either in an {@link
 * EntryBlock} or in a row of its own, and callers see an {@link EntryRow} for both. Ranges of
 * sequences include {@code from} and exclude {@code to}. The rows are not managed by JPA, and are
 * not verified; {@link LogTree} verifies them.
 *
 * @param cut where the stored log began when this instance was made, or null if no entries have
 *     been deleted from its beginning
 */
public record EntryTable(
    EntityManager em, int originNo, Origin origin, @Nullable LogStart cut, LogStarts starts) {

  /** Inserts entries of any origins. Later statements of the transaction see them. */
  public static void insert(
      EntityManager em, List<Entry> entries, ToIntFunction<Origin> numbers, OpenBlocks open) {
    new EntryWriter(em)
        .append(
            entries.stream().map(e -> new EntryRow(numbers.applyAsInt(e.origin()), e)).toList(),
            open);
  }

  /** The timestamp of each log's first entry, by the origin's number. Uses only lookups by key. */
  public static Map<Integer, Long> firstTimestamps(EntityManager em) {
    // This computes the OriginKey of the first stored entry. A log begins at the start of a block,
    // so the same number is the id of the entry's row or, once it is packed, of its block.
    String first = "o.originNo * " + OriginKey.of(1, 0) + "L + coalesce(s.firstSequence, 0)";
    String query =
        "select o.originNo, coalesce((select e.stamp from EntryRow e where e.id = "
            + first
            + "), (select b.firstStamp from BlockRow b where b.id = "
            + first
            + ")) from OriginRow o left join LogStartRow s on s.originNo = o.originNo";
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
    return EntryQuery.HEADERS.range(em, id(from), id(to)).stream()
        .filter(EntryRow::hasBody)
        .count();
  }

  /** The rows that exist among ascending sequences, with their absences but without payloads. */
  public List<EntryRow> outlines(List<Long> sequences) {
    return among(EntryQuery.OUTLINES, sequences);
  }

  /** As {@link #outlines}, but without rows whose size or absence is damaged. */
  public List<EntryRow> sized(List<Long> sequences) {
    return among(EntryQuery.SIZED, sequences).stream()
        .filter(row -> row.hasBody() || row.matchesChecksum())
        .toList();
  }

  /** The whole rows among ascending sequences, except those that are too large for a block. */
  public List<EntryRow> small(List<Long> sequences) {
    return among(EntryQuery.SMALL, sequences);
  }

  private List<EntryRow> among(EntryQuery query, List<Long> sequences) {
    if (areConsecutive(sequences)) {
      long from = id(sequences.get(0));
      return query.range(em, from, from + sequences.size());
    }
    return query.among(em, ids(sequences));
  }

  private List<Long> ids(List<Long> sequences) {
    return sequences.stream().map(this::id).toList();
  }

  /** Rows without their payloads. */
  public List<EntryRow> headers(long from, long to) {
    return select(EntryQuery.HEADERS, from, to);
  }

  /** The rows of ascending sequences without their bodies, up to the first missing row. */
  public List<EntryRow> headers(List<Long> sequences) {
    if (areConsecutive(sequences)) {
      return consecutiveHeaders(sequences.get(0), sequences.get(0) + sequences.size());
    }
    List<EntryRow> rows = EntryQuery.HEADERS.among(em, ids(sequences));
    int count = 0;
    while (count < rows.size() && rows.get(count).sequence() == sequences.get(count)) {
      count++;
    }
    return rows.subList(0, count);
  }

  /**
   * Whether distinct ascending sequences have no gap, so that a range query can read them. It is
   * false for fewer than two.
   */
  static boolean areConsecutive(List<Long> ascending) {
    return ascending.size() > 1
        && ascending.get(ascending.size() - 1) - ascending.get(0) < ascending.size();
  }

  /** The whole rows of ascending sequences. Only a part of each tile leaves the database. */
  List<EntryQuery.WithLeaf> withLeaves(List<Long> sequences) {
    return EntryQuery.withLeaves(em, ids(sequences));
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
    return select(EntryQuery.WHOLE, from, to);
  }

  private List<EntryRow> select(EntryQuery query, long from, long to) {
    long low = Math.max(first(), from);
    List<EntryRow> rows = query.range(em, id(low), id(to));
    if (rows.size() < to - low) {
      requireUncut(low);
    }
    return rows;
  }

  /**
   * Throws if the log was cut past this sequence during the read, so that the read starts over. It
   * would otherwise take the deleted rows for damage, or for the end of the log.
   */
  private void requireUncut(long sequence) {
    LogStart now = starts.of(em, originNo);
    if (now != null && now.size() > sequence) {
      throw new StoreException(
          "The log of %s was cut at %d during the read; try again".formatted(origin, now.size()),
          null);
    }
  }

  /** Stores the bodies or absences of ascending entries in place of the present ones. */
  public void changeBodies(List<Entry> entries) {
    new EntryWriter(em).changeBodies(originNo, entries);
  }

  /** Deletes the entries before a later start, and returns the rest of the log. */
  public EntryTable cutAt(LogStart start) {
    starts.write(em, originNo, start);
    new EntryWriter(em).delete(id(first()), id(start.size()));
    EntryTable rest = new EntryTable(em, originNo, origin, start, starts);
    new TileWriter(rest).cut(start);
    return rest;
  }

  /** Writes ascending entries whose rows are damaged or missing. */
  void replace(List<Entry> entries) {
    new EntryWriter(em).replace(entries.stream().map(e -> new EntryRow(originNo, e)).toList());
  }

  /**
   * Deletes the entries from a sequence on, with their tiles. Call it before the frontier changes.
   * If the sequence lies before the cut, as 0 does in a cut log, the record of the cut is deleted
   * too.
   */
  public void truncate(long from) {
    long size = new LogTree(this).size();
    // In parts, because a database may limit the time of each statement.
    for (long at = Math.max(first(), from); at < size; at += TileRow.WIDTH) {
      new EntryWriter(em).delete(id(at), id(Math.min(size, at + TileRow.WIDTH)));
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
