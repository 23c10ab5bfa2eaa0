package io.parley.api.group;

import io.parley.api.http.JsonFields;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.RequestException;
import io.parley.api.stream.FeedCursor;
import io.parley.api.text.Quoted;
import io.parley.api.text.Rfc3339;
import io.parley.api.text.Times;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.Partitions;
import io.parley.replica.WriteBatch;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the values that requests about consumer groups have in common. An <b>epoch</b> identifies a
 * group's history, and changes when the group is rewound or created again. A <b>ref</b> names one
 * entry.
 */
public final class GroupFields {
  /** A body may have a cursor for each partition. */
  public static final int MAX_BYTES = 1 << 20;

  private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,8}");
  private static final String CURSOR = "a cursor from a poll";
  private static final String START =
      "\"beginning\", \"now\" or an RFC 3339 time, such as 2026-03-01T08:00:00Z";

  /** A request's body, which is read only after the caller's rights were checked. */
  public interface Body {
    /** Refuses other fields than these. */
    JsonFields read(List<String> known);
  }

  private GroupFields() {}

  public static Body body(InputStream body, HttpHeaders headers) {
    return known -> RequestBody.fields(body, headers, known, MAX_BYTES);
  }

  public static Body body(byte[] body) {
    return known -> JsonFields.parse(body, known);
  }

  /** The error for a required field that is absent. */
  public static RequestException missing(String name, String want) {
    return RequestException.invalid("%s: got none, want %s".formatted(name, want));
  }

  /** A required string. */
  public static String text(JsonFields fields, String name, String want) {
    return fields.text(name, want).orElseThrow(() -> missing(name, want));
  }

  /** The required epoch. */
  public static String epoch(JsonFields fields) {
    return text(fields, "epoch", "the epoch from a poll or a renewal");
  }

  /** The required ref. */
  public static EntryRef ref(JsonFields fields) {
    return EntryRef.parse(text(fields, "ref", "the ref of a polled entry"));
  }

  /** An array of refs; empty if it is absent. */
  public static SortedSet<EntryRef> refs(JsonFields fields, String name) {
    return fields.texts(name, "refs").orElse(List.of()).stream()
        .map(EntryRef::parse)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** One of {@code count} partitions, from a path, a query or a key. */
  public static int partition(String text, int count) {
    if (!NUMBER.matcher(text).matches()) {
      throw RequestException.invalid(
          "partition: got %s, want 0 to %d".formatted(Quoted.of(text), count - 1));
    }
    return Partitions.require(Integer.parseInt(text), count);
  }

  /** The required cursor. */
  public static VersionVector cursor(JsonFields fields) {
    return cursor("cursor", text(fields, "cursor", CURSOR));
  }

  /** The cursors by partition. The caller checks that the group has these partitions. */
  public static Optional<SortedMap<Integer, VersionVector>> cursors(JsonFields fields) {
    return fields
        .textsByKey("cursors", "cursors from a poll")
        .map(
            texts -> {
              // Partitions often have the same cursor, which is then decoded and kept only once.
              Map<String, VersionVector> distinct = new HashMap<>();
              SortedMap<Integer, VersionVector> cursors = new TreeMap<>();
              texts.forEach(
                  (key, text) ->
                      cursors.put(
                          partition(key, Partitions.MAX),
                          distinct.computeIfAbsent(text, _ -> cursor("cursors." + key, text))));
              return cursors;
            });
  }

  private static VersionVector cursor(String name, String text) {
    try {
      return FeedCursor.decode(text);
    } catch (RequestException e) {
      throw RequestException.invalid(
          "%s: got %s, want %s".formatted(name, Quoted.of(text), CURSOR));
    }
  }

  /** The text of the start, which only the creation of a group may leave out. */
  static String start(JsonFields fields) {
    return text(fields, "start", START);
  }

  /**
   * Returns the least timestamp that a start selects, in microseconds. For "now" that is known only
   * in the write's batch, as the least timestamp that the node's next write can get.
   */
  static ToLongFunction<WriteBatch> timestamp(String start) {
    OptionalLong time = time(start);
    return batch -> time.orElseGet(batch::nextTimestamp);
  }

  /** As {@link #timestamp}, but empty for "now". */
  static OptionalLong time(String start) {
    if (start.equals("now")) {
      return OptionalLong.empty();
    }
    long time =
        start.equals("beginning")
            ? 0
            : Rfc3339.parse(start)
                .map(Times::microsRoundedUp)
                .orElseThrow(
                    () ->
                        RequestException.invalid(
                            "start: got %s, want %s".formatted(Quoted.of(start), START)));
    return OptionalLong.of(time);
  }
}
