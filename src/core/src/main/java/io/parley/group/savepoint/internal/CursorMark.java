package io.parley.group.savepoint.internal;

import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.LogStart;
import io.parley.replica.Store;
import java.util.List;
import java.util.Optional;

/**
 * Identifies what a cursor has read of one log. Versions alone cannot do that: a node whose
 * database was replaced by an older copy, without anyone noticing, gives the same versions to other
 * entries (see invariant I7 in design.md). So a mark also has the hash of the last entry that was
 * read.
 *
 * @param upTo the log's origin, and the cursor's version of it
 * @param leaf the leaf hash of the last entry up to the version, or the hash of no bytes if there
 *     is none
 */
public record CursorMark(EntryRef upTo, Hash leaf) {
  /** The marks of a cursor, except for logs that are cut beyond it. */
  static List<CursorMark> of(Store store, VersionVector cursor) {
    return cursor.asMap().entrySet().stream()
        .flatMap(one -> at(store, new EntryRef(one.getKey(), one.getValue())).stream())
        .toList();
  }

  /** Whether the store has another log up to this version. A log that is cut there cannot tell. */
  boolean contradicts(Store store) {
    return at(store, upTo).filter(here -> !here.equals(this)).isPresent();
  }

  /**
   * Returns the mark of a log at a version; empty if the entry may be cut. It finds the last entry
   * up to that version by bisection, because a store reads only forwards, and not every version is
   * an entry.
   */
  private static Optional<CursorMark> at(Store store, EntryRef upTo) {
    EntrySummary last = null;
    long low = 0;
    long high = upTo.version();
    while (low < high) {
      long middle = (low + high) / 2;
      List<EntrySummary> next = store.summaries(upTo.origin(), null, middle, high, 1);
      if (next.isEmpty()) {
        high = middle;
      } else {
        last = next.get(0);
        low = last.version();
      }
    }
    // Ask for the cut last, because it may have passed during the search.
    long cut = store.start(upTo.origin()).map(LogStart::version).orElse(0L);
    if (last == null) {
      return cut == 0 ? Optional.of(new CursorMark(upTo, Hash.sha256())) : Optional.empty();
    }
    return last.version() > cut
        ? Optional.of(new CursorMark(upTo, last.entry().leaf()))
        : Optional.empty();
  }
}
