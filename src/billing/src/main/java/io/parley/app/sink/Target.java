package io.parley.app.sink;

import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.history.MovedRanges;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The destination to which a sink delivers log entries: a webhook or a SQL table.
 *
 * <p>For each page of entries, the caller runs {@link #open} to learn where to continue, and then
 * {@link #send} for each batch. A webhook needs little else. A table keeps what it gets, so it must
 * also follow changes to the past: {@link #erase} deletes rows, {@link #stale} names entries to
 * send again, and {@link #doubts} says why rows may be wrong. The defaults of those methods do
 * nothing.
 *
 * <p>The methods may block until a timeout. For one thread at a time.
 */
public interface Target {
  /**
   * The changes to past entries that a node knows of: the ranges of the log that were moved, as by
   * the resolution of a fork, and the erasures. Read {@code moved} before {@code erasures}.
   */
  record Past(MovedRanges moved, RemovalSet.Erasures erasures) {}

  /**
   * What a table has kept of writes that the log has lost.
   *
   * @param rows the number of rows whose entries the log no longer has
   * @param erasures whether it was just found to have had erasures that the log has lost
   */
  record Loss(long rows, boolean erasures) {}

  /**
   * A page of entries that a table needs again; see {@link Target#stale}.
   *
   * @param more whether another page may follow
   * @param behind whether they must wait for writes that the table has had and this node lacks
   */
  record Stale(List<Entry> entries, boolean more, boolean behind) {
    public static final Stale NONE = new Stale(List.of(), false, false);
  }

  /**
   * What the cluster has recorded about a sink's deliveries.
   *
   * @param epoch the time at which the sink was created or last rewound
   * @param firstStart the earliest start over all rewinds. The sink was never asked to deliver an
   *     entry with a smaller timestamp
   * @param delivered how far a table was filled before a rewind to a later start, or empty. The
   *     older entries will not come again. So if the table no longer reaches this cursor, as after
   *     it was dropped or restored from a backup, {@link #open} fails as {@link
   *     TargetException.Kind#EMPTIED}, and the caller fills it again
   * @param doubts those to add to the ones that a table's database holds
   * @param beforeFilling runs before a table that has had no entries is filled
   */
  record History(
      long epoch,
      long firstStart,
      VersionVector delivered,
      Doubts doubts,
      Runnable beforeFilling) {}

  /** The most messages of one {@link #send}. */
  int batch();

  /**
   * Whether the target decides itself which of several entries with one identity counts. The feed
   * normally leaves out such duplicates. This target needs them all, because the one that the feed
   * would choose may have expired.
   */
  default boolean choosesCopies() {
    return false;
  }

  /** What a target does with corrections. */
  enum Corrections {
    /** Nobody has said what it should do, so it refuses them. */
    REFUSED,
    SKIPPED,
    /** It gets them like other entries. */
    SENT,
    /** It removes what they void, so it also gets those that are {@link Message#voidsOnly}. */
    FOLLOWED
  }

  Corrections corrections();

  /**
   * Prepares the target for a page of entries, and returns the position in the log to continue
   * from.
   *
   * @param acknowledged the position that the sink's consumer group has stored
   */
  default VersionVector open(History history, VersionVector acknowledged, Past past)
      throws TargetException {
    return acknowledged;
  }

  /**
   * Announces the messages that the next calls of {@link #send} will have, except replays.
   *
   * @param erased tells whether a message has been erased meanwhile. A target that sends a message
   *     before its own call of {@link #send} must ask this first
   */
  default void expect(List<Message> messages, Predicate<Message> erased) {}

  /**
   * Delivers all of the messages, or fails. There may be none.
   *
   * @param cursor the position after them
   * @param past the moves and erasures that the caller has checked the messages against; none of
   *     those erasures covers a message
   */
  void send(List<Message> messages, VersionVector cursor, Past past) throws TargetException;

  /**
   * The next entries before the cursor that must be sent again, because their view now judges or
   * reads them differently.
   *
   * @param past the same value that {@link #open} got
   * @param sendable selects the entries that can be sent; the other stale entries are given up
   * @param onOverrun runs before it gives up a row whose entry has expired meanwhile
   */
  default Stale stale(Past past, Predicate<Entry> sendable, Runnable onOverrun)
      throws TargetException {
    return Stale.NONE;
  }

  /** Takes note of an entry that the group has parked, before the cursor passes it. */
  default void parked(EntryRef entry) {}

  /** Takes note that nothing is left to send. */
  default void caughtUp() throws TargetException {}

  /** The loss that the target has found since the last call, if any. It does not block. */
  default Optional<Loss> takeLoss() {
    return Optional.empty();
  }

  /** The doubts that a table had when it was last read. It does not block. */
  default Doubts doubts() {
    return Doubts.NONE;
  }

  /** Removes what these erasures cover, if the target keeps entries and lets that be done. */
  default void erase(Past past) throws TargetException {}

  /** Says why erasures can miss what the target keeps of expired entries. Any thread may ask. */
  default Optional<String> blindSpot() {
    return Optional.empty();
  }

  /** Says why the receiver may have dropped entries that it has accepted. Any thread may ask. */
  default Optional<String> dropWarning() {
    return Optional.empty();
  }

  /** Tries the target with a message that is not in the log, and says what has happened. */
  String test(Message sample) throws TargetException;
}
