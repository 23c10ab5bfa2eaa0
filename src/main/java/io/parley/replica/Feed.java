package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
 */
public record Feed(List<Entry> entries, VersionVector next, boolean more) {

  /** Copies the list. */
  public Feed {
    entries = List.copyOf(entries);
  }

  /**
   * Reads a page. Safe for any thread.
   *
   * @param state a committed state; what was committed after it is not seen
   * @param after the cursor; origins that are unknown here stay in it as they are
   * @param max the maximum number of entries, at least 1
   * @param bytes stops after the entry with which the payloads' weights reach this sum
   */
  public static Feed read(
      Store store, ReplicaState state, VersionVector after, int max, long bytes) {
    Map<Origin, Long> ahead = state.version().above(after);
    int origins = Math.max(1, ahead.size());
    CellMerge<Entry> merge =
        new CellMerge<>(
            store::entries,
            Math.min(max + 1, 256),
            Math.max(CellMerge.MIN_READ_BYTES, bytes / origins));
    Map<Origin, Long> next = new HashMap<>();
    ahead.forEach(
        (origin, version) ->
            merge.add(
                origin, after.get(origin), version, store.earliest(origin, after.get(origin))));
    List<Entry> entries = new ArrayList<>();
    long weight = 0;
    while (merge.peek() != null && entries.size() < max && weight < bytes) {
      Entry entry = merge.take();
      entries.add(entry);
      weight += entry.weight();
      next.put(entry.origin(), entry.version());
    }
    if (merge.peek() == null) {
      return new Feed(entries, after.merge(state.version()), false);
    }
    merge.drained().forEach(origin -> next.put(origin, state.version(origin)));
    return new Feed(entries, after.merge(VersionVector.of(next)), true);
  }
}
