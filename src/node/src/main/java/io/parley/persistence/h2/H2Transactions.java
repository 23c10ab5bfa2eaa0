package io.parley.persistence.h2;

import io.parley.persistence.transaction.CommitCounter.Position;
import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.persistence.transaction.FullDisk;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.Changes;
import io.parley.replica.InDoubtException;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the transactions of an embedded H2 database one at a time, and decides when H2
 * <b>stores</b>, which means writing its changed pages to its file.
 *
 * <p>H2 stores one table after another, and would let writers go on meanwhile. A process that is
 * killed then leaves half of a transaction in the file. So here nobody writes during a store, and
 * H2 stores only on request or in the writing thread.
 *
 * <p>Stored data survives a kill of the process. It survives a power cut only once the file is
 * <b>forced</b> to disk. Choose a method by what a kill may lose:
 *
 * <ul>
 *   <li>{@link #run} stores before it returns, so nothing is lost.
 *   <li>{@link #runInMemory} does not store. It is for work that can be done again, such as a
 *       commit that the {@link RedoLog} also gets.
 *   <li>{@link #runUnlogged} does either, for data that can fill the disk, such as index pages.
 *       Unlike {@code runInMemory}, it always fails on a nearly full disk.
 * </ul>
 */
public final class H2Transactions implements Transactions {
  /**
   * The free disk space that a write requires. H2 closes itself when it cannot store, and loses
   * data that was only in memory.
   */
  static final long RESERVED_BYTES = 64 << 20;

  private static final Duration FLUSH_POLL = Duration.ofMillis(5);

  private final Transactions transactions;
  private final EmbeddedDatabase database;
  private final TokenFile tokens;
  private final boolean forced;
  private final LongSupplier free;
  private final LongSupplier nanos;

  /** Fair, so that a busy thread cannot starve the writer. */
  private final ReentrantLock writing = new ReentrantLock(true);

  /** Whether a completed {@link #run} may not be on disk yet. The redo log has no copy of it. */
  private final AtomicBoolean unforced = new AtomicBoolean(true);

  /** The bytes that have bypassed the redo log since the last compaction. */
  final AtomicLong unlogged = new AtomicLong();

  private volatile @Nullable RedoFiles redo;

  private volatile @Nullable DeferredCommits deferred;

  private volatile Runnable emptyRedo = () -> store(em -> {}, true);

  /**
   * Wraps the plain transactions of a migrated database, and reports it if that has gone back.
   *
   * @param transactions all writes to the database except its migration
   * @param forced whether a transaction is on disk when it returns, so that it survives a power cut
   */
  public H2Transactions(Transactions transactions, EmbeddedDatabase database, boolean forced) {
    this(
        transactions, database, forced, database.file().toFile()::getUsableSpace, System::nanoTime);
  }

  /**
   * As the public constructor, with a disk and a clock for tests.
   *
   * @param free bytes that the disk has left
   * @param nanos a clock that only goes forward
   */
  H2Transactions(
      Transactions transactions,
      EmbeddedDatabase database,
      boolean forced,
      LongSupplier free,
      LongSupplier nanos) {
    this.transactions = transactions;
    this.database = database;
    this.forced = forced;
    this.free = free;
    this.nanos = nanos;
    this.tokens = new TokenFile(database);
    tokens.check(transactions);
    if (forced) {
      database.forceFolders();
    }
  }

  /** Whether a redo log is needed: H2 delays its writes, or an earlier run left a log. */
  public boolean isLogged() {
    return database.delayed() || database.hasRedo();
  }

  /**
   * Connects the {@link RedoLog}, and returns its files.
   *
   * @param empty does the work of {@link #storeAndEmptyRedo}
   * @param commits are flushed before each other transaction
   */
  RedoFiles redo(Runnable empty, DeferredCommits commits) {
    deferred = commits;
    emptyRedo = empty;
    RedoFiles files = new RedoFiles(database.redo(), forced);
    redo = files;
    return files;
  }

  /** Afterwards all earlier commits are in the database's file on disk, and in no redo log. */
  void storeAndEmptyRedo() {
    emptyRedo.run();
  }

  EmbeddedDatabase database() {
    return database;
  }

  public Path file() {
    return database.file();
  }

  /** The size of the database's file and its redo log. */
  public long fileBytes() {
    return database.bytes();
  }

  /** What is wrong with the database. */
  public DatabaseHealth health() {
    return database.health();
  }

  boolean forced() {
    return forced;
  }

  long nanoTime() {
    return nanos.getAsLong();
  }

  /** {@inheritDoc} On return, the transaction is in the database's file. */
  @Override
  public void run(Consumer<EntityManager> work) {
    run(TIMEOUT, work);
  }

  @Override
  public void run(Duration timeout, Consumer<EntityManager> work) {
    try {
      runAndStore(timeout, work);
    } finally {
      unforced.set(true);
    }
  }

  private void runAndStore(Duration timeout, Consumer<EntityManager> work) {
    requireRoom();
    exclusively(
        () -> {
          String token = WriteToken.next();
          long[] number = new long[1];
          transactions.run(
              timeout,
              em -> {
                work.accept(em);
                number[0] = WriteToken.write(em, token);
              });
          // With WRITE_DELAY=0, H2 stores each commit by itself. Only forcing needs a request.
          if (database.delayed() || forced) {
            try {
              store(em -> WriteToken.require(em, token), forced);
            } catch (RuntimeException e) {
              throw new InDoubtException(
                  "The database has not written its file: " + e.getMessage(), e);
            }
          }
          tokens.write(number[0]);
        });
  }

  /** Notes a clean stop. Call it after the last write. */
  public void end() {
    tokens.delete();
  }

  /**
   * Forces the redo log and every completed {@link #run} to disk. Transactions go on meanwhile,
   * unless a store is needed.
   */
  public synchronized void force() {
    RedoFiles files = redo;
    // A redo log that is closed, as after a failure, cannot be forced, so H2 must put its commits
    // on disk instead. An open one needs nothing if it forces each record by itself.
    if (files != null && !files.isOpen()) {
      store(em -> {}, true);
    } else if (files != null && !forced) {
      try {
        // The older file needs no force, because RedoFiles.turn() has forced it.
        files.force();
      } catch (IOException e) {
        throw new StoreException("The redo log cannot be forced to disk: " + e.getMessage(), e);
      }
    }
    // The redo log lacks what run() wrote, so the database's own file must be forced too. The flag
    // is cleared first, so that a run() which ends meanwhile sets it again.
    if (unforced.getAndSet(false)) {
      try {
        // The fallback is for a release of H2 whose file cannot be reached by reflection.
        if (!database.sync()) {
          store(em -> {}, true);
        }
      } catch (RuntimeException e) {
        unforced.set(true);
        throw e;
      }
    }
  }

  /** Runs a transaction that H2 may keep in memory until the next {@link #store}. */
  public void runInMemory(Consumer<EntityManager> work) {
    exclusively(() -> transactions.run(work));
  }

  /** Runs a transaction that writes nothing, and reads no row that a deferred commit changes. */
  void runWithoutFlush(Consumer<EntityManager> check) {
    alone(() -> transactions.run(check));
  }

  /**
   * Runs a transaction that the redo log does not get. Unless it is stored, a crash may lose it.
   */
  public void runUnlogged(Consumer<EntityManager> work, boolean stored) {
    if (stored) {
      run(work);
    } else {
      requireRoom();
      runInMemory(work);
    }
  }

  /**
   * Makes {@link Compaction} keep up with bytes that were written or deleted without the redo log.
   */
  public void countUnlogged(long bytes) {
    unlogged.addAndGet(bytes);
  }

  /**
   * Makes H2 store in the writing thread, accept new connections and read no stale rows. Call it
   * again whenever the database may have been reopened, outside any transaction.
   */
  public void prepare() {
    database.prepare();
  }

  /**
   * Makes H2 write its file.
   *
   * @param check throws if the database closed itself and was reopened without its in-memory data
   * @param onDisk whether to force the file to disk
   */
  void store(Consumer<EntityManager> check, boolean onDisk) {
    requireRoom();
    Consumer<EntityManager> checkpoint =
        em -> {
          check.accept(em);
          // Give H2 something to store. With no new change, the checkpoint would return without
          // waiting for a write of the file that is under way.
          WriteToken.write(em, WriteToken.next());
          em.createNativeQuery(onDisk ? "checkpoint sync" : "checkpoint").executeUpdate();
        };
    Runnable work = () -> transactions.run(checkpoint);
    exclusively(onDisk ? () -> database.syncs().run(work) : work);
  }

  /**
   * Like {@link #store}, and takes a step of {@link Compaction}. The file is forced, so the moved
   * pages are on disk before H2 can reuse their old place.
   */
  void storeCompacted(Consumer<EntityManager> check, long written) {
    requireRoom();
    exclusively(
        () -> {
          database.compact(written);
          store(check, true);
          database.apply(Compaction.RELEASE);
        });
  }

  /** Whether {@link #requireRoom()} would pass. */
  boolean hasRoom() {
    return !database.syncs().hasFailed() && hasRoom(RESERVED_BYTES);
  }

  boolean hasRoom(long bytes) {
    // A file system that does not report its space has a total of 0.
    return free.getAsLong() >= bytes || database.file().toFile().getTotalSpace() == 0;
  }

  /** Fails while the disk is nearly full, and for good after a failed sync. */
  void requireRoom() {
    requireRoom(RESERVED_BYTES);
  }

  void requireRoom(long bytes) {
    database.syncs().requireNoFailure();
    if (!hasRoom(bytes)) {
      throw new StoreException(
          FullDisk.BELOW_RESERVE
              + " (%s): got %d MiB free, want %d"
                  .formatted(database.file(), free.getAsLong() >> 20, bytes >> 20),
          null);
    }
  }

  /**
   * Runs work alone, after a flush of the deferred commits. None is added meanwhile, so no reader
   * needs a flush that would wait for this work.
   */
  void exclusively(Runnable work) {
    alone(
        () -> {
          DeferredCommits commits = deferred;
          if (commits != null) {
            commits.flush(transactions);
          }
          work.run();
        });
  }

  private void alone(Runnable work) {
    lock();
    try {
      work.run();
    } catch (RuntimeException e) {
      // H2 also syncs by itself, as before it shortens its file.
      database.syncs().notice(e);
      throw e;
    } finally {
      writing.unlock();
    }
  }

  /** As {@link DeferredCommits#add}. */
  boolean defer(DeferredCommits commits, Position before, Changes commit) {
    lock();
    try {
      return commits.add(before, commit, transactions);
    } finally {
      writing.unlock();
    }
  }

  /** Returns when this thread or another has flushed the commits. */
  void flush(DeferredCommits commits) {
    // Poll, because the holder of the lock flushes first, and may then keep it for long.
    for (long polls = 0; !commits.isEmpty(); polls++) {
      if (tryLock(FLUSH_POLL)) {
        try {
          commits.flush(transactions);
          return;
        } finally {
          writing.unlock();
        }
      } else if (polls > TIMEOUT.dividedBy(FLUSH_POLL)) {
        throw timedOut();
      }
    }
  }

  void drop(DeferredCommits commits) {
    lock();
    try {
      commits.drop();
    } finally {
      writing.unlock();
    }
  }

  private void lock() {
    if (!tryLock(TIMEOUT)) {
      throw timedOut();
    }
  }

  private boolean tryLock(Duration timeout) {
    try {
      return writing.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreException("Interrupted while another transaction was written", e);
    }
  }

  private static StoreException timedOut() {
    return new StoreException(
        "Another transaction has kept the database for " + TIMEOUT.toSeconds() + " s; try again",
        null);
  }
}
