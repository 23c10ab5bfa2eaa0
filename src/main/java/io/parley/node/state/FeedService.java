package io.parley.node.state;

import io.parley.crdt.VersionVector;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.LogIndex;
import io.parley.replica.LostWrites;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import java.util.Comparator;
import java.util.Optional;

/** The log for consumers; see {@link Feed}. Thread-safe. */
public final class FeedService {
  private final Writes writer;
  private final Store store;
  private final LogIndex index;

  /** Reads what the writer has committed to {@code store}. */
  public FeedService(Writes writer, Store store, LogIndex index) {
    this.writer = writer;
    this.store = store;
    this.index = index;
  }

  /**
   * The selected entries after a cursor, with each identity once.
   *
   * @param max the maximum number of entries, from 1
   */
  public Feed read(VersionVector after, EntryFilter filter, int max) {
    return Feed.read(
        store, index, writer.state(), after, filter, writer.lostWrites(), max, EventLog.PAGE_BYTES);
  }

  /**
   * The oldest entry that a consumer has yet to read, for its lag. It may be a duplicate, because
   * this neither waits for missing writes nor searches beyond one page.
   */
  public Optional<Entry> oldest(VersionVector after, EntryFilter filter) {
    ReplicaState state = writer.state();
    LostWrites noWait = (origin, from, upTo) -> true;
    Feed page = Feed.read(store, index, state, after, filter, noWait, 1, EventLog.PAGE_BYTES);
    if (!page.entries().isEmpty() || !page.more()) {
      return page.entries().stream().findFirst();
    }
    return page.next().above(after).keySet().stream()
        .flatMap(
            origin ->
                index
                    .entries(filter, origin, after.get(origin), state.version(origin), 1, 1)
                    .stream())
        .min(Comparator.comparingLong(Entry::timestamp));
  }
}
