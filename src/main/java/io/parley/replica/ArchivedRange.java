package io.parley.replica;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The cut part of a log that the archive has. It travels with the cut, because a new node gets the
 * {@link ArchiveCell}s much later.
 *
 * @param from all entries before it have expired
 * @param streams of the archived entries, ascending; none if they are too many. The others have
 *     expired
 * @param record a write that comes after the {@link CopiesCell}s of this part
 */
public record ArchivedRange(LogMark from, List<String> streams, EntryRef record) {
  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public ArchivedRange {
    streams = Records.ascending("streams", streams, one -> one, LogStart.MAX_STREAMS);
    streams.forEach(StreamPattern::requireName);
  }

  /** This range with a further stream, and a later record. */
  public ArchivedRange with(String stream, EntryRef later) {
    SortedSet<String> all = new TreeSet<>(streams);
    all.add(stream);
    return new ArchivedRange(
        from,
        streams.isEmpty() || all.size() > LogStart.MAX_STREAMS ? List.of() : List.copyOf(all),
        later);
  }

  /** Whether it can have bodies of such a stream. */
  public boolean mayInclude(Predicate<String> stream) {
    return streams.isEmpty() || streams.stream().anyMatch(stream);
  }

  static ArchivedRange read(FieldReader in) {
    return new ArchivedRange(LogMark.read(in), in.texts(LogStart.MAX_STREAMS), EntryRef.read(in));
  }

  void write(FieldWriter to) {
    record.write(from.write(to).texts(streams));
  }
}
