package io.parley.client.internal.http;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The threads and the timer of one client. The JVM's shared ones will not do, because an
 * application that keeps them busy would delay the client's timeouts and responses. Thread-safe.
 *
 * <p>They are never shut down, because calls that are open when the client closes still need them.
 * Instead, idle threads end: after a minute at first, and at once after {@link #close}.
 */
public final class Threads implements Executor {
  private static final String NAME = "parley-client";

  private static final Duration IDLE = Duration.ofMinutes(1);

  /** Not zero, because the timer's thread wakes this often while it waits for a task. */
  private static final Duration IDLE_WHEN_CLOSED = Duration.ofMillis(50);

  private static final Duration NO_TASK_DELAY = Duration.ofMillis(50);

  private final ThreadPoolExecutor pool;
  private final ScheduledThreadPoolExecutor timer;

  /**
   * @param factory makes its threads with {@link #daemon}
   */
  Threads(ThreadFactory factory) {
    pool =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE.toNanos(),
            TimeUnit.NANOSECONDS,
            new SynchronousQueue<>(),
            factory);
    timer = new ScheduledThreadPoolExecutor(1, factory);
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(IDLE.toNanos(), TimeUnit.NANOSECONDS);
    timer.allowCoreThreadTimeOut(true);
  }

  /** Creates a thread that inherits no thread-local values of the caller that needs it first. */
  public static Thread daemon(Runnable work) {
    return daemon(Thread.currentThread().getThreadGroup(), work);
  }

  /** The same in a given group. */
  public static Thread daemon(ThreadGroup group, Runnable work) {
    return Thread.ofPlatform()
        .group(group)
        .name(NAME)
        .daemon()
        .inheritInheritableThreadLocals(false)
        .unstarted(work);
  }

  /** Runs work that mostly waits on a virtual thread of its own. */
  public static void startVirtual(Runnable work) {
    Thread.ofVirtual().name(NAME).inheritInheritableThreadLocals(false).start(work);
  }

  /** Runs a blocking read of several steps on a thread of its own. */
  public static <T> CompletableFuture<T> inBackground(Supplier<T> read) {
    return CompletableFuture.supplyAsync(read, Threads::startVirtual);
  }

  /** Whether the caller runs on a thread of any client, as an application's callback does. */
  public static boolean isCurrent() {
    return Thread.currentThread().getName().equals(NAME);
  }

  /** Runs a task at once. It may block, as an application's callback does. */
  @Override
  public void execute(Runnable task) {
    pool.execute(task);
  }

  /** As {@link #execute}, after a delay. Cancelling the result before then frees the task. */
  public Timer schedule(Duration delay, Runnable task) {
    // A task that is due before all others wakes the timer's thread. An earlier one that does
    // nothing spares the next calls that cost, if each sets a timeout and soon cancels it.
    if (delay.compareTo(NO_TASK_DELAY) > 0 && timer.getQueue().isEmpty()) {
      var _ = timer.schedule(() -> {}, NO_TASK_DELAY.toNanos(), TimeUnit.NANOSECONDS);
    }
    Future<?> scheduled =
        timer.schedule(() -> execute(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  /** A task that waits for its time. */
  public interface Timer {
    /** Drops the task, unless its time has come. */
    void cancel();
  }

  /** Lets each thread end as soon as it has no work. */
  void close() {
    pool.setKeepAliveTime(IDLE_WHEN_CLOSED.toNanos(), TimeUnit.NANOSECONDS);
    timer.setKeepAliveTime(IDLE_WHEN_CLOSED.toNanos(), TimeUnit.NANOSECONDS);
  }
}
