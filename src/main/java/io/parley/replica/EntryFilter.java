package io.parley.replica;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects entries by stream, key and timestamp.
 *
 * @param streams a stream must match a pattern of every list, such as the request's and the
 *     caller's
 * @param from inclusive, in microseconds since the epoch
 * @param to exclusive
 */
public record EntryFilter(
    List<List<StreamPattern>> streams, @Nullable String key, long from, long to) {
  /** Selects every entry. */
  public static final EntryFilter ALL = new EntryFilter(List.of(), null, 0, Long.MAX_VALUE);

  /** Refuses an invalid key with an {@link io.parley.crdt.InvalidInputException}. */
  public EntryFilter {
    streams = streams.stream().<List<StreamPattern>>map(List::copyOf).toList();
    EntryAttributes.check("key", key);
  }

  /** Narrows it to the streams that match any of these patterns. */
  public EntryFilter inStreams(List<StreamPattern> patterns) {
    if (patterns.contains(new StreamPattern("**"))) {
      return this;
    }
    List<List<StreamPattern>> narrowed = new ArrayList<>(streams);
    narrowed.add(patterns);
    return new EntryFilter(narrowed, key, from, to);
  }

  /** Whether it selects entries of this stream. */
  public boolean matchesStream(String stream) {
    return streams.stream().allMatch(any -> any.stream().anyMatch(p -> p.matches(stream)));
  }

  /** Whether it selects this entry. */
  public boolean matches(Entry entry) {
    return entry.timestamp() >= from
        && entry.timestamp() < to
        && (key == null || key.equals(entry.attributes().key()))
        && matchesStream(entry.stream());
  }
}
