package io.parley.persistence.lookup;

import io.parley.crdt.Origin;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.StoreFailure;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.BodyChange;
import io.parley.replica.Changes;
import io.parley.replica.DamagedException;
import io.parley.replica.StoreException;
import io.parley.segment.Segments;
import jakarta.persistence.EntityManager;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import org.apache.lucene.index.CorruptIndexException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the indexes of {@link EntryLookup} in step with the log. All writes to the log go through
 * it. After any failure it discards the indexes, and whoever needs them next opens them again.
 *
 * <p>Locks are taken in this order: {@link #purging}, {@link #maintaining}, {@link #writing}, the
 * database's. So call nothing within a transaction, except a lookup within {@link #rewrite}.
 * Thread-safe.
 */
public final class LookupKeeper {
  /** A commit is due after so many entries. They take about 8 MB, and a restart reads them. */
  public static final int BATCH = 32_768;

  private static final System.Logger LOG = System.getLogger(LookupKeeper.class.getName());

  /** At so many batches in memory, the writer waits for a commit or makes it. */
  private static final int MAX_BATCHES = 3;

  private static final int COMMIT_EVERY_STEPS = 60;
  private static final int PURGE_EVERY_STEPS = 10;
  private static final int BUSY_PURGE_EVERY_STEPS = 300;
  private static final int MERGE_EVERY_STEPS = 3600;
  private static final int READ_ATTEMPTS = 4;
  private static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

  /** Gives the numbers of streams. */
  public interface Streams {
    /** As the database has them. An unknown stream has 0. */
    ToIntFunction<String> stored(EntityManager em);

    /** As the writer knows it after a commit. */
    int number(String stream);
  }

  @FunctionalInterface
  interface Work<T> {
    T on(Indexes indexes) throws IOException;
  }

  private final Segments segments;
  private final Reads reads;
  private final Origins origins;
  private final Streams streams;
  private final Transactions lazy;

  /** Held during a purge, whose merges run without the other locks. */
  private final ReentrantLock purging = new ReentrantLock(true);

  /** Held while Lucene is opened or written. */
  private final ReentrantLock maintaining = new ReentrantLock(true);

  /** Held from before a commit of the store until the indexes have followed it. */
  private final ReentrantLock writing = new ReentrantLock(true);

  private volatile @Nullable Indexes open;
  private volatile int batch = BATCH;

  /** Whether the database may show a change to stored entries that the indexes lack. */
  private volatile boolean changing;

  /* Guarded by maintaining. */
  private @Nullable Indexes lastOpened;

  /* Guarded by purging. */
  private long steps;
  private long nextPurge;

  /**
   * @param lazy transactions that need not be durable
   */
  public LookupKeeper(
      Segments segments, Reads reads, Origins origins, Streams streams, Transactions lazy) {
    this.segments = segments;
    this.reads = reads;
    this.origins = origins;
    this.streams = streams;
    this.lazy = lazy;
  }

  /** Replaces {@link #BATCH}, so that tests reach Lucene with few entries. */
  public void batch(int entries) {
    batch = entries;
  }

  /**
   * Runs the store's recovery, and then catches up with the log. If only that fails, as on a full
   * disk, the store stays readable and each lookup tries again.
   */
  public void load(Runnable recovery) {
    lock(maintaining, UNLIMITED);
    try {
      change(true, recovery);
      tryToOpen();
    } finally {
      maintaining.unlock();
    }
  }

  /** Runs a commit that changes stored entries, and has noted them in {@link ChangedEntries}. */
  public void rewrite(Runnable commit) {
    lock(maintaining, UNLIMITED);
    try {
      tryToOpen();
      change(true, commit);
    } finally {
      maintaining.unlock();
    }
  }

  /** Runs a commit of these changes, and follows it. */
  public void write(Changes changes, Runnable commit) {
    if (isFull(open)) {
      maintain(indexes -> isFull(indexes) && commit(indexes));
    }
    change(
        false,
        () -> {
          changing = changes.attachments().stream().anyMatch(BodyChange.class::isInstance);
          commit.run();
          follow(changes);
        });
  }

  private boolean isFull(@Nullable Indexes indexes) {
    return indexes != null && indexes.isFull(MAX_BATCHES * batch);
  }

  private void change(boolean discards, Runnable work) {
    lock(writing, UNLIMITED);
    boolean kept = false;
    try {
      changing = discards;
      work.run();
      kept = !discards;
    } finally {
      if (!kept) {
        open = null;
      }
      changing = false;
      writing.unlock();
    }
  }

  private void follow(Changes changes) {
    Indexes indexes = open;
    try {
      if (indexes != null) {
        indexes.follow(changes, this::number, streams::number);
      }
    } catch (RuntimeException e) {
      // The commit has happened, so it must not fail.
      open = null;
      LOG.log(Level.DEBUG, "The index of ids and keys will read the log again", e);
    }
  }

  private int number(Origin origin) {
    return origins
        .known(origin)
        .orElseGet(() -> reads.read("an origin", em -> origins.number(em, origin).orElseThrow()));
  }

  /**
   * Commits what is due, and removes the postings of erased and expired entries. It may take
   * seconds. Call it every second; without that, the writer commits when memory is full.
   */
  public void step() {
    if (!purging.tryLock()) {
      maintain(indexes -> indexes.passed() >= batch && commit(indexes));
      return;
    }
    try {
      steps++;
      if (steps >= nextPurge && maintain(Indexes::needsPurge)) {
        nextPurge = steps + PURGE_EVERY_STEPS;
        purge(true);
        if (maintain(Indexes::needsPurge)) {
          // A large erasure is still dropping bodies, and asks for a purge when it is done.
          nextPurge = steps + BUSY_PURGE_EVERY_STEPS;
        }
      } else if (steps % MERGE_EVERY_STEPS == 0 && maintain(Indexes::hasDeletions)) {
        purge(false);
      } else {
        int due = steps % COMMIT_EVERY_STEPS == 0 ? 1 : batch;
        maintain(indexes -> indexes.passed() >= due ? commit(indexes) : indexes.sweep());
      }
    } finally {
      purging.unlock();
    }
  }

  /**
   * Rewrites the segments that hold a removed key or id. The result tells whether the old ones have
   * left the database's rows, so that a wipe of its files may begin.
   */
  public BooleanSupplier purge() {
    lock(purging, UNLIMITED);
    try {
      if (!purge(true)) {
        throw behind();
      }
    } finally {
      purging.unlock();
    }
    return () -> maintain(Indexes::sweep);
  }

  /** Returns false if the indexes were replaced meanwhile. */
  private boolean purge(boolean erasing) {
    return maintain(
        indexes -> {
          commit(indexes);
          Indexes.Purge purge = indexes.new Purge();
          for (var merge = purge.next(); merge != null; merge = purge.next()) {
            // A key can be in every segment, and the writer must be able to commit meanwhile.
            maintaining.unlock();
            try {
              merge.run();
            } finally {
              maintaining.lock();
            }
            if (!indexes.equals(open)) {
              return false;
            }
          }
          purge.finish(erasing);
          return true;
        });
  }

  /** Whether a segment is known to hold the hash of an erased key. It costs no query. */
  public boolean holdsErased() {
    Indexes indexes = open;
    return indexes != null && indexes.holdsErased();
  }

  /** Call it when the segments are closed. */
  public void end() {
    open = null;
  }

  <T> T read(Work<T> work) {
    for (int attempt = 1; ; attempt++) {
      if (changing) {
        lock(writing, Transactions.TIMEOUT);
        writing.unlock();
      }
      Indexes indexes = open;
      indexes = indexes == null ? indexes(Transactions.TIMEOUT) : indexes;
      try {
        return work.on(indexes);
      } catch (DamagedException e) {
        reads.damage().accept(e);
        throw e;
      } catch (IOException | RuntimeException e) {
        if (indexes.isDamaged()) {
          discard(indexes);
        }
        if (indexes.equals(open) || attempt == READ_ATTEMPTS) {
          throw failure("read", e);
        }
      }
    }
  }

  /** Runs work that writes to Lucene. If it meets damage, it runs again on new indexes. */
  <T> T maintain(Work<T> work) {
    lock(maintaining, UNLIMITED);
    try {
      for (boolean first = true; ; first = false) {
        Indexes indexes = indexes(UNLIMITED);
        boolean done = false;
        try {
          T result = work.on(indexes);
          done = true;
          return result;
        } catch (IOException | RuntimeException e) {
          if (!first || !indexes.isDamaged()) {
            throw failure("write", e);
          }
        } finally {
          if (!done) {
            discard(indexes);
          }
        }
      }
    } finally {
      maintaining.unlock();
    }
  }

  /** Call it within {@link #maintain}. The store's writer goes on meanwhile. Returns true. */
  boolean commit(Indexes indexes) throws IOException {
    Indexes.Frozen frozen;
    List<UUID> covered;
    lock(writing, UNLIMITED);
    try {
      if (!indexes.equals(open)) {
        throw behind();
      }
      covered = reads.withoutFlush().read("the changed entries", ChangedEntries::rows);
      frozen = indexes.freeze();
    } finally {
      writing.unlock();
    }
    indexes.commit(frozen);
    if (!covered.isEmpty()) {
      lazy.run(em -> ChangedEntries.delete(em, covered));
    }
    return true;
  }

  private static StoreException behind() {
    return new StoreException("The index of ids and keys is behind the log; try again", null);
  }

  private void discard(Indexes indexes) {
    if (indexes.equals(open)) {
      open = null;
    }
  }

  private void tryToOpen() {
    try {
      indexes(UNLIMITED);
    } catch (StoreException e) {
      LOG.log(Level.WARNING, "The index of ids and keys will be opened later: " + e.getMessage());
    }
  }

  /** The open indexes. Opening them holds up the store's writer. */
  private Indexes indexes(Duration patience) {
    if (writing.isHeldByCurrentThread()) {
      throw new StoreException("The index of ids and keys must be opened first; try again", null);
    }
    lock(maintaining, patience);
    try {
      Indexes indexes = open;
      if (indexes == null) {
        lock(writing, patience);
        try {
          indexes = openOrBuild();
          open = indexes;
        } catch (IOException | RuntimeException e) {
          throw failure("open", e);
        } finally {
          writing.unlock();
        }
      }
      return indexes;
    } finally {
      maintaining.unlock();
    }
  }

  private Indexes openOrBuild() throws IOException {
    String cause = "a page is damaged or missing";
    if (!wasDamaged()) {
      try {
        return catchUp();
      } catch (CorruptIndexException e) {
        Segments.throwIfOfTheStore(e);
        cause = String.valueOf(e.getMessage());
      } catch (IOException | RuntimeException e) {
        if (!wasDamaged()) {
          throw e;
        }
      }
    }
    LOG.log(Level.WARNING, "The index of ids and keys is built again from the log: " + cause);
    Indexes.drop(segments);
    return catchUp();
  }

  private boolean wasDamaged() {
    return lastOpened != null && lastOpened.isDamaged();
  }

  private Indexes catchUp() throws IOException {
    lastOpened = null;
    Indexes indexes = new Indexes(segments);
    lastOpened = indexes;
    new LogReplay(reads, origins, indexes, streams, MAX_BATCHES * batch).run();
    return indexes;
  }

  private static void lock(ReentrantLock lock, Duration patience) {
    try {
      if (!lock.tryLock(patience.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new StoreException("The index of ids and keys is being built; try again", null);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreException("Interrupted while waiting for the index of ids and keys", e);
    }
  }

  private static StoreException failure(String verb, Exception e) {
    return StoreFailure.of(
        verb + " the index of ids and keys",
        e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e));
  }
}
