package io.parley.node.state;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.writer.FeedRules;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Feed;
import io.parley.replica.LogIndex;
import io.parley.replica.LostWrites;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.internal.history.MovedRanges;
import io.parley.retention.CutCursors;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the {@link Feed}, which is the log as consumers see it: in causal order, and with each
 * identity once. A cursor is a version vector, so it is valid at every node. Thread-safe.
 *
 * <p>Three things can happen to the log while a consumer keeps a cursor:
 *
 * <ul>
 *   <li>A <b>cut</b> deletes entries that it has not read. {@link #read} then throws, so that the
 *       consumer learns of the gap.
 *   <li>A <b>move</b> writes entries again under a new origin, to resolve a fork or to give them
 *       new timestamps. {@link #read} adjusts the cursor by itself. Code that uses a cursor in
 *       another way, as to count the entries after it, calls {@link #corrected} first. That method
 *       has nothing to do with corrections, the entries that void or replace events.
 *   <li>A restore loses writes that the cursor covers. {@link #surviving} takes them out of it.
 * </ul>
 */
public final class FeedService {
  /** How often a read from the beginning is tried, if the log is cut each time during the read. */
  private static final int MAX_TRIES = 3;

  private final Writes writer;
  private final Store store;
  private final WholeLog log;

  /** Whether corrections are delivered. */
  private final boolean corrections;

  /** Whether this is the feed of {@link #forChanges}. */
  private final boolean changes;

  /** Reads what the writer has committed to {@code store}. */
  public FeedService(Writes writer, Store store, LogIndex index) {
    this(writer, store, new WholeLog(writer, store, index, null));
  }

  /** The same, through to the log's archive. */
  public FeedService(Writes writer, Store store, WholeLog log) {
    this(writer, store, log, false, false);
  }

  private FeedService(
      Writes writer, Store store, WholeLog log, boolean corrections, boolean changes) {
    this.changes = changes;
    this.corrections = corrections;
    this.writer = writer;
    this.store = store;
    this.log = log;
  }

  /** The same feed with or without corrections. By default, it leaves them out. */
  public FeedService withCorrections(boolean wanted) {
    return new FeedService(writer, store, log, wanted, false);
  }

  /**
   * The same feed with every entry that can change an event's value, which includes all corrections
   * and all entries of a conflict. Use it to work out what each entry changes. A consumer that gets
   * the entries as they are needs {@link #withCorrections}.
   */
  public FeedService forChanges() {
    return new FeedService(writer, store, log, true, true);
  }

  /**
   * The selected entries after a cursor, with each identity once.
   *
   * @param max the maximum number of entries, from 1
   * @throws CursorExpiredException if a cut has removed some of them, or the cursor may have read
   *     the side of a fork that was discarded when the fork was resolved
   */
  public Feed read(VersionVector after, EntryFilter filter, int max) {
    boolean fromBeginning = after.size() == 0;
    for (int tries = 1; ; tries++) {
      ForkedEnds ends = ForkedEnds.of(writer, List.of(after));
      ReplicaState state = writer.state();
      VersionVector from =
          fromBeginning ? beginning(state, after, filter) : adjustedForMoves(state, after);
      Feed whole =
          Feed.read(
              store,
              log.index(),
              state,
              from,
              filter,
              new FeedRules(writer.lostWrites(), false, corrections, changes),
              max,
              EventLog.PAGE_BYTES);
      Feed page = ends.limit(from, whole);
      // Cuts are checked after the read, because one during it can leave a hole in the page.
      if (fromBeginning && from.covers(first(filter))) {
        return page;
      }
      if (!fromBeginning || tries == MAX_TRIES) {
        requireAfterCuts(from, filter);
        return page;
      }
      // A cut has moved the beginning meanwhile, say from entry 256 to 1024. The caller has asked
      // for no particular position, so it gets the page from 1024 instead of an error.
    }
  }

  /**
   * The position for which an empty cursor stands: the first one that still exists, and that covers
   * the records of all moves so far.
   *
   * <p>A consumer that begins on Tuesday cannot have read the side of a fork that was discarded on
   * Monday. Without those records, its next cursor could look like one from before Monday, and be
   * refused.
   */
  private VersionVector beginning(ReplicaState state, VersionVector empty, EntryFilter filter) {
    return first(filter).merge(Feed.moved(store, state, empty).correct(empty));
  }

  /**
   * Adjusts a cursor to the moves that it has not seen, so that its consumer misses no entry.
   *
   * <p>Suppose that n1 has written ten entries again with new timestamps, and the consumer had read
   * four of them. The result then passes these four under the new origin too, so the consumer goes
   * on with the fifth. A move is recorded in its new origin's first write. The result covers that
   * write, so a second call changes nothing.
   *
   * @throws CursorExpiredException if the cursor may have read the discarded side of a fork
   */
  public VersionVector corrected(VersionVector cursor) {
    return adjustedForMoves(writer.state(), cursor);
  }

  private VersionVector adjustedForMoves(ReplicaState state, VersionVector cursor) {
    MovedRanges moved = Feed.moved(store, state, cursor);
    VersionVector corrected = moved.correct(cursor);
    Origin forked = moved.givenUp(cursor).orElse(null);
    if (forked != null) {
      throw new CursorExpiredException(corrected, forked);
    }
    return corrected;
  }

  /**
   * The origin of a resolved fork, if the cursor may cover writes of its discarded side. Unlike
   * {@link #corrected(VersionVector)}, this considers writes of any kind.
   */
  public Optional<Origin> givenUpWrites(VersionVector cursor) {
    return Feed.moved(store, writer.state(), cursor).givenUpWrites(cursor);
  }

  /**
   * The cursor without the writes that no node has any more, as after a restore. Finding them takes
   * some gossip rounds from the first call, and needs every peer.
   */
  public VersionVector surviving(VersionVector cursor) {
    VersionVector here = writer.state().version();
    // The other side of a fork is missing here, but not lost.
    if (here.covers(cursor) || writer.forked().isPresent()) {
      return cursor;
    }
    Map<Origin, Long> versions = new HashMap<>(cursor.asMap());
    for (Origin origin : cursor.above(here).keySet()) {
      if (writer.lostWrites().isLost(origin, here.get(origin), cursor.get(origin))) {
        versions.put(origin, here.get(origin));
      }
    }
    return VersionVector.of(versions);
  }

  /** Whether a reported fork keeps this cursor from going on. */
  public boolean awaitsResolution(VersionVector cursor) {
    return ForkedEnds.of(writer, List.of(cursor)).stopBefore(writer.state().version());
  }

  /** Throws what {@link #read} would for this cursor. */
  public void requireUncut(VersionVector after, EntryFilter filter) {
    if (after.size() > 0) {
      requireAfterCuts(corrected(after), filter);
    }
  }

  private void requireAfterCuts(VersionVector after, EntryFilter filter) {
    Optional<VersionVector> first =
        CutCursors.firstPosition(store, log.index(), store.visible(writer.state()), after, filter);
    if (first.isPresent()) {
      throw new CursorExpiredException(first.get());
    }
  }

  /** When entries of the filter's streams after the cursor have last expired; 0 if none have. */
  public long lastExpiry(VersionVector after, EntryFilter filter) {
    return store.all(ExpiryCell.KIND).stream()
        .filter(one -> filter.matchesStream(one.name()) && !one.upTo().isCoveredBy(after))
        .mapToLong(ExpiryCell::timestamp)
        .max()
        .orElse(0);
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
    // These rules declare every missing write lost, so that the read does not wait for any.
    LostWrites noWait = new FeedRules((origin, from, upTo) -> true, false, corrections, false);
    Feed page = Feed.read(store, index, state, after, filter, noWait, 1, EventLog.PAGE_BYTES);
    if (!page.entries().isEmpty() || !page.more()) {
      return page.entries().stream().findFirst();
    }
    // The page is empty although more follows, so ask the index for each origin's next selected
    // entry, and return the earliest. A read that is behind has stopped early, as at an entry whose
    // body has yet to arrive, so any origin with unread writes may have that entry. Any other read
    // has skipped all that it met, and only the origins in which it has advanced are searched.
    VersionVector searchedUpTo = page.behind() ? state.version() : page.next();
    return searchedUpTo.above(after).keySet().stream()
        .flatMap(
            origin ->
                index
                    .entries(filter, origin, after.get(origin), state.version(origin), 1, 1)
                    .stream())
        .min(Comparator.comparingLong(Entry::timestamp));
  }
}
