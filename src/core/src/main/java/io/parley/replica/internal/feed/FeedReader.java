package io.parley.replica.internal.feed;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.LogIndex;
import io.parley.replica.LostWrites;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.internal.scan.CellMerge;
import io.parley.replica.internal.stream.Corrections;
import io.parley.replica.internal.stream.FeedOptions;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of a {@link Feed}. It merges the origins' logs in timestamp order, skips
 * duplicates and the entries that are not for this consumer, and moves the cursor past all that it
 * has read. Use an instance once.
 *
 * <p>Each entry is either delivered, <b>skipped</b> as a duplicate, or <b>ignored</b> because it is
 * not for this consumer. The cursor passes all three kinds, and each has its limit. So a consumer
 * of one partition may get an empty page after 8,192 entries of other partitions, and continues
 * from there. The page also ends before an entry about which this node cannot decide yet ({@link
 * Feed#behind}).
 */
public final class FeedReader {
  /**
   * A page ends after this many duplicates, each of which costs a read of its earlier copy (I8).
   */
  public static final int MAX_SKIPPED = 1024;

  /** A page ends after this many entries that are not for its consumer (I8). */
  public static final int MAX_IGNORED = 8192;

  /** Where a consumer is. With partitions, that depends on the entry. */
  public interface Cursors {
    /** The cursor that decides about an entry; null if the entry is for another consumer. */
    @Nullable VersionVector cursorFor(Entry entry);
  }

  private static final int MAX_CHUNK = 256;

  private final Store store;
  private final ReplicaState state;

  private final Cursors cursors;
  private final int max;
  private final long bytes;

  /** By origin, the last version that this page has delivered or skipped. */
  private final Map<Origin, Long> passed = new HashMap<>();

  private VersionVector after;
  private EntryFilter filter = EntryFilter.ALL;

  /** Whether a consumer reads, and not {@link #read()}, which hides nothing. */
  private boolean filtered;

  private @Nullable FeedOptions options;

  /** How many duplicates this page has passed. */
  private int skipped;

  /** How many entries this page has passed that are not for its consumer. */
  private int ignored;

  public FeedReader(Store store, ReplicaState state, VersionVector after, int max, long bytes) {
    this(store, state, after, entry -> after, max, bytes);
  }

  /**
   * @param after covered by every cursor of {@code cursors}
   */
  public FeedReader(
      Store store, ReplicaState state, VersionVector after, Cursors cursors, int max, long bytes) {
    this.store = store;
    this.state = state;
    this.after = after;
    this.cursors = cursors;
    this.max = max;
    this.bytes = bytes;
  }

  /** The selected entries, with each identity once. */
  public Feed read(LogIndex index, EntryFilter filter, LostWrites lost) {
    this.filter = filter;
    this.filtered = true;
    this.options = lost instanceof FeedOptions given ? given : null;
    // Cut entries cannot be read, so a cursor before a cut moves on to it.
    after = after.merge(index.cuts(state, filter));
    return readPage(
        (origin, from, upTo, count, weight) ->
            index.search(filter, origin, from, upTo, count, weight),
        origin -> index.earliest(store, origin, after.get(origin)),
        new FeedDuplicates(index, state, filter, lost));
  }

  /** Every stored entry. */
  public Feed read() {
    after = after.merge(state.cuts());
    return readPage(store::entries, origin -> store.earliest(origin, after.get(origin)), null);
  }

  /**
   * Fills the page from the merged logs.
   *
   * @param earliest by origin, the earliest timestamp that its next entry may have
   * @param duplicates null to deliver every entry of an identity
   */
  private Feed readPage(
      CellMerge.Source<Entry> source,
      ToLongFunction<Origin> earliest,
      @Nullable FeedDuplicates duplicates) {
    CellMerge<Entry> merge = mergeLogs(source, earliest, duplicates);
    List<Entry> entries = new ArrayList<>();
    Set<Stamp> conflicts = new HashSet<>();
    boolean behind = false;
    long weight = 0;
    for (Entry entry = merge.peek();
        entry != null
            && entries.size() < max
            && weight < bytes
            && skipped < MAX_SKIPPED
            && ignored < MAX_IGNORED;
        entry = merge.peek()) {
      VersionVector cursor = pendingCursor(entry);
      FeedDuplicates.Verdict verdict =
          duplicates == null || cursor == null
              ? FeedDuplicates.Verdict.NEW
              : duplicates.check(entry, cursor, passed);
      // The cursor never returns to an entry, so it stops before one that may be a duplicate, or
      // whose body may yet arrive.
      if (verdict == FeedDuplicates.Verdict.UNKNOWN || (cursor != null && mayGetBody(entry))) {
        behind = true;
        break;
      }
      if (cursor == null) {
        // A placeholder stands for a whole search without a match, so it uses up the page's limit.
        ignored += isSearchPlaceholder(entry) ? MAX_IGNORED : 1;
      } else if (verdict == FeedDuplicates.Verdict.DUPLICATE) {
        skipped++;
      } else {
        entries.add(entry);
      }
      if (verdict == FeedDuplicates.Verdict.CONFLICT) {
        conflicts.add(entry.stamp());
      }
      weight += entry.weight();
      passed.put(entry.origin(), entry.version());
      merge.take();
    }
    // Once an origin has no entries left, the cursor also passes its other writes.
    if (merge.peek() == null) {
      return new Feed(entries, after.merge(state.version()), false, false, conflicts);
    }
    merge.drained().forEach(origin -> passed.put(origin, state.version(origin)));
    return new Feed(entries, after.merge(VersionVector.of(passed)), true, behind, conflicts);
  }

  /**
   * Whether the entry is only a placeholder for how far a {@link LogIndex#search} has come. A long
   * search without a match gives up, and returns the last entry that it has passed, without its
   * body. The cursor passes that entry, so that the next page does not repeat the search.
   */
  private boolean isSearchPlaceholder(Entry entry) {
    return !entry.hasBody() && !filter.matches(entry);
  }

  /** Whether the entry came without a body, and this node has yet to verify that it is gone. */
  private boolean mayGetBody(Entry entry) {
    return !entry.hasBody() && state.of(entry.origin()).pruning().isUnverified(entry);
  }

  /**
   * Whether the entry is in a stream of statements without being part of one, which would mislead a
   * consumer.
   */
  private boolean isHidden(Entry entry) {
    return filtered
        && StatementStreams.isHidden(entry.stream(), entry.hasBody(), entry.attributes().writer());
  }

  /** A consumer that has not asked for corrections would take one for a new event. */
  private boolean isUnwanted(Entry entry) {
    return (options != null
            && !options.corrections()
            && Corrections.isCorrection(entry.mediaType(), entry.attributes().writer()))
        || isHidden(entry);
  }

  /**
   * The cursor that has yet to pass an entry; null if the entry is to be ignored. With partitions,
   * reading begins at the least of all cursors, so an entry's own cursor may have passed it
   * already.
   */
  private @Nullable VersionVector pendingCursor(Entry entry) {
    VersionVector cursor =
        isSearchPlaceholder(entry) || isUnwanted(entry) ? null : cursors.cursorFor(entry);
    return cursor != null && cursor.get(entry.origin()) < entry.version() ? cursor : null;
  }

  /**
   * Merges the logs that have writes after the cursor. Each chunk is announced to {@code
   * duplicates} when it is read, so that one query looks up all its identities.
   */
  private CellMerge<Entry> mergeLogs(
      CellMerge.Source<Entry> source,
      ToLongFunction<Origin> earliest,
      @Nullable FeedDuplicates duplicates) {
    Map<Origin, Long> ahead = state.version().above(after);
    CellMerge<Entry> merge =
        new CellMerge<>(
            (origin, from, upTo, limit, weight) -> {
              // Chunks grow while entries are skipped, so that a small page needs few queries.
              int count = (int) Math.min(limit, max + 1L + skipped + ignored);
              List<Entry> chunk = source.read(origin, from, upTo, count, weight);
              if (duplicates != null) {
                chunk.stream()
                    .filter(entry -> pendingCursor(entry) != null)
                    .forEach(duplicates::expect);
              }
              return chunk;
            },
            MAX_CHUNK,
            Math.max(CellMerge.MIN_READ_BYTES, bytes / Math.max(1, ahead.size())));
    ahead.forEach(
        (origin, version) ->
            merge.add(origin, after.get(origin), version, earliest.applyAsLong(origin)));
    return merge;
  }
}
