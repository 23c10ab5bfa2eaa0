package io.parley.persistence;

import io.parley.persistence.cell.CellCache;
import io.parley.persistence.cell.CollectionSizes;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.h2.RedoLog;
import io.parley.persistence.index.IndexWriter;
import io.parley.persistence.log.OpenTiles;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.CommitCounter;
import io.parley.persistence.transaction.Deferred;
import io.parley.persistence.transaction.DirectCommits;
import io.parley.persistence.transaction.Durability;
import io.parley.persistence.transaction.ReadCount;
import io.parley.persistence.transaction.StoreFailure;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.BodyChange;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Runs the transactions of the store's single writer. A commit is durable once it returns.
 *
 * <p>On an embedded H2 database, a simple commit is <b>deferred</b>: it goes only to the {@link
 * RedoLog}, and reaches the tables later together with others. Any other commit first flushes the
 * deferred ones, and is then written at once by a {@link ChangeWriter}.
 *
 * <p>The class caches the origins' numbers and what was written last, to save statements. After a
 * failure it forgets all of that. Only the writer may call it, except {@link #relieve}, {@link
 * #prunings} and {@link #deferred}. Another thread may flush deferred commits, so the writer
 * flushes them itself before it changes those caches.
 */
final class Commits {
  /** A rewrite has no limit on its size, so with the usual timeout it could fail at every retry. */
  private static final Duration REWRITE_TIMEOUT = Duration.ofMinutes(10);

  private static final int KEPT_BUFFER_BYTES = 4 << 20;

  /** A new one for each commit would often be so large that it starts a collection of the heap. */
  private ByteArrayOutputStream recordBuffer = new ByteArrayOutputStream();

  /** Runs a transaction once all writes in progress have ended. */
  private final Transactions settled;

  private final Origins origins;
  private final IndexWriter index;
  private final Durability durability;

  /**
   * Forces H2's file to disk. It does nothing for a database whose commits are durable by
   * themselves.
   */
  private final Runnable force;

  /** Tells an H2 database that the node stops cleanly. */
  private final Runnable end;

  private final OpenTiles tiles = new OpenTiles();

  /**
   * A sequence lock for readers. It is odd while a commit that changes bodies or cuts a log is
   * running or in doubt.
   */
  private final AtomicLong prunings = new AtomicLong();

  private final CellCache cache;

  final ReadCount readCount = new ReadCount();
  final CollectionSizes sizes = new CollectionSizes();

  /** What the tables have. */
  private volatile CommittedState written = CommittedState.UNKNOWN;

  /** What the tables and the deferred commits have together. */
  private CommittedState logged = CommittedState.UNKNOWN;

  /** Uses an embedded H2 database, or else transactions that are durable once they return. */
  Commits(
      EntityManagerFactory factory,
      Transactions transactions,
      Origins origins,
      IndexWriter index,
      CellCache cache,
      CommitCounter counter) {
    this.cache = cache;
    this.index = index;
    this.origins = origins;
    if (transactions instanceof H2Transactions h2) {
      this.settled = h2::runInMemory;
      this.force = h2::force;
      this.end = h2::end;
      this.durability =
          h2.isLogged()
              ? new RedoLog(
                  h2,
                  counter,
                  (em, records) -> new ReplayedCommits(em, origins, index).write(records),
                  this::writeDeferred)
              : new DirectCommits(factory, h2, settled, h2::prepare, counter);
    } else {
      this.settled = transactions;
      this.force = () -> {};
      this.end = () -> {};
      this.durability = new DirectCommits(factory, transactions, settled, () -> {}, counter);
    }
  }

  /**
   * Replays commits that were lost in a crash or when H2 closed itself. The cache stays off
   * meanwhile, and also after a failure, because the rows may differ from what it held. Deferred
   * commits are flushed or dropped before {@link #forget}, because another thread's flush would use
   * the caches that it clears.
   */
  void recover() {
    cache.suspend();
    durability.flushOrDrop();
    forget();
    durability.recover();
    sizes.clear();
    cache.resume();
  }

  /** Reads in one transaction, after all writes in progress. */
  void read(Consumer<EntityManager> work) {
    settled.run(work);
  }

  Deferred deferred() {
    return durability.deferred();
  }

  void write(Commit commit) {
    cache.writing(commit.changes());
    try {
      if (!defer(commit)) {
        writeAtOnce(commit);
      }
    } catch (RuntimeException | Error e) {
      cache.suspend();
      throw e;
    } finally {
      readCount.assumeRead();
      sizes.changed(commit.changes());
    }
    logged = logged.with(commit.changes());
    cache.written();
  }

  /**
   * Commits to the redo log alone, if the commit allows it. If this returns false, the caller must
   * write it to the tables.
   */
  private boolean defer(Commit commit) {
    List<Entry> entries = commit.changes().entries();
    try {
      if (!commit.isDeferrableAfter(logged)
          || !index.knowsStreams(entries)
          || !durability.defer(commit.changes(), () -> record(commit))) {
        return false;
      }
    } catch (RuntimeException e) {
      // The commit may have taken effect. A redo record holds only the differences from the logged
      // state, so the next record must hold its state in full.
      logged = CommittedState.UNKNOWN;
      throw StoreFailure.of("write", e);
    }
    index.count(entries);
    return true;
  }

  private byte[] record(Commit commit) {
    byte[] record = RedoRecord.of(commit, logged, recordBuffer);
    if (record.length > KEPT_BUFFER_BYTES) {
      recordBuffer = new ByteArrayOutputStream();
    }
    return record;
  }

  /** Writes the rows of all deferred commits, which are joined into one. Any thread may run it. */
  private void writeDeferred(EntityManager em, Changes joined) {
    new ChangeWriter(em, origins, written, tiles, index)
        .write(new Commit(joined, joined.attached(IdempotentAnswer.class), CheckpointChanges.NONE));
    index.alreadyCounted();
    // If this transaction fails, so does every write until the next recovery.
    written = written.with(joined);
  }

  private void flush() {
    try {
      deferred().flush();
    } catch (RuntimeException e) {
      throw StoreFailure.of("write", e);
    }
  }

  private void writeAtOnce(Commit commit) {
    flush();
    ChangeWriter[] writer = new ChangeWriter[1];
    Consumer<EntityManager> work =
        em -> {
          writer[0] = new ChangeWriter(em, origins, written, tiles, index);
          writer[0].write(commit);
        };
    if (commit.changes().attachments().stream()
        .anyMatch(one -> one instanceof BodyChange || one instanceof LogStart)) {
      // Make the count odd, so that a read which fails meanwhile is tried again.
      prunings.updateAndGet(count -> count | 1);
    }
    writeOrForget(() -> durability.commit(work, () -> record(commit)));
    // Make the count even again. After a failure it stays odd, because the commit may still take
    // effect.
    prunings.updateAndGet(count -> count + count % 2);
    written = writer[0].committed(commit.changes());
  }

  /** For {@link io.parley.persistence.transaction.Reads#prunings}. */
  long prunings() {
    return prunings.get();
  }

  /** Runs work that changes no cell in a transaction, and forgets the committed state. */
  void run(Consumer<EntityManager> work) {
    run(Transactions.TIMEOUT, work);
  }

  private void run(Duration timeout, Consumer<EntityManager> work) {
    flush();
    tiles.clear();
    writeOrForget(() -> durability.commit(timeout, work));
    written = CommittedState.UNKNOWN;
    logged = CommittedState.UNKNOWN;
  }

  /** As {@link #run}, for work that changes the rows of cells. */
  void repair(Consumer<EntityManager> work) {
    changeCells(Transactions.TIMEOUT, work);
  }

  private void changeCells(Duration timeout, Consumer<EntityManager> work) {
    cache.suspend();
    run(timeout, work);
    sizes.clear();
    cache.resume();
  }

  /**
   * As {@link #repair}, for a change of history. It forces the transaction to disk, because the
   * redo log does not record it, and later commits in that log depend on it.
   */
  void rewrite(Consumer<EntityManager> work) {
    changeCells(REWRITE_TIMEOUT, work);
    writeOrForget(force);
  }

  private void writeOrForget(Runnable write) {
    try {
      write.run();
      origins.starts().committed();
      index.committed();
    } catch (RuntimeException e) {
      forget();
      throw StoreFailure.of("write", e);
    }
  }

  private void forget() {
    origins.clear();
    index.forget();
    tiles.clear();
    written = CommittedState.UNKNOWN;
    logged = CommittedState.UNKNOWN;
  }

  /**
   * Prepares H2 again in case it was reopened, keeps the redo log short, and fails if the database
   * lacks a commit. Call it every second, from any thread.
   */
  void relieve() {
    try {
      durability.relieve();
    } catch (RuntimeException e) {
      // Reads must notice a database that has failed or gone back.
      cache.clear();
      sizes.clear();
      throw StoreFailure.of("maintain the database", e);
    }
  }

  /** Empties the redo log. Call it after the last write. */
  void end() {
    durability.end();
    end.run();
  }
}
