package io.parley.persistence.h2;

import io.parley.persistence.transaction.CommitCounter;
import io.parley.persistence.transaction.CommitCounter.Position;
import io.parley.persistence.transaction.Deferred;
import io.parley.persistence.transaction.Durability;
import io.parley.persistence.transaction.SettingRow;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.CellKey;
import io.parley.replica.Changes;
import io.parley.replica.InDoubtException;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the writer's commits until an H2 database has them in its file, and replays them after a
 * crash.
 *
 * <p>H2 writes some 20 KB for a commit that has to be in its file at once. So H2 delays its writes,
 * and this log holds the commits meanwhile, at little more than their own size. A commit of
 * entries, counters or registers goes only to this log at first; see {@link DeferredCommits}.
 *
 * <p>The database holds the number of its last commit. Suppose H2 last wrote its file at commit 40,
 * and the node is killed after commit 43. {@link #recover} finds 40, and replays records 41 to 43.
 * {@link RedoLoss} reports it if the log cannot supply them.
 *
 * <p>H2 can also close itself after an error, and reopen at commit 40 while the node runs. So each
 * store runs {@link CommitCounter#check} first. It fails in that case, before the only records of
 * commits 41 to 43 can be deleted.
 */
public final class RedoLog implements Durability, Deferred {
  /** The log is {@link #shorten shortened} this often, which limits the age of its records. */
  private static final long SHORTEN_NANOS = Duration.ofSeconds(10).toNanos();

  /** The log is also shortened at this size, because H2's dead chunks are freed only then. */
  private static final long SHORTEN_BYTES = 8 << 20;

  /** H2 stores after this many more bytes of the log, which limits the time of a replay. */
  private static final long STORE_BYTES = 2 << 20;

  /**
   * Values that were soon replaced count this many times less towards both sizes. They leave no
   * dead chunks, and a replay only reads them.
   */
  private static final int REPLACED_DISCOUNT = 16;

  /** A replay joins at most this many bytes of records in a transaction. */
  private static final long REPLAYED_AT_ONCE = 4 << 20;

  /** Beyond this size H2 is not keeping up, so commits wait for it. */
  private static final long MAX_BYTES = 256L << 20;

  /** Replays commits from their records. */
  public interface Redo {
    /** Writes the first commit, and any that can join it, and returns their number. */
    int write(EntityManager em, List<byte[]> records);
  }

  private final CommitCounter counter;
  private final H2Transactions database;
  private final RedoFiles files;
  private final Redo redo;
  private final DeferredCommits commits;

  /** The last commit. It is null during a commit, so that a failure leaves it unknown. */
  private @Nullable Position position;

  /** Whether the database has received all that can be replayed. */
  private boolean replayed;

  private volatile long shortenedNanos;
  private long replacedAtLastCheck;

  /** What the current log file counted for when the database last wrote its own file. */
  private volatile long bytesAtLastStore;

  /**
   * Creates the log. Call {@link #recover} before the first commit.
   *
   * @param tables writes the rows of deferred commits, on any thread
   */
  public RedoLog(
      H2Transactions database,
      CommitCounter counter,
      Redo redo,
      BiConsumer<EntityManager, Changes> tables) {
    this.counter = counter;
    this.database = database;
    this.commits = new DeferredCommits(counter, tables);
    this.files = database.redo(this::storeAndEmpty, commits);
    this.redo = redo;
    this.shortenedNanos = database.nanoTime();
  }

  /**
   * {@inheritDoc} It is synchronized because it closes the log for a while, which a concurrent
   * {@link #relieve} would take for a failure.
   */
  @Override
  public synchronized void recover() {
    position = null;
    replayed = false;
    files.close();
    database.prepare();
    position = counter.recover(this::replay);
    replayed = true;
    commits.caughtUp();
    // On a full disk, the database at least stays readable.
    if (database.hasRoom()) {
      prepareForCommit();
    }
  }

  private Position replay() {
    Position[] at = new Position[1];
    database.runInMemory(em -> at[0] = CommitCounter.find(em));
    List<byte[]> records = new ArrayList<>();
    long[] bytes = {0};
    RedoReplay replay =
        new RedoReplay(
            at[0].key(),
            at[0].number(),
            record -> {
              records.add(record);
              bytes[0] += record.length;
              if (bytes[0] >= REPLAYED_AT_ONCE) {
                at[0] = replay(at[0], records);
                records.clear();
                bytes[0] = 0;
              }
            });
    try {
      files.read(replay);
    } catch (IOException e) {
      throw failure(e);
    }
    Position last = replay(at[0], records);
    database.runInMemory(em -> RedoLoss.report(em, counter, files.path(), replay, last));
    return last;
  }

  /** Writes the commits that follow a position, and returns the last. */
  private Position replay(Position before, List<byte[]> records) {
    int[] done = {0};
    while (done[0] < records.size()) {
      database.runInMemory(
          em -> {
            int from = done[0];
            done[0] += redo.write(em, records.subList(from, records.size()));
            CommitCounter.advance(em, before.plus(from), before.plus(done[0]));
          });
    }
    return before.plus(done[0]);
  }

  @Override
  public void commit(Duration timeout, Consumer<EntityManager> work) {
    database.run(
        timeout,
        em -> {
          counter.check(em);
          work.accept(em);
        });
  }

  @Override
  public void commit(Consumer<EntityManager> work, Supplier<byte[]> described) {
    byte[] record = described.get();
    Position before = prepareForCommit();
    Position after = before.next();
    position = null;
    database.runInMemory(
        em -> {
          work.accept(em);
          CommitCounter.advance(em, before);
        });
    log(after, record);
    counter.acknowledge(after);
    commits.caughtUp();
  }

  @Override
  public boolean defer(Changes commit, Supplier<byte[]> described) {
    // Without a position, prepareForCommit() would run a recovery. The record holds only the
    // differences from the state that was last logged, and a recovery could change that state.
    if (position == null || !DeferredCommits.suits(commit)) {
      return false;
    }
    byte[] record = described.get();
    Position before = prepareForCommit();
    // Defer before logging. Otherwise shorten() could run in between: H2 would write its file
    // without this commit, and the older file with the commit's only record would be deleted.
    if (!database.defer(commits, before, commit)) {
      return false;
    }
    position = null;
    Position after = before.next();
    log(after, record);
    counter.acknowledgeDeferred(after);
    return true;
  }

  private void log(Position commit, byte[] record) {
    try {
      files.append(commit.number(), record);
      if (database.forced()) {
        files.force();
      }
    } catch (IOException e) {
      throw failure(e);
    }
    position = commit;
  }

  @Override
  public Deferred deferred() {
    return this;
  }

  @Override
  public void flush() {
    database.flush(commits);
  }

  @Override
  public boolean changes(CellKey key) {
    return commits.changes(key);
  }

  @Override
  public boolean addsRemovable(long time) {
    return commits.addsRemovable(time);
  }

  @Override
  public boolean answers(String key) {
    return commits.answers(key);
  }

  @Override
  public void flushOrDrop() {
    try {
      flush();
    } catch (RuntimeException e) {
      // The replay of the log restores these commits, or fails with the same cause.
      database.drop(commits);
    }
  }

  /**
   * Makes the log ready for another record, and returns the last commit. It recovers if the
   * previous commit failed, starts a new file if none is open, and shortens a log that is too long.
   * A failure here commits nothing.
   */
  private Position prepareForCommit() {
    database.requireRoom();
    if (position == null) {
      recover();
    }
    Position at = Objects.requireNonNull(position);
    if (!files.isOpen()) {
      // A new file discards all earlier records, so H2 must have their commits on disk first.
      database.store(counter::check, true);
      try {
        files.begin(at.key(), at.number());
        commits.replacedBytes.set(0);
        bytesAtLastStore = 0;
      } catch (IOException e) {
        throw new StoreException("The redo log cannot be created: " + e.getMessage(), e);
      }
      recordLogOpen();
    } else if (files.bytes() > MAX_BYTES) {
      shorten();
    }
    return at;
  }

  /**
   * Sets {@code REDO_OPEN} on disk, by which {@link RedoLoss} tells a lost log from a clean stop.
   * If it were set before the file exists, a crash in between would look like a loss. If it were
   * set after the first record, a real loss could go unnoticed. So a failure closes the file, and
   * the next commit tries again.
   */
  private void recordLogOpen() {
    String boot = database.forced() ? RedoLoss.ANY_BOOT : RedoLoss.bootId();
    try {
      database.runInMemory(
          em -> {
            SettingRow.delete(em, SettingRow.REDO_OPEN);
            Statements.update(
                em,
                "insert into parley_setting (name, content) values (?, ?)",
                SettingRow.REDO_OPEN,
                boot);
          });
      database.exclusively(() -> database.database().awaitPreparation(true));
      database.store(counter::check, true);
    } catch (RuntimeException e) {
      files.close();
      throw e;
    }
  }

  private static InDoubtException failure(IOException e) {
    return new InDoubtException(
        "The redo log beside the database cannot be read or written: " + e.getMessage(), e);
  }

  /**
   * Forces the log to disk and periodically makes the database write its file. This keeps the log
   * and crash recovery short. Call it every second, from any thread.
   *
   * @throws StoreException if something could not be written, or if the database lacks commits
   */
  @Override
  public synchronized void relieve() {
    database.prepare();
    // Records in a deleted file would end with the process. Shortening stores their commits.
    if (files.isDeleted()) {
      shorten();
      database
          .health()
          .warn("redo", files.path() + " was deleted while in use, and has been replaced");
    }
    boolean open = files.isOpen();
    long unlogged = database.unlogged.get();
    // An idle node has nothing to store. But only shorten() retries a failed compaction, and the
    // node is not ready until that succeeds.
    if (open && files.isEmpty() && unlogged == 0 && !Compaction.hasFailed(database.health())) {
      return;
    }
    if (open && !database.forced()) {
      try {
        files.force();
      } catch (IOException e) {
        throw failure(e);
      }
    }
    long logged = files.bytes();
    // A longer log must not take the room that its shortening needs.
    long replaced =
        database.hasRoom(2 * MAX_BYTES) ? Math.min(logged, commits.replacedBytes.get()) : 0;
    long bytes = logged - replaced + replaced / REPLACED_DISCOUNT + unlogged;
    if (open && (bytes > SHORTEN_BYTES || database.nanoTime() - shortenedNanos > SHORTEN_NANOS)) {
      shorten();
    } else if (bytes - bytesAtLastStore > STORE_BYTES) {
      // Too early to shorten. A store still limits the records that a restart must replay.
      database.store(counter::check, false);
      bytesAtLastStore = bytes;
      // Force this store to disk, because the next one may overwrite chunks of the file that this
      // one has emptied. It is a separate step, so that writers can go on meanwhile.
      database.database().sync();
    } else {
      // No store is due. Still check, so that a node without writes notices a reopened H2.
      // A flush is put off while values replace each other, because its rows would soon be dead.
      if (replaced > replacedAtLastCheck) {
        database.runWithoutFlush(counter::check);
      } else {
        database.runInMemory(counter::check);
      }
    }
    replacedAtLastCheck = commits.replacedBytes.get();
  }

  /** Does the work of {@link H2Transactions#storeAndEmptyRedo}. */
  private synchronized void storeAndEmpty() {
    if (!files.isOpen()) {
      throw new StoreException("The redo log cannot be emptied before it is recovered", null);
    }
    // If a failure left an older file behind, the first shorten() deletes only that one.
    if (Files.exists(RedoFiles.older(files.path()))) {
      shorten();
    }
    shorten();
  }

  /** Begins a new file, makes H2 store all commits on disk, and then deletes the previous file. */
  private synchronized void shorten() {
    try {
      long written = files.bytes() + database.unlogged.getAndSet(0);
      files.turn();
      commits.replacedBytes.set(0);
      database.storeCompacted(counter::check, written);
      files.dropOlder();
      bytesAtLastStore = 0;
      shortenedNanos = database.nanoTime();
    } catch (IOException e) {
      throw new StoreException("The redo log cannot be shortened: " + e.getMessage(), e);
    }
  }

  /**
   * Makes the database write its file and deletes the log. Keeps the log if commits are missing.
   */
  @Override
  public void end() {
    position = null;
    if (!replayed) {
      return;
    }
    try {
      database.requireRoom();
      database.runInMemory(
          em -> {
            counter.check(em);
            SettingRow.delete(em, SettingRow.REDO_OPEN);
          });
      database.exclusively(() -> database.database().awaitPreparation(false));
      database.store(counter::check, true);
      files.delete();
    } catch (IOException e) {
      throw new StoreException("The redo log cannot be deleted: " + e.getMessage(), e);
    } finally {
      files.close();
    }
  }
}
