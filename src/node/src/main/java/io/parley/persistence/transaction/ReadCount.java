package io.parley.persistence.transaction;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Counts the reads of a store, to tell whether any can have seen a commit. Thread-safe. */
public final class ReadCount {
  private final AtomicLong begun = new AtomicLong();
  private final AtomicLong ended = new AtomicLong();

  void begin() {
    begun.incrementAndGet();
  }

  void end() {
    ended.incrementAndGet();
  }

  /** Stands for reads that are not counted, such as those of a cache that is about to change. */
  public void assumeRead() {
    begin();
    end();
  }

  /** A test for whether any read has been under way since this call. */
  public BooleanSupplier anyFromNow() {
    long before = ended.get();
    return () -> begun.get() != before;
  }
}
