package io.parley.node;

import io.parley.node.writer.WriteFailure;
import io.parley.persistence.JpaStore;
import io.parley.persistence.Migration;
import io.parley.persistence.transaction.EmbeddedDatabase;
import io.parley.persistence.transaction.H2Transactions;
import io.parley.persistence.transaction.JtaTransactions;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.UserTransaction;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * The database of this node.
 *
 * @param store the replica's store
 * @param beside transactions for all other data in the database
 * @param notes transactions for background records; their failures do not count as write failures
 * @param failure tracks whether the database accepts writes
 */
record NodeDatabase(
    EntityManagerFactory factory,
    JpaStore store,
    Transactions beside,
    Transactions notes,
    WriteFailure failure) {

  /**
   * Opens the database and migrates its schema.
   *
   * @param forced whether H2 must sync a write to disk before the write is answered
   */
  static NodeDatabase open(
      DataSource dataSource,
      EntityManagerFactory factory,
      UserTransaction transaction,
      boolean forced) {
    Optional<EmbeddedDatabase> embedded = EmbeddedDatabase.of(dataSource);
    embedded.ifPresent(EmbeddedDatabase::closeToOthers);
    Migration.run(dataSource);
    Transactions transactions = new JtaTransactions(factory, transaction);
    if (embedded.isEmpty()) {
      return of(factory, new JpaStore(factory, transactions), transactions);
    }
    H2Transactions h2 = new H2Transactions(transactions, embedded.get(), forced);
    return of(factory, new JpaStore(factory, h2), h2);
  }

  private static NodeDatabase of(
      EntityManagerFactory factory, JpaStore store, Transactions transactions) {
    WriteFailure failure = new WriteFailure();
    Transactions beside = new ReportedTransactions(transactions, failure::failedBeside);
    return new NodeDatabase(factory, store, beside, transactions, failure);
  }

  /**
   * Runs the store's maintenance; call it every second. A failure is reported to the writer, which
   * recovers from it.
   */
  void relieve() {
    try {
      store.relieve();
    } catch (StoreException e) {
      failure.failedBeside(e);
    }
  }

  /** Why this node must not count as ready. */
  List<String> problems() {
    return store.health().problems();
  }

  /** What an operator should know about a database that works. */
  List<String> warnings() {
    return store.health().warnings();
  }

  /** Call it after the last write. */
  void close() {
    store.end();
  }
}
