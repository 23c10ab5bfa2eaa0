package io.parley.client.internal.call;

import io.parley.client.UnavailableException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Limits the memory of a client's open writes. Thread-safe. */
public final class WriteRoom {
  /** The memory that a write takes in addition to its bytes. */
  private static final int OVERHEAD = 512;

  private final int capacity;

  /** Has a permit for each further byte that may wait to be written. */
  private final Semaphore free;

  WriteRoom(int capacity) {
    this.capacity = capacity;
    this.free = new Semaphore(capacity);
  }

  int capacity() {
    return capacity;
  }

  /** Starts a write of so many bytes, or fails at once if there is no room for it. */
  public <T> CompletableFuture<T> hold(int bytes, Supplier<CompletableFuture<T>> start) {
    // A write that is larger than the whole capacity takes all of it, or it could never be sent.
    int size = (int) Math.min((long) bytes + OVERHEAD, capacity);
    if (!free.tryAcquire(size)) {
      return CompletableFuture.failedFuture(
          new UnavailableException(
              "more than "
                  + capacity
                  + " bytes wait to be written already. Wait for earlier asynchronous writes to complete, and check that a node is reachable",
              null));
    }
    // The release precedes the callbacks that the caller adds, which may start further writes.
    return start.get().whenComplete((_, _) -> free.release(size));
  }

  /** Waits until no write is open, but no longer than until a {@link System#nanoTime}. */
  void awaitEmpty(long end) throws InterruptedException {
    if (free.tryAcquire(capacity, end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      free.release(capacity);
    }
  }
}
