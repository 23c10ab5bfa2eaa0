package io.parley.archive;

import io.parley.replica.ArchiveCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.Stamp;

/**
 * The totals of what the archive holds of one {@link Part}. It is the working copy of an {@link
 * ArchiveCell}, to which a run adds uploaded entries and from which it subtracts expired ones.
 *
 * @param upTo the version of the last archived entry
 * @param latest the timestamp of that entry
 * @param from the version of the first entry that has not expired
 * @param first the timestamp of that entry
 */
record Tally(long upTo, long latest, long from, long first, long entries, long bytes) {
  static final Tally NONE = new Tally(0, 0, 1, 0, 0, 0);

  static Tally of(ArchiveCell cell) {
    return new Tally(
        cell.upTo().version(),
        cell.latest(),
        cell.from(),
        cell.first(),
        cell.entries(),
        cell.bytes());
  }

  boolean isEmpty() {
    return from > upTo;
  }

  Tally emptied() {
    return new Tally(upTo, latest, upTo + 1, 0, 0, 0);
  }

  /** With the next entry, unless it is included already. */
  Tally plus(Entry entry) {
    return entry.version() <= upTo
        ? this
        : new Tally(
            entry.version(),
            entry.timestamp(),
            isEmpty() ? entry.version() : from,
            isEmpty() ? entry.timestamp() : first,
            entries + 1,
            bytes + entry.header().size());
  }

  /** Without its first entry. */
  Tally minus(Entry expired, Entry next) {
    return new Tally(
        upTo,
        latest,
        next.version(),
        next.timestamp(),
        Math.max(0, entries - 1),
        Math.max(0, bytes - expired.header().size()));
  }

  ArchiveCell cell(Stamp stamp, Part part) {
    return new ArchiveCell(
        stamp,
        part.stream(),
        new EntryRef(part.origin(), upTo),
        latest,
        from,
        first,
        entries,
        bytes);
  }
}
