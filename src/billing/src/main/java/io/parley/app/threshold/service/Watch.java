package io.parley.app.threshold.service;

import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.service.View;
import io.parley.crdt.VersionVector;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the threshold notices that are due in one view. For one thread at a time.
 *
 * <p>For each recent period, it remembers how far it has checked. If the period has only gained
 * rows, it reads the totals of just their keys. If its {@link Basis} has changed, it reads those of
 * all keys. This memory is not stored, so a restart costs one check of each watched period.
 */
final class Watch {
  /** How long after its end a period is watched for late entries. */
  private static final long LATE_MICROS = TimeUnit.DAYS.toMicros(35);

  /**
   * With more new rows than this, or more changed keys than {@link #MAX_SINGLE_KEYS}, one query for
   * all keys costs less than one for each, because it uses the cached sums.
   */
  private static final int MAX_NEW_ROWS = 20_000;

  private static final int MAX_SINGLE_KEYS = 100;

  /**
   * The inputs whose change can make a notice due for a key that has no new row.
   *
   * @param generation of the store, which changes when that is reloaded
   * @param corrections the last corrections that have voided rows of the period
   * @param conflicts the number of the view's conflicts. It rises when a counted row loses against
   *     another entry with its identity
   */
  private record Basis(
      List<Threshold> thresholds,
      long generation,
      RemovalSet.Erasures erasures,
      VersionVector corrections,
      long conflicts) {}

  /**
   * The state of a period at its last check.
   *
   * @param ends the version of each origin's last row in the period
   */
  private record Checked(Basis basis, VersionVector ends) {}

  final View view;
  private final Thresholds.Parts parts;
  private final NoticeWriter writer;
  private final Map<Period, Checked> checked = new HashMap<>();

  Watch(View view, Thresholds.Parts parts, NoticeWriter writer) {
    this.view = view;
    this.parts = parts;
    this.writer = writer;
  }

  /**
   * Checks the periods that have changed, and returns their number. It reads no row of an unchanged
   * period.
   */
  int check(List<Threshold> thresholds) {
    long generation = parts.log().local().generation();
    VersionVector cursor = view.cursor();
    PeriodRows rows = view.reached(cursor).map(PeriodRows::new).orElse(null);
    if (rows == null) {
      return 0;
    }
    RemovalSet.Erasures erasures = parts.views().removals().erasures();
    long conflicts = view.status(stream -> true).counts().conflicts();
    List<Period> periods = watched(rows);
    checked.keySet().retainAll(periods);
    int changed = 0;
    for (Period period : periods) {
      // The view may be adding rows beyond its cursor, which the totals need not have yet.
      Checked now =
          new Checked(
              new Basis(
                  thresholds,
                  generation,
                  erasures,
                  rows.corrections(period).minimum(cursor),
                  conflicts),
              PeriodRows.ends(rows.spans(period)).minimum(cursor));
      if (!now.equals(checked.get(period))) {
        checkPeriod(rows, period, now);
        changed++;
      }
      checked.put(period, now);
    }
    return changed;
  }

  /**
   * The recent periods that have rows, the latest first. One that ended before the view's
   * definition was stored is left out unless it has got entries since, so that a changed view does
   * not report history.
   */
  private List<Period> watched(PeriodRows rows) {
    long now = parts.time().getAsLong();
    long defined = view.stored().time();
    ViewDefinition definition = view.definition();
    long first = definition.periodAt(now - LATE_MICROS).start();
    long firstSinceDefined = definition.periodAt(defined).start();
    return rows.spans().stream()
        .filter(span -> first <= span.period() && span.period() <= now)
        .filter(span -> span.period() >= firstSinceDefined || span.latest() > defined)
        .map(PeriodRows.Span::period)
        .distinct()
        .sorted(Comparator.reverseOrder())
        .map(definition::periodAt)
        .toList();
  }

  /**
   * Writes the missing notices of one period. A key that was erased gets one only if it {@link
   * #hasReturned}.
   */
  private void checkPeriod(PeriodRows rows, Period period, Checked now) {
    Meter meter = new Meter(parts.statements(), view, period, now.basis().thresholds());
    ErasedKeys erased = new ErasedKeys(now.basis().erasures().all());
    Consumer<Stream<Usage>> report =
        usage ->
            writer.write(
                view,
                usage
                    .filter(Usage::isCrossed)
                    .map(one -> new Notice(one.threshold(), one.key(), period.name()))
                    .filter(writer::isNew)
                    .map(one -> new NoticeWriter.Due(one, erased.time(view.name(), one.key())))
                    .filter(due -> due.erased() == 0 || hasReturned(rows, period, due))
                    .toList());
    Set<String> keys = changedKeys(rows, period, now, meter.keys());
    if (keys == null || keys.size() > MAX_SINGLE_KEYS) {
      meter.forEachPage(report);
    } else {
      report.accept(keys.stream().flatMap(key -> meter.of(key).stream()));
    }
  }

  /** The keys among these whose totals may have changed. In both, null stands for all keys. */
  private @Nullable Set<String> changedKeys(
      PeriodRows rows, Period period, Checked now, @Nullable Set<String> among) {
    Checked before = checked.get(period);
    if (before == null
        || !before.basis().equals(now.basis())
        || before.ends().lacks(now.ends()) > MAX_NEW_ROWS
        // With no keys among which to choose, the new rows need not be read.
        || (among != null && among.isEmpty())) {
      return among;
    }
    Set<String> keys = new TreeSet<>();
    rows.forEachAfter(
        period,
        before.ends(),
        chunk ->
            chunk.stream()
                .flatMap(row -> Stream.ofNullable(row.reading().key()))
                .forEach(keys::add));
    if (among != null) {
      keys.retainAll(among);
    }
    return keys;
  }

  /**
   * Whether an erased key has a counted entry from after its erasure. Older entries that the
   * erasure has spared must not bring the key back in a notice, but new ones may.
   */
  private static boolean hasReturned(PeriodRows rows, Period period, NoticeWriter.Due due) {
    String key = due.notice().key();
    Predicate<ViewRow> isNew =
        row ->
            row.status() == ViewRow.Status.COUNTED
                && key.equals(row.reading().key())
                && row.stamp().timestamp() > due.erased();
    boolean[] found = {false};
    rows.forEach(period, key, chunk -> found[0] |= chunk.stream().anyMatch(isNew));
    return found[0];
  }
}
