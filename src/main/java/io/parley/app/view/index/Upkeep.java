package io.parley.app.view.index;

import io.parley.app.view.columns.ViewIndex;
import io.parley.app.view.index.RemovalSet.Erasures;
import io.parley.crdt.VersionVector;
import java.util.Map;
import java.util.function.Function;

/**
 * Decides when a build is committed, and when its segments are rewritten without the deleted rows.
 * It has no clock, and counts the <b>rounds</b> of the background work, of which there is about one
 * a second. Only the writing thread may change it.
 */
final class Upkeep {
  /**
   * A crash repeats at most the work of so many documents, or of so many rounds. They fill one
   * segment, because the files that a merge has replaced take room until the next commit.
   */
  private static final int MAX_DOCUMENTS = 65_536;

  private static final int MAX_ROUNDS = 10;

  /**
   * The next query would wait while these are written, so a round without new ones commits them.
   */
  private static final int QUIET_DOCUMENTS = 8192;

  /** A cursor that has passed only other writes is stored after this many of them. */
  private static final long UNSTORED_VERSIONS = 65_536;

  /** Expired rows that no merge has dropped by then are dropped after this many rounds. */
  private static final int EXPIRY_ROUNDS = 3600;

  /** Gives the data of a commit; see {@link Build#data}. */
  @FunctionalInterface
  interface Data extends Function<Erasures, Map<String, String>> {}

  private final ViewIndex index;
  private VersionVector storedCursor;
  private boolean changed;
  private long documents;
  private long documentsAtRoundEnd;
  private int rounds;
  private boolean mayExpire;

  /** Whether deleted rows may be on disk. An earlier run may have left any. */
  private boolean hasDeleted;

  /** The rounds since the first expiry that may have left rows on disk; -1 if none has. */
  private int expiredSince;

  /** The merges that the purge under way may still make one by one; -1 if there is none. */
  private int mergesLeft = -1;

  private Erasures purged;

  /** The erasures of which the database's rows hold nothing. */
  volatile Erasures swept = Erasures.NONE;

  Upkeep(ViewIndex index, VersionVector cursor, Erasures purged) {
    this.index = index;
    this.storedCursor = cursor;
    this.purged = purged;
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
   * Does what is due, and returns whether more is.
   *
   * @param hidden the erasures that cover no row
   * @param endsRound whether no view has more to read for now
   */
  boolean step(VersionVector cursor, Erasures hidden, boolean endsRound, Data data) {
    rounds += endsRound && changed ? 1 : 0;
    expiredSince += endsRound && expiredSince >= 0 ? 1 : 0;
    boolean quiet = endsRound && documents == documentsAtRoundEnd;
    documentsAtRoundEnd = endsRound ? documents : documentsAtRoundEnd;
    boolean erasing = !purged.includes(hidden);
    if (erasing ? hasDeleted : expiredSince > EXPIRY_ROUNDS) {
      if (rewriteSome()) {
        return true;
      }
      // The erased entry may have expired or changed its status earlier, so any deletion counts.
      index.purge(data.apply(hidden), erasing);
      committed(cursor);
      hasDeleted &= !erasing;
      expiredSince = -1;
    } else if (documents >= (quiet ? QUIET_DOCUMENTS : MAX_DOCUMENTS)
        || rounds >= MAX_ROUNDS
        || storedCursor.lacks(cursor) - documents >= UNSTORED_VERSIONS) {
      commit(cursor, data);
    }
    purged = hidden;
    if (index.sweep()) {
      swept = hidden;
    }
    return false;
  }

  /**
   * A large index is rewritten in several steps, so that reading and queries go on between them.
   */
  private boolean rewriteSome() {
    int due = index.mergesDue();
    mergesLeft = (mergesLeft < 0 ? due : Math.min(due, mergesLeft)) - 1;
    if (mergesLeft >= 0) {
      index.rewriteSome();
    }
    return mergesLeft >= 0;
  }
}
