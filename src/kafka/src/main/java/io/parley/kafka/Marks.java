package io.parley.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Remembers when the {@link Sender} was at which offset of a partition, so that the command {@code
 * resend} can go back to a time. A record's timestamp cannot tell that, because the record may be
 * sent days later. Older marks are thinned out, so that those of many years fit into the metadata
 * of an offset.
 *
 * @param offsets by the time in seconds since the epoch. Parley had all earlier records by then
 */
record Marks(NavigableMap<Long, Long> offsets) {
  static final Marks NONE = new Marks(new TreeMap<>());

  private static final long STEP_SECONDS = 60;

  /** Adds the offset of the next record to send, unless the last mark is recent. */
  Marks with(long millis, long offset) {
    // The time is rounded up, so that a mark never claims that records were sent earlier than they
    // were.
    long now = millis / 1000 + 1;
    Map.Entry<Long, Long> last = offsets.lastEntry();
    if (last != null && last.getValue() <= offset && now < last.getKey() + STEP_SECONDS) {
      return this;
    }
    NavigableMap<Long, Long> kept = new TreeMap<>(upTo(offset).offsets());
    kept.put(now, offset);
    List<Long> times = new ArrayList<>(kept.keySet());
    for (int i = times.size() - 2; i > 0; i--) {
      // A mark is dropped if the gap that this leaves is no longer than the age of the next mark.
      // So the gaps may double with age, and the number of marks grows logarithmically.
      if (times.get(i + 1) - times.get(i - 1) <= now - times.get(i + 1)) {
        kept.remove(times.remove(i));
      }
    }
    return new Marks(kept);
  }

  /** Returns the marks that still hold after the sender has gone back to this offset. */
  Marks upTo(long offset) {
    NavigableMap<Long, Long> kept = new TreeMap<>(offsets);
    kept.values().removeIf(later -> later > offset);
    return new Marks(kept);
  }

  /**
   * Returns an offset before which all records had been sent by this time, or nothing if no mark is
   * that old.
   */
  OptionalLong sentBefore(long millis) {
    Map.Entry<Long, Long> mark = offsets.floorEntry(Math.floorDiv(millis, 1000));
    return mark == null ? OptionalLong.empty() : OptionalLong.of(mark.getValue());
  }
}
