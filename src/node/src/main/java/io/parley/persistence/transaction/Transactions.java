package io.parley.persistence.transaction;

import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.util.function.Consumer;

/** How a write gets its transaction. */
@FunctionalInterface
public interface Transactions {
  /**
   * The transaction timeout. A transaction normally takes milliseconds: it has at most 512 writes,
   * 4 MiB, or 64 chunks of a state. One that takes this long is hung and is rolled back. The
   * timeout expires before a stopping node gives up on its writer, before a client's write is
   * reported as unconfirmed (30 s), and before health reports a stuck writer (60 s).
   */
  Duration TIMEOUT = Duration.ofSeconds(15);

  /**
   * Runs {@code work} with a fresh entity manager in a new transaction, and commits it. Any thread
   * without a transaction of its own may call it.
   *
   * <p>When it returns, the transaction is committed. When it throws, it was rolled back, or its
   * outcome is unknown: a commit whose answer was lost may have happened.
   *
   * @throws RuntimeException what {@code work} threw, or why it could not be committed
   */
  void run(Consumer<EntityManager> work);

  /** As {@link #run(Consumer)}, with another timeout if these transactions have one. */
  default void run(Duration timeout, Consumer<EntityManager> work) {
    run(work);
  }

  /** As {@link #run}, but a failure becomes a {@link io.parley.replica.StoreException}. */
  default void write(String doing, Consumer<EntityManager> work) {
    try {
      run(work);
    } catch (RuntimeException e) {
      throw StoreFailure.of(doing, e);
    }
  }
}
