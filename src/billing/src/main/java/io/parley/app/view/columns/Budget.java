package io.parley.app.view.columns;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the heap that the caches and write buffers of all views of a node share. Thread-safe. */
public final class Budget {
  final SegmentCache sums;
  final SegmentCache filters;
  private final AtomicLong buffered = new AtomicLong();
  private final long maxBuffered;

  /** The sums, the filters of identities and the writers' buffers each get a third. */
  public Budget(long bytes) {
    this.sums = new SegmentCache(bytes / 3);
    this.filters = new SegmentCache(bytes / 3);
    this.maxBuffered = bytes / 3;
  }

  /** Counts a change of a writer's buffer, and returns whether all of them still fit. */
  boolean buffer(long change) {
    return buffered.addAndGet(change) <= maxBuffered;
  }
}
