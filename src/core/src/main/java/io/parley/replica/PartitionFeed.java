package io.parley.replica;

import io.parley.crdt.VersionVector;
import io.parley.replica.internal.feed.FeedDuplicates;
import io.parley.replica.internal.feed.FeedReader;
import io.parley.replica.internal.stream.Corrections;
import io.parley.replica.internal.stream.FeedOptions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A {@link Feed} of several partitions, each after its own cursor. Cursors move past the entries of
 * other partitions, so a page may be empty although there is {@link #more}.
 *
 * @param cursors of the same partitions, after this page
 * @param behind as {@link Feed#behind}, for the cursor of the next entry's partition
 */
public record PartitionFeed(
    List<Entry> entries,
    SortedMap<Integer, VersionVector> cursors,
    boolean more,
    boolean behind,
    Set<Stamp> conflicts) {
  /** Copies the collections. */
  public PartitionFeed {
    entries = List.copyOf(entries);
    cursors = Collections.unmodifiableSortedMap(new TreeMap<>(cursors));
    conflicts = Set.copyOf(conflicts);
  }

  /**
   * Reads a page in one pass from the least cursor, with each identity once (I15).
   *
   * @param cursors of the partitions to read
   * @param partitions how many the group has
   * @param max the maximum number of entries, at least 1
   * @param bytes stops once the entries that were read, delivered or not, weigh this much
   */
  public static PartitionFeed read(
      Store store,
      LogIndex index,
      ReplicaState state,
      Map<Integer, VersionVector> cursors,
      int partitions,
      EntryFilter filter,
      LostWrites lost,
      int max,
      long bytes) {
    cursors.keySet().forEach(partition -> Partitions.require(partition, partitions));
    VersionVector least =
        cursors.values().stream().reduce(VersionVector::minimum).orElseGet(state::version);
    boolean changes = lost instanceof FeedOptions options && options.changes();
    // Each entry is checked against its own partition's cursor, and skipped if that partition is
    // not being read. But a consumer of changes needs every correction, whatever its partition.
    Feed page =
        new FeedReader(
                store,
                state,
                least,
                entry ->
                    changes
                            && Corrections.isCorrection(
                                entry.mediaType(), entry.attributes().writer())
                        ? least
                        : cursors.get(Partitions.of(entry, partitions)),
                max,
                bytes)
            .read(index, filter, lost);
    SortedMap<Integer, VersionVector> next = new TreeMap<>();
    cursors.forEach((partition, cursor) -> next.put(partition, cursor.merge(page.next())));
    return new PartitionFeed(page.entries(), next, page.more(), page.behind(), page.conflicts());
  }

  /** As {@link #isConflict}, for an entry that is delivered again outside a page. */
  public static boolean hasConflict(
      LogIndex index, ReplicaState state, EntryFilter filter, Entry entry) {
    return new FeedDuplicates(index, state, filter, LostWrites.NONE)
            .check(entry, VersionVector.EMPTY, Map.of())
        == FeedDuplicates.Verdict.CONFLICT;
  }

  /** See {@link Feed#isConflict}. */
  public boolean isConflict(Entry entry) {
    return conflicts.contains(entry.stamp());
  }
}
