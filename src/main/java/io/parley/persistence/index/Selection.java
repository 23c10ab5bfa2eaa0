package io.parley.persistence.index;

import io.parley.crdt.Origin;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogSearch;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.StoreException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An {@link EntryFilter} in the terms of the index, for one read. */
public final class Selection {
  private static final int MAX_KEY_ROWS = 4096;

  private record Keyed(long sequence, long hashLow, int streamNo) {}

  private final EntryFilter filter;
  private final @Nullable BitSet streams;
  private final @Nullable ShortHash key;

  /**
   * @param streams their numbers; null for all
   */
  Selection(EntryFilter filter, @Nullable BitSet streams) {
    this.filter = filter;
    this.streams = streams;
    this.key = filter.key() == null ? null : ShortHash.of(filter.key());
  }

  /** False if no entry with a timestamp between these, inclusive, is selected. Costs no query. */
  public boolean mayMatch(long earliest, long latest) {
    return (streams == null || !streams.isEmpty())
        && latest >= filter.from()
        && earliest < filter.to();
  }

  /** The selected entries among the sequences [{@code from}, {@code to}) of a log. */
  public SelectedLog in(EntryTable table, long from, long to) {
    long start = Math.max(table.first(), from);
    long end = streams != null && streams.isEmpty() ? start : to;
    if (start < end && filter.from() > 0) {
      start = LogSearch.fromTimestamp(table, filter.from(), start, end);
    }
    if (start < end && filter.to() < Long.MAX_VALUE) {
      end = LogSearch.fromTimestamp(table, filter.to(), start, end);
    }
    return new SelectedLog(this, table, start, end);
  }

  /**
   * Loads selected entries, and checks them against the tree and the filter. So a damaged index
   * cannot show an entry to a caller who may not read it.
   */
  public List<Entry> load(LogTree tree, List<Long> sequences) {
    List<Entry> entries = tree.entries(sequences);
    for (Entry entry : entries) {
      if (!filter.matches(entry)) {
        throw damagedIndex(entry.origin(), entry.sequence());
      }
    }
    return entries;
  }

  static StoreException damagedIndex(Origin origin, long sequence) {
    return new StoreException(
        "The log's index is damaged at entry %d of %s".formatted(sequence, origin), null);
  }

  /** The first {@code max} ranges in [{@code from}, {@code to}) whose stream and key match. */
  List<Range> ranges(EntryTable table, long from, long to, int max) {
    if (from >= to) {
      return List.of();
    }
    if (key != null) {
      return withKey(table, key, from, to, max);
    }
    return streams == null
        ? List.of(new Range(from, to))
        : new StreamRuns(table, streams).find(from, to, max);
  }

  private List<Range> withKey(EntryTable table, ShortHash hash, long from, long to, int max) {
    List<Range> found = new ArrayList<>();
    long next = from;
    for (long limit = max; ; limit = Math.min(MAX_KEY_ROWS, 2 * limit)) {
      List<Keyed> rows =
          Statements.query(
              table.em(),
              "select id, hash_low, stream_no from parley_entry_key"
                  + " where hash_high = ? and id >= ? and id < ?"
                  + " order by hash_high, id fetch first ? rows only",
              row -> new Keyed(OriginKey.number(row.getLong(1)), row.getLong(2), row.getInt(3)),
              hash.high(),
              OriginKey.of(table.originNo(), next),
              OriginKey.of(table.originNo(), to),
              limit);
      for (Keyed row : rows) {
        next = row.sequence() + 1;
        if (found.size() < max
            && row.hashLow() == hash.low()
            && (streams == null || streams.get(row.streamNo()))) {
          found.add(new Range(row.sequence(), next));
        }
      }
      if (rows.size() < limit || found.size() == max) {
        return found;
      }
    }
  }
}
