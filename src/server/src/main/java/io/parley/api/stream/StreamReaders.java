package io.parley.api.stream;

import io.parley.concurrent.LongWaits;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A pool of two threads that reads for all event streams. A heavy watcher delays only other
 * watchers, not the node's own work. On Payara a thread waits for a client that does not read, and
 * {@link #replaceWaiting} adds another for that time. A thread that waits for the archive is
 * replaced too. Thread-safe.
 */
@ApplicationScoped
public class StreamReaders implements Executor {
  private static final int THREADS = 2;
  private static final int IDLE_SECONDS = 10;

  @Resource ManagedThreadFactory threads;

  private final Set<Thread> senders = ConcurrentHashMap.newKeySet();

  private ThreadPoolExecutor executor;

  /** The threads that are waiting for the archive, as {@link LongWaits} reports them. */
  private int longWaits;

  @PostConstruct
  void start() {
    executor =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            this::thread);
    executor.allowCoreThreadTimeOut(true);
  }

  private Thread thread(Runnable work) {
    Thread thread = threads.newThread(() -> LongWaits.observe(this::addLongWaits, work));
    thread.setName("parley-stream-reader");
    return thread;
  }

  @Override
  public void execute(Runnable task) {
    executor.execute(task);
  }

  /** Runs a call that may wait for a client. */
  <T> T sending(Supplier<T> send) {
    senders.add(Thread.currentThread());
    try {
      return send.get();
    } finally {
      senders.remove(Thread.currentThread());
    }
  }

  /**
   * Sets the pool's size to two, plus the threads that are blocked on a client or the archive. A
   * stream sends one event at a time, so it blocks at most one thread. Call this several times a
   * second.
   */
  synchronized void replaceWaiting() {
    int size = THREADS + longWaits + (int) senders.stream().filter(StreamReaders::waits).count();
    // The pool refuses a core size above its maximum.
    if (size > executor.getMaximumPoolSize()) {
      executor.setMaximumPoolSize(size);
      executor.setCorePoolSize(size);
    } else if (size < executor.getMaximumPoolSize()) {
      executor.setCorePoolSize(size);
      executor.setMaximumPoolSize(size);
    }
  }

  private synchronized void addLongWaits(int change) {
    longWaits += change;
    replaceWaiting();
  }

  private static boolean waits(Thread thread) {
    Thread.State state = thread.getState();
    return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
  }

  /** Stops without interrupting, because an interrupted database closes its files. */
  @PreDestroy
  void stop() {
    executor.shutdown();
  }
}
