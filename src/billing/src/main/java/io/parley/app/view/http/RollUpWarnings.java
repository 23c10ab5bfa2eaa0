package io.parley.app.view.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.EventTime;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.Window;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.TotalsQuery;
import io.parley.json.JsonTree;
import io.parley.json.UnreadableException;
import io.parley.replica.Entry;
import io.parley.text.internal.Warning;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Warns of totals that are finer than the roll-ups of {@code parley-kafka.jar}. A <b>roll-up</b> is
 * one entry that sums up the events of a whole window, such as an hour. A view counts them all at
 * the time of the last event, so totals by the minute would put the whole hour into one minute.
 * Only the entries say how long those windows are, so one of them is read.
 */
final class RollUpWarnings {

  /**
   * The member of a roll-up that has the time of its last event. Only a view that takes its time
   * from there is checked.
   */
  private static final String TIME = "/last";

  private RollUpWarnings() {}

  /**
   * @param newest finds the latest entry of a selection. It is called only for a view that may read
   *     roll-ups
   */
  static List<Warning> of(
      ViewDefinition view, TotalsQuery query, Function<Selection, Optional<Entry>> newest) {
    // A day is the longest window of a roll-up, so a query for whole days needs no entry to be
    // read.
    if (view.time() == null || !view.time().text().equals(TIME) || !cuts(view, query, Window.DAY)) {
      return List.of();
    }
    Selection asked = query.selection();
    // A query for 09:00 to 09:30 finds nothing if the roll-up of that hour has the time
    // 09:58. The newest entry of the same streams at any time then shows how long the
    // windows are.
    return newest
        .apply(asked)
        .or(() -> newest.apply(Selection.of(asked.streams(), asked.slice())))
        .flatMap(RollUpWarnings::windowOf)
        .filter(window -> cuts(view, query, window))
        .map(
            window ->
                new Warning(
                    "finer-than-roll-ups",
                    "the entries are roll-ups by the %1$s, whose events all count at the time of the last one. Ask for whole %1$ss, or roll up by a shorter parley.window"
                        .formatted(window.label())))
        .stream()
        .toList();
  }

  /** Whether the query's windows or bounds divide windows of this unit. */
  private static boolean cuts(ViewDefinition view, TotalsQuery query, Window unit) {
    return (query.window() != null && query.window().compareTo(unit) < 0)
        || LongStream.of(query.selection().from(), query.selection().to())
            .filter(bound -> bound != EventTime.MIN && bound != EventTime.MAX)
            // A bound at the start of the view's day is accepted, even if the zone's offset puts
            // it within an hour. The view's own days divide that roll-up in the same way.
            .anyMatch(
                bound ->
                    view.start(unit, bound) != bound && view.start(Window.DAY, bound) != bound);
  }

  /** The unit of a roll-up's window; empty if the entry is no roll-up. */
  private static Optional<Window> windowOf(Entry entry) {
    try {
      if (entry.hasBody()
          && JsonTree.parse(new String(entry.payload(), UTF_8)) instanceof Map<?, ?> json
          && Stream.of("events", "offsets").allMatch(json::containsKey)
          && json.get("start") instanceof String start
          && json.get("end") instanceof String end) {
        long minutes = Duration.between(Instant.parse(start), Instant.parse(end)).toMinutes();
        return Optional.of(minutes <= 1 ? Window.MINUTE : minutes <= 60 ? Window.HOUR : Window.DAY);
      }
      return Optional.empty();
    } catch (UnreadableException | DateTimeException e) {
      return Optional.empty();
    }
  }
}
