package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.merkle.SetHash;
import io.parley.persistence.transaction.H2Transactions;
import io.parley.persistence.transaction.RedoLog;
import io.parley.persistence.transaction.StoreFailure;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import jakarta.persistence.EntityManager;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the single writer's transactions. A transaction is durable once it returns.
 *
 * <p>Remembers the origins' numbers and what was written last. After a failure all of that is
 * forgotten and read again. Only the writer may call it, except {@link #relieve}.
 */
final class Commits {
  private final Transactions transactions;
  private final Transactions settled;
  private final Origins origins;
  private final @Nullable RedoLog redo;

  /** What the database needs after a failure, and what it needs every second. */
  private record Upkeep(Runnable recover, Runnable relieve) {}

  private final Upkeep upkeep;

  private final OpenTiles tiles = new OpenTiles();
  private CommittedState written = CommittedState.UNKNOWN;

  /** Uses transactions that are durable once they return. */
  Commits(Transactions transactions, Origins origins) {
    this.transactions = transactions;
    this.settled = transactions;
    this.origins = origins;
    this.redo = null;
    this.upkeep = new Upkeep(() -> {}, () -> {});
  }

  /** Uses an embedded H2 database. */
  Commits(H2Transactions transactions, Origins origins) {
    this.transactions = transactions;
    this.settled = transactions::runInMemory;
    this.origins = origins;
    this.redo = transactions.isLogged() ? new RedoLog(transactions, this::redo) : null;
    this.upkeep =
        redo == null
            ? new Upkeep(transactions::prepare, transactions::prepare)
            : new Upkeep(redo::recover, redo::relieve);
  }

  /** The log of commits that the database's file may still lack; null if none is needed. */
  @Nullable RedoLog redoLog() {
    return redo;
  }

  /** Replays commits that were lost in a crash or when H2 closed itself. */
  void recover() {
    forget();
    upkeep.recover().run();
  }

  /** Reads in one transaction, after all writes in progress. */
  void read(Consumer<EntityManager> work) {
    settled.run(work);
  }

  void write(Commit commit) {
    ChangeWriter[] writer = new ChangeWriter[1];
    Consumer<EntityManager> work =
        em -> {
          writer[0] = new ChangeWriter(em, origins, written, tiles);
          writer[0].write(commit);
        };
    if (redo == null) {
      failing(() -> transactions.run(work));
    } else {
      byte[] record = RedoRecord.of(commit, written);
      failing(() -> redo.commit(work, record));
    }
    written = writer[0].committed(commit.changes());
  }

  /** Runs other work in a transaction and drops the cached committed state. */
  void run(Consumer<EntityManager> work) {
    Consumer<EntityManager> checked =
        redo == null
            ? work
            : em -> {
              redo.check(em);
              work.accept(em);
            };
    tiles.clear();
    failing(() -> transactions.run(checked));
    written = CommittedState.UNKNOWN;
  }

  private void failing(Runnable write) {
    try {
      write.run();
    } catch (RuntimeException e) {
      forget();
      throw StoreFailure.of("write", e);
    }
  }

  private void forget() {
    origins.clear();
    tiles.clear();
    written = CommittedState.UNKNOWN;
  }

  /**
   * Prepares H2 again in case it was reopened, keeps the redo log short, and fails if the database
   * lacks a commit. Call it every second, from any thread.
   */
  void relieve() {
    try {
      upkeep.relieve().run();
    } catch (RuntimeException e) {
      throw StoreFailure.of("write the database's file", e);
    }
  }

  /** Empties the redo log. Call it after the last write. */
  void end() {
    if (redo != null) {
      redo.end();
    }
  }

  private void redo(EntityManager em, byte[] record) {
    Commit commit =
        RedoRecord.read(
            record,
            new RedoRecord.Stored() {
              @Override
              public SetHash cells(Origin origin) {
                return row(em, OriginRow.class, number(em, origin)).state().cells();
              }

              @Override
              public NamedCell cell(Stamp stamp) {
                long id = OriginKey.of(number(em, stamp.origin()), stamp.version());
                return row(em, CellRow.class, id).cell(stamp.origin());
              }
            });
    // Statements that the provider does not see will change the loaded rows.
    em.clear();
    new ChangeWriter(em, origins, CommittedState.UNKNOWN, new OpenTiles()).write(commit);
  }

  private int number(EntityManager em, Origin origin) {
    return origins
        .number(em, origin)
        .orElseThrow(() -> new IllegalStateException("origin " + origin + ": got none, want it"));
  }

  private static <T> T row(EntityManager em, Class<T> type, Object id) {
    T row = em.find(type, id);
    if (row == null) {
      throw new IllegalStateException(type.getSimpleName() + " " + id + ": got none, want it");
    }
    return row;
  }
}
