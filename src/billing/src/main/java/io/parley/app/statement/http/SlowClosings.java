package io.parley.app.statement.http;

import io.parley.app.statement.service.Statements;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Waits for closings without a thread. A request that is repeated after its wait joins the closing
 * that goes on, because a second one could add a supplement that nobody wanted. Thread-safe.
 */
final class SlowClosings {
  /** What a request asks for. */
  record Order(String view, String period, boolean force, boolean partial) {}

  private final Map<Order, CompletableFuture<Statements.Closed>> slow = new ConcurrentHashMap<>();

  /**
   * The outcome; empty if the timer comes first.
   *
   * @param timer runs a task when the wait is over
   */
  CompletableFuture<Optional<Statements.Closed>> await(
      Order order,
      Supplier<CompletableFuture<Statements.Closed>> start,
      Function<Runnable, Future<?>> timer) {
    CompletableFuture<Statements.Closed> closing =
        Optional.ofNullable(slow.get(order)).orElseGet(start);
    CompletableFuture<Optional<Statements.Closed>> outcome = closing.thenApply(Optional::of);
    Future<?> timeout =
        timer.apply(
            () -> {
              // The wait is over. Remember the closing until it ends, for a repeated request.
              slow.put(order, closing);
              var unusedRemoval =
                  closing.whenComplete((closed, failure) -> slow.remove(order, closing));
              outcome.complete(Optional.empty());
            });
    var _ = outcome.whenComplete((closed, failure) -> timeout.cancel(false));
    return outcome;
  }
}
