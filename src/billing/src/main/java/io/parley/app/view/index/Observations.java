package io.parley.app.view.index;

import io.parley.app.view.EntryReader;
import io.parley.app.view.Period;
import io.parley.app.view.Reading;
import io.parley.app.view.Remarks;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Collects the {@link Remarks} on the entries that a build has read. They lead to warnings, and
 * decide no figure. Thread-safe.
 *
 * <p>The view skips an entry that lacks a member which its filter reads, often by mistake. A
 * skipped entry has no row, so this class counts them by period and missing member. It remembers
 * the latest events one by one, so that a copy counts once and a corrected event no longer counts.
 * Of earlier events it keeps only the number, which is then an upper bound.
 *
 * <p>It also remembers where each open period's skipped entries begin, so that {@link Rereading}
 * can find them if a new definition may count them.
 */
public final class Observations {
  private static final int MAX_EVENTS = 1000;

  /**
   * The skipped entries that lack one member.
   *
   * @param dated otherwise they have no readable time, and may belong to another period
   * @param exact otherwise the count may include copies and corrected events
   */
  public record Skipped(String member, boolean dated, long count, boolean exact) {
    Skipped plus(Skipped other) {
      return new Skipped(member, dated, count + other.count, exact && other.exact);
    }
  }

  /** Why entries were skipped. If they are not dated, the period is that of their append. */
  private record Cause(long period, String member, boolean dated) {
    boolean concerns(Period other) {
      // An event is appended after it happens, so an undated one may belong to any period up to
      // that of its append.
      return dated ? period == other.start() : period >= other.start();
    }

    Bytes.Writer write(Bytes.Writer out) {
      return out.fixed(period).text(member).natural(dated ? 1 : 0);
    }

    static Cause read(Bytes.Reader in) {
      return new Cause(in.fixed(), in.name(), in.count() == 1);
    }
  }

  private record Skip(Cause cause, long timestamp) {}

  /** The last {@link #MAX_EVENTS} skipped events by their {@link ViewRow#event}, oldest first. */
  private final Map<Key, Skip> latest = new LinkedHashMap<>();

  /** How many skipped events have dropped out of {@link #latest}. */
  private final Map<Cause, Long> earlier = new HashMap<>();

  /**
   * By the start of an open period, a cursor before the first entry of it that was skipped for any
   * reason.
   */
  private final NavigableMap<Long, VersionVector> beforeSkipped = new TreeMap<>();

  Observations() {}

  /**
   * Reads an entry, and notes the remarks on it.
   *
   * @param before a cursor that does not cover the entry
   * @param from the skipped entries of earlier periods have been counted already
   */
  Optional<Reading> read(
      EntryReader reader, Entry entry, Build build, VersionVector before, long from) {
    Remarks remarks = new Remarks();
    Optional<Reading> reading = reader.read(entry, remarks);
    Remarks.Lack lack = remarks.lack();
    remarks.skipped().ifPresent(time -> skippedAfter(build.periodAt(time).start(), before));
    if (lack != null && lack.time().orElse(entry.timestamp()) >= from) {
      long period = build.periodAt(lack.time().orElse(entry.timestamp())).start();
      add(
          ViewRow.eventOf(entry),
          new Skip(new Cause(period, lack.member(), lack.time().isPresent()), entry.timestamp()));
    }
    return reading;
  }

  /** Notes that a period has a skipped entry after a cursor, and keeps the earliest such cursor. */
  synchronized void skippedAfter(long period, VersionVector cursor) {
    beforeSkipped.merge(
        period, cursor, (known, next) -> next.covers(known) ? known : known.minimum(next));
  }

  /** Forgets where a closed period's skipped entries begin, because it is never read again. */
  synchronized void settled(long period) {
    beforeSkipped.remove(period);
  }

  /**
   * Forgets the skipped entries from a period on, and returns cursors after which they are found
   * again.
   */
  synchronized Stream<VersionVector> forgetSkipped(long from) {
    earlier.keySet().removeIf(cause -> cause.period() >= from);
    latest.values().removeIf(skip -> skip.cause().period() >= from);
    List<VersionVector> cursors = List.copyOf(beforeSkipped.tailMap(from).values());
    beforeSkipped.tailMap(from).clear();
    return cursors.stream();
  }

  private synchronized void add(Key event, Skip skip) {
    latest.merge(event, skip, (one, other) -> one.timestamp() > other.timestamp() ? one : other);
    if (latest.size() > MAX_EVENTS) {
      Iterator<Skip> oldest = latest.values().iterator();
      earlier.merge(oldest.next().cause(), 1L, Long::sum);
      oldest.remove();
    }
  }

  /** The entries that may belong to a period, by member. */
  public static List<Skipped> skipped(ViewReader rows, Period period) {
    Map<Cause, Long> counts = new HashMap<>();
    Map<Key, Skip> events = new HashMap<>();
    rows.build.observations.copyTo(counts, events);
    counts.keySet().removeIf(cause -> !cause.concerns(period));
    events.values().removeIf(skip -> !skip.cause().concerns(period));
    // An event that has a later row, such as that of a correction, no longer counts as skipped.
    if (!events.isEmpty()) {
      Map<Key, List<ViewRow>> versions = rows.events(events.keySet());
      events
          .entrySet()
          .removeIf(
              one ->
                  versions.getOrDefault(one.getKey(), List.of()).stream()
                      .anyMatch(row -> row.stamp().timestamp() > one.getValue().timestamp()));
    }
    Map<Cause, Skipped> all =
        new TreeMap<>(Comparator.comparing(Cause::member).thenComparing(Cause::dated));
    counts.forEach(
        (cause, count) ->
            all.merge(
                cause, new Skipped(cause.member(), cause.dated(), count, false), Skipped::plus));
    events.values().stream()
        .map(Skip::cause)
        .forEach(
            cause ->
                all.merge(
                    cause, new Skipped(cause.member(), cause.dated(), 1, true), Skipped::plus));
    return List.copyOf(all.values());
  }

  private synchronized void copyTo(Map<Cause, Long> counts, Map<Key, Skip> events) {
    counts.putAll(earlier);
    events.putAll(latest);
  }

  synchronized Bytes.Writer encode() {
    // The first number is reserved.
    Bytes.Writer out = new Bytes.Writer().natural(1).natural(earlier.size());
    earlier.forEach((cause, count) -> cause.write(out).natural(count));
    latest.forEach(
        (event, skip) -> skip.cause().write(out.bytes(event.bytes())).fixed(skip.timestamp()));
    return out;
  }

  synchronized void restore(Bytes.Reader in) {
    in.natural();
    for (int left = in.count(); left > 0; left--) {
      earlier.put(Cause.read(in), in.natural());
    }
    while (in.hasMore()) {
      latest.put(in.key(), new Skip(Cause.read(in), in.fixed()));
    }
  }

  synchronized Bytes.Writer encodeSkipped() {
    Bytes.Writer out = new Bytes.Writer();
    beforeSkipped.forEach((period, cursor) -> out.fixed(period).vector(cursor));
    return out;
  }
}
