package io.parley.embedded.internal;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Lets the node's threads wait for its next commit. Thread-safe. */
final class CommitSignal {
  private final AtomicLong count = new AtomicLong();
  private final Set<Thread> waiting = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** Wakes all waiting threads, and never blocks. */
  void wake() {
    count.incrementAndGet();
    waiting.forEach(LockSupport::unpark);
  }

  /** What to give to {@link #awaitAfter}. Read it before looking at the node. */
  long count() {
    return count.get();
  }

  /** Waits for a commit after the counted ones, or until the time is up or the node closes. */
  void awaitAfter(long seen, Duration max) {
    long end = System.nanoTime() + max.toNanos();
    waiting.add(Thread.currentThread());
    while (count.get() == seen && !closed && end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
    waiting.remove(Thread.currentThread());
  }

  /**
   * Waits until a condition holds, and returns whether it does.
   *
   * @param recheck how often to test it without a commit
   */
  boolean await(BooleanSupplier condition, Duration recheck, Duration max) {
    long end = System.nanoTime() + TimeUnit.NANOSECONDS.convert(max);
    while (true) {
      long seen = count();
      if (condition.getAsBoolean()) {
        return true;
      }
      long left = end - System.nanoTime();
      if (closed || left <= 0) {
        return false;
      }
      awaitAfter(seen, Duration.ofNanos(Math.min(left, recheck.toNanos())));
    }
  }

  boolean isClosed() {
    return closed;
  }

  void close() {
    closed = true;
    wake();
  }
}
