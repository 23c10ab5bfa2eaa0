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
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Where a log's last entries were written again, for one transaction. */
final class EntryCopies {
  record Place(Origin origin, long sequence, long timestamp) {
    /** The place of a later entry of the same append. */
    Place plus(long entries) {
      return new Place(origin, sequence + entries, timestamp + entries);
    }
  }

  /** Copies that lie at the same distance from their originals, up to the original {@code last}. */
  private record Run(EntryTable table, long offset, long last) {}

  /** By the first original's sequence. */
  private final NavigableMap<Long, Run> runs = new TreeMap<>();

  private EntryCopies() {}

  /** For a log that consists of the copies of all entries from a sequence on. */
  static EntryCopies in(EntryTable log, long from) {
    EntryCopies copies = new EntryCopies();
    copies.runs.put(from, new Run(log, -from, Long.MAX_VALUE));
    return copies;
  }

  /** Searches what the node's other incarnations wrote since a timestamp. Needs the originals. */
  static EntryCopies find(Origins origins, EntryTable originals, long since) {
    EntryCopies copies = new EntryCopies();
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
      for (EntryRow row : log.headers(first, first + 1)) {
        CellReader.entryPages(origins, log, row.version - 1)
            .forEach(page -> page.forEach(entry -> copies.addIfCopy(originals, log, entry)));
      }
    }
    return copies;
  }

  private void addIfCopy(EntryTable originals, EntryTable log, Entry entry) {
    CopyNote note =
        CopyNote.in(entry).filter(one -> one.origin().equals(originals.origin())).orElse(null);
    // Another side of a fork has the same sequences, at other times.
    if (note == null
        || originals.headers(note.sequence(), note.sequence() + 1).stream()
            .noneMatch(row -> row.stamp == note.timestamp())) {
      return;
    }
    long original = note.sequence();
    long offset = entry.sequence() - original;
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
}
