package io.parley.node;

import io.parley.node.admin.Backups;
import io.parley.node.admin.H2BackupSource;
import io.parley.node.monitor.DiskUsage;
import io.parley.node.writer.WriteFailure;
import io.parley.persistence.JpaStore;
import io.parley.persistence.admin.LocalRows;
import io.parley.persistence.h2.EmbeddedDatabase;
import io.parley.persistence.h2.H2Backup;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.head.JpaHeadStore;
import io.parley.persistence.schema.Migration;
import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.persistence.transaction.PostgresDatabase;
import io.parley.persistence.transaction.PostgresLease;
import io.parley.persistence.transaction.PostgresRestores;
import io.parley.persistence.transaction.Transactions;
import io.parley.persistence.wipe.Wipe;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManagerFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;

/**
 * This node's database, H2 or PostgreSQL, and the ways to write to it.
 *
 * @param store the replica's store
 * @param beside transactions for all other data; a failure marks the database as unwritable
 * @param notes transactions for background records; their failures do not count as write failures
 * @param failure tracks whether the database accepts writes
 * @param lease keeps other nodes out of a PostgreSQL database; empty for H2, which locks its file
 * @param restores notices that PostgreSQL was restored; empty for H2, whose backups are marked
 * @param wipe removes what erased data leaves in the database
 */
record NodeDatabase(
    EntityManagerFactory factory,
    JpaStore store,
    Transactions beside,
    Transactions notes,
    WriteFailure failure,
    Optional<PostgresLease> lease,
    Optional<PostgresRestores> restores,
    Wipe wipe) {

  /**
   * Opens the database and migrates its schema.
   *
   * @param forced whether a write must be synced to disk before it is answered
   */
  static NodeDatabase open(
      DataSource dataSource, EntityManagerFactory factory, Transactions plain, boolean forced) {
    DatabaseHealth health = new DatabaseHealth();
    Optional<PostgresDatabase> postgres = PostgresDatabase.of(dataSource);
    if (postgres.isPresent()) {
      postgres.get().check(health, forced);
      PostgresLease lease = new PostgresLease(dataSource, health, System::nanoTime);
      // The lease is taken before the migration, so that the schema does not change under another
      // running node. A fresh database has no table for the lease yet, and gets it only afterwards.
      if (!postgres.get().fresh()) {
        lease.acquire();
      }
      Migration.run(dataSource);
      lease.acquire();
      PostgresDatabase.tune(plain, health);
      Transactions guarded = lease.guard(forced ? PostgresDatabase.synchronous(plain) : plain);
      PostgresRestores restores = PostgresRestores.check(plain, guarded, health);
      return of(factory, guarded, health, Optional.of(lease), Optional.of(restores));
    }
    Optional<EmbeddedDatabase> embedded = EmbeddedDatabase.of(dataSource, health);
    embedded.ifPresent(EmbeddedDatabase::closeToOthers);
    Migration.run(dataSource);
    Transactions transactions =
        embedded.isEmpty() ? plain : new H2Transactions(plain, embedded.get(), forced);
    return of(factory, transactions, health, Optional.empty(), Optional.empty());
  }

  private static NodeDatabase of(
      EntityManagerFactory factory,
      Transactions transactions,
      DatabaseHealth health,
      Optional<PostgresLease> lease,
      Optional<PostgresRestores> restores) {
    JpaStore store = new JpaStore(factory, transactions, health);
    WriteFailure failure = new WriteFailure();
    // Only PostgreSQL can fail over. H2 writes these transactions to its file before they return.
    Transactions counted = lease.isPresent() ? store.counting(transactions) : transactions;
    Transactions beside = new ReportedTransactions(counted, failure::failedBeside);
    Wipe wipe = new Wipe(store.reads(), store.origins(), transactions);
    return new NodeDatabase(factory, store, beside, transactions, failure, lease, restores, wipe);
  }

  /**
   * Runs the store's maintenance; call it every second. A failure is reported to the writer, which
   * recovers from it.
   */
  void relieve() {
    try {
      lease.ifPresent(PostgresLease::renew);
      store.relieve();
      restores.ifPresent(one -> one.follow(store::relieve));
      wipe.step();
    } catch (StoreException e) {
      failure.failedBeside(e);
    }
  }

  /** Maintains the index of ids and keys; call it every second. A failure is reported likewise. */
  void index() {
    try {
      store.lookupKeeper().step();
    } catch (StoreException e) {
      failure.failedBeside(e);
    }
  }

  /** The store of signed heads. Its failures do not count as write failures. */
  JpaHeadStore heads() {
    return new JpaHeadStore(store.reads(), notes, this::force, store.health());
  }

  /**
   * Forces all commits to disk. It does nothing for H2 in memory or in another process, where that
   * is impossible. Here and below, having a lease means that the database is PostgreSQL.
   */
  private void force() {
    if (notes instanceof H2Transactions h2) {
      h2.force();
    } else if (lease.isPresent()) {
      PostgresDatabase.force(notes);
    }
  }

  /**
   * Returns what copies the database for a backup; empty unless the database is an embedded H2
   * file.
   */
  Optional<Backups.Source> backup(BooleanSupplier damaged) {
    return notes instanceof H2Transactions h2
        ? Optional.of(new H2BackupSource(new H2Backup(h2, store.reads()), rows(), damaged))
        : Optional.empty();
  }

  /** The file of an embedded H2 database. */
  Optional<Path> file() {
    return notes instanceof H2Transactions h2 ? Optional.of(h2.file()) : Optional.empty();
  }

  LocalRows rows() {
    return new LocalRows(store.reads(), notes);
  }

  /** Measures what it takes on disk. */
  DiskUsage.Sizes sizes() {
    OptionalLong bytes = OptionalLong.empty();
    if (notes instanceof H2Transactions h2) {
      bytes = OptionalLong.of(h2.fileBytes());
    } else if (lease.isPresent()) {
      bytes = OptionalLong.of(PostgresDatabase.tableBytes(store.reads()));
    }
    return new DiskUsage.Sizes(
        bytes, store.segments().sizes().values().stream().mapToLong(Long::longValue).sum());
  }

  /** Why this node must not count as ready. */
  List<String> problems() {
    return store.health().problems();
  }

  /** What an operator should know about a database that works. */
  List<String> warnings() {
    return store.health().warnings();
  }

  /** How often lost commits have ended an incarnation. */
  long losses() {
    return store.health().losses();
  }

  /** Call it after the last write. */
  void close() {
    store.end();
    lease.ifPresent(PostgresLease::release);
  }
}
