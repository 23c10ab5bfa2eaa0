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
import io.parley.retention.CutCursors;
import java.util.Comparator;
import java.util.Optional;

/** The log for consumers; see {@link Feed}. Thread-safe. */
public final class FeedService {
  /** How often a read without a cursor starts, if cuts keep overtaking it. */
  private static final int MAX_TRIES = 3;

  private final Writes writer;
  private final Store store;
  private final WholeLog log;

  /** Reads what the writer has committed to {@code store}. */
  public FeedService(Writes writer, Store store, LogIndex index) {
    this(writer, store, new WholeLog(writer, store, index, null));
  }

  /** The same, through to the log's archive. */
  public FeedService(Writes writer, Store store, WholeLog log) {
    this.writer = writer;
    this.store = store;
    this.log = log;
  }

  /**
   * The selected entries after a cursor, with each identity once.
   *
   * @param max the maximum number of entries, from 1
   * @throws CursorExpiredException if a cut has removed some of them
   */
  public Feed read(VersionVector after, EntryFilter filter, int max) {
    for (int tries = 1; ; tries++) {
      VersionVector from = after.size() == 0 ? first(filter) : after;
      Feed page =
          Feed.read(
              store,
              log.index(),
              writer.state(),
              from,
              filter,
              writer.lostWrites(),
              max,
              EventLog.PAGE_BYTES);
      // Checked afterwards, because a cut during the read can leave a hole in the page.
      if (after.size() > 0) {
        requireUncut(after, filter);
        return page;
      }
      if (from.covers(first(filter))) {
        return page;
      }
      if (tries == MAX_TRIES) {
        requireUncut(from, filter);
        return page;
      }
    }
  }

  /** Throws a {@link CursorExpiredException} if selected entries after the cursor were cut. */
  public void requireUncut(VersionVector after, EntryFilter filter) {
    Optional<VersionVector> first =
        CutCursors.firstPosition(store, log.index(), store.visible(writer.state()), after, filter);
    if (first.isPresent()) {
      throw new CursorExpiredException(first.get());
    }
  }

  /** The first position that exists. */
  public VersionVector first(EntryFilter filter) {
    return log.first(filter);
  }

  /**
   * The oldest local entry that a consumer has yet to read, for its lag. It may be a duplicate,
   * because this neither waits for missing writes nor searches beyond one page.
   */
  public Optional<Entry> oldest(VersionVector after, EntryFilter filter) {
    ReplicaState state = writer.state();
    LogIndex index = log.local();
    LostWrites noWait = (origin, from, upTo) -> true;
    Feed page = Feed.read(store, index, state, after, filter, noWait, 1, EventLog.PAGE_BYTES);
    if (!page.entries().isEmpty() || !page.more()) {
      return page.entries().stream().findFirst();
    }
    return (page.behind() ? state.version() : page.next())
        .above(after).keySet().stream()
            .flatMap(
                origin ->
                    index
                        .entries(filter, origin, after.get(origin), state.version(origin), 1, 1)
                        .stream())
            .min(Comparator.comparingLong(Entry::timestamp));
  }
}
