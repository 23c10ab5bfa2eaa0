package io.parley.app.site;

import io.parley.app.site.proto.Mark;
import io.parley.app.site.proto.Missed;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.StoredSpan;
import io.parley.replica.Entry;
import io.parley.replica.internal.stream.Patterns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The ranges of a site's logs of which headquarters has stored every entry.
 *
 * <p>While headquarters is split, a site sends each entry to both sides. If it loses one in
 * between, one side has the copy and the other reports it as missed. Spans merge by union, so they
 * show afterwards which of the {@link MissedEntries} have arrived. A span that is dropped or never
 * written can only leave a report standing.
 *
 * @param all the latest last
 */
public record StoredSpans(List<StoredSpan> all) {
  private static final int MAX = 64;

  /** Joins the spans that touch, and keeps the latest. */
  public static StoredSpans union(List<StoredSpan> spans) {
    Map<List<?>, StoredSpan.Builder> last = new HashMap<>();
    List<StoredSpan.Builder> joined = new ArrayList<>();
    for (StoredSpan span :
        spans.stream().sorted(Comparator.comparingLong(StoredSpan::getAfter)).toList()) {
      List<?> log = List.of(List.copyOf(span.getPatternsList()), span.getOrigin());
      StoredSpan.Builder open = last.get(log);
      if (open == null || open.getTo() < span.getAfter()) {
        open = span.toBuilder();
        last.put(log, open);
        joined.add(open);
      }
      open.setTo(Math.max(open.getTo(), span.getTo()));
    }
    return new StoredSpans(
        joined.stream()
            .map(StoredSpan.Builder::build)
            .sorted(Comparator.comparingLong(StoredSpan::getTo))
            .skip(Math.max(0, joined.size() - MAX))
            .toList());
  }

  /**
   * Adds the spans of a page. A span begins after the previous position or after a missed entry,
   * and ends at a stored entry. For example, if the position was at timestamp 10, and the page has
   * stored 11, 12 and 15 but missed 13, the spans are (10, 12] and (13, 15].
   *
   * @param stored the page's entries that are stored
   * @param missed all others that it has passed
   */
  public StoredSpans with(
      Progress before, List<String> patterns, List<Entry> stored, List<Missed> missed) {
    List<StoredSpan> next = new ArrayList<>(all);
    stored.stream()
        .collect(Collectors.groupingBy(Entry::origin))
        .forEach(
            (origin, entries) -> {
              String name = origin.toString();
              // Spans begin after the furthest mark of any pattern. A page for a wider pattern does
              // not report again what a narrower one has missed, so it proves nothing before that
              // mark.
              long passed =
                  Position.marks(before.getLanesList())
                      .filter(mark -> mark.getOrigin().equals(name))
                      .mapToLong(Mark::getLatest)
                      .max()
                      .orElse(0);
              NavigableSet<Long> starts = new TreeSet<>(Set.of(passed));
              missed.stream()
                  .filter(one -> one.getOrigin().equals(name) && one.getTo() > passed)
                  .forEach(one -> starts.add(one.getTo()));
              // A range without a count does not say which of its entries are missed, so no span
              // may
              // begin before the end of the last such range.
              long unknown =
                  missed.stream()
                      .filter(one -> one.getCount() == 0)
                      .mapToLong(Missed::getTo)
                      .max()
                      .orElse(0);
              // For the start of each span, this gets the timestamp of its last stored entry.
              Map<Long, Long> ends = new HashMap<>();
              entries.stream()
                  .map(Entry::timestamp)
                  .filter(time -> time > Math.max(passed, unknown))
                  .forEach(
                      time ->
                          ends.merge(
                              Math.max(unknown, Objects.requireNonNull(starts.lower(time))),
                              time,
                              Math::max));
              ends.forEach(
                  (after, to) ->
                      next.add(
                          StoredSpan.newBuilder()
                              .addAllPatterns(patterns)
                              .setOrigin(name)
                              .setAfter(after)
                              .setTo(to)
                              .build()));
            });
    return union(next);
  }

  /** Whether a further span displaces the oldest. */
  public boolean isFull() {
    return all.size() == MAX;
  }

  /** Whether all entries of a report's stream and log between two timestamps are stored. */
  boolean cover(Missed report, long from, long to) {
    return all.stream()
        .anyMatch(
            span ->
                span.getAfter() < from
                    && to <= span.getTo()
                    && span.getOrigin().equals(report.getOrigin())
                    && Patterns.anyCovers(span.getPatternsList(), report.getStream()));
  }
}
