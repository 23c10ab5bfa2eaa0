package io.parley.client.cdi;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Work that has a thread of its own, and starts again after a failure, with a growing pause. */
abstract class BackgroundTask implements Runnable, AutoCloseable {
  static final System.Logger LOG = System.getLogger(ParleyExtension.class.getName());
  private static final long LONGEST_PAUSE_SECONDS = 30;

  private final CountDownLatch closed = new CountDownLatch(1);

  /** Does the work, and returns whether it has ended for good. */
  abstract boolean attempt() throws InterruptedException;

  /** Returns the task's name in the health check. */
  abstract String name();

  /**
   * Returns why the task is not working, which takes the health check down. It is empty if the task
   * works or has finished.
   */
  abstract List<String> problems();

  /** What the health check shows without going down. */
  List<String> warnings() {
    return List.of();
  }

  @Override
  public final void run() {
    try {
      long pause = 1;
      for (long begin = System.nanoTime(); !attempt(); begin = System.nanoTime()) {
        // An attempt that has worked for a minute makes the pause, in seconds, start again at 1.
        if (System.nanoTime() - begin > TimeUnit.MINUTES.toNanos(1)) {
          pause = 1;
        }
        if (isClosedWithin(pause)) {
          return;
        }
        pause = Math.min(2 * pause, LONGEST_PAUSE_SECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  final boolean isClosedWithin(long seconds) throws InterruptedException {
    return closed.await(seconds, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
