package io.parley.node.state;

import io.parley.replica.Changes;
import io.parley.replica.internal.stream.Corrections;
import java.util.concurrent.atomic.AtomicLong;

/** What became of the entries that callers sent to this node since its start. Thread-safe. */
public final class AppendCounts {
  private final AtomicLong accepted = new AtomicLong();
  private final AtomicLong duplicates = new AtomicLong();
  private final AtomicLong conflicts = new AtomicLong();
  private final AtomicLong corrections = new AtomicLong();

  /** Counts this node's own entries in a commit. */
  public void committed(Changes changes) {
    accepted.addAndGet(
        changes.entries().stream().filter(e -> e.origin().equals(changes.current())).count());
    corrections.addAndGet(
        changes.entries().stream()
            .filter(e -> e.origin().equals(changes.current()) && e.attributes().from() == null)
            .filter(e -> Corrections.isCorrection(e.mediaType(), e.attributes().writer()))
            .count());
  }

  /** Corrections that were made here, and not copied from another cluster. */
  public long corrections() {
    return corrections.get();
  }

  void addIfDuplicate(Appended result) {
    if (result.duplicate()) {
      duplicates.incrementAndGet();
    }
  }

  void addConflict() {
    conflicts.incrementAndGet();
  }

  public long accepted() {
    return accepted.get();
  }

  /** Entries that were skipped because their identity was known. */
  public long duplicates() {
    return duplicates.get();
  }

  /** Appends that were refused because an identity was known with other content. */
  public long conflicts() {
    return conflicts.get();
  }
}
