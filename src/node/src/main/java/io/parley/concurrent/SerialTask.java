package io.parley.concurrent;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Runs one piece of work on request, never twice at once. A request during a run causes one more
 * run. Thread-safe; asking never blocks.
 */
public final class SerialTask {
  private static final System.Logger LOG = System.getLogger(SerialTask.class.getName());

  private static final int IDLE = 0;
  private static final int RUNNING = 1;
  private static final int ASKED_AGAIN = 2;

  /**
   * Runs per executor task. A second run usually finds nothing to do and costs less than a new
   * task. After that, other tasks get their turn.
   */
  private static final int RUNS = 2;

  private final Executor executor;
  private final Runnable work;
  private final Consumer<RuntimeException> failed;
  private final AtomicInteger state = new AtomicInteger(IDLE);
  private volatile boolean stopped;

  /**
   * A task whose failures are logged.
   *
   * @param executor runs the work
   */
  public SerialTask(Executor executor, Runnable work) {
    this(executor, work, SerialTask::log);
  }

  /**
   * A task that reports its failures to a callback.
   *
   * @param failed receives what the work throws, and the executor's {@link
   *     RejectedExecutionException}; the next request retries the work
   */
  public SerialTask(Executor executor, Runnable work, Consumer<RuntimeException> failed) {
    this.executor = executor;
    this.work = work;
    this.failed = failed;
  }

  private static void log(RuntimeException e) {
    if (e instanceof RejectedExecutionException) {
      LOG.log(System.Logger.Level.DEBUG, "The executor rejected the task", e);
    } else {
      LOG.log(System.Logger.Level.WARNING, "A task failed and will be tried again: " + e, e);
    }
  }

  /** Asks for a run that begins after this call. */
  public void ask() {
    if (state.getAndUpdate(s -> s == IDLE ? RUNNING : ASKED_AGAIN) == IDLE) {
      execute();
    }
  }

  /**
   * Does other work in the caller's thread, as if it were a run of this task.
   *
   * @return false if a run is under way, or the task was stopped; nothing was done then
   */
  public boolean runHere(Runnable instead) {
    if (!state.compareAndSet(IDLE, RUNNING)) {
      return false;
    }
    // Check only after taking the turn, because stop() waits for the turn to end.
    boolean allowed = !stopped;
    if (allowed) {
      run(instead);
    }
    // A request that came meanwhile has started no run, so it is made up for now.
    if (!tryGoIdle()) {
      execute();
    }
    return allowed;
  }

  private void execute() {
    try {
      executor.execute(this::run);
    } catch (RejectedExecutionException e) {
      state.set(IDLE);
      failed.accept(e);
    } catch (RuntimeException | Error e) {
      // For example, no thread could be created. The next request may succeed.
      state.set(IDLE);
      throw e;
    }
  }

  private void run() {
    for (int i = 0; i < RUNS; i++) {
      if (!stopped) {
        run(work);
      }
      if (tryGoIdle()) {
        return;
      }
    }
    execute();
  }

  private void run(Runnable action) {
    // If an Error or a failure of the callback escapes, the caller cannot end the run. It is ended
    // here, or else the task would count as running for ever.
    boolean handled = false;
    try {
      action.run();
      handled = true;
    } catch (RuntimeException e) {
      failed.accept(e);
      handled = true;
    } finally {
      if (!handled && !tryGoIdle()) {
        execute();
      }
    }
  }

  /**
   * Tries to go idle. False if another run was requested meanwhile; the task then stays running.
   */
  private boolean tryGoIdle() {
    if (state.compareAndSet(RUNNING, IDLE)) {
      return true;
    }
    state.set(RUNNING);
    return false;
  }

  /**
   * Prevents new runs and waits for the current one.
   *
   * @return whether it has ended within the deadline
   */
  public boolean stop(Duration deadline) {
    stopped = true;
    long end = System.nanoTime() + deadline.toNanos();
    while (state.get() != IDLE && System.nanoTime() < end) {
      LockSupport.parkNanos(1_000_000);
    }
    return state.get() == IDLE;
  }
}
