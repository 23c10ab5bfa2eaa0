package io.parley.client.internal.group;

import io.parley.client.Processor;
import io.parley.client.internal.http.Calls;
import java.time.Duration;

/**
 * The exponential backoff for one kind of a {@link Processor}'s requests. It also notices a node
 * that stays behind the processor's cursor. For one thread.
 */
public final class Retries {
  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

  /**
   * How long a node may lack writes that a cursor covers. After that, they are taken to exist only
   * at an unreachable node, and the partition is restored from a checkpoint.
   */
  private static final Duration MAX_BEHIND = Duration.ofSeconds(3);

  private int failures;
  private long next = System.nanoTime();

  /** Whether the latest failure said that the node lacks writes which the cursor covers. */
  private boolean behind;

  /** When the present run of such failures began, by {@link System#nanoTime}. */
  private long behindSince;

  /** The first pause, doubled for each further failure. */
  public static long backoffNanos(Duration first, int failures, Duration max) {
    return (long)
        Math.min(Math.scalb((double) first.toNanos(), failures - 1), (double) max.toNanos());
  }

  void failed(Throwable cause) {
    next = System.nanoTime() + backoffNanos(Calls.PAUSE, ++failures, MAX_PAUSE);
    if (!behind) {
      behindSince = System.nanoTime();
    }
    behind = MemberCalls.is(cause, Calls.BEHIND);
  }

  public void reset() {
    failures = 0;
    behind = false;
  }

  public boolean isFailing() {
    return failures > 0;
  }

  /** The {@link System#nanoTime} of the next attempt. */
  public long next() {
    return next;
  }

  /** Whether the node has been behind at every attempt for more than {@link #MAX_BEHIND}. */
  public boolean staysBehind() {
    return behind && System.nanoTime() - behindSince > MAX_BEHIND.toNanos();
  }
}
