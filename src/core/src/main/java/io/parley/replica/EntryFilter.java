package io.parley.replica;

import io.parley.replica.internal.stream.StatementStreams;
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
 * @param statements a stream that holds statements or notices must also match one of these; null:
 *     no further condition
 */
public record EntryFilter(
    List<List<StreamPattern>> streams,
    @Nullable String key,
    long from,
    long to,
    @Nullable List<StreamPattern> statements) {
  /** Selects every entry. */
  public static final EntryFilter ALL = new EntryFilter(List.of(), null, 0, Long.MAX_VALUE);

  /** Refuses an invalid key with an {@link io.parley.crdt.InvalidInputException}. */
  public EntryFilter {
    streams = streams.stream().<List<StreamPattern>>map(List::copyOf).toList();
    statements = statements == null ? null : List.copyOf(statements);
    if (statements != null && streams.isEmpty()) {
      // Indexes take a filter without patterns for one that selects every stream.
      streams = List.of(List.of(new StreamPattern("**")));
    }
    EntryAttributes.check("key", key);
  }

  /** A filter that treats the streams of statements like any other. */
  public EntryFilter(List<List<StreamPattern>> streams, @Nullable String key, long from, long to) {
    this(streams, key, from, to, null);
  }

  /** The same with another key, or with null for any. */
  public EntryFilter withKey(@Nullable String other) {
    return new EntryFilter(streams, other, from, to, statements);
  }

  /** Narrows it to the streams that match any of these patterns. */
  public EntryFilter inStreams(List<StreamPattern> patterns) {
    if (patterns.contains(new StreamPattern("**"))) {
      return this;
    }
    List<List<StreamPattern>> narrowed = new ArrayList<>(streams);
    narrowed.add(patterns);
    return new EntryFilter(narrowed, key, from, to, statements);
  }

  /** Whether it selects entries of this stream. */
  public boolean matchesStream(String stream) {
    for (List<StreamPattern> any : streams) {
      if (!anyMatches(any, stream)) {
        return false;
      }
    }
    return statements == null
        || !StatementStreams.includes(stream)
        || anyMatches(statements, stream);
  }

  private static boolean anyMatches(List<StreamPattern> patterns, String stream) {
    for (StreamPattern pattern : patterns) {
      if (pattern.matches(stream)) {
        return true;
      }
    }
    return false;
  }

  /** Whether it selects this entry. */
  public boolean matches(Entry entry) {
    return entry.timestamp() >= from
        && entry.timestamp() < to
        && (key == null || key.equals(entry.attributes().key()))
        && matchesStream(entry.stream());
  }
}
