package io.parley.persistence.h2;

import io.parley.persistence.transaction.CommitCounter;
import io.parley.persistence.transaction.CommitCounter.Position;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.CellKey;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.InDoubtException;
import io.parley.replica.NamedCell;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the commits that are durable in the redo log, but not yet in H2's tables. They are later
 * <b>flushed</b> to the tables as {@link JoinedCommits}.
 *
 * <p>Any thread may ask what is waiting; changes need the lock of {@link H2Transactions}.
 */
final class DeferredCommits {
  /**
   * The most entries in one flush. More would save little, and delay the read or write that has to
   * wait for them.
   */
  static final int MAX_ENTRIES = 512;

  /** The same for the rows of cells and responses that are to be inserted or deleted. */
  static final int MAX_ROWS = 4096;

  private static final long MAX_BYTES = 4 << 20;

  /**
   * The deferred commits as a whole.
   *
   * @param from the last commit that the tables have
   * @param to the last deferred commit
   */
  private record Span(Position from, Position to) {}

  private final CommitCounter counter;
  private final BiConsumer<EntityManager, Changes> tables;
  private volatile JoinedCommits joined = new JoinedCommits();

  /** The weight of all that was replaced before a flush. The owner may reset it. */
  final AtomicLong replacedBytes = new AtomicLong();

  /** The earliest expiry among the deferred cells. A tombstone counts as 0. */
  private volatile long removableFrom = Long.MAX_VALUE;

  /** Whether a flush has failed halfway. Nothing more is deferred until {@link #caughtUp}. */
  private volatile boolean failed;

  /** Null while nothing is deferred. */
  private volatile @Nullable Span span;

  /**
   * Creates an empty buffer.
   *
   * @param tables writes the rows of the joined commits
   */
  DeferredCommits(CommitCounter counter, BiConsumer<EntityManager, Changes> tables) {
    this.counter = counter;
    this.tables = tables;
  }

  boolean isEmpty() {
    return span == null;
  }

  boolean changes(CellKey name) {
    return joined.changes(name);
  }

  boolean addsRemovable(long time) {
    return removableFrom <= time;
  }

  boolean answers(String key) {
    return joined.answers(key);
  }

  /** Whether a commit is small enough to gain from waiting. */
  static boolean suits(Changes commit) {
    return commit.entries().size() < MAX_ENTRIES
        && commit.put().size() + commit.removed().size() + commit.attachments().size() < MAX_ROWS
        && JoinedCommits.weight(commit, commit.attachments()) < MAX_BYTES;
  }

  /**
   * Adds the commit that follows a position, after a flush if there is no room.
   *
   * @return false if a flush has failed and the tables may lack commits
   */
  boolean add(Position before, Changes commit, Transactions transactions) {
    if (joined.entries() >= MAX_ENTRIES
        || joined.bytes() >= MAX_BYTES
        || joined.rows() >= MAX_ROWS) {
      flush(transactions);
    }
    if (failed) {
      return false;
    }
    replacedBytes.addAndGet(joined.add(commit, commit.attachments()));
    commit.put().forEach(this::noteRemovable);
    Span open = span;
    span = new Span(open == null ? before : open.from(), before.next());
    return true;
  }

  private void noteRemovable(NamedCell cell) {
    long expires = cell.live() ? CellKinds.traits(cell.kind()).expires(cell) : 0;
    if ((!cell.live() || expires > 0) && expires < removableFrom) {
      removableFrom = expires;
    }
  }

  /** Writes the rows. If that fails halfway, only a replay of the redo log brings them. */
  void flush(Transactions transactions) {
    Span open = span;
    if (open == null) {
      return;
    }
    Changes all = joined.all();
    boolean[] begun = {false};
    try {
      transactions.run(
          em -> {
            CommitCounter.advance(em, open.from(), open.to());
            // From here on, the commits are dropped whatever happens, because writing them changes
            // the caches of the writer and cannot be repeated. The flag stays set unless the
            // transaction succeeds.
            begun[0] = true;
            failed = true;
            tables.accept(em, all);
          });
      failed = false;
    } catch (InDoubtException e) {
      // The caller may be a reader, and no write of its own is in doubt.
      throw new StoreException("The database cannot store new writes: " + e.getMessage(), e);
    } finally {
      if (begun[0]) {
        drop();
      }
    }
  }

  /** Forgets the commits. Reads then fail unless the tables have them. */
  void drop() {
    Span open = span;
    if (open != null) {
      // From now on, reads fail unless the tables have the last of these commits. This must come
      // before they are forgotten. Otherwise a reader could find nothing deferred, read
      // tables that lack the commits, and return old values.
      counter.expect(open.to());
      joined = new JoinedCommits();
      removableFrom = Long.MAX_VALUE;
      span = null;
    }
  }

  /** The tables are known to have all commits. */
  void caughtUp() {
    failed = false;
  }
}
