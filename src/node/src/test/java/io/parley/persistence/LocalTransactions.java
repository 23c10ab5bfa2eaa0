package io.parley.persistence;

import io.parley.persistence.transaction.Transactions;
import io.parley.replica.InDoubtException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.EntityTransaction;
import jakarta.persistence.Persistence;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Uses the entity manager's own transactions, for tests and benchmarks without a server. */
public record LocalTransactions(EntityManagerFactory factory) implements Transactions {

  /** Over a resource-local persistence unit. */
  public LocalTransactions {
    Objects.requireNonNull(factory, "factory");
  }

  /**
   * Builds the persistence unit {@code parley} over a data source, without a server. The caller
   * closes it.
   *
   * <p>Use H2's own connection pool only in tests. That pool defeats the driver's per-connection
   * cache, so the provider queries the database again after each statement. This costs several
   * times as much as the statement.
   */
  public static EntityManagerFactory open(DataSource dataSource) {
    return Persistence.createEntityManagerFactory(
        "parley",
        Map.of(
            "jakarta.persistence.transactionType",
            "RESOURCE_LOCAL",
            // Set this too, or the provider looks up the name in persistence.xml.
            "jakarta.persistence.jtaDataSource",
            dataSource,
            "jakarta.persistence.nonJtaDataSource",
            dataSource));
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
