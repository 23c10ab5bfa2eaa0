package io.parley.persistence.h2;

import io.parley.crdt.Origin;
import io.parley.persistence.transaction.CommitCounter;
import io.parley.persistence.transaction.CommitCounter.Position;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.InDoubtException;
import io.parley.replica.OriginState;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Commits of entries that only the redo log has so far. They reach the tables in one transaction,
 * because a transaction costs as much as the rows of dozens of entries.
 *
 * <p>Any thread may ask; changes need the lock of {@link H2Transactions}.
 */
final class DeferredAppends {
  /** More would save little, and delay the read or write that has to wait for them. */
  static final int MAX_ENTRIES = 512;

  private static final long MAX_BYTES = 1 << 20;

  /** The position of the tables, and that of the last commit. */
  private record Span(Position from, Position to, Origin current) {}

  private final CommitCounter counter;
  private final BiConsumer<EntityManager, Changes> tables;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<Origin, OriginState> states = new LinkedHashMap<>();
  private long bytes;
  private volatile boolean failed;
  private volatile @Nullable Span span;

  /**
   * @param tables writes the rows of the joined commits
   */
  DeferredAppends(CommitCounter counter, BiConsumer<EntityManager, Changes> tables) {
    this.counter = counter;
    this.tables = tables;
  }

  boolean isEmpty() {
    return span == null;
  }

  /** Whether a commit is small enough to gain from waiting. */
  static boolean suits(Changes commit) {
    return commit.entries().size() < MAX_ENTRIES && weight(commit) < MAX_BYTES;
  }

  private static long weight(Changes commit) {
    long weight = 0;
    for (Entry entry : commit.entries()) {
      weight += entry.weight();
    }
    return weight;
  }

  /**
   * Adds the commit that follows a position, after a flush if there is no room.
   *
   * @return false if a flush has failed and the tables may lack commits
   */
  boolean add(Position before, Changes commit, Transactions transactions) {
    if (entries.size() >= MAX_ENTRIES || bytes >= MAX_BYTES) {
      flush(transactions);
    }
    if (failed) {
      return false;
    }
    entries.addAll(commit.entries());
    bytes += weight(commit);
    commit.origins().forEach(state -> states.put(state.origin(), state));
    Span open = span;
    span = new Span(open == null ? before : open.from(), before.next(), commit.current());
    return true;
  }

  /** Writes the rows. If that fails halfway, only a replay of the redo log brings them. */
  void flush(Transactions transactions) {
    Span open = span;
    if (open == null) {
      return;
    }
    Changes all =
        new Changes(open.current(), List.copyOf(states.values()), entries, List.of(), List.of());
    boolean[] begun = {false};
    try {
      transactions.run(
          em -> {
            CommitCounter.advance(em, open.from(), open.to());
            begun[0] = true;
            failed = true;
            tables.accept(em, all);
          });
      failed = false;
    } catch (InDoubtException e) {
      // The caller may be a reader, and no write of its own is in doubt.
      throw new StoreException("The database cannot store new entries: " + e.getMessage(), e);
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
      // First, so that a reader who finds nothing deferred notices missing rows.
      counter.expect(open.to());
      entries.clear();
      states.clear();
      bytes = 0;
      span = null;
    }
  }

  /** The tables are known to have all commits. */
  void caughtUp() {
    failed = false;
  }
}
