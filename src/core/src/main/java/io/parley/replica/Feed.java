package io.parley.replica;

import io.parley.crdt.VersionVector;
import io.parley.replica.internal.feed.FeedReader;
import io.parley.replica.internal.history.MovedRanges;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * A consumer's next entries: each exactly once, in an order that respects causality, at whatever
 * node it asks.
 *
 * <p>The cursor is a version vector: all that was delivered. It is valid on every node, because no
 * node shows an entry before the entries that its writer had seen (I10). An entry's causes are
 * delivered before it or with it.
 *
 * @param next the cursor after the last of {@code entries}
 * @param more whether this node has more after {@code next} now
 * @param behind whether the page ends early, because this node must catch up before it can deliver
 *     the next entry. It may lack writes that the cursor covers or the identities of cut entries,
 *     and so cannot rule out a duplicate. Or the entry's body may yet arrive
 * @param conflicts see {@link #isConflict}
 */
public record Feed(
    List<Entry> entries, VersionVector next, boolean more, boolean behind, Set<Stamp> conflicts) {

  /** Copies the collections. */
  public Feed {
    entries = List.copyOf(entries);
    conflicts = Set.copyOf(conflicts);
  }

  /** A page that is not behind and has no conflicts. */
  public Feed(List<Entry> entries, VersionVector next, boolean more) {
    this(entries, next, more, false, Set.of());
  }

  /**
   * Reads a page with every stored copy of an identity. Safe for any thread.
   *
   * @param state a committed state; what was committed after it is not seen
   * @param after the cursor; origins that are unknown here stay in it as they are
   * @param max the maximum number of entries, at least 1
   * @param bytes stops after the entry with which the payloads' weights reach this sum
   */
  public static Feed read(
      Store store, ReplicaState state, VersionVector after, int max, long bytes) {
    return new FeedReader(store, state, after, max, bytes).read();
  }

  /**
   * Reads a page of the entries that a filter selects, with each identity once (I15). The cursor
   * moves past all others, so it is only valid with the same filter. Among many duplicates a page
   * may be empty although there is {@link #more}.
   *
   * @param lost the writes that are not worth waiting for
   */
  public static Feed read(
      Store store,
      LogIndex index,
      ReplicaState state,
      VersionVector after,
      EntryFilter filter,
      LostWrites lost,
      int max,
      long bytes) {
    return new FeedReader(store, state, after, max, bytes).read(index, filter, lost);
  }

  /**
   * The ranges of versions that a fork's resolution or a restamping has moved, and for which a
   * cursor may have to be corrected. Programs cannot use the result's type.
   */
  public static MovedRanges moved(Store store, ReplicaState state, VersionVector cursor) {
    // A move is recorded in the first write of a new origin. A cursor that has passed the first
    // write of every origin has thus been checked against all moves, and needs no query.
    if (state.version().above(cursor).keySet().stream().allMatch(one -> cursor.get(one) > 0)) {
      return MovedRanges.NONE;
    }
    return MovedCell.ranges(
        store.named(MovedCell.KIND, MovedCell.NAME).stream()
            .filter(cell -> state.version(cell.origin()) > 0)
            .toList());
  }

  /** All moved ranges, from a reader of the cells of a kind and name. */
  public static MovedRanges moved(
      BiFunction<CellKind<?>, String, List<? extends NamedCell>> cells) {
    return MovedCell.ranges(cells.apply(MovedCell.KIND, MovedCell.NAME));
  }

  /** Whether another selected entry has the identity of this one, with other content. */
  public boolean isConflict(Entry entry) {
    return conflicts.contains(entry.stamp());
  }
}
