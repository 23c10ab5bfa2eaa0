package io.parley.replica.internal.history;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The committed {@link StartMark}s of all origins, which mark the starts at which a fork may have
 * begun. Only the writer may use it.
 */
public final class StartMarks {
  private final Map<Origin, NavigableMap<Long, StartMark>> marks = new HashMap<>();
  private final Map<Origin, StartMark> lastLone = new HashMap<>();

  /** Takes a committed mark or reminder. */
  public void add(Origin origin, StartMark mark) {
    if (mark.isLone()) {
      lastLone.merge(origin, mark, StartMarks::later);
    }
    if (!mark.isReminder()) {
      marks.computeIfAbsent(origin, _ -> new TreeMap<>()).put(mark.version(), mark);
    }
  }

  private static StartMark later(StartMark one, StartMark other) {
    return one.version() > other.version() ? one : other;
  }

  /** An origin's marks without the reminders, oldest first. */
  public List<StartMark> of(Origin origin) {
    NavigableMap<Long, StartMark> its = marks.get(origin);
    return its == null ? List.of() : List.copyOf(its.values());
  }

  /** The mark of an origin's last start, whether lone or ordinary. */
  public Optional<StartMark> lastStart(Origin origin) {
    return Optional.ofNullable(marks.get(origin)).map(its -> its.lastEntry().getValue());
  }

  /** The mark of an origin's last lone start. */
  public Optional<StartMark> lastLoneStart(Origin origin) {
    return Optional.ofNullable(lastLone.get(origin));
  }

  /** A hash of the starts before an entry. Two histories that share the entry agree on it. */
  public Hash before(Origin origin, long sequence) {
    List<StartMark> earlier = of(origin).stream().filter(one -> one.entries() <= sequence).toList();
    ByteBuffer bytes = ByteBuffer.allocate(earlier.size() * Long.BYTES);
    earlier.forEach(one -> bytes.putLong(one.start()));
    return Hash.sha256(bytes.array());
  }
}
