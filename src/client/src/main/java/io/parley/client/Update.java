package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.ElementLines;
import io.parley.client.internal.http.Calls;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link ParleyMap#update}, by repeating a read and a conditional write until no other
 * write comes in between.
 *
 * <p>Of concurrent attempts only one succeeds, and the same caller could lose every time. So an
 * update that has lost starts a queue for its key, which the client's other updates of that key
 * join. Only the first in the queue makes attempts, and it competes only with other clients.
 * Without a conflict there is no queue, and no update waits for another.
 *
 * @param <T> the result
 */
final class Update<T> {
  /**
   * @param client tells the clients apart, whose map objects are made anew for each use
   */
  private record Key(Calls client, String map, String key) {}

  /**
   * For each queue, a future that completes when all its updates have ended. It is then removed.
   */
  private static final Map<Key, CompletableFuture<Void>> QUEUES = new ConcurrentHashMap<>();

  private final Calls calls;
  private final Key key;
  private final Supplier<CompletableFuture<T>> attempt;
  private final Duration timeout;
  private final long end;

  /** All attempts complete the same future, because a chain of futures could overflow the stack. */
  private final CompletableFuture<T> result = new CompletableFuture<>();

  /**
   * @param attempt reads the key and writes it, on the condition that it is unchanged
   */
  Update(ElementLines map, String key, Supplier<CompletableFuture<T>> attempt) {
    this.calls = map.nodes().calls();
    this.key = new Key(calls, map.name(), Arguments.element("key", key));
    this.attempt = attempt;
    this.timeout = map.nodes().timeout();
    this.end = System.nanoTime() + timeout.toNanos();
  }

  CompletableFuture<T> make() {
    if (QUEUES.containsKey(key)) {
      enqueue();
    } else {
      attempt(this::enqueue);
    }
    return result;
  }

  private void attempt(Runnable afterConflict) {
    if (result.isDone()) {
      return;
    }
    // As a stage, an attempt that throws fails the result, and does not block the queue.
    var _ =
        CompletableFuture.completedFuture(attempt)
            .thenCompose(Supplier::get)
            .whenComplete(
                (value, failure) -> {
                  if (failure == null) {
                    result.complete(value);
                  } else if (!ElementLines.hasFailedCondition(failure)) {
                    result.completeExceptionally(Calls.cause(failure));
                  } else if (System.nanoTime() - end < 0) {
                    afterConflict.run();
                  } else {
                    timeOut("other writes kept changing the key", Calls.cause(failure));
                  }
                });
  }

  private void attemptUntilDone() {
    attempt(this::attemptUntilDone);
  }

  private void enqueue() {
    CompletableFuture<Void> passed = new CompletableFuture<>();
    CompletableFuture<Void> earlier = QUEUES.put(key, passed);
    var _ = passed.thenRun(() -> QUEUES.remove(key, passed));
    CompletableFuture<Void> turn =
        earlier == null ? CompletableFuture.completedFuture(null) : earlier;
    // Each step has its own task, so that a long queue does not overflow the stack.
    var _ =
        CompletableFuture.allOf(turn, result)
            .whenCompleteAsync((_, _) -> passed.complete(null), calls.threads());
    CompletableFuture<Void> late = calls.after(Duration.ofNanos(end - System.nanoTime()));
    var _ =
        CompletableFuture.anyOf(turn, late)
            .thenRun(
                () -> {
                  if (late.cancel(false)) {
                    attemptUntilDone();
                  } else {
                    timeOut("it waited for this client's earlier updates of the key", null);
                  }
                });
  }

  private void timeOut(String why, @Nullable Throwable cause) {
    result.completeExceptionally(
        new UnavailableException(
            "the update of key \"%s\" of map \"%s\" has reached its timeout of %s, because %s. Nothing has changed. Try again, or spread the writes over more keys"
                .formatted(key.key(), key.map(), timeout, why),
            cause));
  }
}
