package io.parley.timer;

import io.parley.persistence.transaction.Transactions;
import io.parley.replica.InDoubtException;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The server's transactions, begun and ended here; for threads that the server manages. */
public record JtaTransactions(EntityManagerFactory factory, UserTransaction transaction)
    implements Transactions {

  /** Restores the server's default timeout for other applications. */
  private static final int SERVERS_TIMEOUT = 0;

  /** Uses a JTA persistence unit of the same server. */
  public JtaTransactions {
    Objects.requireNonNull(factory, "factory");
    Objects.requireNonNull(transaction, "transaction");
  }

  @Override
  public void run(Consumer<EntityManager> work) {
    run(TIMEOUT, work);
  }

  @Override
  public void run(Duration timeout, Consumer<EntityManager> work) {
    begin(timeout);
    // Close after the commit, or some providers might lose unflushed changes.
    EntityManager em = null;
    try {
      em = factory.createEntityManager();
      em.joinTransaction();
      work.accept(em);
      em.flush();
    } catch (RuntimeException | Error e) {
      rollBack(e);
      close(em);
      throw e;
    }
    try {
      rollBackIfMarked();
      transaction.commit();
    } catch (RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException
        | SystemException
        | RuntimeException e) {
      endIfActive(e);
      // Even a RollbackException does not prove a rollback. A server's pool wraps any driver
      // failure at commit in one, including a connection that broke before the answer.
      throw e instanceof StoreException known
          ? known
          : new InDoubtException("The outcome of the commit is unknown: " + e.getMessage(), e);
    } finally {
      close(em);
    }
  }

  /** Begins a transaction and resets the timeout. The thread may serve another application next. */
  private void begin(Duration timeout) {
    try {
      transaction.setTransactionTimeout((int) timeout.toSeconds());
      try {
        transaction.begin();
      } catch (RejectedExecutionException e) {
        // A stopping Payara ends its timeout scheduler before the node's last transactions.
        transaction.setTransactionTimeout(SERVERS_TIMEOUT);
        transaction.begin();
      } finally {
        transaction.setTransactionTimeout(SERVERS_TIMEOUT);
      }
    } catch (NotSupportedException | SystemException e) {
      throw new StoreException("No transaction can begin: " + e.getMessage(), e);
    }
  }

  /** Rolls back a transaction marked for rollback, as by a timeout. It certainly did not commit. */
  private void rollBackIfMarked() throws SystemException {
    if (transaction.getStatus() != Status.STATUS_ACTIVE) {
      transaction.rollback();
      throw new StoreException(
          "The transaction was rolled back before its commit; it may have taken too long", null);
    }
  }

  /** A transaction that stays with the thread would make every later one fail. */
  private void endIfActive(Exception cause) {
    try {
      if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
        transaction.rollback();
      }
    } catch (SystemException | RuntimeException e) {
      cause.addSuppressed(e);
    }
  }

  private void rollBack(Throwable cause) {
    try {
      transaction.rollback();
    } catch (SystemException | RuntimeException e) {
      cause.addSuppressed(e);
    }
  }

  private static void close(@Nullable EntityManager em) {
    if (em != null && em.isOpen()) {
      em.close();
    }
  }
}
