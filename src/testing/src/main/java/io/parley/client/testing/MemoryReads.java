package io.parley.client.testing;

import io.parley.api.data.DataType;
import io.parley.api.tlog.LogEntries;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CounterCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.ReplicaState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the entries and names of a node in memory. It scans where a real node would query. */
record MemoryReads(MemoryNode node) implements LogEntries {
  LogPage page(EntryFilter filter, boolean descending, Optional<LogPosition> after, int max) {
    Comparator<LogPosition> order =
        descending ? Comparator.reverseOrder() : Comparator.naturalOrder();
    List<Entry> rest =
        stored(VersionVector.EMPTY, filter)
            .filter(
                entry -> after.isEmpty() || order.compare(LogPosition.of(entry), after.get()) > 0)
            .sorted(Comparator.comparing(LogPosition::of, order))
            .toList();
    return new LogPage(rest.subList(0, Math.min(max, rest.size())), rest.size() > max);
  }

  /** The selected entries after a cursor, with every copy of an identity. */
  Stream<Entry> stored(VersionVector cursor, EntryFilter filter) {
    return Feed.read(node.store(), node.state(), cursor, Integer.MAX_VALUE - 1, Long.MAX_VALUE)
        .entries()
        .stream()
        .filter(filter::matches);
  }

  /** The names after {@code after} that have a value, in the order of a real node's lists. */
  NamedPage<String> names(DataType<?> type, String prefix, String after, int max) {
    // The built-in counters come first. The other names are in order already, so the comparator
    // serves only to find the place after which the page begins.
    List<String> first = type.ofTheLog();
    Comparator<String> order =
        Comparator.comparing((String name) -> !first.contains(name))
            .thenComparing(Comparator.naturalOrder());
    List<String> names =
        Stream.concat(first.stream(), node.store().names(type.kind()).stream())
            .distinct()
            .filter(name -> name.startsWith(prefix))
            .filter(name -> after.isEmpty() || order.compare(name, after) > 0)
            .filter(name -> type.exists(node.data(), name))
            .limit(max + 1L)
            .toList();
    return NamedPage.first(max, names, name -> name);
  }

  /** The shares of each counter with a prefix. */
  Stream<List<CounterCell>> counterShares(String prefix) {
    return node.store().all(CounterCell.KIND).stream()
        .filter(share -> share.name().startsWith(prefix))
        .collect(Collectors.groupingBy(CounterCell::name, TreeMap::new, Collectors.toList()))
        .values()
        .stream();
  }

  @Override
  public ReplicaState state() {
    return node.state();
  }

  @Override
  public Optional<Entry> entry(Origin origin, long sequence) {
    return headers(origin, sequence, sequence + 1).stream().findFirst();
  }

  @Override
  public List<Entry> withBodies(List<Entry> headers, EntryFilter filter) {
    // The entries in memory come with their bodies already.
    return headers;
  }

  /** There are none unless the node has them all. */
  @Override
  public List<Entry> headers(Origin origin, long from, long to) {
    List<Entry> found =
        node.store().entries(origin, 0, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE).stream()
            .filter(entry -> entry.sequence() >= from && entry.sequence() < to)
            .toList();
    return found.size() == to - from ? found : List.of();
  }
}
