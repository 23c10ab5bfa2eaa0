package io.parley.persistence;

import io.parley.persistence.transaction.Transactions;
import io.parley.replica.InDoubtException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.EntityTransaction;
import java.util.Objects;
import java.util.function.Consumer;

/** Uses the entity manager's own transactions, for a node without a server. */
public record LocalTransactions(EntityManagerFactory factory) implements Transactions {

  /** Over a resource-local persistence unit. */
  public LocalTransactions {
    Objects.requireNonNull(factory, "factory");
  }

  @Override
  public void run(Consumer<EntityManager> work) {
    try (EntityManager em = factory.createEntityManager()) {
      EntityTransaction transaction = em.getTransaction();
      transaction.begin();
      try {
        work.accept(em);
        em.flush();
      } catch (RuntimeException | Error e) {
        rollBack(transaction, e);
        throw e;
      }
      try {
        transaction.commit();
      } catch (RuntimeException e) {
        rollBack(transaction, e);
        throw new InDoubtException("The outcome of the commit is unknown: " + e.getMessage(), e);
      }
    }
  }

  private static void rollBack(EntityTransaction transaction, Throwable cause) {
    try {
      if (transaction.isActive()) {
        transaction.rollback();
      }
    } catch (RuntimeException e) {
      cause.addSuppressed(e);
    }
  }
}
