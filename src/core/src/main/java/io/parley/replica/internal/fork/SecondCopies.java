package io.parley.replica.internal.fork;

import io.parley.crdt.Origin;
import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import io.parley.replica.RepairStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Counts the entries that {@link CopyNote#losesEvent} selects, one block of a log at a time. */
public final class SecondCopies {
  private static final long PAGE_BYTES = 1 << 20;

  private final RepairStore rows;
  private final Origin origin;
  private final long size;
  private long next;
  private long count;

  /** Counts among the first {@code size} entries of a log. */
  public SecondCopies(RepairStore rows, Origin origin, long size) {
    this.rows = rows;
    this.origin = origin;
    this.size = size;
  }

  /**
   * Reads at most one block, and returns whether the count is complete.
   *
   * @param first the sequence of the first entry that may be copied
   */
  public boolean step(long first, Predicate<Entry> copied) {
    next = Math.max(next, first);
    if (next < size) {
      List<Optional<Entry>> page = rows.entries(origin, next, PAGE_BYTES);
      count +=
          page.stream()
              .flatMap(Optional::stream)
              .filter(entry -> entry.sequence() < size)
              .filter(entry -> CopyNote.losesEvent(entry) && copied.test(entry))
              .count();
      // An empty page must not stop the count from advancing.
      next += Math.max(1, page.size());
    }
    return next >= size;
  }

  /** The count so far. */
  public long count() {
    return count;
  }
}
