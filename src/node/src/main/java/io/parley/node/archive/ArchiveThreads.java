package io.parley.node.archive;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The archive's thread pools, which have no threads while they are idle. Thread-safe. */
final class ArchiveThreads {
  private static final int TRANSFERS = 8;
  private static final int READ_AHEAD = 4;

  /** A call to a hung file system may ignore its interrupt, and keep its thread. */
  private static final int CALLS = 128;

  private static final int IDLE_SECONDS = 10;

  /** One thread for the archiver, and one for the check. */
  final ExecutorService control;

  final ExecutorService transfers;
  final ExecutorService readAhead;

  /**
   * The only threads that are interrupted. The others read the database, whose file an interrupt
   * would close.
   */
  final ExecutorService calls;

  private final Set<Thread> own = ConcurrentHashMap.newKeySet();
  private final ThreadFactory factory;

  ArchiveThreads(ThreadFactory factory) {
    this.factory = factory;
    this.control = pool(2);
    this.transfers = pool(TRANSFERS);
    this.readAhead = pool(READ_AHEAD);
    this.calls =
        new ThreadPoolExecutor(
            0, CALLS, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), this::thread);
  }

  private ExecutorService pool(int size) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            size, size, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), this::thread);
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  private Thread thread(Runnable work) {
    Thread thread =
        factory.newThread(
            () -> {
              own.add(Thread.currentThread());
              try {
                work.run();
              } finally {
                own.remove(Thread.currentThread());
              }
            });
    thread.setName("parley-archive");
    thread.setDaemon(true);
    return thread;
  }

  boolean ownsCurrentThread() {
    return own.contains(Thread.currentThread());
  }

  /** Waits for the threads that use the database, but not for calls to the store. */
  void stop(Duration deadline) {
    calls.shutdownNow();
    List<ExecutorService> pools = List.of(control, transfers, readAhead);
    long end = System.nanoTime() + deadline.toNanos();
    try {
      for (ExecutorService pool : pools) {
        pool.shutdown();
        pool.awaitTermination(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      pools.forEach(ExecutorService::shutdown);
      Thread.currentThread().interrupt();
    }
  }
}
