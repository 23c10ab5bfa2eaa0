package io.parley.it.support;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.opentest4j.AssertionFailedError;

/** Polls a condition until it holds, the deadline passes or a node dies. */
public final class Eventually {
  /** {@link #DEADLINE}, for annotations. */
  public static final int DEADLINE_MINUTES = 10;

  /**
   * The deadline for all tests. It only stops hangs and measures nothing. Even a busy machine meets
   * it easily. While you debug a test, {@code -Dit.deadline=PT1M} makes it fail sooner.
   */
  public static final Duration DEADLINE =
      Duration.parse(System.getProperty("it.deadline", "PT" + DEADLINE_MINUTES + "M"));

  /** The first pause between polls. Pauses double up to a maximum. */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(1);

  private static final Duration LAST_PAUSE = Duration.ofMillis(200);

  private Eventually() {}

  /** A check that throws until the condition holds. */
  public interface Check {
    void run() throws Exception;
  }

  /** Returns the first wanted value. Retries if {@code look} throws. */
  public static <T> T eventually(String what, Callable<T> look, Predicate<? super T> wanted) {
    long end = System.nanoTime() + DEADLINE.toNanos();
    long pause = FIRST_PAUSE.toNanos();
    while (true) {
      Object last;
      Throwable failure = null;
      try {
        T value = look.call();
        if (wanted.test(value)) {
          return value;
        }
        last = value;
      } catch (Exception | AssertionError e) {
        last = e;
        failure = e;
      }
      NodeWatch.check(what, failure);
      if (System.nanoTime() - end > 0) {
        throw new AssertionFailedError(
            what + ": not within " + DEADLINE + "; last: " + last, failure);
      }
      LockSupport.parkNanos(pause);
      pause = Math.min(2 * pause, LAST_PAUSE.toNanos());
      if (Thread.interrupted()) {
        NodeWatch.check(what, failure);
        throw new AssertionFailedError(what + ": interrupted");
      }
    }
  }

  /** Returns once {@code check} has succeeded. */
  public static void eventually(String what, Check check) {
    eventually(
        what,
        () -> {
          check.run();
          return true;
        },
        done -> done);
  }
}
