package io.parley.client.internal.view;

import io.parley.client.internal.call.Nodes;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.temporal.Temporal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters that select a view's entries.
 *
 * @param from an {@link Instant}, or a {@link LocalDate} in the view's zone
 * @param to likewise
 */
public record ViewSelection(
    Map<String, List<String>> parameters, @Nullable Temporal from, @Nullable Temporal to) {
  public static final ViewSelection ALL = new ViewSelection(Map.of(), null, null);

  /**
   * With {@link #END}, the range of times that nodes accept. A window of totals may reach beyond
   * it, and such a bound is then left out of the query.
   */
  private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");

  private static final Instant END = Instant.parse("9999-12-31T00:00:00Z");

  public ViewSelection with(String parameter, List<String> values) {
    Map<String, List<String>> all = new LinkedHashMap<>(parameters);
    all.put(parameter, values);
    return new ViewSelection(all, from, to);
  }

  /**
   * Adds a condition to a parameter that may be given only once.
   *
   * @param both a format that joins the earlier condition and this one
   */
  public ViewSelection adding(String parameter, String condition, String both) {
    List<String> before = parameters.getOrDefault(parameter, List.of());
    return with(
        parameter,
        List.of(before.isEmpty() ? condition : String.format(both, before.get(0), condition)));
  }

  /** Also requires that the key or a field has no value. */
  public ViewSelection missing(String name) {
    return repeating("missing", name);
  }

  /** Adds a value to a parameter that may be given several times. */
  public ViewSelection repeating(String parameter, String value) {
    Stream<String> before = parameters.getOrDefault(parameter, List.of()).stream();
    return with(parameter, Stream.concat(before, Stream.of(value)).toList());
  }

  public ViewSelection startingAt(Temporal time) {
    return new ViewSelection(parameters, time, to);
  }

  public ViewSelection endingAt(Temporal time) {
    return new ViewSelection(parameters, from, time);
  }

  /**
   * Narrows this selection to the window of one total, so as to find the entries behind that total.
   *
   * <p>A bound that is a date stands for the time at which the view's day starts, such as 06:30.
   * Windows of a day or longer begin at that time too, so comparing dates is enough for them. An
   * hour or a minute on that very date may lie on either side, and needs the exact time.
   *
   * @param start the window's start, with the offset of the view's zone
   * @param dayStarts gives the time at which a day starts. It costs a request, so it is called only
   *     in that last case
   */
  public ViewSelection within(
      OffsetDateTime start, OffsetDateTime end, Supplier<Function<LocalDate, Instant>> dayStarts) {
    boolean isShort = Duration.between(start, end).toHours() <= 1;
    LocalDate day = start.toLocalDate();
    if (!isShort || !(day.equals(from) || day.equals(to))) {
      return within(start, end);
    }
    Instant dayStart = dayStarts.get().apply(day);
    return new ViewSelection(
            parameters, day.equals(from) ? dayStart : from, day.equals(to) ? dayStart : to)
        .within(start, end);
  }

  /** Takes the narrower of this selection's and the window's bound on each side. */
  private ViewSelection within(OffsetDateTime start, OffsetDateTime end) {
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

  public String addTo(String path) {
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
