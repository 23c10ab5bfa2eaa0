package io.parley.it.billing;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Repeats a task on a thread of its own, until the task fails or the routine is ended. */
@NullMarked
final class Routine implements AutoCloseable {
  private final CountDownLatch finishing = new CountDownLatch(1);
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final Thread thread;

  /** The pause limits the load, so that a killed server gets enough processor time to start. */
  Routine(String name, Duration pause, Runnable task) {
    thread = new Thread(() -> repeat(pause, task), name);
    thread.setDaemon(true);
    thread.start();
  }

  private void repeat(Duration pause, Runnable task) {
    try {
      do {
        task.run();
      } while (!finishing.await(pause.toMillis(), TimeUnit.MILLISECONDS));
      ended.complete(null);
    } catch (InterruptedException | RuntimeException | AssertionError e) {
      ended.completeExceptionally(e);
    }
  }

  boolean hasEnded() {
    return ended.isDone();
  }

  /** Lets the task run to its end. Throws if it has failed. */
  void finish() {
    finishing.countDown();
    ended.join();
  }

  @Override
  public void close() {
    finishing.countDown();
    thread.interrupt();
  }
}
