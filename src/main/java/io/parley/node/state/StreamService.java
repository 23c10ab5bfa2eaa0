package io.parley.node.state;

import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.LogIndex.SequenceRange;
import io.parley.replica.LogIndex.StreamSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** What this node has of each stream and source. Thread-safe. */
public final class StreamService {
  private static final int MAX_GAPS = 1000;

  /**
   * The stored sequence numbers of a source.
   *
   * @param highWater every number up to this one is stored
   * @param highest every number up to this one is stored or in a gap
   * @param more whether the list was cut, so that higher numbers are stored too
   */
  public record SourceProgress(
      long highWater, List<SequenceRange> gaps, long highest, boolean more) {}

  private final LogIndex index;

  public StreamService(LogIndex index) {
    this.index = index;
  }

  /** The totals of the local entries, by stream. It costs no query. */
  public SortedMap<String, StreamSummary> all() {
    return index.streams();
  }

  public SourceProgress progress(String source) {
    List<SequenceRange> gaps = new ArrayList<>();
    long highWater = 0;
    long highest = 0;
    for (SequenceRange stored : index.sequences(source, MAX_GAPS + 2)) {
      if (gaps.size() == MAX_GAPS) {
        return new SourceProgress(highWater, gaps, highest, true);
      }
      if (stored.first() == 1) {
        highWater = stored.last();
      } else {
        gaps.add(new SequenceRange(highest + 1, stored.first() - 1));
      }
      highest = stored.last();
    }
    return new SourceProgress(highWater, gaps, highest, false);
  }

  /** The stream of each entry with this sequence number that is not cut. */
  public List<String> streamsOf(String source, long sequence) {
    // The hash of a sequence number is the same in every stream.
    Hash identity = Identity.of(source, sequence).hash(Entry.DEFAULT_STREAM);
    return index.locate(Set.of(identity)).getOrDefault(identity, List.of()).stream()
        .flatMap(location -> index.find(location).stream())
        .map(Entry::stream)
        .toList();
  }
}
