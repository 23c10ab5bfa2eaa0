package io.parley.node.state;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.ArchiveCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.LogIndex.SequenceRange;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.Store;
import io.parley.replica.internal.Owner;
import io.parley.replica.internal.Producer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reports the totals of each stream, and which sequence numbers of a source (a producer that
 * numbers its entries) this node has. Thread-safe.
 */
public final class StreamService {
  /** The most gaps that one {@link SourceProgress} lists. */
  private static final int MAX_GAPS = 1000;

  /**
   * The ranges to read: one before the first gap, one after each gap, and one more to see whether
   * the list goes on.
   */
  private static final int MAX_RANGES = MAX_GAPS + 2;

  /**
   * The stored sequence numbers of a source.
   *
   * @param highWater every number up to this one is stored
   * @param highest every number up to this one is stored or in a gap
   * @param more whether the list was cut, so that higher numbers are stored too
   */
  public record SourceProgress(
      long highWater, List<SequenceRange> gaps, long highest, boolean more) {}

  private final Store store;
  private final LogIndex index;
  private final Supplier<Origin> current;

  /** {@code current} gives the origin under which this node writes. */
  public StreamService(Store store, LogIndex index, Supplier<Origin> current) {
    this.current = current;
    this.store = store;
    this.index = index;
  }

  /** The totals of the local entries, by stream, also of removed streams. It costs no query. */
  public SortedMap<String, StreamSummary> all() {
    return index.streams();
  }

  /** The names in {@link #all} that are not removed. It costs a query if a stream is empty. */
  public SortedSet<String> names() {
    SortedMap<String, StreamSummary> all = new TreeMap<>(index.streams());
    if (all.values().stream().anyMatch(totals -> totals.entries() == 0)) {
      Map<String, Owner> owners = store.owners();
      all.entrySet()
          .removeIf(
              one ->
                  StreamQuota.isRemoved(one.getValue(), owners.get(Owner.ofStream(one.getKey()))));
    }
    return new TreeSet<>(all.keySet());
  }

  /** Whether {@link #names} has the stream. */
  public boolean exists(String stream) {
    StreamSummary totals = index.streams().get(stream);
    return totals != null
        && (totals.entries() > 0
            || !StreamQuota.isRemoved(totals, store.owners().get(Owner.ofStream(stream))));
  }

  /**
   * Whether the stream may have lost bodies before this node came, whose sources' numbers it has
   * yet to get from its peers. Those share them within seconds, so a node has them long before its
   * own entries of the stream expire or are archived.
   */
  public boolean mayLackNumbers(String stream) {
    List<EntryRef> dropped =
        Stream.concat(
                store.named(ExpiryCell.KIND, stream).stream().map(ExpiryCell::upTo),
                store.named(ArchiveCell.KIND, stream).stream().map(ArchiveCell::upTo))
            .toList();
    return !dropped.isEmpty()
        && dropped.stream().noneMatch(last -> last.origin().equals(current.get()));
  }

  /** The numbers of all writers of a source. */
  public SourceProgress progress(String source) {
    return progress(index.sequences(source, MAX_RANGES), false);
  }

  /** The numbers of some writers of a source, by their {@link Producer#id}s. */
  public SourceProgress progress(Set<String> producers) {
    List<SequenceRange> all = new ArrayList<>();
    long readUpTo = Long.MAX_VALUE;
    for (String id : producers) {
      List<SequenceRange> own = index.sequences(Producer.source(id), MAX_RANGES);
      all.addAll(own);
      // This writer may have more ranges than were read. Beyond its last one, an apparent gap could
      // be filled by them, so the result ends there.
      if (own.size() == MAX_RANGES) {
        readUpTo = Math.min(readUpTo, own.get(MAX_RANGES - 1).last());
      }
    }
    long end = readUpTo;
    return progress(
        all.stream()
            .filter(range -> range.first() <= end)
            .sorted(Comparator.comparingLong(SequenceRange::first))
            .toList(),
        end < Long.MAX_VALUE);
  }

  /**
   * Whether the index has this source's numbers for each writer separately. It does not if all of
   * the source's entries were stored without telling writers apart.
   */
  public boolean knowsProducers(String source) {
    // The index notes this fact as the number 1 of a made-up source, the marker.
    return index.hasSequence(Producer.marker(source), 1);
  }

  public List<Producer> producers(String source) {
    return index.producers(source);
  }

  /**
   * Finds the gaps between ranges, which are sorted by their first number and may overlap.
   *
   * @param more whether further ranges were left unread
   */
  private static SourceProgress progress(List<SequenceRange> ranges, boolean more) {
    List<SequenceRange> gaps = new ArrayList<>();
    long highWater = 0;
    long highest = 0;
    for (SequenceRange stored : ranges) {
      if (gaps.size() == MAX_GAPS) {
        return new SourceProgress(highWater, gaps, highest, true);
      }
      if (stored.first() - 1 > highest) {
        gaps.add(new SequenceRange(highest + 1, stored.first() - 1));
      }
      highest = Math.max(highest, stored.last());
      highWater = gaps.isEmpty() ? highest : highWater;
    }
    return new SourceProgress(highWater, gaps, highest, more);
  }

  /** The stream of the first entry with this sequence number that is not cut. */
  public Optional<String> streamOf(String source, long sequence) {
    // A source numbers its entries across all streams, so the hash of such an identity ignores the
    // stream. Any stream will do here.
    Hash identity = Identity.of(source, sequence).hash(Entry.DEFAULT_STREAM);
    return index.locate(Set.of(identity)).getOrDefault(identity, List.of()).stream()
        .flatMap(location -> index.find(location).stream())
        .map(Entry::stream)
        .findFirst();
  }
}
