package io.parley.app.view.columns;

import io.parley.app.view.query.EntryOrder;
import io.parley.app.view.query.EntryOrder.Place;
import io.parley.app.view.query.Filter;
import io.parley.app.view.query.Match;
import io.parley.app.view.rows.Key;
import io.parley.app.view.rows.Position;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.NumericDocValues;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first {@code max} rows of a search in an {@link EntryOrder}, with a heap of that size.
 * An instance serves one search.
 *
 * <p>For the newest rows, it reads the segments with the latest times first. Once the heap is full,
 * it narrows the range of times to skip all that is older. An order by value has no such shortcut,
 * and reads that column of all selected rows.
 */
public final class Newest {
  /** A segment is read backwards in parts of this size, because its later rows tend to be newer. */
  private static final int STRIDE = 16_384;

  /**
   * Which rows are wanted.
   *
   * @param match the terms, words and filter that the rows must match. If the filter throws for a
   *     row, that row is found too, so that the caller can report the error
   * @param counted whether only counted rows are wanted
   * @param from the least time
   * @param to exclusive
   */
  public record Query(
      Match match,
      boolean counted,
      Predicate<String> streams,
      long from,
      long to,
      EntryOrder order) {}

  private record Hit(Place place, long time, long timestamp, Segment segment, int doc) {}

  private final Query query;
  private final EntryOrder order;
  private final @Nullable Place start;
  private final long startTime;
  private final long startTimestamp;
  private final int max;
  private final TimeRange range;

  /** The best rows so far. The head is the worst of them, which is dropped first. */
  private final PriorityQueue<Hit> hits;

  private Newest(Query query, @Nullable Place start, int max) {
    this.query = query;
    this.start = start;
    this.order = query.order();
    this.hits = new PriorityQueue<>((one, other) -> order.compare(other.place(), one.place()));
    // In the order of time, no row of this page is newer than its start. In an order by value, any
    // time of the query can follow the start.
    Key newest =
        start == null || order.isByValue() ? Position.before(query.to()) : start.position();
    this.startTime = Position.time(newest);
    this.startTimestamp = Position.timestamp(newest);
    this.max = max;
    // The range's end is exclusive, and must still include startTime, which further rows may
    // share.
    this.range = new TimeRange(query.from(), Math.min(startTime, query.to() - 1) + 1);
  }

  /** The contents of at most {@code max} rows from a place on, or from the first, in order. */
  public static List<byte[]> find(Snapshot snapshot, Query query, @Nullable Place start, int max)
      throws IOException {
    return new Newest(query, start, max).find(snapshot);
  }

  private List<byte[]> find(Snapshot snapshot) throws IOException {
    // A term is often missing, and then the segment's times are not needed.
    List<Segment> segments = new ArrayList<>();
    for (Segment segment : snapshot.segments) {
      if (segment.matching(query.match()) != null) {
        segments.add(segment);
      }
    }
    // The complement reverses the order, so the segment with the latest time comes first.
    segments = Snapshot.overlapping(segments, range, Comparator.comparingLong(one -> ~one.last));
    Filter filter = query.match().filter();
    // offer() narrows the range as the heap fills, so the overlap is tested again for each part.
    for (Segment segment : segments) {
      FilterScan test =
          filter == null || !segment.times().overlaps(range)
              ? null
              : new FilterScan(segment, filter);
      for (int end = segment.reader.maxDoc();
          end > 0 && segment.times().overlaps(range);
          end -= STRIDE) {
        scan(segment, test, Math.max(0, end - STRIDE), end);
      }
    }
    // Only the rows that have stayed in the heap are fetched, in each segment's own order.
    Map<Place, byte[]> found = new TreeMap<>(order::compare);
    for (Segment segment : segments) {
      List<Hit> its =
          hits.stream()
              .filter(hit -> hit.segment().equals(segment))
              .sorted(Comparator.comparingInt(Hit::doc))
              .toList();
      List<byte[]> contents = segment.contents(its.stream().mapToInt(Hit::doc));
      for (int i = 0; i < its.size(); i++) {
        found.put(its.get(i).place(), contents.get(i));
      }
    }
    return List.copyOf(found.values());
  }

  private void scan(Segment segment, @Nullable FilterScan filter, int first, int end)
      throws IOException {
    if (filter != null) {
      filter.rewind();
    }
    NumericDocValues kinds = segment.numbers(Columns.KIND);
    NumericDocValues timestamps = segment.numbers(Columns.TIMESTAMP);
    // An order by time has no value. Column 0 then stands in, and is never read.
    int value = Math.max(0, order.value());
    NumericDocValues codes =
        order.isByValue() ? segment.numbers(Columns.VALUES.get(value)) : DocValues.emptyNumeric();
    BinaryDocValues large = DocValues.getBinary(segment.reader, Columns.LARGE_VALUES.get(value));
    var origins = new Dictionary<>(segment.sorted(Columns.ORIGIN), Columns::copy);
    var allowed =
        new Dictionary<>(
            segment.sorted(Columns.SOURCE),
            source -> query.streams().test(Columns.reader(source).name()));
    segment.forEach(
        segment.matching(query.match()),
        first,
        end,
        range,
        null,
        (doc, time) -> {
          BigDecimal number =
              codes.advanceExact(doc) ? Columns.number(codes.longValue(), large, doc) : null;
          // A document of Kind.TRACE has no timestamp, and drops out at once. Each advanceExact
          // positions its column for the longValue after it. A row whose filter throws is kept.
          if (timestamps.advanceExact(doc)
              && mayBeWanted(number, time, timestamps.longValue())
              && kinds.advanceExact(doc)
              && (!query.counted() || kinds.longValue() == Kind.COUNTED.code)
              && allowed.get(allowed.ordinal(doc))
              && (filter == null || filter.test(doc) != FilterScan.Outcome.SKIPPED)) {
            long timestamp = timestamps.longValue();
            Key position = Position.of(time, timestamp, origins.get(origins.ordinal(doc)));
            offer(new Hit(new Place(number, position), time, timestamp, segment, doc));
          }
        });
  }

  /** A cheap test that rules out most rows before their position is built. */
  private boolean mayBeWanted(@Nullable BigDecimal number, long time, long timestamp) {
    // The row comes before the page's start.
    if ((time == startTime && timestamp > startTimestamp)
        || (start != null && order.compareNumbers(number, start.number()) < 0)) {
      return false;
    }
    if (hits.size() < max) {
      return true;
    }
    // The heap is full, so the row must beat its worst hit. A tie passes, because only offer()
    // compares the origins.
    Hit last = hits.element();
    int rank = order.compareNumbers(number, last.place().number());
    return rank == 0
        ? time > last.time() || (time == last.time() && timestamp >= last.timestamp())
        : rank < 0;
  }

  private void offer(Hit hit) {
    if (start == null || order.compare(hit.place(), start) >= 0) {
      hits.add(hit);
      if (hits.size() > max) {
        hits.remove();
      }
      if (hits.size() == max && !order.isByValue()) {
        range.from = hits.element().time();
      }
    }
  }
}
