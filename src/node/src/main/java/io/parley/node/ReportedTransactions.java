package io.parley.node;

import io.parley.persistence.transaction.Transactions;
import jakarta.persistence.EntityManager;
import java.util.function.Consumer;

/**
 * Transactions that run outside the writer and report their failures to it. If the database cannot
 * write for them, it cannot write for the writer either.
 */
public record ReportedTransactions(Transactions transactions, Consumer<RuntimeException> failures)
    implements Transactions {

  @Override
  public void run(Consumer<EntityManager> work) {
    try {
      transactions.run(work);
    } catch (RuntimeException e) {
      failures.accept(e);
      throw e;
    }
  }
}
