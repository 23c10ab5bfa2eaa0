package io.parley.app.site;

import io.parley.app.site.proto.Missed;
import io.parley.app.site.proto.MissedList;
import io.parley.app.site.proto.Progress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Headquarters' account of the entries of one site that never arrived, because they were erased or
 * lost first.
 *
 * <p>Each {@link Missed} is a range of timestamps in one stream of one of the site's logs. Its
 * count is 0 if the number of entries is unknown. A link passes the entries of such a log in the
 * order of their timestamps, so a timestamp tells whether an entry is counted already. To bound the
 * size, the oldest ranges are joined, which can make their count unknown. Immutable.
 *
 * @param all in the order in which they were reported
 */
public record MissedEntries(List<Missed> all) {
  /** The most ranges that {@link #with} keeps. */
  static final int MAX = 256;

  /** A range of more entries does not list their timestamps. */
  private static final int MAX_TIMES = 32;

  /** Entries are counted by the hour, so that a count can be assigned to a period. */
  private static final long HOUR = TimeUnit.HOURS.toMicros(1);

  /** Orders two accounts of one log by their latest timestamp, and then by their count. */
  private static final Comparator<List<Missed>> FURTHER =
      Comparator.<List<Missed>>comparingLong(
              one -> one.stream().mapToLong(Missed::getTo).max().orElse(0))
          .thenComparingLong(one -> one.stream().mapToLong(Missed::getCount).sum());

  public MissedEntries {
    all = List.copyOf(all);
  }

  /**
   * Merges the values that nodes have written to a record at the same time. Each value is a whole
   * account up to its own position, so adding them would count entries twice. For each stream and
   * log, the counted ranges of the value that reaches furthest are taken. Ranges without a count
   * are taken from all values.
   */
  public static MissedEntries of(List<MissedList> values) {
    if (values.size() < 2) {
      return new MissedEntries(values.isEmpty() ? List.of() : values.get(0).getAllList());
    }
    Map<List<?>, List<Missed>> furthest = new LinkedHashMap<>();
    List<Missed> all = new ArrayList<>();
    for (MissedList value : values) {
      Map<List<?>, List<Missed>> own = new LinkedHashMap<>();
      for (Missed one : value.getAllList()) {
        if (one.getCount() == 0) {
          addUncounted(all, one);
        } else {
          own.computeIfAbsent(log(one), first -> new ArrayList<>()).add(one);
        }
      }
      own.forEach(
          (log, list) -> furthest.merge(log, list, (a, b) -> FURTHER.compare(a, b) >= 0 ? a : b));
    }
    furthest.values().forEach(all::addAll);
    all.sort(Comparator.comparingLong(Missed::getReported));
    return new MissedEntries(all);
  }

  /** The key of one stream in one origin's log. */
  private static List<?> log(Missed one) {
    return List.of(one.getStream(), one.getOrigin());
  }

  /** The key of the ranges that can be joined without losing their count. */
  private static List<?> series(Missed one) {
    return List.of(log(one), one.getErased(), one.getCount() == 0);
  }

  /** Adds a range without a count, unless one of the same series contains it. */
  private static void addUncounted(List<Missed> all, Missed next) {
    if (all.stream()
        .noneMatch(
            one ->
                series(one).equals(series(next))
                    && one.getFrom() <= next.getFrom()
                    && one.getTo() >= next.getTo())) {
      all.add(next);
    }
  }

  /**
   * Adds the gap of a progress, unless it is counted. Such a gap has only its latest timestamp, so
   * each stream pattern gets a range from the beginning, without a count.
   */
  public MissedEntries withGapOf(Progress progress) {
    if (progress.getGap().getLatest() == 0 || progress.getGap().getCounted()) {
      return this;
    }
    List<Missed> next = new ArrayList<>(all);
    for (String pattern : Position.of(progress.getLanesList()).patterns()) {
      addUncounted(
          next,
          Missed.newBuilder()
              .setStream(pattern)
              .setTo(progress.getGap().getLatest())
              .setReported(progress.getGap().getTime())
              .build());
    }
    return new MissedEntries(next);
  }

  /**
   * Adds the entries that a page from the site has moved beyond without delivering them.
   *
   * @param news single entries, whose timestamp is their {@code to}, and ranges without a count
   * @param passed gives the timestamp up to which headquarters had already dealt with an entry's
   *     log before this page
   */
  public MissedEntries with(List<Missed> news, Function<Missed, Long> passed, long now) {
    Map<List<?>, Long> counted = new HashMap<>();
    all.forEach(one -> counted.merge(log(one), one.getTo(), Math::max));
    Map<List<?>, Long> before = new HashMap<>();
    Map<List<?>, Missed> byHour = new LinkedHashMap<>();
    List<Missed> next = new ArrayList<>(all);
    for (Missed given : news.stream().sorted(Comparator.comparingLong(Missed::getTo)).toList()) {
      Missed one = given.toBuilder().clearTimes().setReported(now).build();
      if (one.getCount() == 0) {
        addUncounted(next, one);
      } else if (one.getTo() > counted.getOrDefault(log(one), 0L)
          && one.getTo() > before.computeIfAbsent(log(one), first -> passed.apply(one))) {
        // The entry is new only if it lies after both the known ranges and the earlier pages.
        // Otherwise the site is sending its log again, and the entry was counted or delivered
        // the first time.
        byHour.merge(
            List.of(series(one), one.getTo() / HOUR),
            one.toBuilder().addTimes(one.getTo()).build(),
            MissedEntries::joined);
      }
    }
    next.addAll(byHour.values());
    // Ranges of one series are joined first, which keeps their count. Only if there are no
    // two of those is a count given up. Erased and lost ranges always stay apart.
    while (next.size() > MAX) {
      if (!joinOldest(next, MissedEntries::series, MissedEntries::joined)) {
        joinOldest(next, one -> List.of(one.getErased()), MissedEntries::blurred);
      }
    }
    return new MissedEntries(next);
  }

  /**
   * Takes back the single entries that have arrived after all, as after a site's restore. A range
   * is dropped if the arrivals within it match its count and both its ends. If they match only in
   * part, its count becomes unknown, because they may not be the entries that it has counted.
   */
  public MissedEntries without(List<Missed> arrived) {
    List<Missed> next = new ArrayList<>();
    for (Missed range : all) {
      LongSummaryStatistics times =
          arrived.stream()
              .filter(
                  one ->
                      range.getFrom() <= one.getTo()
                          && one.getTo() <= range.getTo()
                          && log(one).equals(log(range)))
              .mapToLong(Missed::getTo)
              .summaryStatistics();
      if (times.getCount() == 0) {
        next.add(range);
      } else if (times.getCount() != range.getCount()
          || times.getMin() != range.getFrom()
          || times.getMax() != range.getTo()) {
        next.add(range.toBuilder().clearCount().build());
      }
    }
    return new MissedEntries(next);
  }

  /**
   * Takes back the entries that another node has stored. A range that lists its timestamps is
   * reduced exactly. Any other is dropped if a span covers all of it, and loses its count if a span
   * covers one of its ends.
   */
  public MissedEntries withoutStored(StoredSpans spans) {
    List<Missed> next = new ArrayList<>();
    for (Missed range : all) {
      Predicate<Long> stored = time -> spans.cover(range, time, time);
      if (range.getCount() == 0) {
        next.add(range);
      } else if (range.getTimesCount() == range.getCount()) {
        List<Long> left = range.getTimesList().stream().filter(stored.negate()).toList();
        if (!left.isEmpty()) {
          next.add(
              range.toBuilder()
                  .clearTimes()
                  .addAllTimes(left)
                  .setCount(left.size())
                  .setFrom(Collections.min(left))
                  .setTo(Collections.max(left))
                  .build());
        }
      } else if (!spans.cover(range, range.getFrom(), range.getTo())) {
        next.add(
            stored.test(range.getFrom()) || stored.test(range.getTo())
                ? range.toBuilder().clearCount().build()
                : range);
      }
    }
    return new MissedEntries(next);
  }

  /** Joins the first two that are of one group, and returns false if there are none. */
  private static boolean joinOldest(
      List<Missed> all, Function<Missed, List<?>> group, BiFunction<Missed, Missed, Missed> join) {
    Map<List<?>, Integer> first = new HashMap<>();
    for (int i = 0; i < all.size(); i++) {
      Integer earlier = first.putIfAbsent(group.apply(all.get(i)), i);
      if (earlier != null) {
        all.set(i, join.apply(all.get(earlier), all.get(i)));
        all.remove((int) earlier);
        return true;
      }
    }
    return false;
  }

  private static Missed joined(Missed one, Missed other) {
    Missed.Builder both = one.toBuilder().addAllTimes(other.getTimesList());
    if (one.getCount() + other.getCount() > MAX_TIMES) {
      both.clearTimes();
    }
    return both.setCount(one.getCount() + other.getCount())
        .setOnlyOriginals(one.getOnlyOriginals() && other.getOnlyOriginals())
        .setFrom(Math.min(one.getFrom(), other.getFrom()))
        .setTo(Math.max(one.getTo(), other.getTo()))
        .setReported(Math.max(one.getReported(), other.getReported()))
        .build();
  }

  /**
   * Joins ranges of different series, and drops the count. A count across streams or logs would be
   * wrong for a view that reads only some of them.
   */
  private static Missed blurred(Missed one, Missed other) {
    return joined(one, other).toBuilder()
        .setStream(one.getStream().equals(other.getStream()) ? one.getStream() : "**")
        .clearOrigin()
        .clearCount()
        .build();
  }

  /** How many are known to be erased, or else to be lost. */
  public long count(boolean erased) {
    return all.stream().filter(one -> one.getErased() == erased).mapToLong(Missed::getCount).sum();
  }

  /** Whether there may be more than those that are counted. */
  public boolean hasUncounted() {
    return all.stream().anyMatch(one -> one.getCount() == 0);
  }

  public MissedList stored() {
    return MissedList.newBuilder().addAllAll(all).build();
  }
}
