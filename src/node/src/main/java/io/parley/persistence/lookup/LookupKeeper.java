package io.parley.persistence.lookup;

import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.Changes;
import io.parley.segment.Segments;
import jakarta.persistence.EntityManager;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;

/**
 * Keeps the indexes of {@link EntryLookup} in step with the log. The store passes an ordinary
 * commit through {@link #write}, a repair or truncation through {@link #rewrite}, and its recovery
 * through {@link #load}.
 *
 * <p>{@link Indexes} does the work, and explains it. This class decides when they are committed and
 * purged. It counts time in calls of {@link #step}, which come about once a second.
 *
 * <p>Thread-safe. Call no method within a transaction, except a lookup within {@link #rewrite}.
 */
public final class LookupKeeper {
  /**
   * A Lucene commit is due after this many entries. Until then they take about 8 MB of memory, and
   * a restart reads them from the log again.
   */
  public static final int BATCH = 32_768;

  /** How often even a single new entry is committed, so that a restart has little to replay. */
  private static final int COMMIT_EVERY_STEPS = 60;

  /** The least distance between two purges for erasures, so that one purge serves several. */
  private static final int PURGE_EVERY_STEPS = 10;

  /** The distance instead, if more keys were erased while the last purge ran. */
  private static final int BUSY_PURGE_EVERY_STEPS = 300;

  /**
   * How often postings are purged that were deleted for other reasons, such as expiry. That only
   * frees space, so the database's files are not wiped afterwards.
   */
  private static final int PLAIN_PURGE_EVERY_STEPS = 3600;

  /** Gives the numbers of streams. */
  public interface Streams {
    /** Returns the numbers that the database has. An unknown stream has 0. */
    ToIntFunction<String> stored(EntityManager em);

    /** Returns a stream's number from the writer's memory. Call it after a commit. */
    int number(String stream);
  }

  private final Indexes indexes;

  /** Keeps purges to one at a time. It is taken before the locks of {@link Indexes}. */
  private final ReentrantLock purging = new ReentrantLock(true);

  /** The steps so far, except those during another thread's purge. Guarded by {@link #purging}. */
  private long steps;

  /** The first step at which an erasure may start a purge. Guarded by {@link #purging}. */
  private long nextPurge;

  /**
   * Creates a keeper whose indexes are not open yet.
   *
   * @param nonDurable for deleting rows of {@link ChangedEntries}, which is harmless to lose
   */
  public LookupKeeper(
      Segments segments, Reads reads, Origins origins, Streams streams, Transactions nonDurable) {
    this.indexes = new Indexes(segments, reads, origins, streams, nonDurable);
  }

  /** Replaces {@link #BATCH}, so that tests reach Lucene with few entries. */
  public void batch(int entries) {
    indexes.batch(entries);
  }

  /**
   * Runs the store's recovery, and then catches up with the log. If only the catching up fails, as
   * on a full disk, the store stays readable and each lookup tries again.
   */
  public void load(Runnable recovery) {
    indexes.load(recovery);
  }

  /**
   * Runs a commit that changes stored entries, and discards the indexes. The commit must list those
   * entries in {@link ChangedEntries}, so that the next opening reads them again.
   */
  public void rewrite(Runnable commit) {
    indexes.rewrite(commit);
  }

  /** Runs the store's commit of these changes, and then applies them to the indexes. */
  public void write(Changes changes, Runnable commit) {
    indexes.write(changes, commit);
  }

  /**
   * Does the most urgent work that is due: a purge after an erasure, the hourly purge of other
   * deletions, a commit, or a sweep. While another thread purges, it only commits. It may take
   * seconds. Call it every second; without that, the writer commits when memory is full.
   */
  public void step() {
    int batch = indexes.batch();
    if (!purging.tryLock()) {
      indexes.commitAfter(batch);
      return;
    }
    try {
      steps++;
      if (steps >= nextPurge && indexes.needsPurge()) {
        nextPurge = steps + PURGE_EVERY_STEPS;
        indexes.purge(/* erasing= */ true);
        if (indexes.needsPurge()) {
          // More keys were erased meanwhile, so a large erasure is probably still running. Purging
          // again soon would rewrite the same segments, and the erasure calls purge() at its end.
          nextPurge = steps + BUSY_PURGE_EVERY_STEPS;
        }
      } else if (steps % PLAIN_PURGE_EVERY_STEPS == 0 && indexes.hasDeletions()) {
        indexes.purge(/* erasing= */ false);
      } else {
        indexes.commitAfterOrSweep(steps % COMMIT_EVERY_STEPS == 0 ? 1 : batch);
      }
    } finally {
      purging.unlock();
    }
  }

  /**
   * Rewrites the segments that hold a removed key or id, after any purge that is running.
   *
   * @return tells whether the old segments have been deleted from the database's rows, so that a
   *     wipe of the database's files may begin
   */
  public BooleanSupplier purge() {
    Indexes.lock(purging, Indexes.UNLIMITED);
    try {
      if (!indexes.purge(/* erasing= */ true)) {
        throw Indexes.behind();
      }
    } finally {
      purging.unlock();
    }
    return indexes::sweep;
  }

  /** Whether a segment is known to hold the hash of an erased key. It costs no query. */
  public boolean holdsErased() {
    return indexes.holdsErased();
  }

  /** Discards the indexes. Call it when the segments are closed. */
  public void end() {
    indexes.end();
  }

  Indexes indexes() {
    return indexes;
  }
}
