package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.replica.EntrySummary;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;

/**
 * Reads a stream's entries that have not expired, oldest first, and keeps the totals of the rest.
 */
final class OldestEntries {

  private static final int FIRST_CHUNK = 4;
  private static final int MAX_CHUNK = 2048;

  private final Store store;
  private final ReplicaState state;
  private final String stream;
  private final long now;
  private final PriorityQueue<Deque<EntrySummary>> chunks =
      new PriorityQueue<>(
          Comparator.comparing(
              chunk -> chunk.element().stamp(),
              Comparator.comparingLong(Stamp::timestamp).thenComparing(Stamp::origin)));
  private long entries;
  private long bytes;
  private int chunkSize = FIRST_CHUNK;

  /**
   * @param expired for each origin, the version up to which the totals count no entry
   */
  OldestEntries(
      Store store,
      ReplicaState state,
      String stream,
      LogIndex.StreamSummary totals,
      ToLongFunction<Origin> expired,
      long now) {
    this.store = store;
    this.state = state;
    this.stream = stream;
    this.now = now;
    this.entries = totals.entries();
    this.bytes = totals.bytes();
    state
        .states()
        .forEach(
            (origin, of) -> {
              if (of.log().size() > of.pruning().firstSequence()) {
                read(origin, expired.applyAsLong(origin));
              }
            });
  }

  private void read(Origin origin, long after) {
    List<EntrySummary> chunk =
        after < state.version(origin)
            ? store.summaries(origin, stream, after, state.version(origin), chunkSize)
            : List.of();
    if (!chunk.isEmpty()) {
      chunks.add(new ArrayDeque<>(chunk));
    }
  }

  /** Whether there is a next entry, and it is beyond these limits. */
  boolean exceeds(RetentionLimits limits) {
    return !chunks.isEmpty() && limits.isExceeded(now - peek().stamp().timestamp(), entries, bytes);
  }

  EntrySummary peek() {
    return chunks.element().element();
  }

  EntrySummary take() {
    Deque<EntrySummary> chunk = chunks.remove();
    EntrySummary entry = chunk.remove();
    if (entry.hasBody()) {
      entries--;
      bytes -= entry.header().size();
    }
    if (chunk.isEmpty()) {
      chunkSize = Math.min(MAX_CHUNK, 4 * chunkSize);
      read(entry.stamp().origin(), entry.version());
    } else {
      chunks.add(chunk);
    }
    return entry;
  }
}
