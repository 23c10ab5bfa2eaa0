package io.parley.app.view;

import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What signed statements have fixed about closed periods, where that differs from what the
 * definition gives today. If a time zone's rules change, a closed period keeps the start and end
 * that its statement has, and its open neighbours stretch or shrink to meet them.
 *
 * @param byName the bounds that differ from today's rules, by a period's name such as {@code
 *     2027-01}
 * @param versions the closed periods that keep another version of the definition than their name
 *     would select, each with that version's {@link Versions#indexOf position}. For example, n1
 *     closes March while n2, not knowing of that, changes a price from March on. March then keeps
 *     the price that its statement has
 */
public record ClosedBounds(SortedMap<String, Bounds> byName, SortedMap<String, Integer> versions) {
  public static final ClosedBounds NONE =
      new ClosedBounds(Collections.emptySortedMap(), Collections.emptySortedMap());

  /**
   * A period's start and end as its statement has them, with the offsets that the zone had then.
   */
  public record Bounds(String start, String end) {
    public Period period(String name) {
      return new Period(name, micros(start), micros(end));
    }

    private static long micros(String time) {
      return EventTime.micros(OffsetDateTime.parse(time).toInstant());
    }
  }

  /** Whether all periods have the bounds of today's rules. */
  public boolean isEmpty() {
    return byName.isEmpty();
  }

  ClosedBounds with(String name, Bounds bounds) {
    SortedMap<String, Bounds> more = new TreeMap<>(byName);
    more.putIfAbsent(name, bounds);
    return new ClosedBounds(Collections.unmodifiableSortedMap(more), versions);
  }

  ClosedBounds keeping(String name, int version) {
    SortedMap<String, Integer> more = new TreeMap<>(versions);
    more.put(name, version);
    return new ClosedBounds(byName, Collections.unmodifiableSortedMap(more));
  }

  ClosedBounds withoutVersions() {
    return new ClosedBounds(byName, NONE.versions);
  }

  /** The period that has this time. */
  Period at(long time, Window unit, ViewCalendar calendar) {
    Period byRules = Period.at(time, unit, calendar);
    Period period = adjusted(byRules, unit, calendar);
    // A fixed bound may have moved past the time. The time then belongs to the previous period,
    // whose last microsecond is start - 1, or to the next one.
    return period.has(time)
        ? period
        : adjusted(
            Period.at(time < period.start() ? byRules.start() - 1 : byRules.end(), unit, calendar),
            unit,
            calendar);
  }

  /**
   * Moves the bounds of a period from today's rules to those that it or its neighbours have fixed.
   */
  Period adjusted(Period period, Window unit, ViewCalendar calendar) {
    if (isEmpty()) {
      return period;
    }
    return closed(period)
        .orElseGet(
            () ->
                new Period(
                    period.name(),
                    closed(Period.at(period.start() - 1, unit, calendar))
                        .map(Period::end)
                        .orElse(period.start()),
                    closed(Period.at(period.end(), unit, calendar))
                        .map(Period::start)
                        .orElse(period.end())));
  }

  private Optional<Period> closed(Period period) {
    return Optional.ofNullable(byName.get(period.name())).map(one -> one.period(period.name()));
  }

  /**
   * Moves a time that was written without an offset, and read by today's rules, into the period of
   * its written date. In a closed period it shifts as far as the period's start has moved between
   * the statement's rules and today's. In any period it is then kept within the bounds.
   */
  long local(long time, Window unit, ViewCalendar calendar) {
    Period byRules = Period.at(time, unit, calendar);
    Period period = adjusted(byRules, unit, calendar);
    long moved = closed(byRules).isPresent() ? time + period.start() - byRules.start() : time;
    // The first instant by today's rules, such as a bare date on the first of the month,
    // becomes exactly the period's start. That also holds for an open period that has
    // stretched back to meet a closed one. The end is exclusive, hence the - 1.
    return time == byRules.start()
        ? period.start()
        : Math.max(period.start(), Math.min(period.end() - 1, moved));
  }
}
