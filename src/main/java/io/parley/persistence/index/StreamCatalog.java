package io.parley.persistence.index;

import io.parley.persistence.log.OriginKey;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.StreamPattern;
import jakarta.persistence.EntityManager;
import java.util.BitSet;
import java.util.Collections;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The streams' numbers and totals in memory. Only the writer adds to it; any thread may read. */
final class StreamCatalog {
  private final ConcurrentNavigableMap<String, Integer> numbers = new ConcurrentSkipListMap<>();
  private final SortedMap<String, StreamSummary> totals = new ConcurrentSkipListMap<>();
  private int lastNumber;

  static StreamCatalog read(EntityManager em) {
    StreamCatalog catalog = new StreamCatalog();
    String query =
        "select s.name, min(s.id), sum(s.entries), sum(s.sizeBytes), min(s.firstStamp),"
            + " max(s.lastStamp) from StreamRow s group by s.name";
    for (Object[] row : em.createQuery(query, Object[].class).getResultList()) {
      catalog.add(
          (String) row[0],
          (int) OriginKey.number((Long) row[1]),
          new StreamSummary((Long) row[2], (Long) row[3], (Long) row[4], (Long) row[5]));
    }
    return catalog;
  }

  void add(StreamRow row) {
    add(
        row.name,
        row.streamNo(),
        new StreamSummary(row.entries, row.sizeBytes, row.firstStamp, row.lastStamp));
  }

  private void add(String name, int number, StreamSummary added) {
    numbers.putIfAbsent(name, number);
    lastNumber = Math.max(lastNumber, number);
    totals.merge(
        name,
        added,
        (a, b) ->
            new StreamSummary(
                a.entries() + b.entries(),
                a.bytes() + b.bytes(),
                Math.min(a.first(), b.first()),
                Math.max(a.last(), b.last())));
  }

  @Nullable Integer number(String stream) {
    return numbers.get(stream);
  }

  int lastNumber() {
    return lastNumber;
  }

  SortedMap<String, StreamSummary> totals() {
    return Collections.unmodifiableSortedMap(totals);
  }

  /** The numbers of the streams that a filter with patterns selects; null if it selects all. */
  @Nullable BitSet matching(EntryFilter filter) {
    BitSet matching = new BitSet();
    for (StreamPattern pattern : filter.streams().get(0)) {
      int wildcard = pattern.text().indexOf('*');
      String first = wildcard < 0 ? pattern.text() : pattern.text().substring(0, wildcard);
      String last = wildcard < 0 ? first : first + Character.MAX_VALUE;
      numbers
          .subMap(first, true, last, true)
          .forEach((name, number) -> matching.set(number, filter.matchesStream(name)));
    }
    // Not size(), which may miss a stream that is just being added, and that the loop has seen.
    return numbers.values().stream().allMatch(matching::get) ? null : matching;
  }
}
