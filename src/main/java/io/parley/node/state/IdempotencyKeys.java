package io.parley.node.state;

import io.parley.merkle.Hash;
import io.parley.node.config.Limit;
import io.parley.node.error.MergeConflictException;
import io.parley.node.writer.NodeStore;
import io.parley.node.writer.Write;
import io.parley.persistence.IdempotentAnswer;
import io.parley.replica.WriteBatch;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Makes a write happen once for each key. The answer commits with the write, and a repeated request
 * gets it again. A refused write leaves its key unused. Thread-safe.
 */
public final class IdempotencyKeys {
  private final NodeStore store;
  private final Limit limit;

  IdempotencyKeys(NodeStore store, Limit limit) {
    this.store = store;
    this.limit = limit;
  }

  /**
   * The write under a key. It fails with {@link MergeConflictException} if the key was used for
   * another request.
   *
   * @param request identifies the request
   * @param write its result is the response to remember
   */
  public Write<String> once(String key, Hash request, Write<String> write) {
    return new Write<>(
        batch ->
            once(
                    batch,
                    key,
                    request,
                    () ->
                        new IdempotentAnswer(
                            key,
                            request,
                            batch.current(),
                            0,
                            1,
                            0,
                            batch.now(),
                            write.operation().stage(batch)))
                .response(),
        write.bytes());
  }

  /** The earlier answer under the key, or else that of {@code write}. Runs on the writer. */
  IdempotentAnswer once(
      WriteBatch batch, String key, Hash request, Supplier<IdempotentAnswer> write) {
    Optional<IdempotentAnswer> earlier = store.answer(key, batch);
    if (earlier.isPresent()) {
      if (!earlier.get().request().equals(request)) {
        throw new MergeConflictException(
            "Idempotency-Key: got \""
                + key
                + "\" with another request than before, want a fresh key for each request");
      }
      return earlier.get();
    }
    limit.require(store.answers(batch), 1);
    IdempotentAnswer answer = write.get();
    store.remember(answer, batch);
    return answer;
  }
}
