package io.parley.kafka;

import static java.util.function.BinaryOperator.maxBy;

import com.google.gson.Gson;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The latest period in which each view has read an event. It shows afterwards that a new {@code
 * parley.view.PERIOD} has come too late.
 *
 * <p>Say that an instance starts with a view for April. {@link Binding} finds no event of April,
 * but one may be on its way through the topics, and the other instances read on for some seconds
 * with the old view. An {@link EventMapper} therefore tells the first {@link Merger} whenever a
 * view reaches a later period, in the transaction that reads the event. From there the reach
 * travels in the {@link Progress}, so it arrives before the stream is complete beyond that event.
 * It includes the events that the view's conditions skip, because the new view might count them.
 *
 * @param periods by the view's first period, as in {@link Settings#views}. Names of periods sort in
 *     order of time
 */
record ViewReach(NavigableMap<String, String> periods) {
  static final ViewReach NONE = new ViewReach(new TreeMap<>());

  /** Takes the place of an accumulator's number in the header {@link Progress#HEADER}. */
  static final String SENDER = "reach";

  /**
   * So many views are kept, so that they fit into the metadata of an offset. They are those that
   * have reached furthest, because a new view is for a future period.
   */
  private static final int MAX_VIEWS = 16;

  private static final String REGISTER = "accepted-views";
  private static final Gson GSON = new Gson();

  /** The content of the register with the findings that the user has accepted. */
  private record Accepted(List<Finding> all) {}

  /** The view {@code used} has read an event of a period that belongs to {@code due} or later. */
  private record Finding(String used, String due, String period) {}

  static ViewReach of(String view, String period) {
    return new ViewReach(new TreeMap<>(Map.of(view, period)));
  }

  static ViewReach parse(String json) {
    return GSON.fromJson(json, ViewReach.class);
  }

  String json() {
    return GSON.toJson(this);
  }

  ViewReach merge(ViewReach other) {
    NavigableMap<String, String> all = new TreeMap<>(periods);
    other.periods.forEach((view, period) -> all.merge(view, period, maxBy(String::compareTo)));
    while (all.size() > MAX_VIEWS) {
      all.remove(Collections.min(all.entrySet(), Map.Entry.comparingByValue()).getKey());
    }
    return new ViewReach(all);
  }

  /** Describes the views that have read events of a later view, unless the user has accepted it. */
  List<String> overlaps(Settings settings, ParleyApi parley) {
    List<Finding> open = findings(settings);
    if (!open.isEmpty()) {
      parley.load(REGISTER, Accepted.class).ifPresent(accepted -> open.removeAll(accepted.all()));
    }
    return open.stream()
        .map(
            one ->
                "parley.view.%s does not reach all its events, because parley.view%s has read some that are dated as late as %s"
                    .formatted(
                        one.due(), one.used().isEmpty() ? "" : "." + one.used(), one.period()))
        .toList();
  }

  /** Stops the program or the command if there are {@link #overlaps}. */
  void requireNoOverlap(Settings settings, ParleyApi parley) {
    List<String> overlaps = overlaps(settings, parley);
    if (!overlaps.isEmpty()) {
      throw new CommandException(
          Exit.REFUSED,
          "%s. Those events keep the earlier view, so check the totals of stream %s from that period on. To go on, stop all instances and run the command accept"
              .formatted(String.join("; ", overlaps), settings.stream));
    }
  }

  /** Records that the user has accepted the present {@link #overlaps}. */
  void accept(Settings settings, ParleyApi parley) {
    List<Finding> all = findings(settings);
    if (!all.isEmpty()) {
      parley.store(REGISTER, new Accepted(all));
    }
  }

  private List<Finding> findings(Settings settings) {
    List<Finding> all = new ArrayList<>();
    periods.forEach(
        (view, period) -> {
          String next = settings.views.higherKey(view);
          if (next != null && next.compareTo(period) <= 0) {
            all.add(new Finding(view, next, period));
          }
        });
    return all;
  }
}
