package io.parley.embedded.internal;

import io.parley.concurrent.SerialTask;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Lets only so many of a client's writes wait at the writer, and queues the others in order. A
 * burst of asynchronous writes would otherwise fill the writer's queue, and be refused.
 * Thread-safe.
 */
final class WriteWindow {
  /** Several commits' worth, and a quarter of the writer's usual queue. */
  private static final int SIZE = 2048;

  private final Semaphore free = new Semaphore(SIZE);
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private final SerialTask drain;

  WriteWindow(Executor executor) {
    this.drain = new SerialTask(executor, this::drain);
  }

  <T> CompletableFuture<T> submit(Supplier<CompletableFuture<T>> write) {
    if (waiting.isEmpty() && free.tryAcquire()) {
      return start(write);
    }
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    CompletableFuture<T> result = turn.thenCompose(_ -> start(write));
    waiting.add(() -> turn.complete(true));
    drain.ask();
    return result;
  }

  private <T> CompletableFuture<T> start(Supplier<CompletableFuture<T>> write) {
    return write
        .get()
        .whenComplete(
            (_, _) -> {
              free.release();
              if (!waiting.isEmpty()) {
                drain.ask();
              }
            });
  }

  private void drain() {
    // A write leaves the queue only once it has started, so that no later one passes it.
    for (Runnable next = waiting.peek(); next != null && free.tryAcquire(); next = waiting.peek()) {
      next.run();
      waiting.remove();
    }
  }
}
