package io.parley.client.internal.call;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The end of a client. Once it is <b>closed</b>, it takes no new call. It is <b>finished</b> when
 * its calls have ended too, apart from reads and queued writes. Thread-safe.
 */
final class Closing {
  private final CountDownLatch closed = new CountDownLatch(1);
  private final CompletableFuture<Void> finished = new CompletableFuture<>();
  private int open;

  /** Begins a call, unless the client is closed. */
  synchronized boolean enter() {
    if (isClosed()) {
      return false;
    }
    open++;
    return true;
  }

  /** Begins a further part of a call that is open, even if the client is closed. */
  synchronized void enterAgain() {
    open++;
  }

  void leave() {
    synchronized (this) {
      if (--open > 0 || !isClosed()) {
        return;
      }
    }
    finished.complete(null);
  }

  void close() {
    synchronized (this) {
      closed.countDown();
      if (open > 0) {
        return;
      }
    }
    finished.complete(null);
  }

  boolean isClosed() {
    return closed.getCount() == 0;
  }

  boolean isFinished() {
    return finished.isDone();
  }

  void whenFinished(Runnable task) {
    var _ = finished.thenRun(task);
  }

  /** Waits until the client is finished, and returns false if the time is over first. */
  boolean awaitFinished(Duration max) throws InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    whenFinished(done::countDown);
    return done.await(max.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Waits until the client is closed, or the time is over. */
  void await(Duration max) {
    try {
      var _ = closed.await(max.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
