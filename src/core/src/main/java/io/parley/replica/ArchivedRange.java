package io.parley.replica;

import io.parley.replica.internal.field.Records;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Says which of a log's cut entries are in the archive, and have not merely expired. It is part of
 * the {@link LogStart}, because a new node gets the {@link ArchiveCell}s only much later.
 *
 * @param from where the archived part begins; all entries before it have expired
 * @param streams the streams of the archived entries, ascending; empty if there are too many to
 *     list. Entries of other streams have expired
 * @param record the log's latest {@link ArchiveCell} when it was cut, which comes after the {@link
 *     CopiesCell}s of this part. A node that has taken over the cut from a peer reads the archive
 *     only once it has this write, or knows it to be lost. Before that it may lack expiries and
 *     erasures, and could serve a body that was removed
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

  /** Whether the range may have entries of a stream that passes this test. */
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
