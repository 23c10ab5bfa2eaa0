package io.parley.concurrent;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Lets any thread ask for a pass of some background work, which one thread does in steps. */
@NullMarked
public final class Passes {
  private final AtomicLong asked = new AtomicLong();
  private long begun;
  private volatile long ended;

  /** The result tells whether a pass that began after this call has ended. */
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

  /** Whether somebody waits for the next pass, and nobody for the one under way. */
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
