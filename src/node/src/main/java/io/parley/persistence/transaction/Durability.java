package io.parley.persistence.transaction;

import io.parley.replica.Changes;
import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Makes the writer's commits durable, and notices when the database has lost some. Only the writer
 * may call it, except {@link #relieve}.
 */
public interface Durability {
  /** Restores lost commits, or reports them. Call it before any read and after each failure. */
  void recover();

  /**
   * Commits in one transaction, and returns when no crash can undo it.
   *
   * @param record describes the commit, so that it can be replayed
   */
  void commit(Consumer<EntityManager> work, Supplier<byte[]> record);

  /**
   * Commits changes whose rows no database would refuse, and may leave those rows for later.
   *
   * @return false if nothing was done, and they need {@link #commit}
   */
  default boolean defer(Changes changes, Supplier<byte[]> record) {
    return false;
  }

  /** What {@link #defer} has left for later. */
  default Deferred deferred() {
    return Deferred.NONE;
  }

  /** Leaves nothing deferred. Call it before {@link #recover}. */
  default void flushOrDrop() {}

  /** Commits work that cannot be replayed, which may be slower. */
  void commit(Duration timeout, Consumer<EntityManager> work);

  /**
   * Does the regular maintenance. Call it every second, from any thread.
   *
   * @throws RuntimeException if something could not be written, or if the database lacks commits
   */
  void relieve();

  /** Call it after the last write. */
  void end();
}
