package io.parley.app.sink;

import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.MovedRanges;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Where a sink delivers. Its methods may block for a timeout. For one thread at a time. */
public interface Target {
  /** What a node knows of changes to the past. Read {@code moved} first. */
  record Past(MovedRanges moved, RemovalSet.Erasures erasures) {}

  /**
   * What a table has kept of writes that the log has lost.
   *
   * @param rows those whose entries the log no longer has
   * @param erasures whether it was just found to have had erasures that the log has lost
   */
  record Loss(long rows, boolean erasures) {}

  /**
   * A page of entries that a table needs again.
   *
   * @param behind whether they must wait for writes that the table has had and this node lacks
   */
  record Stale(List<Entry> entries, boolean more, boolean behind) {
    public static final Stale NONE = new Stale(List.of(), false, false);
  }

  /** The most messages of one {@link #send}. */
  int batch();

  /**
   * Whether it decides itself which entry with an identity counts. It then needs every copy,
   * because the one that the feed would choose may have expired.
   */
  default boolean choosesCopies() {
    return false;
  }

  /** What a target does with corrections. */
  enum Corrections {
    SKIPPED,
    /** It gets them like other entries. */
    SENT,
    /** It removes what they void, so it also gets those that are {@link Message#voidsOnly}. */
    FOLLOWED
  }

  Corrections corrections();

  /**
   * Makes {@link #open} fail as {@link TargetException.Kind#EMPTIED} if the target keeps entries,
   * and has lost some of those that were delivered up to this cursor, before a rewind.
   */
  default void expectEntriesUpTo(VersionVector delivered) {}

  /**
   * The cursor to continue from.
   *
   * @param epoch the time at which the sink was created or last rewound
   * @param acknowledged the cursor of its group
   */
  default VersionVector open(long epoch, VersionVector acknowledged, Past past)
      throws TargetException {
    return acknowledged;
  }

  /**
   * Announces the messages that the next calls of {@link #send} will have, except replays.
   *
   * @param erased must be asked just before one of them is sent ahead of its turn
   */
  default void expect(List<Message> messages, Predicate<Message> erased) {}

  /**
   * Delivers all of the messages, or fails. There may be none.
   *
   * @param cursor the position after them
   * @param past has no erasure that covers one of them
   */
  void send(List<Message> messages, VersionVector cursor, Past past) throws TargetException;

  /**
   * The next entries before the cursor that must be sent again, because their view now judges or
   * reads them differently.
   *
   * @param past the one that {@link #open} got
   * @param sendable the others are given up
   * @param onOverrun runs before it gives up a row whose entry has expired meanwhile
   */
  default Stale stale(Past past, Predicate<Entry> sendable, Runnable onOverrun)
      throws TargetException {
    return Stale.NONE;
  }

  /** Tells the least timestamp of the entries that the sink was ever asked to deliver. */
  default void startedAt(long timestamp) {}

  /** Sets what {@link #open} runs before it begins to fill a target that has had no entries. */
  default void beforeFilling(Runnable action) {}

  /** Takes note of an entry that the group has parked, before the cursor passes it. */
  default void parked(EntryRef entry) {}

  /** Takes note that nothing is left to send. */
  default void caughtUp() throws TargetException {}

  /** What it has found since the last call. It does not block. */
  default Optional<Loss> takeLoss() {
    return Optional.empty();
  }

  /** Makes {@link #open} store these in a table, beside its own. */
  default void shareDoubts(Doubts noted) {}

  /** Those that a table had when it was last read. It does not block. */
  default Doubts doubts() {
    return Doubts.NONE;
  }

  /** Deletes the rows whose entries the log has lost. */
  default void deleteLost() throws TargetException {}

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
