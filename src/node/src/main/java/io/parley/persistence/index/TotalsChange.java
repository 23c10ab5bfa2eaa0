package io.parley.persistence.index;

import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryHeader;
import io.parley.replica.Limits;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects the bodies that one transaction removes from a stream or restores to it, and then
 * updates the stream's {@link StreamRow}: the count, the size, and the oldest entry with a body.
 *
 * <p>Suppose {@code orders} has bodies at 3, 7 and 9, and the first two expire. The count and the
 * size are corrected by subtraction. The new oldest body, 9, must be searched for, from the
 * previous one on. If a damaged row was involved, the subtraction is uncertain, and the stream is
 * also counted again from its rows.
 */
final class TotalsChange {
  private static final int MAX_ROWS = 1024;

  /**
   * The most entries to count again. More would delay the writer, only to correct a small error.
   */
  private static final int MAX_RECOUNTED = 256 * MAX_ROWS;

  /**
   * A stream's stored row: the number of its bodies, and the sequences of its oldest body and its
   * last entry.
   */
  private record Bounds(long entries, long first, long last) {}

  private final int streamNo;

  /** The sizes of the removed bodies, by sequence. */
  private final Map<Long, Integer> dropped = new HashMap<>();

  /** The change in the number of bodies, which is negative if more are removed than restored. */
  private long entries;

  /** The change in their total size. */
  private long bytes;

  private long firstRestored = Long.MAX_VALUE;
  private boolean needsRecount;

  TotalsChange(int streamNo) {
    this.streamNo = streamNo;
  }

  void drop(EntryHeader header) {
    entries--;
    bytes -= header.size();
    dropped.put(header.sequence(), header.size());
  }

  void restore(EntryHeader header) {
    entries++;
    bytes += header.size();
    firstRestored = Math.min(firstRestored, header.sequence());
  }

  /** Has the stream counted again, because a damaged row has gone that may have had a body. */
  void doubt() {
    needsRecount = true;
  }

  /** Call it after the entries' rows have changed. */
  void write(EntryTable table) {
    long id = OriginKey.of(table.originNo(), streamNo);
    Bounds before =
        Statements.query(
                table.em(),
                "select entries, first_id, last_id from parley_stream where id = ?",
                row ->
                    new Bounds(
                        row.getLong(1),
                        OriginKey.number(row.getLong(2)),
                        OriginKey.number(row.getLong(3))),
                id)
            .get(0);
    // The oldest body is now a restored one, or else the previous oldest or a later one. The stored
    // first entry means nothing if the stream had no bodies.
    long from = before.entries() == 0 ? firstRestored : Math.min(firstRestored, before.first());
    long neverCountedBytes = takeNeverCountedBytes(table);
    Optional<EntryRow> oldest = oldestBody(table, from, before.last() + 1);
    if (oldest.isEmpty()) {
      Statements.update(
          table.em(), "update parley_stream set entries = 0, size_bytes = 0 where id = ?", id);
    } else {
      // Damage may have made the totals too low, but the body that was just found counts.
      Statements.update(
          table.em(),
          "update parley_stream set entries = ?, size_bytes = greatest(0, size_bytes + ?), first_id = ?, first_stamp = ? where id = ?",
          Math.max(1, before.entries() + entries),
          bytes + neverCountedBytes,
          table.id(oldest.get().sequence()),
          oldest.get().stamp,
          id);
      if (needsRecount) {
        recount(table, id, select(table, oldest.get().sequence(), before.last() + 1));
      }
    }
  }

  /**
   * Sets the first and last timestamps of a log's streams from their entries, as after a
   * truncation. A timestamp stays as it is if its entry has no row any more.
   */
  static void copyTimestamps(EntryTable table) {
    for (String end : List.of("first", "last")) {
      // The streams' ids, by the sequence at this end.
      Map<Long, Long> streams = new TreeMap<>();
      Statements.query(
              table.em(),
              "select " + end + "_id, id from parley_stream where id between ? and ?",
              row -> Map.entry(OriginKey.number(row.getLong(1)), row.getLong(2)),
              table.id(0),
              table.id(Limits.MAX_VERSION))
          .forEach(stream -> streams.put(stream.getKey(), stream.getValue()));
      Statements.updateEach(
          table.em(),
          "update parley_stream set " + end + "_stamp = ? where id = ?",
          table.outlines(List.copyOf(streams.keySet())),
          row -> new Object[] {row.stamp, streams.get(row.sequence())});
    }
  }

  /**
   * Counts a stream's bodies from their rows. It changes nothing if the stream is too long, or has
   * damaged rows.
   */
  private static void recount(EntryTable table, long id, SelectedLog log) {
    long count = 0;
    long sum = 0;
    for (int read = 0; read < MAX_RECOUNTED; read += MAX_ROWS) {
      List<Long> next = log.take(MAX_ROWS);
      List<EntryRow> rows = table.sized(next);
      if (rows.size() < next.size()) {
        return;
      }
      count += rows.stream().filter(EntryRow::hasBody).count();
      sum += rows.stream().mapToLong(EntryRow::payloadBytes).sum();
      if (next.size() < MAX_ROWS) {
        Statements.update(
            table.em(),
            "update parley_stream set entries = ?, size_bytes = ? where id = ?",
            count,
            sum,
            id);
        return;
      }
    }
  }

  /**
   * Returns the size of the dropped bodies that the totals never included, and deletes their {@link
   * UnsizedEntryRow}s. Such an entry was damaged when the index was created. {@link #drop} has
   * subtracted its size like any other, so the caller adds it back.
   */
  private long takeNeverCountedBytes(EntryTable table) {
    if (dropped.isEmpty()) {
      return 0;
    }
    List<Long> unsized =
        Statements.query(
                table.em(),
                "select id from parley_unsized_entry where id between ? and ?",
                row -> OriginKey.number(row.getLong(1)),
                table.id(Collections.min(dropped.keySet())),
                table.id(Collections.max(dropped.keySet())))
            .stream()
            .filter(dropped::containsKey)
            .toList();
    Statements.updateEach(
        table.em(),
        "delete from parley_unsized_entry where id = ?",
        unsized,
        sequence -> new Object[] {table.id(sequence)});
    return unsized.stream().mapToLong(sequence -> dropped.getOrDefault(sequence, 0)).sum();
  }

  private SelectedLog select(EntryTable table, long from, long to) {
    BitSet stream = new BitSet();
    stream.set(streamNo);
    return new Selection(EntryFilter.ALL, stream).in(table, from, to);
  }

  /**
   * The stream's first entry with a body, among the sequences from {@code from} up to {@code to}.
   */
  private Optional<EntryRow> oldestBody(EntryTable table, long from, long to) {
    SelectedLog log = select(table, from, to);
    // As a rule, the oldest bodies are dropped, and the next entry has one. So the first read takes
    // the dropped entries that are still stored, and one more.
    int rows = 1 + (int) dropped.keySet().stream().filter(at -> at >= table.first()).count();
    for (List<Long> next = log.take(rows); !next.isEmpty(); next = log.take(rows)) {
      Optional<EntryRow> found =
          table.outlines(next.stream().filter(at -> !dropped.containsKey(at)).toList()).stream()
              .filter(EntryRow::hasBody)
              .findFirst();
      if (found.isPresent()) {
        return found;
      }
      rows = Math.min(MAX_ROWS, 4 * rows);
    }
    return Optional.empty();
  }
}
