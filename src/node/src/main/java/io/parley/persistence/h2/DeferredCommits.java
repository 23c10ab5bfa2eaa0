package io.parley.persistence.h2;

import io.parley.crdt.Origin;
import io.parley.persistence.transaction.CommitCounter;
import io.parley.persistence.transaction.CommitCounter.Position;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.Attachment;
import io.parley.replica.CellKey;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.CheckpointCells;
import io.parley.replica.Entry;
import io.parley.replica.InDoubtException;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Stamp;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the commits that are durable in the redo log, but not yet in H2's tables. They are later
 * <b>flushed</b> to the tables in one transaction, because a transaction costs as much as dozens of
 * rows. A cell or a lane's response that is replaced before the flush never gets a row.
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
   * @param current the origin under which this node wrote that commit
   */
  private record Span(Position from, Position to, Origin current) {}

  private final CommitCounter counter;
  private final BiConsumer<EntityManager, Changes> tables;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<Origin, OriginState> states = new LinkedHashMap<>();
  private final Map<Stamp, NamedCell> put = new LinkedHashMap<>();
  private final List<NamedCell> removed = new ArrayList<>();

  /** The responses, by idempotency key or lane. Readers ask it without the lock. */
  private final Map<String, Attachment> answers = new ConcurrentHashMap<>();

  /** The names whose cells the deferred commits change. Readers ask it without the lock. */
  private final Set<CellKey> names = ConcurrentHashMap.newKeySet();

  private long bytes;

  /** Whether a deferred commit adds a tombstone, or a value that expires. */
  private volatile boolean removable;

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
    return names.contains(name);
  }

  boolean addsRemovable() {
    return removable;
  }

  boolean answers(String key) {
    return answers.containsKey(key);
  }

  /** Whether a commit is small enough to gain from waiting. */
  static boolean suits(Changes commit) {
    return commit.entries().size() < MAX_ENTRIES
        && commit.put().size() + commit.removed().size() + commit.attachments().size() < MAX_ROWS
        && weight(commit) < MAX_BYTES;
  }

  private static long weight(Changes commit) {
    long weight = 0;
    for (Entry entry : commit.entries()) {
      weight += entry.weight();
    }
    for (NamedCell cell : commit.put()) {
      weight += cell.weight();
    }
    for (Attachment answer : commit.attachments()) {
      weight += answer.weight();
    }
    return weight;
  }

  /**
   * Adds the commit that follows a position, after a flush if there is no room.
   *
   * @return false if a flush has failed and the tables may lack commits
   */
  boolean add(Position before, Changes commit, Transactions transactions) {
    // The names are limited too, because they stay when a cell is replaced before the flush.
    if (entries.size() >= MAX_ENTRIES
        || bytes >= MAX_BYTES
        || Math.max(names.size(), put.size() + removed.size()) + answers.size() >= MAX_ROWS) {
      flush(transactions);
    }
    if (failed) {
      return false;
    }
    entries.addAll(commit.entries());
    bytes += weight(commit);
    addCells(commit);
    for (Attachment answer : commit.attachments()) {
      Attachment unwritten = answers.put(answer.key(), answer);
      bytes -= unwritten == null ? 0 : unwritten.weight();
    }
    commit.origins().forEach(state -> states.put(state.origin(), state));
    Span open = span;
    span = new Span(open == null ? before : open.from(), before.next(), commit.current());
    return true;
  }

  private void addCells(Changes commit) {
    for (NamedCell cell : commit.removed()) {
      NamedCell unwritten = put.remove(cell.stamp());
      if (unwritten == null) {
        names.add(CellKey.of(cell));
        removed.add(cell);
      } else {
        bytes -= unwritten.weight();
      }
    }
    for (NamedCell cell : commit.put()) {
      names.add(CellKey.of(cell));
      put.put(cell.stamp(), cell);
      if (!cell.live() || CellKinds.traits(cell.kind()).expires(cell) > 0) {
        removable = true;
      }
    }
  }

  /** Writes the rows. If that fails halfway, only a replay of the redo log brings them. */
  void flush(Transactions transactions) {
    Span open = span;
    if (open == null) {
      return;
    }
    Changes all =
        new Changes(
            open.current(),
            List.copyOf(states.values()),
            entries,
            List.copyOf(put.values()),
            removed,
            List.copyOf(answers.values()),
            CheckpointCells.EMPTY,
            CheckpointCells.EMPTY);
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
      // before the lists are cleared. Otherwise a reader could find nothing deferred, read
      // tables that lack the commits, and return old values.
      counter.expect(open.to());
      entries.clear();
      states.clear();
      put.clear();
      removed.clear();
      answers.clear();
      names.clear();
      removable = false;
      bytes = 0;
      span = null;
    }
  }

  /** The tables are known to have all commits. */
  void caughtUp() {
    failed = false;
  }
}
