package io.parley.node.writer;

import io.parley.merkle.Hash;
import io.parley.replica.Deduplicator;
import io.parley.replica.WriteBatch;
import java.util.List;

/**
 * A write that <b>stages</b> its effect, which means adding it to the batch of the next commit. The
 * caller gets its result after the commit.
 */
@FunctionalInterface
public interface Operation<T> {
  /** Runs on the writer; an exception means that it staged nothing. */
  T stage(WriteBatch batch);

  /** The identities that it may append. A commit looks up those of all its writes at once. */
  default List<Hash> identities() {
    return List.of();
  }

  /** Whether it only attaches records, and so may run at a node that accepts no writes. */
  default boolean isLocal() {
    return false;
  }

  /** Makes an operation {@link #isLocal}. */
  static <T> Operation<T> local(Operation<T> operation) {
    return new Operation<>() {
      @Override
      public T stage(WriteBatch batch) {
        return operation.stage(batch);
      }

      @Override
      public boolean isLocal() {
        return true;
      }
    };
  }

  /** The operation with these {@link #identities}. */
  static <T> Operation<T> appending(List<Hash> identities, Operation<T> operation) {
    if (identities.isEmpty()) {
      return operation;
    }
    return new Operation<>() {
      @Override
      public T stage(WriteBatch batch) {
        // The commit does not see the identities of an operation that another one wraps.
        Deduplicator.expect(batch, identities);
        return operation.stage(batch);
      }

      @Override
      public List<Hash> identities() {
        return identities;
      }
    };
  }
}
