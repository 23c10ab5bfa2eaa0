package io.parley.persistence.index;

import io.parley.crdt.Origin;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogSearch;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.lookup.ShortHash;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.StoreException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An {@link EntryFilter} translated for the index, valid for one read. It turns the filter into
 * ranges of sequences: the time by binary search, the streams by their {@link StreamRuns}, and the
 * key by the {@link EntryLookup}.
 */
public final class Selection {
  private final EntryFilter filter;
  private final @Nullable BitSet streams;
  private final @Nullable EntryLookup lookup;

  /** For a filter without a key. */
  Selection(EntryFilter filter, @Nullable BitSet streams) {
    this(filter, streams, null);
  }

  /**
   * For any filter.
   *
   * @param streams the numbers of the selected streams, or null for all
   */
  Selection(EntryFilter filter, @Nullable BitSet streams, @Nullable EntryLookup lookup) {
    this.filter = filter;
    this.streams = streams;
    this.lookup = lookup;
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
        "The log's index is damaged at entry %d of %s. Use another node, and rebuild this one as after a lost disk"
            .formatted(sequence, origin),
        null);
  }

  /** The first {@code max} ranges in [{@code from}, {@code to}) whose stream and key match. */
  List<Range> ranges(EntryTable table, long from, long to, int max) {
    if (from >= to) {
      return List.of();
    }
    String key = filter.key();
    if (key != null) {
      return withKey(table, ShortHash.of(key), from, to, max);
    }
    return streams == null
        ? List.of(new Range(from, to))
        : new StreamRuns(table, streams).find(from, to, max);
  }

  private List<Range> withKey(EntryTable table, ShortHash hash, long from, long to, int max) {
    return Objects.requireNonNull(lookup)
        .withKey(hash, table.id(from), table.id(to), no -> streams == null || streams.get(no), max)
        .stream()
        .map(OriginKey::number)
        .map(sequence -> new Range(sequence, sequence + 1))
        .toList();
  }
}
