package io.parley.persistence.index;

import io.parley.persistence.log.OriginKey;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Patterns;
import jakarta.persistence.EntityManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds each stream's totals in memory, and the number that stands for the stream in the index
 * tables. Only the writer changes it; any thread may read.
 */
final class StreamCatalog {
  /**
   * Adds up a stream's rows, of which each origin has one. Any row's id has the stream's number.
   */
  private static final String TOTALS =
      "select sum(entries), sum(size_bytes),"
          + " coalesce(min(case when entries > 0 then first_stamp end), max(last_stamp)),"
          + " max(last_stamp), name, min(id) from parley_stream";

  private record Stored(StreamSummary totals, String name, int number) {
    static Stored of(ResultSet row) throws SQLException {
      return new Stored(
          new StreamSummary(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4)),
          row.getString(5),
          (int) OriginKey.number(row.getLong(6)));
    }
  }

  private final ConcurrentNavigableMap<String, Integer> numbers = new ConcurrentSkipListMap<>();
  private final SortedMap<String, StreamSummary> totals = new ConcurrentSkipListMap<>();
  private int lastNumber;

  static StreamCatalog read(EntityManager em) {
    StreamCatalog catalog = new StreamCatalog();
    Statements.query(em, TOTALS + " group by name", Stored::of)
        .forEach(one -> catalog.add(one.name(), one.number(), one.totals()));
    return catalog;
  }

  /** The stored totals of a known stream. */
  static StreamSummary read(EntityManager em, String stream) {
    return Statements.query(em, TOTALS + " where name = ? group by name", Stored::of, stream)
        .get(0)
        .totals();
  }

  void replace(String stream, StreamSummary summary) {
    totals.put(stream, summary);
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
    totals.merge(name, added, StreamCatalog::sum);
  }

  /** Counts entries with bodies, in streams that have numbers. */
  void addBodies(List<Entry> entries) {
    Map<String, StreamSummary> added = new HashMap<>();
    for (Entry entry : entries) {
      added.merge(
          entry.stream(),
          new StreamSummary(1, entry.header().size(), entry.timestamp(), entry.timestamp()),
          StreamCatalog::sum);
    }
    added.forEach((name, summary) -> totals.merge(name, summary, StreamCatalog::sum));
  }

  private static StreamSummary sum(StreamSummary a, StreamSummary b) {
    return new StreamSummary(
        a.entries() + b.entries(),
        a.bytes() + b.bytes(),
        first(a, b),
        Math.max(a.last(), b.last()));
  }

  /** Returns the timestamp of the oldest body. Without any body, it is that of the last entry. */
  private static long first(StreamSummary a, StreamSummary b) {
    if (a.entries() == 0) {
      return b.entries() == 0 ? Math.max(a.last(), b.last()) : b.first();
    }
    return b.entries() == 0 ? a.first() : Math.min(a.first(), b.first());
  }

  /** The numbers of the known streams that have these names, or match these patterns. */
  BitSet numbers(List<String> streams) {
    BitSet known = new BitSet();
    streams.stream().map(numbers::get).filter(Objects::nonNull).forEach(known::set);
    List<String> patterns = streams.stream().filter(Patterns::hasWildcard).toList();
    if (!patterns.isEmpty()) {
      numbers.entrySet().stream()
          .filter(stream -> Patterns.anyCovers(patterns, stream.getKey()))
          .forEach(stream -> known.set(stream.getValue()));
    }
    return known;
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
    // A stream must match every list of patterns, so the first list is enough to find the
    // candidates. They are the names that begin with a pattern's text before its wildcard.
    for (StreamPattern pattern : filter.streams().get(0)) {
      int wildcard = pattern.text().indexOf('*');
      String first = wildcard < 0 ? pattern.text() : pattern.text().substring(0, wildcard);
      String last = wildcard < 0 ? first : first + Character.MAX_VALUE;
      numbers
          .subMap(first, true, last, true)
          .forEach((name, number) -> matching.set(number, filter.matchesStream(name)));
    }
    // Comparing the count with size() would be wrong: it may miss a stream that is just being
    // added, and that the loop has seen.
    return numbers.values().stream().allMatch(matching::get) ? null : matching;
  }
}
