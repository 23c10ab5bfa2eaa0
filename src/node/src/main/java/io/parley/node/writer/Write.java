package io.parley.node.writer;

import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A write that is ready for the writer.
 *
 * @param bytes what it holds in memory while it waits
 */
public record Write<T>(Operation<T> operation, int bytes) {
  /** A write of all that a change stages, or of nothing. */
  public static <T> Write<T> together(Function<WriteBatch, T> change, int bytes) {
    return new Write<>(
        batch -> {
          List<T> result = new ArrayList<>();
          batch.together(() -> result.add(change.apply(batch)));
          return result.getFirst();
        },
        bytes);
  }
}
