package io.parley.concurrent;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Lets any thread request a full pass of some background work, and learn when one has finished. One
 * worker thread does each pass in steps, between {@link #begin} and {@link #end}. A pass satisfies
 * only the requests that were made before it began.
 */
@NullMarked
public final class Passes {
  /** The number of requests so far. Each request's ticket is this number after it. */
  private final AtomicLong asked = new AtomicLong();

  /** The last ticket that the latest pass satisfies. Only the worker uses it. */
  private long begun;

  /** The last ticket that a finished pass has satisfied. */
  private volatile long ended;

  /** Requests a pass. The result tells whether a pass that began after this call has ended. */
  public BooleanSupplier ask() {
    long ticket = asked.incrementAndGet();
    return () -> ended >= ticket;
  }

  /** Whether somebody waits for a pass. */
  public boolean isAwaited() {
    return asked.get() > ended;
  }

  /** Whether somebody has asked since the last pass began. */
  public boolean isAskedAgain() {
    return asked.get() > begun;
  }

  /**
   * Whether the worker may abandon the pass under way: that pass satisfies no request, and somebody
   * waits for the next.
   */
  public boolean isOvertaken() {
    return begun == ended && isAskedAgain();
  }

  public void begin() {
    begun = asked.get();
  }

  public void end() {
    ended = begun;
  }
}
