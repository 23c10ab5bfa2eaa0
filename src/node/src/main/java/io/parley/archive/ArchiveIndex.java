package io.parley.archive;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.Absence;
import io.parley.replica.CopiesCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex;
import io.parley.replica.LogIndex.Location;
import io.parley.replica.LogIndex.SequenceRange;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.LogMark;
import io.parley.replica.LogStart;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.internal.identity.IdentityIndex;
import io.parley.tlog.Tile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LogIndex} that also finds archived entries. It asks the node's own index wherever that
 * is complete, and scans the archive's headers elsewhere, because the archive has no index.
 *
 * <p>The local index lacks the entries before the log's cut, whose rows are deleted. It also lacks
 * the key of every entry whose body is archived. Both boundaries can advance during a read, so a
 * local result is used only if the boundary is still behind it afterwards.
 */
final class ArchiveIndex implements LogIndex {
  /**
   * A {@link #search} returns after this many blocks without a match, so that each call is bounded.
   */
  private static final int SEARCH_BLOCKS = 32;

  /**
   * The parameters of one read.
   *
   * @param blocks the most blocks to scan without a match
   * @param bodies false if headers are enough
   */
  private record Query(
      EntryFilter filter, Origin origin, int max, long bytes, long blocks, boolean bodies) {}

  private final Store store;
  private final LogIndex local;
  private final RemovalRecords records;
  private final CheckedObjects checked;
  private final WholeLogs logs;
  private final ReadAhead readAhead;

  ArchiveIndex(
      Store store,
      LogIndex local,
      RemovalRecords records,
      CheckedObjects checked,
      WholeLogs logs,
      ReadAhead readAhead) {
    this.store = store;
    this.local = local;
    this.records = records;
    this.checked = checked;
    this.logs = logs;
    this.readAhead = readAhead;
  }

  @Override
  public VersionVector cuts(ReplicaState state, EntryFilter filter) {
    // A reader can begin before the local cut, at the first entry that the archive still has.
    // A log that can be read from its beginning has no cut.
    Map<Origin, Long> first = new HashMap<>(state.cuts().asMap());
    first.replaceAll(
        (origin, cut) -> Math.min(cut, logs.first(logs.cut(state, origin), filter).version()));
    first.values().removeIf(version -> version == 0);
    return VersionVector.of(first);
  }

  @Override
  public long earliest(Store from, Origin origin, long after) {
    long earliest = from.earliest(origin, after);
    // The store knows no timestamps before the cut, so 0 is the only safe lower bound there.
    return after < logs.published().of(origin).pruning().cutVersion() ? 0 : earliest;
  }

  @Override
  public List<Entry> entries(
      EntryFilter filter, Origin origin, long after, long upTo, int max, long bytes) {
    return read(new Query(filter, origin, max, bytes, Long.MAX_VALUE, true), after, upTo);
  }

  @Override
  public List<Entry> search(
      EntryFilter filter, Origin origin, long after, long upTo, int max, long bytes) {
    return read(new Query(filter, origin, max, bytes, SEARCH_BLOCKS, true), after, upTo);
  }

  private List<Entry> read(Query query, long after, long upTo) {
    long unindexed = unindexed(query, logs.published());
    for (long at = after; at < upTo; ) {
      if (at < unindexed) {
        List<Entry> found = scan(query, at, Math.min(unindexed, upTo));
        if (!found.isEmpty()) {
          return found;
        }
        at = unindexed;
      } else {
        List<Entry> found =
            query.bodies()
                ? local.entries(
                    query.filter(), query.origin(), at, upTo, query.max(), query.bytes())
                : local.headers(query.filter(), query.origin(), at, upTo, query.max());
        // Entries may have moved during the read.
        unindexed = unindexed(query, logs.visible());
        if (at >= unindexed) {
          return query.bodies() && found.stream().anyMatch(Entry::isArchived)
              ? take(query, found, one -> Optional.of(checked.resolve(one)))
              : found;
        }
      }
    }
    return List.of();
  }

  /**
   * Returns the version up to which the local index may miss matching entries. The index forgets an
   * entry's key when the body is archived, and the whole entry when the log is cut.
   */
  private long unindexed(Query query, ReplicaState state) {
    EntryFilter filter = query.filter();
    LogStart cut = logs.cut(state, query.origin());
    // The part before the cut matters only if it reaches the filter's times, and the archive may
    // have the filter's streams.
    long end =
        cut != null
                && cut.timestamp() >= filter.from()
                && logs.first(cut, filter).size() < cut.size()
            ? cut.version()
            : 0;
    if (filter.key() == null) {
      return end;
    }
    // Entries without a body have yet to be matched with their records, so it is unknown which of
    // them are archived. The whole log is scanned then.
    if (state.of(query.origin()).pruning().unverified() > 0) {
      return Long.MAX_VALUE;
    }
    return RemovalRecords.of(records.archived(), query.origin()).stream()
        .filter(cell -> filter.matchesStream(cell.name()) && cell.latest() >= filter.from())
        .mapToLong(cell -> cell.upTo().version())
        .reduce(end, Math::max);
  }

  /**
   * Reads headers block by block, and returns the matches of the first block that has any. If the
   * query's limit of blocks is reached first, it returns the last header read, even though that
   * does not match, so that the caller can continue from there.
   */
  private List<Entry> scan(Query query, long after, long upTo) {
    EntryFilter filter = query.filter();
    Predicate<Entry> candidate = byHeader(filter);
    LogStart cut = logs.cut(logs.published(), query.origin());
    // Begin at the cut if all before it is too old, and otherwise at the archive's first entry.
    long at =
        Math.max(
            after,
            (LogMark.of(cut).timestamp() < filter.from()
                    ? LogMark.of(cut)
                    : logs.first(cut, filter))
                .version());
    for (long blocks = 1; ; blocks++) {
      List<Entry> page = logs.headers(query.origin(), at, upTo);
      if (page.isEmpty() || page.get(0).timestamp() >= filter.to()) {
        return List.of();
      }
      Entry last = WholeLogs.last(page);
      at = last.version();
      if (cut != null && at < Math.min(upTo, cut.version())) {
        long block = last.sequence() / Tile.WIDTH;
        // The whole block is too old, so jump to the first block that reaches the filter's times.
        if (last.timestamp() < filter.from()) {
          Entry next = logs.search(cut, block + 1, one -> one.timestamp() >= filter.from()).get(0);
          // If the range ends within the last block, the search finds that block again.
          at = Math.max(at, next.version() - 1);
          continue;
        }
        readAhead.after(cut, block, candidate);
      }
      List<Entry> found =
          take(
              query,
              page,
              one ->
                  candidate.test(one)
                      ? (query.bodies() ? load(one) : Optional.of(one))
                          .filter(entry -> filter.key() == null || filter.matches(entry))
                      : Optional.empty());
      if (!found.isEmpty()) {
        return found;
      }
      if (blocks >= query.blocks()) {
        return List.of(last.without(Absence.ARCHIVED));
      }
    }
  }

  /** Tests what a header can show. A header has no key, but it has the key's partition. */
  private static Predicate<Entry> byHeader(EntryFilter filter) {
    EntryFilter anyKey = filter.withKey(null);
    int partition = new EntryAttributes(filter.key(), null, null).partition();
    return entry ->
        (filter.key() == null || entry.header().partition() == partition) && anyKey.matches(entry);
  }

  /** Adds the body to a header. It is in the database unless the header says that it is absent. */
  private Optional<Entry> load(Entry header) {
    return header.absence() == null
        ? find(new Location(header.origin(), header.sequence(), header.version()))
        : Optional.of(checked.resolve(header));
  }

  private static List<Entry> take(
      Query query, List<Entry> headers, Function<Entry, Optional<Entry>> load) {
    List<Entry> found = new ArrayList<>();
    long weight = 0;
    for (Entry header : headers) {
      Entry entry = load.apply(header).orElse(null);
      if (entry != null) {
        found.add(entry);
        weight += entry.weight();
        if (found.size() >= query.max() || weight >= query.bytes()) {
          break;
        }
      }
    }
    return found;
  }

  @Override
  public Optional<Entry> find(Location at) {
    return local
        .find(at)
        .or(
            () ->
                logs.cutHeaders(at.origin(), at.sequence(), at.sequence() + 1).stream().findFirst())
        .map(checked::resolve);
  }

  @Override
  public Entry entry(Location location) {
    return find(location).orElseThrow();
  }

  @Override
  public List<CopiesCell.Copy> archivedCopies(String block) {
    ReplicaState state = logs.visible();
    List<LogStart> archived =
        state.cuts().asMap().keySet().stream()
            .flatMap(origin -> Stream.ofNullable(logs.cut(state, origin)))
            .filter(cut -> cut.archived() != null)
            .toList();
    archived.forEach(logs::requireRecords);
    return archived.isEmpty()
        ? List.of()
        : store.named(CopiesCell.KIND, block).stream()
            .flatMap(cell -> cell.copies().stream())
            .toList();
  }

  @Override
  public List<Entry> headers(EntryFilter filter, Origin origin, long after, long upTo, int max) {
    // Only a body shows the key.
    boolean bodies = filter.key() != null;
    return read(
        new Query(filter, origin, max, Long.MAX_VALUE, Long.MAX_VALUE, bodies), after, upTo);
  }

  @Override
  public Map<Hash, List<Location>> locate(Set<Hash> identities) {
    return local.locate(identities);
  }

  @Override
  public SortedMap<String, StreamSummary> streams() {
    return local.streams();
  }

  @Override
  public List<SequenceRange> sequences(String source, int max) {
    return local.sequences(source, max);
  }

  @Override
  public boolean expire(VersionVector stable, long before, int max) {
    return local.expire(stable, before, max);
  }

  @Override
  public @Nullable IdentityIndex<Store> identities() {
    return local.identities();
  }

  @Override
  public long generation() {
    return local.generation();
  }
}
