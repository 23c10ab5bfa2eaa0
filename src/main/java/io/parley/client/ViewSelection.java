package io.parley.client;

import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.temporal.Temporal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters that select a view's entries.
 *
 * @param from an {@link Instant}, or a {@link LocalDate} in the view's zone
 * @param to likewise
 */
record ViewSelection(
    Map<String, List<String>> parameters, @Nullable Temporal from, @Nullable Temporal to) {
  static final ViewSelection ALL = new ViewSelection(Map.of(), null, null);

  /** Nodes refuse times outside this range, into which the first and last windows may reach. */
  private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");

  private static final Instant END = Instant.parse("9999-12-31T00:00:00Z");

  ViewSelection with(String parameter, List<String> values) {
    Map<String, List<String>> all = new LinkedHashMap<>(parameters);
    all.put(parameter, values);
    return new ViewSelection(all, from, to);
  }

  /** Also requires that the key or a field has no value. */
  ViewSelection missing(String name) {
    Stream<String> before = parameters.getOrDefault("missing", List.of()).stream();
    return with("missing", Stream.concat(before, Stream.of(name)).toList());
  }

  ViewSelection startingAt(Temporal time) {
    return new ViewSelection(parameters, time, to);
  }

  ViewSelection endingAt(Temporal time) {
    return new ViewSelection(parameters, from, time);
  }

  /** The part that lies in a window, whose bounds have the offsets of the view's zone. */
  ViewSelection within(OffsetDateTime start, OffsetDateTime end) {
    boolean keepsFrom = from == null ? start.toInstant().isBefore(FIRST) : compare(from, start) > 0;
    boolean keepsTo = to == null ? !end.toInstant().isBefore(END) : compare(to, end) < 0;
    return new ViewSelection(
        parameters, keepsFrom ? from : start.toInstant(), keepsTo ? to : end.toInstant());
  }

  private static int compare(Temporal bound, OffsetDateTime time) {
    return bound instanceof LocalDate day
        ? day.atStartOfDay().compareTo(time.toLocalDateTime())
        : Instant.from(bound).compareTo(time.toInstant());
  }

  String addTo(String path) {
    String result = path;
    for (Map.Entry<String, List<String>> parameter : parameters.entrySet()) {
      for (String value : parameter.getValue()) {
        result = Nodes.withParameter(result, parameter.getKey(), value);
      }
    }
    result = Nodes.withParameter(result, "from", from == null ? "" : from.toString());
    return Nodes.withParameter(result, "to", to == null ? "" : to.toString());
  }
}
