package io.parley.client.internal.group;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Lets one thread wait for work. A signal that comes before the wait is not lost. Thread-safe. */
public final class Wakeup {
  private final Semaphore signals = new Semaphore(0);
  private long alarm;
  private boolean hasAlarm;

  public void signal() {
    signals.release();
  }

  /**
   * Returns whether this {@link System#nanoTime} has come. If not, it sets an alarm that ends the
   * next {@link #await} at that time. Only the waiting thread may call it.
   */
  public boolean isDue(long time) {
    if (System.nanoTime() - time >= 0) {
      return true;
    }
    if (!hasAlarm || time - alarm < 0) {
      alarm = time;
      hasAlarm = true;
    }
    return false;
  }

  public void await(Duration max) throws InterruptedException {
    long nanos = hasAlarm ? Math.min(max.toNanos(), alarm - System.nanoTime()) : max.toNanos();
    hasAlarm = false;
    if (signals.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
      signals.drainPermits();
    }
  }
}
