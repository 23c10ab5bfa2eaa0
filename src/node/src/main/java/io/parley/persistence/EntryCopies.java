package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.persistence.cell.CellReader;
import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogSearch;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Maps the entries that are being removed from the end of a log to their copies. When a node
 * resolves a fork or corrects timestamps, it writes those entries again under a new incarnation.
 * {@link AnswerMover} uses the mapping. It is valid for one transaction.
 */
final class EntryCopies {
  record Place(Origin origin, long sequence, long timestamp) {
    /**
     * The place of a later entry of the same append. Its entries are stamped one microsecond apart,
     * so the timestamp advances with the sequence.
     */
    Place plus(long entries) {
      return new Place(origin, sequence + entries, timestamp + entries);
    }
  }

  /**
   * Consecutive originals whose copies are consecutive too.
   *
   * @param table the log that has the copies
   * @param offset a copy's sequence minus its original's
   * @param last the sequence of the last original
   */
  private record Run(EntryTable table, long offset, long last) {}

  /** By the first original's sequence. */
  private final NavigableMap<Long, Run> runs = new TreeMap<>();

  private final EntryTable originals;

  /** Whether an original was deliberately left without a copy. */
  private LongPredicate skipped = original -> false;

  private EntryCopies(EntryTable originals) {
    this.originals = originals;
  }

  /**
   * Creates the mapping for a new log that holds nothing but the copies, in their original order.
   *
   * @param from the sequence of the first original
   * @param uncopied the originals that got no copy, counted from {@code from}
   */
  static EntryCopies in(EntryTable originals, EntryTable log, long from, BitSet uncopied) {
    EntryCopies copies = new EntryCopies(originals);
    long copied = 0;
    int first = uncopied.nextClearBit(0);
    // Each stretch of clear bits is a run, from first up to end. Its copies follow those of the
    // earlier runs, so they begin at the sequence "copied". The last run has no end.
    for (int end = uncopied.nextSetBit(first); end >= 0; end = uncopied.nextSetBit(first)) {
      copies.runs.put(from + first, new Run(log, copied - from - first, from + end - 1));
      copied += end - first;
      first = uncopied.nextClearBit(end);
    }
    copies.runs.put(from + first, new Run(log, copied - from - first, Long.MAX_VALUE));
    copies.skipped = original -> uncopied.get(Math.toIntExact(original - from));
    return copies;
  }

  /**
   * Finds the copies among what the node's other incarnations wrote since a timestamp. Call it
   * before the originals are deleted.
   */
  static EntryCopies find(Origins origins, EntryTable originals, long since) {
    EntryCopies copies = new EntryCopies(originals);
    List<Integer> later =
        Statements.query(
            originals.em(),
            "select origin_no from parley_origin where node = ? and origin_no <> ? and stamp >= ? order by stamp",
            row -> row.getInt(1),
            originals.origin().node(),
            originals.originNo(),
            since);
    for (int number : later) {
      EntryTable log =
          origins.entries(originals.em(), origins.origin(originals.em(), number)).orElseThrow();
      long first = LogSearch.fromTimestamp(log, since, new LogTree(log).size());
      // This loop runs at most once. It looks up the version of the first entry since that time,
      // because pages are read by version, and then reads the log from there to its end.
      for (EntryRow row : log.headers(first, first + 1)) {
        CellReader.entryPages(origins, log, row.version - 1)
            .forEach(page -> page.forEach(entry -> copies.addIfCopy(log, entry)));
      }
    }
    return copies;
  }

  /** Adds an entry to the runs, if its {@link CopyNote} names one of the originals. */
  private void addIfCopy(EntryTable log, Entry entry) {
    CopyNote note =
        CopyNote.in(entry).filter(one -> one.origin().equals(originals.origin())).orElse(null);
    // The timestamp must match too. Both sides of a fork use the same origin and sequences, so
    // a note with another timestamp names an entry of the other side.
    if (note == null
        || originals.headers(note.sequence(), note.sequence() + 1).stream()
            .noneMatch(row -> row.stamp == note.timestamp())) {
      return;
    }
    long original = note.sequence();
    long offset = entry.sequence() - original;
    // Extend the preceding run if this copy continues it. Otherwise begin a new one.
    Map.Entry<Long, Run> before = runs.lowerEntry(original);
    long first =
        before != null && before.getValue().equals(new Run(log, offset, original - 1))
            ? before.getKey()
            : original;
    runs.put(first, new Run(log, offset, original));
  }

  /** Empty if the entry has no copy. */
  Optional<Place> of(long original) {
    Map.Entry<Long, Run> found = runs.floorEntry(original);
    if (found == null || found.getValue().last() < original) {
      return Optional.empty();
    }
    EntryTable log = found.getValue().table();
    long sequence = original + found.getValue().offset();
    return log.headers(sequence, sequence + 1).stream()
        .findFirst()
        .map(row -> new Place(log.origin(), sequence, row.stamp));
  }

  /** Whether an entry was erased or has expired, so must not be written again. */
  boolean isGone(long original) {
    return original < originals.first()
        || skipped.test(original)
        || originals.bodies(original, original + 1) == 0;
  }
}
