package io.parley.app.view.index;

import io.parley.app.view.columns.ViewIndex;
import io.parley.app.view.index.RemovalSet.Erasures;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a build is committed, and when its segments are rewritten without the deleted rows.
 * It has no clock, and counts the <b>rounds</b> of the background work, of which there is about one
 * a second. Only the writing thread may change it, except in {@link #compact}.
 *
 * <p>Lucene only marks a row as deleted, but an erasure must remove its bytes. A <b>purge</b>
 * therefore merges each segment that has deletions. Even a small customer has rows in most
 * segments, so one erasure can rewrite the whole index. That takes one merge after another, beside
 * the queries. Each is committed, so that the next can use the room of the old files.
 */
final class Upkeep {
  /**
   * A commit is due after this many documents, or after {@link #MAX_ROUNDS} rounds with changes,
   * which bounds the work that a crash repeats. So many documents fill one segment. More would cost
   * disk space, because the files that a merge has replaced stay until the next commit.
   */
  private static final int MAX_DOCUMENTS = 65_536;

  private static final int MAX_ROUNDS = 10;

  /**
   * So many uncommitted documents are committed in a round that adds none, so that the next query
   * need not wait while they are written.
   */
  private static final int QUIET_DOCUMENTS = 8192;

  /** A cursor that has passed only other writes is stored after this many of them. */
  private static final long UNSTORED_VERSIONS = 65_536;

  /** Expired rows that no merge has dropped by then are dropped after this many rounds. */
  private static final int EXPIRY_ROUNDS = 3600;

  /** While the views are behind the log, a purge takes one merge in so many steps. */
  private static final int STEPS_BETWEEN_MERGES = 256;

  /**
   * Once these segments are gone, the index holds nothing of these erasures.
   *
   * @param erasing whether an erasure has caused it, and not the age of expired rows
   */
  private record Purge(Set<String> segments, Erasures erasures, boolean erasing) {}

  /** Gives the data of a commit; see {@link CommitData}. */
  @FunctionalInterface
  interface Data extends Function<Erasures, Map<String, String>> {}

  private final ViewIndex index;
  private VersionVector storedCursor;

  /** Whether anything other than the cursor has changed since the last commit. */
  private boolean changed;

  /** The documents added and deleted since the last commit. */
  private long documents;

  /** {@link #documents} as the last round left it. If it has not grown, a round is quiet. */
  private long documentsAtRoundEnd;

  /** The rounds that have ended with uncommitted changes. */
  private int rounds;

  private boolean mayExpire;

  /** Whether deleted rows may be on disk. An earlier run may have left any. */
  private boolean hasDeleted;

  /** The rounds since the first expiry that may have left rows on disk; -1 if none has. */
  private int expiredSince;

  /** The unfinished purges, oldest first. One merge serves all purges that list its segments. */
  private final Deque<Purge> purges = new ArrayDeque<>();

  /** The erasures for which a purge has been planned or was not needed. */
  private Erasures planned;

  /** The segments that {@link #compact} may rewrite; null unless a step has just been taken. */
  private @Nullable Set<String> due;

  /** Whether {@link #compact} has merged segments, which the next step must commit. */
  private boolean merged;

  private long steps;

  /** The erasures whose rows are in no segment of the index any more. */
  private Erasures purged;

  /** The purged erasures whose old segment files have also been deleted from the database. */
  volatile Erasures swept = Erasures.NONE;

  Upkeep(ViewIndex index, VersionVector cursor, Erasures purged) {
    this.index = index;
    this.storedCursor = cursor;
    this.purged = purged;
    this.planned = purged;
    this.hasDeleted = !index.committed().isEmpty();
    this.expiredSince = hasDeleted ? 0 : -1;
  }

  void written(int added, int deleted) {
    documents += added + deleted;
    changed |= added + deleted > 0;
    hasDeleted |= deleted > 0;
  }

  /**
   * Takes note that the build has learned of an entry for which retention need not wait, so a crash
   * could lose that knowledge for good.
   */
  void mayExpire() {
    changed = true;
    mayExpire = true;
  }

  /** Takes note of traces or a recipe, which the data of the next commit must have. */
  void traced() {
    changed = true;
  }

  /** Takes note of entries that were read again, which costs about half as much as adding them. */
  void reread(int entries) {
    documents += entries / 2;
    mayExpire();
  }

  void expired() {
    expiredSince = Math.max(0, expiredSince);
  }

  /** Commits if {@link #mayExpire} was called since the last commit. */
  void secure(VersionVector cursor, Data data) {
    if (mayExpire) {
      commit(cursor, data);
    }
  }

  boolean isStored(EntryRef entry) {
    return entry.isCoveredBy(storedCursor);
  }

  /** Commits if anything has changed. */
  void flush(VersionVector cursor, Data data) {
    if (changed || !cursor.equals(storedCursor)) {
      commit(cursor, data);
    }
  }

  private void commit(VersionVector cursor, Data data) {
    index.commit(data.apply(purged));
    committed(cursor);
  }

  private void committed(VersionVector cursor) {
    storedCursor = cursor;
    changed = false;
    mayExpire = false;
    documents = 0;
    documentsAtRoundEnd = 0;
    rounds = 0;
  }

  /**
   * Commits if that is due, and plans the work of {@link #compact}.
   *
   * @param hidden the erasures whose rows have all been deleted
   * @param endsRound whether no view has more to read for now
   */
  void step(VersionVector cursor, Erasures hidden, boolean endsRound, Data data) {
    rounds += endsRound && changed ? 1 : 0;
    expiredSince += endsRound && expiredSince >= 0 ? 1 : 0;
    boolean quiet = endsRound && documents == documentsAtRoundEnd;
    documentsAtRoundEnd = endsRound ? documents : documentsAtRoundEnd;
    boolean erasing = !planned.includes(hidden);
    planned = hidden;
    // Plan a purge for a new erasure, or for expired rows that have waited long enough. For an
    // erasure any deletion counts, because the erased entry's row may have been deleted earlier,
    // when it expired or changed its status.
    if (erasing ? hasDeleted : expiredSince > EXPIRY_ROUNDS) {
      purges.add(new Purge(index.withDeletions(), hidden, erasing));
      hasDeleted &= !erasing;
      expiredSince = -1;
    }
    boolean purging = endsRound || ++steps % STEPS_BETWEEN_MERGES == 0;
    if (purging || merged) {
      finishPurges(cursor, data);
    }
    // The last condition counts the writes that the cursor has passed without adding a document.
    if (merged
        || documents >= (quiet ? QUIET_DOCUMENTS : MAX_DOCUMENTS)
        || rounds >= MAX_ROUNDS
        || storedCursor.lacks(cursor) - documents >= UNSTORED_VERSIONS) {
      commit(cursor, data);
    }
    merged = false;
    // With no purge outstanding, no segment has a row of any applied erasure.
    purged = purges.isEmpty() ? hidden : purged;
    due = purging && !purges.isEmpty() ? purges.getFirst().segments() : Set.of();
  }

  private void finishPurges(VersionVector cursor, Data data) {
    while (!purges.isEmpty()
        && Collections.disjoint(purges.getFirst().segments(), index.withDeletions())) {
      Purge done = purges.removeFirst();
      index.commit(data.apply(done.erasures()), done.erasing());
      committed(cursor);
      purged = done.erasures();
    }
  }

  /**
   * Deletes old files and runs one merge, in the thread of the last step. Returns whether more is
   * due.
   */
  boolean compact() {
    Set<String> segments = due;
    due = null;
    if (segments == null) {
      return false;
    }
    if (index.sweep()) {
      swept = purged;
    }
    merged = index.merge(segments);
    return merged;
  }
}
