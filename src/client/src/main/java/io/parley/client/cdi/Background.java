package io.parley.client.cdi;

import io.parley.client.Outbox;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/** What runs for an application between its deployment and its undeployment. Thread-safe. */
final class Background {
  private static final Duration OUTBOX_TIMEOUT = Duration.ofSeconds(5);

  private final List<AutoCloseable> open = new CopyOnWriteArrayList<>();
  private final List<BackgroundTask> tasks = new CopyOnWriteArrayList<>();
  private volatile @Nullable Outbox outbox;
  private volatile boolean running;

  void add(AutoCloseable resource) {
    open.add(resource);
  }

  void start(BackgroundTask task, ThreadFactory threads) {
    open.add(task);
    tasks.add(task);
    threads.newThread(task).start();
  }

  void start(Outbox sending, ThreadFactory threads) {
    Thread thread = threads.newThread(sending);
    outbox = sending;
    open.add(
        () -> {
          sending.close();
          // The last request's outcome should reach the table before the data source is closed.
          thread.join(OUTBOX_TIMEOUT.toMillis());
        });
    thread.start();
  }

  void started() {
    running = true;
  }

  boolean isRunning() {
    return running;
  }

  List<BackgroundTask> tasks() {
    return tasks;
  }

  Optional<Outbox> outbox() {
    return Optional.ofNullable(outbox);
  }

  void stop() {
    running = false;
    for (AutoCloseable one : open) {
      try {
        one.close();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (Exception e) {
        BackgroundTask.LOG.log(
            System.Logger.Level.WARNING, "Parley's client has not stopped cleanly", e);
      }
    }
    open.clear();
    tasks.clear();
    outbox = null;
  }
}
