package io.parley.local;

import io.parley.merkle.Hash;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.NamedCell;
import io.parley.replica.Store;
import io.parley.replica.internal.identity.IdentityIndex;
import io.parley.replica.internal.identity.IdentityPolicy;
import io.parley.replica.internal.identity.SourceNumbers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link MemoryStore}'s index that recognises repeated appends after their entries
 * are gone: the identities of cut entries, and the sequence numbers that each source has used.
 */
@NullMarked
final class MemoryIdentityIndex implements IdentityIndex<Store> {
  private final MemoryStore store;
  private final IdentityPolicy policy = new IdentityPolicy();

  /**
   * For each identity of a cut entry, the names of the <b>blocks</b> that list it. A block is a
   * cell that records such identities.
   */
  private final Map<Hash, SortedSet<String>> cut = new HashMap<>();

  /** The names of all blocks. */
  private final SortedSet<String> blocks = new TreeSet<>();

  /**
   * The numbers that each source has used, as ranges that neither overlap nor touch. A range maps
   * its last number to its first, so {@code ceilingEntry(n)} finds the only range that can hold n.
   */
  private final NavigableMap<UUID, NavigableMap<Long, Long>> sources = new TreeMap<>();

  MemoryIdentityIndex(MemoryStore store) {
    this.store = store;
  }

  void copyFrom(MemoryIdentityIndex other) {
    other.cut.forEach((identity, names) -> cut.put(identity, new TreeSet<>(names)));
    blocks.addAll(other.blocks);
    other.sources.forEach((source, ranges) -> sources.put(source, new TreeMap<>(ranges)));
  }

  void put(NamedCell cell) {
    for (Hash identity : CellKinds.traits(cell.kind()).identities(cell)) {
      cut.computeIfAbsent(identity, same -> new TreeSet<>()).add(cell.name());
      blocks.add(cell.name());
    }
    SourceNumbers numbers = CellKinds.traits(cell.kind()).numbers(cell);
    if (numbers != null) {
      numbers.ranges().forEach(range -> add(numbers.source(), range.first(), range.last()));
    }
  }

  void take(NamedCell cell) {
    for (Hash identity : CellKinds.traits(cell.kind()).identities(cell)) {
      cut.getOrDefault(identity, new TreeSet<>()).remove(cell.name());
      // This removes the identity only if no block is left for it.
      cut.remove(identity, Set.of());
      blocks.remove(cell.name());
    }
  }

  /** Adds a range, and merges it with those that it overlaps or touches: 1-3 and 4-6 become 1-6. */
  void add(UUID source, long first, long last) {
    NavigableMap<Long, Long> ranges = sources.computeIfAbsent(source, same -> new TreeMap<>());
    long from = first;
    long to = last;
    for (Map.Entry<Long, Long> next = ranges.ceilingEntry(first - 1);
        next != null && next.getValue() - 1 <= last;
        next = ranges.ceilingEntry(first - 1)) {
      from = Math.min(from, next.getValue());
      to = Math.max(to, next.getKey());
      ranges.remove(next.getKey());
    }
    ranges.put(to, from);
  }

  /** Removes one number, which may split its range in two. */
  void remove(UUID source, long number) {
    NavigableMap<Long, Long> ranges = sources.getOrDefault(source, new TreeMap<>());
    Map.Entry<Long, Long> range = ranges.ceilingEntry(number);
    if (range != null && range.getValue() <= number) {
      ranges.remove(range.getKey());
      if (range.getValue() < number) {
        ranges.put(number - 1, range.getValue());
      }
      if (number < range.getKey()) {
        ranges.put(range.getKey(), number + 1);
      }
    }
  }

  @Override
  public Store store() {
    return store;
  }

  @Override
  public IdentityPolicy policy() {
    return policy;
  }

  @Override
  public List<Place> places(Hash identity) {
    return store.index().locate(Set.of(identity)).getOrDefault(identity, List.of()).stream()
        .map(store.index()::entry)
        .map(MemoryIdentityIndex::place)
        .toList();
  }

  private static Place place(Entry entry) {
    return new Place(entry.origin(), entry.sequence(), entry.version(), entry.timestamp());
  }

  @Override
  public Map<Hash, List<String>> blocks(Set<Hash> identities) {
    store.read();
    Map<Hash, List<String>> found = new HashMap<>();
    for (Hash identity : identities) {
      SortedSet<String> its = cut.get(identity);
      if (its != null) {
        found.put(identity, List.copyOf(its));
      }
    }
    return found;
  }

  @Override
  public List<String> blocks(String after, String before, int max) {
    store.read();
    return blocks.headSet(before).stream()
        .filter(name -> name.compareTo(after) > 0)
        .limit(max)
        .toList();
  }

  @Override
  public List<UUID> sources(@Nullable UUID after, int max) {
    store.read();
    return (after == null ? sources : sources.tailMap(after, false))
        .keySet().stream().limit(max).toList();
  }

  @Override
  public SourceNumbers numbers(UUID source, long from, int max) {
    store.read();
    return new SourceNumbers(
        source,
        sources.getOrDefault(source, new TreeMap<>()).tailMap(from, true).entrySet().stream()
            .limit(max)
            .map(range -> new SourceNumbers.Range(range.getValue(), range.getKey()))
            .toList());
  }
}
