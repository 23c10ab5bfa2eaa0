package io.parley.client.internal.http;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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

  private static final Duration SWEEP = Duration.ofMillis(50);

  private final ThreadPoolExecutor pool;
  private final ScheduledThreadPoolExecutor timer;
  private final Queue<Distant> recent = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean sweepDue = new AtomicBoolean();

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
    if (delay.compareTo(SWEEP.multipliedBy(2)) <= 0) {
      return exactly(delay.toNanos(), task);
    }
    Distant distant = new Distant(System.nanoTime() + delay.toNanos(), task);
    recent.add(distant);
    if (!sweepDue.get() && sweepDue.compareAndSet(false, true)) {
      var _ = timer.schedule(this::sweep, SWEEP.toNanos(), TimeUnit.NANOSECONDS);
    }
    return distant;
  }

  private Timer exactly(long nanos, Runnable task) {
    Future<?> scheduled = timer.schedule(() -> execute(task), nanos, TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  private void sweep() {
    sweepDue.set(false);
    for (Distant next = recent.poll(); next != null; next = recent.poll()) {
      next.arm();
    }
  }

  /**
   * A task that gets to the timer only if it is still wanted at the next sweep. Most are timeouts
   * that end long before, and would each take the timer's lock twice, and often wake its thread.
   */
  private final class Distant implements Timer {
    private final long due;
    private @Nullable Runnable task;
    private @Nullable Timer armed;

    Distant(long due, Runnable task) {
      this.due = due;
      this.task = task;
    }

    synchronized void arm() {
      if (task != null) {
        armed = exactly(due - System.nanoTime(), task);
      }
    }

    @Override
    public synchronized void cancel() {
      task = null;
      if (armed != null) {
        armed.cancel();
      }
    }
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
