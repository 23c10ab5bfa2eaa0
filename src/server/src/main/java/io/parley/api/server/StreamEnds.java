package io.parley.api.server;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Closes each connection on its own thread, because a server may block until the client has read
 * everything. The thread is interrupted after {@link #MAX_WAIT}. Each bean has its own instance,
 * which lives as long as the bean. Thread-safe.
 */
@Dependent
public class StreamEnds implements Executor {
  private static final System.Logger LOG = System.getLogger(StreamEnds.class.getName());

  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  @Resource private ManagedThreadFactory threads;

  @Inject private Scheduler scheduler;

  private final Set<Thread> closing = ConcurrentHashMap.newKeySet();

  @Override
  public void execute(Runnable close) {
    Thread thread =
        threads.newThread(
            () -> {
              try {
                close.run();
              } finally {
                closing.remove(Thread.currentThread());
              }
            });
    thread.setName("parley-stream-end");
    closing.add(thread);
    thread.start();
    try {
      var _ = scheduler.after(MAX_WAIT, thread::interrupt);
    } catch (RejectedExecutionException e) {
      LOG.log(System.Logger.Level.DEBUG, "The application ends, and waits for it", e);
    }
  }

  /** On shutdown, waits briefly for the closing threads and then interrupts them. */
  @PreDestroy
  public void stop() {
    long end = System.nanoTime() + MAX_WAIT.toNanos();
    for (Thread thread : closing) {
      try {
        // Wait at least 1 ms, because join(0) waits for ever.
        thread.join(Math.max(1, Duration.ofNanos(end - System.nanoTime()).toMillis()));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      thread.interrupt();
    }
  }
}
