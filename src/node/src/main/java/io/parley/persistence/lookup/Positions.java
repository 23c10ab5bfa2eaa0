package io.parley.persistence.lookup;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A set of entry positions (see {@link io.parley.persistence.log.OriginKey}), held as ranges that
 * include their start and exclude their end.
 */
final class Positions {
  /** Greater than any position. */
  static final long NONE = Long.MAX_VALUE;

  private final NavigableMap<Long, Long> ends = new TreeMap<>();

  void add(long position) {
    add(position, position + 1);
  }

  void add(long from, long to) {
    if (from >= to) {
      return;
    }
    Map.Entry<Long, Long> before = ends.floorEntry(from);
    long start = before != null && before.getValue() >= from ? before.getKey() : from;
    NavigableMap<Long, Long> joined = ends.subMap(start, true, to, true);
    long end = joined.isEmpty() ? to : Math.max(to, joined.lastEntry().getValue());
    joined.clear();
    ends.put(start, end);
  }

  void addAll(Positions other) {
    other.ends.forEach(this::add);
  }

  boolean isEmpty() {
    return ends.isEmpty();
  }

  boolean contains(long position) {
    Map.Entry<Long, Long> range = ends.floorEntry(position);
    return range != null && position < range.getValue();
  }

  /** The least member from a position on, or {@link #NONE}. */
  long next(long position) {
    if (contains(position)) {
      return position;
    }
    Long start = ends.higherKey(position);
    return start == null ? NONE : start;
  }

  /** The end of each range, by its start. */
  NavigableMap<Long, Long> ranges() {
    return Collections.unmodifiableNavigableMap(ends);
  }
}
