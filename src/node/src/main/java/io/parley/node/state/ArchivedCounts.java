package io.parley.node.state;

import io.parley.archive.erased.ErasedSet;
import io.parley.crdt.VersionVector;
import io.parley.replica.ArchiveCell;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntrySummary;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.LogMark;
import io.parley.replica.Store;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Counts archived entries without reading the archive. It uses the replicated {@link ArchiveCell}s,
 * here called <b>records</b>. Each has the totals of one stream and origin.
 *
 * <p>An archived entry leaves a node's database in stages. First it is still whole there, then only
 * its header is left, and once it is below the cut, nothing is. Callers add these counts to the
 * database's, so choose the method by what the database has already counted:
 *
 * <ul>
 *   <li>{@link #entries} and {@link #bytes} give what the archive has, whatever the database has.
 *   <li>{@link #total} gives a stream's size in both places, without counting a body twice.
 *   <li>{@link #after} estimates what a search of the local index misses, as for a consumer's lag.
 * </ul>
 */
@NullMarked
public final class ArchivedCounts {
  /** How many entries one query reads in the search for bodies that are archived and local. */
  private static final int PAGE = 4096;

  /** Bounds the cost of that search. Further bodies count twice, and the {@link Total} says so. */
  private static final int MAX_PAGES = 16;

  /**
   * A stream's totals.
   *
   * @param exact false if they may be too high, because too many archived bodies are still local
   */
  public record Total(StreamSummary summary, boolean exact) {}

  /** A number of entries and their least timestamp. */
  public record Estimate(long entries, long oldest) {
    public static final Estimate NONE = new Estimate(0, Long.MAX_VALUE);

    private Estimate plus(Estimate other) {
      return new Estimate(entries + other.entries, Math.min(oldest, other.oldest));
    }
  }

  private final Store store;
  private final Map<String, List<ArchiveCell>> byStream;

  private final Function<ArchiveCell, ErasedSet.Totals> erased;
  private final Map<ArchiveCell, StreamSummary> notErased = new ConcurrentHashMap<>();

  ArchivedCounts(
      Store store, List<ArchiveCell> cells, Function<ArchiveCell, ErasedSet.Totals> erased) {
    this.erased = erased;
    this.store = store;
    this.byStream =
        cells.stream()
            .filter(cell -> cell.entries() > 0)
            .collect(Collectors.groupingBy(ArchiveCell::name));
  }

  /** The streams that have archived entries. */
  public Set<String> streams() {
    return Collections.unmodifiableSet(byStream.keySet());
  }

  /** A stream's records, one for each origin that has archived entries. */
  public List<ArchiveCell> of(String stream) {
    return byStream.getOrDefault(stream, List.of());
  }

  /** A stream's archived entries that are not erased. */
  public long entries(String stream) {
    return of(stream).stream().map(this::notErased).mapToLong(StreamSummary::entries).sum();
  }

  public long bytes(String stream) {
    return of(stream).stream().map(this::notErased).mapToLong(StreamSummary::bytes).sum();
  }

  private StreamSummary notErased(ArchiveCell record) {
    return notErased.computeIfAbsent(
        record,
        cell -> {
          ErasedSet.Totals gone = erased.apply(cell);
          return summary(cell, cell.entries() - gone.entries(), cell.bytes() - gone.bytes());
        });
  }

  /** Adds a stream's archived entries to its local totals, which are null if it has none. */
  public Total total(String stream, @Nullable StreamSummary local) {
    StreamSummary total = local == null ? new StreamSummary(0, 0, 0, 0) : local;
    boolean exact = true;
    for (ArchiveCell cell : of(stream)) {
      // An entry can be both archived and still local only if the oldest local entry is not
      // newer than the last archived one. Otherwise the search for such entries is saved.
      Total archived =
          local != null && local.entries() > 0 && local.first() <= cell.latest()
              ? withoutLocal(cell)
              : new Total(notErased(cell), true);
      StreamSummary moved = archived.summary();
      exact &= archived.exact();
      total =
          total.entries() == 0
              ? moved
              : new StreamSummary(
                  total.entries() + moved.entries(),
                  total.bytes() + moved.bytes(),
                  Math.min(total.first(), moved.first()),
                  Math.max(total.last(), moved.last()));
    }
    return new Total(total, exact);
  }

  /**
   * A record's totals without the entries whose bodies are still in the database, so that none
   * counts twice.
   *
   * <p>A node keeps archived bodies until it has checked the archive, and drops the oldest first.
   * So the local ones are the record's last. If a record counts 1,000 entries and this node has
   * dropped 900 bodies, the search finds the other 100, and the result is 900.
   */
  private Total withoutLocal(ArchiveCell cell) {
    // If even the first archived entry still has its body here, all of them do.
    if (stored(cell, cell.from() - 1, cell.from(), 1).stream().anyMatch(EntrySummary::hasBody)) {
      return new Total(summary(cell, 0, 0), true);
    }
    long entries = notErased(cell).entries();
    long bytes = notErased(cell).bytes();
    long upTo = cell.upTo().version();
    long after = droppedUpTo(cell);
    for (int pages = 0; pages < MAX_PAGES && after < upTo; pages++) {
      List<EntrySummary> page = stored(cell, after, upTo, PAGE);
      for (EntrySummary one : page) {
        if (one.hasBody()) {
          entries--;
          bytes -= one.header().size();
        }
      }
      after = page.size() < PAGE ? upTo : page.get(PAGE - 1).version();
    }
    return new Total(summary(cell, entries, bytes), after >= upTo);
  }

  /**
   * A version up to which this node has dropped a record's bodies. A binary search brings it within
   * about a page of the first local body, however many entries of other streams lie in between.
   */
  private long droppedUpTo(ArchiveCell cell) {
    // The caller has checked the first entry, and the database has no rows below the cut.
    long low = Math.max(cell.from(), cut(cell).version());
    long high = cell.upTo().version();
    // The first query reads the last entry. Usually its body is gone, and so are all others.
    for (long probe = high - 1; low < high; probe = low + (high - low) / 2) {
      List<EntrySummary> next = stored(cell, probe, high, 1);
      if (!next.isEmpty() && next.get(0).entry().isArchived()) {
        low = next.get(0).version();
      } else {
        high = probe;
      }
      if (high - low <= PAGE) {
        break;
      }
    }
    return low;
  }

  /** The database's entries of the record's stream and origin, in ({@code after}, {@code upTo}]. */
  private List<EntrySummary> stored(ArchiveCell cell, long after, long upTo, int max) {
    return store.summaries(cell.upTo().origin(), cell.name(), after, upTo, max);
  }

  private LogMark cut(ArchiveCell cell) {
    return LogMark.of(store.start(cell.upTo().origin()).orElse(null));
  }

  private static StreamSummary summary(ArchiveCell cell, long entries, long bytes) {
    return new StreamSummary(Math.max(0, entries), Math.max(0, bytes), cell.first(), cell.latest());
  }

  /**
   * Estimates the selected entries after a cursor that the local index does not find. Only the
   * archive knows their keys. So for a filter with a key, the count is 1 if there may be any such
   * entry, and otherwise 0.
   */
  public Estimate after(VersionVector cursor, EntryFilter filter) {
    Estimate all =
        byStream.keySet().stream()
            .filter(filter::matchesStream)
            .flatMap(stream -> of(stream).stream())
            .filter(cell -> !cell.upTo().isCoveredBy(cursor))
            .map(cell -> estimate(cell, cursor.get(cell.upTo().origin()), filter))
            .reduce(Estimate.NONE, Estimate::plus);
    return filter.key() == null ? all : new Estimate(Math.min(1, all.entries()), all.oldest());
  }

  /**
   * Estimates the selected entries of one record. It takes them to be spread evenly over the
   * record's versions and over its time.
   *
   * <p>Suppose that a record counts 500 entries in versions 1 to 1,000, and the cut is at 600. The
   * local index then lacks about 300 of them. A cursor at version 300 has passed half of that
   * range, so the estimate is 150, and the oldest lies halfway through the range's time.
   *
   * @param passed the cursor's version of the record's origin
   */
  private Estimate estimate(ArchiveCell cell, long passed, EntryFilter filter) {
    long upTo = cell.upTo().version();
    long latest = cell.latest();
    // Find the end of the range that the local index lacks. It finds entries by their headers, so
    // that range ends at the cut. But a key is part of the body, so a search by key misses all
    // archived entries.

    if (filter.key() == null) {
      LogMark cut = cut(cell);
      upTo = Math.min(upTo, cut.version());
      latest = Math.min(latest, cut.timestamp());
    }
    long before = cell.from() - 1;
    if (upTo <= Math.max(before, passed) || latest < filter.from() || cell.first() >= filter.to()) {
      return Estimate.NONE;
    }
    // The wanted part of that range, as fractions from 0 to 1. It starts at the cursor or at the
    // filter's start, whichever is later. The range includes its latest time, hence the + 1.
    double start =
        Math.max(fraction(passed, before, upTo), fraction(filter.from(), cell.first(), latest + 1));
    double end = fraction(filter.to(), cell.first(), latest + 1);
    double entriesInRange = cell.entries() * fraction(upTo, before, cell.upTo().version());
    // At least 1, because callers also ask whether there may be any such entry.
    return new Estimate(
        Math.max(1, Math.round(entriesInRange * (end - start))),
        cell.first() + (long) (start * (latest - cell.first())));
  }

  /** Where a value lies in a range, from 0 to 1. */
  private static double fraction(long value, long low, long high) {
    return (double) (Math.max(low, Math.min(high, value)) - low) / Math.max(1, high - low);
  }
}
