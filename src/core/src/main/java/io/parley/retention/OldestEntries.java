package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.replica.EntrySummary;
import io.parley.replica.LogIndex;
import io.parley.replica.OriginState;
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
 * Reads a stream's unexpired entries from all origins, oldest first, to find those beyond a limit.
 * It tracks the count and size of the entries that remain after each {@link #take}.
 */
public final class OldestEntries {

  /** Reads the stream's next entries of one origin: at least one, unless none is left. */
  public interface Source {
    List<EntrySummary> read(Origin origin, long after, int max);
  }

  /** Reads begin small, because every origin is read, and often few entries are beyond a limit. */
  private static final int FIRST_CHUNK = 4;

  private static final int MAX_CHUNK = 2048;

  private final Source source;
  private final long now;

  /**
   * The entries that are read ahead, in one chunk for each origin. The chunk with the oldest is
   * first.
   */
  private final PriorityQueue<Deque<EntrySummary>> chunks =
      new PriorityQueue<>(
          Comparator.comparing(
              chunk -> chunk.element().stamp(),
              Comparator.comparingLong(Stamp::timestamp).thenComparing(Stamp::origin)));

  private long entries;
  private long bytes;
  private int chunkSize = FIRST_CHUNK;

  /**
   * Reads the entries in the store.
   *
   * @param expired for each origin, the version up to which the totals count no entry
   */
  OldestEntries(
      Store store,
      ReplicaState state,
      String stream,
      LogIndex.StreamSummary totals,
      ToLongFunction<Origin> expired,
      long now) {
    this(local(store, state, stream), state, totals.entries(), totals.bytes(), expired, now);
  }

  /**
   * The totals count the source's entries that have a body, after each origin's version in {@code
   * from}.
   */
  public OldestEntries(
      Source source,
      ReplicaState state,
      long entries,
      long bytes,
      ToLongFunction<Origin> from,
      long now) {
    this.source = source;
    this.now = now;
    this.entries = entries;
    this.bytes = bytes;
    state.states().forEach((origin, of) -> read(origin, from.applyAsLong(origin)));
  }

  /** A stream's entries in the store. */
  public static Source local(Store store, ReplicaState state, String stream) {
    return (origin, after, max) -> {
      OriginState log = state.of(origin);
      return after < log.version() && log.log().size() > log.pruning().firstSequence()
          ? store.summaries(origin, stream, after, log.version(), max)
          : List.of();
    };
  }

  private void read(Origin origin, long after) {
    List<EntrySummary> chunk = source.read(origin, after, chunkSize);
    if (!chunk.isEmpty()) {
      chunks.add(new ArrayDeque<>(chunk));
    }
  }

  /** Whether there is a next entry, and it is beyond these limits. */
  public boolean exceeds(RetentionLimits limits) {
    return !chunks.isEmpty() && limits.isExceeded(now - peek().stamp().timestamp(), entries, bytes);
  }

  EntrySummary peek() {
    return chunks.element().element();
  }

  /** Returns the next entry, and takes it out of the totals. */
  public EntrySummary take() {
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
