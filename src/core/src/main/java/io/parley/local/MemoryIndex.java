package io.parley.local;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.LogIndex.Location;
import io.parley.replica.LogIndex.SequenceRange;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.internal.identity.SourceNumbers;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The index of a {@link MemoryStore}. Filtered reads scan the log. */
final class MemoryIndex implements LogIndex {
  private final MemoryStore store;
  private final Map<Hash, List<Location>> identities = new LinkedHashMap<>();
  private final SortedMap<String, StreamSummary> streams = new TreeMap<>();
  private final MemoryIdentityIndex records;

  /** Counts the rewrites of the log, each of which calls {@link #recount}. */
  private long generation;

  MemoryIndex(MemoryStore store) {
    this.store = store;
    this.records = new MemoryIdentityIndex(store);
  }

  void copyFrom(MemoryIndex other) {
    identities.putAll(other.identities);
    streams.putAll(other.streams);
    records.copyFrom(other.records);
  }

  void add(Entry entry) {
    count(entry);
    Hash hash = entry.header().identity();
    if (hash != null) {
      identities.merge(
          hash,
          List.of(new Location(entry.origin(), entry.sequence(), entry.version())),
          (known, added) -> Stream.concat(known.stream(), added.stream()).toList());
    }
    addNumber(entry);
  }

  /** Notes the source's number of an entry that has its body. */
  void addNumber(Entry entry) {
    Identity identity = entry.attributes().identity();
    if (identity != null && identity.sequence() > 0) {
      records.add(sourceOf(identity), identity.sequence(), identity.sequence());
    }
  }

  private static UUID sourceOf(Identity identity) {
    return SourceNumbers.hashOf(Objects.requireNonNull(identity.source()));
  }

  @Override
  public long generation() {
    return generation;
  }

  /**
   * Removes an entry's identity and number. Call {@link #recount} afterwards for the streams'
   * totals.
   */
  void remove(Entry entry) {
    Identity identity = entry.attributes().identity();
    if (forget(entry) && identity != null && identity.sequence() > 0) {
      records.remove(sourceOf(identity), identity.sequence());
    }
  }

  /**
   * Removes an entry from the index of identities, but keeps its source's number, as a cut must.
   * Returns whether this was the last entry with its identity.
   */
  boolean forget(Entry entry) {
    Hash hash = entry.header().identity();
    Location location = new Location(entry.origin(), entry.sequence(), entry.version());
    identities.computeIfPresent(
        hash, (same, known) -> known.stream().filter(one -> !one.equals(location)).toList());
    return identities.remove(hash, List.of());
  }

  /**
   * Computes the streams' totals again after bodies or entries were deleted. Unlike {@link
   * #recount}, it keeps listing a stream that has no entries left, with its last timestamp.
   */
  void pruned(Stream<Entry> all) {
    streams.replaceAll((name, old) -> new StreamSummary(0, 0, old.last(), old.last()));
    all.forEach(this::count);
  }

  /** Computes the streams' totals again, after timestamps have changed. */
  void recount(Stream<Entry> all) {
    generation++;
    streams.clear();
    all.forEach(this::count);
  }

  /**
   * Adds an entry to its stream's totals. Only entries with a body count for the number, the bytes
   * and the first timestamp, but every entry counts for the last timestamp.
   */
  private void count(Entry entry) {
    streams.merge(
        entry.stream(),
        new StreamSummary(
            entry.hasBody() ? 1 : 0,
            entry.hasBody() ? entry.header().size() : 0,
            entry.timestamp(),
            entry.timestamp()),
        (a, b) ->
            new StreamSummary(
                a.entries() + b.entries(),
                a.bytes() + b.bytes(),
                a.entries() == 0
                    ? b.first()
                    : b.entries() == 0 ? a.first() : Math.min(a.first(), b.first()),
                Math.max(a.last(), b.last())));
  }

  @Override
  public List<Entry> entries(
      EntryFilter filter, Origin origin, long after, long upTo, int max, long bytes) {
    return store.entries(filter, origin, after, upTo, max, bytes);
  }

  @Override
  public Map<Hash, List<Location>> locate(Set<Hash> wanted) {
    store.read();
    return wanted.stream()
        .filter(identities::containsKey)
        .collect(Collectors.toMap(hash -> hash, hash -> identities.getOrDefault(hash, List.of())));
  }

  @Override
  public Entry entry(Location location) {
    return find(location).orElseThrow();
  }

  @Override
  public Optional<Entry> find(Location location) {
    return store
        .entries(location.origin(), location.version() - 1, location.version(), 1, 1)
        .stream()
        .findFirst();
  }

  @Override
  public SortedMap<String, StreamSummary> streams() {
    return Collections.unmodifiableSortedMap(streams);
  }

  @Override
  public List<SequenceRange> sequences(String source, int max) {
    return records.numbers(SourceNumbers.hashOf(source), 0, max).ranges().stream()
        .map(range -> new SequenceRange(range.first(), range.last()))
        .toList();
  }

  @Override
  public MemoryIdentityIndex identities() {
    return records;
  }

  @Override
  public boolean expire(VersionVector stable, long before, int max) {
    List<Hash> due =
        identities.entrySet().stream()
            .filter(
                one ->
                    one.getValue().size() == 1
                        && isDue(entry(one.getValue().get(0)), stable, before))
            .limit(max)
            .map(Map.Entry::getKey)
            .toList();
    due.forEach(identities::remove);
    return due.size() == max;
  }

  private static boolean isDue(Entry entry, VersionVector stable, long before) {
    Identity identity = entry.attributes().identity();
    return identity != null
        && identity.id() != null
        && entry.timestamp() < before
        && entry.version() <= stable.get(entry.origin());
  }
}
