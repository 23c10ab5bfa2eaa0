package io.parley.api.stream;

import io.parley.access.Caller;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.api.text.Rfc3339;
import io.parley.api.text.Times;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Corrections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The query parameters that select entries. A missing one selects all. */
public record FilterQuery(
    List<String> streams, @Nullable String key, @Nullable String from, @Nullable String to) {
  /** Takes the parameters from a decoded query. */
  public static FilterQuery of(Map<String, List<String>> query) {
    return new FilterQuery(
        query.getOrDefault("stream", List.of()),
        first(query, "key"),
        first(query, "from"),
        first(query, "to"));
  }

  private static @Nullable String first(Map<String, List<String>> query, String name) {
    return query.getOrDefault(name, List.of()).stream().findFirst().orElse(null);
  }

  /** Parses the values of {@code ?stream=}. None selects every stream. */
  public static List<StreamPattern> patterns(List<String> streams) {
    return streams.isEmpty()
        ? List.of(new StreamPattern("**"))
        : streams.stream().distinct().map(StreamPattern::new).toList();
  }

  /** Validates the parameters. The filter does not include the caller's rights. */
  public EntryFilter parse() {
    long start = from == null ? Long.MIN_VALUE : micros("from", from);
    long end = to == null ? Long.MAX_VALUE : micros("to", to);
    if (start > end) {
      throw RequestException.invalid(
          "from: got %s, want a time that is not after to, %s".formatted(from, to));
    }
    // No entry has a negative timestamp, so a time before 1970 counts as 0.
    return new EntryFilter(List.of(), key, Math.max(0, start), Math.max(0, end))
        .inStreams(patterns(streams));
  }

  /** As {@link #parse}, narrowed to the streams that the caller may read. */
  public EntryFilter readableBy(Caller caller) {
    return caller.rights().narrow(parse());
  }

  /** Tests which entries a list shows, given the value of {@code ?corrections=}. */
  public static Predicate<Entry> listed(@Nullable String corrections) {
    boolean all = wantsCorrections(corrections);
    return entry ->
        all || !Corrections.isCorrection(entry.mediaType(), entry.attributes().writer());
  }

  /** Parses the value of {@code ?corrections=}. */
  public static boolean wantsCorrections(@Nullable String corrections) {
    return QueryFlag.of("corrections", corrections);
  }

  private static long micros(String name, String text) {
    return Times.microsRoundedUp(Rfc3339.parse(text).orElseThrow(() -> notATime(name, text)));
  }

  private static RequestException notATime(String name, String text) {
    String wanted =
        Rfc3339.parse(text.replace(' ', '+')).isPresent()
            ? "the + of its offset as %2B, because a + in a query means a space"
            : "an RFC 3339 time, such as 2026-03-01T08:00:00Z";
    return RequestException.invalid("%s: got %s, want %s".formatted(name, Quoted.of(text), wanted));
  }
}
