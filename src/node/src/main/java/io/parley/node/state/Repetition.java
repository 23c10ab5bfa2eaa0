package io.parley.node.state;

import io.parley.node.error.NoFailoverException;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.lane.Change;
import io.parley.replica.internal.lane.Copy;
import java.util.function.BiFunction;

/**
 * How a write behaves in a request that has failed over.
 *
 * @param change whether it may be applied again, and how a surplus copy is taken back
 * @param recall gives its result from what an earlier attempt has written
 */
public record Repetition<T>(Change change, BiFunction<WriteBatch, Copy, T> recall) {

  /** For a write that has no result at another node. */
  public static <T> Repetition<T> refused(String reason) {
    return new Repetition<>(
        Change.ONCE,
        (_, _) -> {
          throw new NoFailoverException(reason);
        });
  }
}
