package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.internal.Producer;
import io.parley.replica.internal.identity.IdentityIndex;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Port: finds entries without scanning the log. It reflects every commit of its {@link Store}, and
 * has the same rules for threads and failures.
 */
public interface LogIndex {
  /**
   * The totals of a stream's entries that have a body, with every stored copy of an identity.
   *
   * @param bytes of the payloads
   * @param first the least timestamp
   * @param last the greatest timestamp
   */
  record StreamSummary(long entries, long bytes, long first, long last) {}

  /** Where an entry is. */
  record Location(Origin origin, long sequence, long version) {}

  /** Consecutive sequence numbers of a source, both inclusive. */
  record SequenceRange(long first, long last) {}

  /** As {@link Store#entries}, but only those that the filter selects. */
  List<Entry> entries(
      EntryFilter filter, Origin origin, long after, long upTo, int max, long bytes);

  /**
   * The first {@code max} of {@link #entries}, for statistics. They may lack their bodies, and need
   * not be checked against the log's tree.
   */
  default List<Entry> headers(EntryFilter filter, Origin origin, long after, long upTo, int max) {
    return entries(filter, origin, after, upTo, max, Long.MAX_VALUE);
  }

  /** The entries with each of these identities. Unknown identities are left out. */
  Map<Hash, List<Location>> locate(Set<Hash> identities);

  /** The entry at a location that {@link #locate} returned. */
  Entry entry(Location location);

  /** As {@link #entry}, for a reader beside the writer: empty if the entry has been cut since. */
  default Optional<Entry> find(Location location) {
    return Optional.of(entry(location));
  }

  /** The writers and streams of a source, if the index keeps them. Not for programs. */
  default List<Producer> producers(String source) {
    return List.of();
  }

  /** Whether a number is among a source's {@link #sequences}. */
  default boolean hasSequence(String source, long number) {
    return sequences(source, Integer.MAX_VALUE).stream()
        .anyMatch(range -> range.first() <= number && number <= range.last());
  }

  /** The streams that have had entries, by name. It costs no query. */
  SortedMap<String, StreamSummary> streams();

  /**
   * The first {@code max} ranges that are stored of a source, ascending, with gaps between them.
   */
  List<SequenceRange> sequences(String source, int max);

  /**
   * Forgets the ids of entries that are older than {@code before} and covered by {@code stable}.
   * Sequence numbers are kept, and so are ids with several entries, which the feed needs. Only the
   * store's writer may call this. Parley's nodes never do, because their feeds would then depend on
   * when they had forgotten an id.
   *
   * @param max the number of entries to examine
   * @return whether more may be due
   */
  boolean expire(VersionVector stable, long before, int max);

  /**
   * Changes whenever entries may have been removed or changed, which outdates caches. Retention and
   * erasure need not change it: headers stay until the cut, which the state shows. It costs no
   * query.
   */
  default long generation() {
    return 0;
  }

  /**
   * The first position from which it reads the filter's streams. With an archive, that is before
   * the local cuts.
   */
  default VersionVector cuts(ReplicaState state, EntryFilter filter) {
    return state.cuts();
  }

  /** As {@link Store#earliest}, for the entries that this index reads. */
  default long earliest(Store store, Origin origin, long after) {
    return store.earliest(origin, after);
  }

  /**
   * As {@link #entries}, but a long search may return only the last entry that it has passed, which
   * the filter does not select.
   */
  default List<Entry> search(
      EntryFilter filter, Origin origin, long after, long upTo, int max, long bytes) {
    return entries(filter, origin, after, upTo, max, bytes);
  }

  /**
   * The copies that {@link #locate} may have forgotten, by {@link CopiesCell#nameOf}. Ask for them
   * after it.
   */
  default List<CopiesCell.Copy> archivedCopies(String block) {
    return List.of();
  }

  /** For Parley's own stores. Without it, an identity is recognised while it can be located. */
  default @Nullable IdentityIndex<Store> identities() {
    return null;
  }
}
