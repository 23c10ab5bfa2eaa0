package io.parley.app.sink.service.sql;

import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.Verdicts;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.VersionVector;
import io.parley.replica.ExpiryCell;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Decides, by the time of its event, whether a row of a sink's table was written under an outdated
 * definition of its view.
 *
 * <p>A view can be changed from a billing period on. The <b>change times</b> are the starts of
 * those periods. A row is outdated for one of two reasons:
 *
 * <p>Its time is <b>redefined</b> if its period has another definition than when the rows were
 * written. If a price changes from February on, that holds for 5 February, and not for 5 January.
 *
 * <p>Its time is <b>moved</b> if new rules of the view's time zone have shifted a change time
 * across it. If February now begins an hour earlier, a sale in that hour has a row with January's
 * price, and needs February's.
 */
final class ChangedTimes {
  private final ViewDefinition before;
  private final ViewDefinition view;

  // The change times of the rows' definition, as the table has stored them and by today's rules.
  private final List<Long> recorded;
  private final List<Long> recomputed;

  private final Map<Period, Boolean> redefined = new HashMap<>();

  /**
   * @param before the definition that the rows follow
   * @param recorded its change times when the rows were written
   * @param view the view's present definition
   */
  ChangedTimes(ViewDefinition before, List<Long> recorded, ViewDefinition view) {
    this.before = before;
    this.recorded = recorded;
    this.view = view;
    this.recomputed = changeTimesOf(before);
  }

  /** When a definition changes from one version to the next, by the view's present calendar. */
  List<Long> changeTimesOf(ViewDefinition definition) {
    return definition.earlier().stream().map(one -> view.periodNamed(one.until()).start()).toList();
  }

  /** Whether the zone's rules have shifted a change time, or the table has not recorded them. */
  boolean haveMoved() {
    return !recomputed.equals(recorded);
  }

  /**
   * Whether the table has recorded its change times. Both lists are of the same definition, so
   * their sizes differ only then.
   */
  private boolean areRecorded() {
    return recorded.size() == recomputed.size();
  }

  /**
   * Whether a row is outdated, and must be written again.
   *
   * <p>There is one exception. If the change times were not recorded, {@link #isMoved} suspects all
   * of January and February for a change on 1 February, though probably nothing has moved. Writing
   * such rows again is harmless. But a row whose entry has expired cannot be written again, and the
   * sink would report an overrun (a loss of entries). So that row is left alone unless its time is
   * redefined.
   */
  boolean concern(Stored row, RemovalSet removals) {
    return row.position()
        .map(Map.Entry::getValue)
        .filter(
            time ->
                isRedefined(time)
                    || (isMoved(time) && (areRecorded() || !row.hasExpired(removals))))
        .isPresent();
  }

  /**
   * The view's counted entries at redefined or moved times. A redefinition covers a whole period,
   * and a move touches a period's edge, so a period is read only if its first or last instant is
   * affected.
   */
  EntrySet countedIn(PeriodRows all) {
    EntrySet counted = new EntrySet();
    Consumer<List<ViewRow>> add =
        chunk ->
            chunk.stream()
                .filter(row -> row.status() == ViewRow.Status.COUNTED)
                .filter(row -> isRedefinedOrMoved(row.reading().time()))
                .map(ViewRow::ref)
                .forEach(counted::add);
    all.spans().stream()
        .map(span -> view.periodAt(span.period()))
        .distinct()
        .filter(
            period -> isRedefinedOrMoved(period.start()) || isRedefinedOrMoved(period.end() - 1))
        .forEach(period -> all.forEach(period, null, add));
    return counted;
  }

  /**
   * Whether entries of redefined or moved times may have expired. If only the new definition counts
   * such an entry, it is in neither the view nor the table, so nothing else would miss it.
   *
   * <p>An expiry record has no event times. But retention keeps a period's entries until that has a
   * final statement. So a record is harmless if retention has waited, no changed period is closed,
   * and its last entry was not appended at a changed time either. That holds for an ordinary change
   * of the open periods, while the entries of older ones go on expiring.
   *
   * @param since for each origin, the time up to which its expiries are known to be harmless
   */
  boolean mayHaveLostEntries(VersionVector since, Verdicts verdicts, NodeLog log) {
    // A move that is only suspected does not count, or each upgrade of such a table would.
    if (before.stored().equals(view.stored()) && !(areRecorded() && haveMoved())) {
      return false;
    }
    LongPredicate changed = time -> isRedefined(time) || (areRecorded() && isMoved(time));
    boolean closed =
        verdicts.settledPeriods().stream()
            .anyMatch(period -> changed.test(period.start()) || changed.test(period.end() - 1));
    Predicate<ExpiryCell> suspect =
        one ->
            RemovalSet.Expiries.isOf(view, one)
                && one.timestamp() > since.get(one.origin())
                && (closed
                    || log.isViewOverrunSince(since.get(one.origin()))
                    // An expiry by version alone lacks its last entry's time, so its own stands in.
                    || changed.test(one.latest() == 0 ? one.timestamp() : one.latest()));
    return log.removals().expiries().latest(suspect) > 0;
  }

  private boolean isRedefinedOrMoved(long time) {
    return isRedefined(time) || isMoved(time);
  }

  private boolean isRedefined(long time) {
    return redefined.computeIfAbsent(
        view.periodAt(time), period -> !before.at(period).hasMeaningOf(view.at(period)));
  }

  /**
   * Whether a change time has moved across this time. If the old change times were not recorded,
   * that is assumed for the periods on both sides of each change.
   */
  private boolean isMoved(long time) {
    if (!areRecorded()) {
      Period period = view.periodAt(time);
      return recomputed.contains(period.start()) || recomputed.contains(period.end());
    }
    return IntStream.range(0, recomputed.size())
        .anyMatch(i -> (time < recorded.get(i)) != (time < recomputed.get(i)));
  }
}
