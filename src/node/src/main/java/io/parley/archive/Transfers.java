package io.parley.archive;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * Runs a few requests to the archive at once, to hide its latency. After the first failure it waits
 * for the requests that are running, and throws. Not thread-safe.
 */
final class Transfers implements AutoCloseable {
  /** The most requests that run at once. */
  private static final int WINDOW = 8;

  private record Pending(CompletableFuture<?> result, List<Runnable> then) {}

  private final Executor executor;
  private final Deque<Pending> pending = new ArrayDeque<>();

  Transfers(Executor executor) {
    this.executor = executor;
  }

  void add(Runnable transfer) {
    // Wait for room. Also finish the leading requests that are done, so that their progress is
    // saved and a failure stops the caller before it starts another request.
    while (pending.size() == WINDOW
        || (!pending.isEmpty() && pending.element().result().isDone())) {
      finishFirst();
    }
    pending.add(new Pending(CompletableFuture.runAsync(transfer, executor), new ArrayList<>()));
  }

  /** Runs in the caller's thread, once all earlier transfers have succeeded. */
  void then(Runnable progress) {
    if (pending.isEmpty()) {
      progress.run();
    } else {
      pending.getLast().then().add(progress);
    }
  }

  private void finishFirst() {
    Pending first = pending.remove();
    try {
      join(first.result());
    } catch (RuntimeException e) {
      // An upload that outlived its run could put back what the next run erases.
      pending.forEach(other -> other.result().handle((value, failure) -> true).join());
      pending.clear();
      throw e;
    }
    first.then().forEach(Runnable::run);
  }

  static <T> T join(CompletableFuture<T> result) {
    try {
      return result.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Waits for the rest. */
  @Override
  public void close() {
    while (!pending.isEmpty()) {
      finishFirst();
    }
  }
}
