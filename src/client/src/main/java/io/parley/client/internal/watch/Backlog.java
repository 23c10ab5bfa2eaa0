package io.parley.client.internal.watch;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The queue between the stream of {@link Watches} and the application's callbacks. It runs tasks in
 * order and one at a time. A task replaces a waiting one with the same key, and takes its place in
 * the order. So a callback that is slower than its stream gets the latest value next, instead of
 * all that have piled up. Thread-safe.
 */
final class Backlog {
  /** The approximate memory that a waiting task needs besides its text, counted in characters. */
  private static final int TASK_CHARS = 500;

  private record Task(Runnable work, long chars) {}

  private final Executor threads;
  private final long maxChars;
  private final Map<Object, Task> waiting = new LinkedHashMap<>();
  private long chars;

  /** Whether a call of {@link #run} is scheduled or under way, so that no second one starts. */
  private boolean running;

  Backlog(Executor threads, long maxChars) {
    this.threads = threads;
    this.maxChars = maxChars;
  }

  /**
   * Adds a task, and then waits while the backlog is over its limit.
   *
   * @param length the length of the text that the task holds
   */
  synchronized void add(Object key, int length, Runnable work) {
    Task task = new Task(work, (long) length + TASK_CHARS);
    Task replaced = waiting.put(key, task);
    chars += task.chars() - (replaced == null ? 0 : replaced.chars());
    if (!running) {
      threads.execute(this::run);
      running = true;
    }
    try {
      while (chars > maxChars) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    boolean ended = false;
    try {
      for (Runnable work = next(); work != null; work = next()) {
        work.run();
      }
      ended = true;
    } finally {
      if (!ended) {
        // What one task throws must not strand the others.
        threads.execute(this::run);
      }
    }
  }

  private synchronized @Nullable Runnable next() {
    Iterator<Task> tasks = waiting.values().iterator();
    running = tasks.hasNext();
    if (!running) {
      return null;
    }
    Task task = tasks.next();
    tasks.remove();
    chars -= task.chars();
    notifyAll();
    return task.work();
  }
}
