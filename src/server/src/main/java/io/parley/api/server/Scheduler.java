package io.parley.api.server;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * One thread for short scheduled tasks, such as response timeouts and stream heartbeats. A
 * cancelled task is removed at once. The server's own executor would keep it until it is due, along
 * with the request and the whole application. Thread-safe.
 */
@ApplicationScoped
public class Scheduler {
  private static final System.Logger LOG = System.getLogger(Scheduler.class.getName());

  private static final Duration SWEEP_PERIOD = Duration.ofMillis(500);

  @Resource private ManagedThreadFactory threads;

  private ScheduledThreadPoolExecutor executor;

  @PostConstruct
  void start() {
    executor = new ScheduledThreadPoolExecutor(1, this::thread);
    executor.setRemoveOnCancelPolicy(true);
    if (threads == null) {
      // An instance created during shutdown gets no injected resources.
      executor.shutdown();
    }
  }

  private Thread thread(Runnable work) {
    Thread thread = threads.newThread(work);
    thread.setName("parley-scheduler");
    return thread;
  }

  /** Runs {@code task} once. */
  public Future<?> after(Duration delay, Runnable task) {
    return executor.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Runs {@code task} periodically, the first time after one period. */
  public Future<?> every(Duration period, Runnable task) {
    return executor.scheduleAtFixedRate(
        () -> run(task), period.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Runs a check for slow clients until the application ends or the returned action is run. */
  public Runnable sweep(Runnable check) {
    Future<?> sweeps = every(SWEEP_PERIOD, check);
    return () -> sweeps.cancel(false);
  }

  /** Runs a task and logs failures, which would otherwise cancel all later runs. */
  private static void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | OutOfMemoryError e) {
      LOG.log(System.Logger.Level.WARNING, "A periodic task failed and will run again", e);
    }
  }

  @PreDestroy
  void stop() {
    executor.shutdownNow();
  }
}
