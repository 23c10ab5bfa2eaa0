package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads one page of a {@link Feed}. */
final class FeedReader {
  /**
   * A page ends after this many duplicates, each of which costs a read of its earlier copy (I8).
   */
  static final int MAX_SKIPPED = 1024;

  private static final int MAX_CHUNK = 256;

  private final Store store;
  private final ReplicaState state;
  private final VersionVector after;
  private final int max;
  private final long bytes;
  private final Map<Origin, Long> passed = new HashMap<>();
  private int skipped;

  FeedReader(Store store, ReplicaState state, VersionVector after, int max, long bytes) {
    this.store = store;
    this.state = state;
    this.after = after;
    this.max = max;
    this.bytes = bytes;
  }

  /**
   * @param duplicates null: deliver every copy
   */
  Feed read(CellMerge.Source<Entry> source, @Nullable FeedDuplicates duplicates) {
    CellMerge<Entry> merge = merge(source, duplicates);
    List<Entry> entries = new ArrayList<>();
    Set<Stamp> conflicts = new HashSet<>();
    boolean behind = false;
    long weight = 0;
    for (Entry entry = merge.peek();
        entry != null && entries.size() < max && weight < bytes && skipped < MAX_SKIPPED;
        entry = merge.peek()) {
      FeedDuplicates.Verdict verdict =
          duplicates == null ? FeedDuplicates.Verdict.NEW : duplicates.check(entry, passed);
      if (verdict == FeedDuplicates.Verdict.UNKNOWN) {
        behind = true;
        break;
      }
      if (verdict == FeedDuplicates.Verdict.DUPLICATE) {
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
    if (merge.peek() == null) {
      return new Feed(entries, after.merge(state.version()), false, false, conflicts);
    }
    merge.drained().forEach(origin -> passed.put(origin, state.version(origin)));
    return new Feed(entries, after.merge(VersionVector.of(passed)), true, behind, conflicts);
  }

  private CellMerge<Entry> merge(
      CellMerge.Source<Entry> source, @Nullable FeedDuplicates duplicates) {
    Map<Origin, Long> ahead = state.version().above(after);
    CellMerge<Entry> merge =
        new CellMerge<>(
            (origin, from, upTo, limit, weight) -> {
              // Chunks grow while duplicates are skipped, so that a small page needs few queries.
              int count = (int) Math.min(limit, max + 1L + skipped);
              List<Entry> chunk = source.read(origin, from, upTo, count, weight);
              if (duplicates != null) {
                duplicates.expect(chunk);
              }
              return chunk;
            },
            MAX_CHUNK,
            Math.max(CellMerge.MIN_READ_BYTES, bytes / Math.max(1, ahead.size())));
    ahead.forEach(
        (origin, version) ->
            merge.add(
                origin, after.get(origin), version, store.earliest(origin, after.get(origin))));
    return merge;
  }
}
