package io.parley.app.statement.service;

import io.parley.app.statement.Chain;
import io.parley.app.statement.ProducerProgress;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Omissions;
import io.parley.app.view.Omissions.Doubt;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Counts;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.app.view.service.SiteReports;
import io.parley.crdt.VersionVector;
import io.parley.replica.RegisterCell;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds what totals or a period's next statement would leave out. */
@NullMarked
public final class Gaps {
  private Gaps() {}

  static Omissions ofTotals(
      Statements.Parts parts, ViewDefinition view, ViewReader rows, Selection selection) {
    return rows.omissions(selection)
        .with(
            Doubt.DEAD_LETTERS, hasDeadLetters(parts, view, selection.streams(), selection.from()));
  }

  /** Whether a selected site has lost entries that may be of the selected times. */
  static boolean lostAtSite(Statements.Parts parts, ViewDefinition view, Selection selection) {
    return parts.sites().shortfalls(view).stream()
        .filter(one -> one.cause() == SiteReports.Cause.LOST && selection.matchesSite(one.site()))
        .anyMatch(one -> Unseen.mayBelongTo(selection.from(), selection.to(), one, view));
  }

  /** Describes {@link #ofNext} for a closing; empty if nothing would be left out. */
  static Optional<String> ofClosing(
      Ledger ledger, ViewReader rows, Chain chain, PeriodStatus status) {
    return describe(
        ofNext(ledger, rows, chain, status, Slice.ALL), ledger.view.name(), status.period());
  }

  /**
   * What the period's next statement would leave out of a slice. What an earlier one has left out
   * was accepted then, and so was an erasure.
   */
  static Omissions ofNext(
      Ledger ledger, ViewReader rows, Chain chain, PeriodStatus status, Slice slice) {
    if (!status.statements().isEmpty() && !status.pending().needsStatement()) {
      return Omissions.NONE;
    }
    Period period = status.period();
    Fates pending = status.pending().total();
    Counts unread = unread(ledger.definition(), rows, period, chain.cursor(period), slice);
    long since =
        status.statements().stream()
            .mapToLong(one -> one.summary().place().opened())
            .reduce(period.start(), Math::max);
    // In the account, a mended entry cancels a new one. The rows lack those that are gone, but the
    // account cannot be divided by key.
    Fates counted = slice.isAll() ? pending : Fates.NONE;
    return new Omissions(
            Math.max(unread.rejected(), counted.count(Fate.REJECTED)),
            Math.max(unread.conflicts(), counted.count(Fate.CONFLICT)),
            Set.of())
        .with(Doubt.UNKNOWN_KEY, lacksUnknownKey(ledger, rows, chain, period, slice))
        .with(Doubt.EXPIRED, pending.mayHave(Fate.LOST))
        .with(
            Doubt.DEAD_LETTERS,
            hasDeadLetters(ledger.parts, ledger.definition(), stream -> true, since));
  }

  /**
   * Whether a rejected entry without a key may be the slice's, and no statement has accepted all.
   */
  private static boolean lacksUnknownKey(
      Ledger ledger, ViewReader rows, Chain chain, Period period, Slice slice) {
    var during = new Selection(_ -> true, period.start(), period.end(), null, Map.of(), Set.of());
    return !slice.keys().isEmpty()
        && rows.omissions(during.within(slice)).doubts().contains(Doubt.UNKNOWN_KEY)
        && unread(ledger.definition(), rows, period, chain.cursor(period), Slice.ALL).rejected()
            > 0;
  }

  /** Says what a period's next statement would leave out, if anything. */
  public static Optional<String> describe(Omissions omissions, String view, Period period) {
    return omissions.isEmpty()
        ? Optional.empty()
        : Optional.of(omissions.describe("The statement of " + period.name(), view));
  }

  /**
   * Counts the rejected entries and conflicts beyond a cursor that may belong to a period. One
   * without a readable time has that of its append, and may be of any period that had begun then.
   */
  private static Counts unread(
      ViewDefinition view, ViewReader rows, Period period, VersionVector cursor, Slice slice) {
    Counts[] counts = {Counts.NONE};
    rows.forEachListed(
        Selection.of(stream -> true, slice),
        row -> {
          long time = row.reading().time();
          if (row.stamp().version() > cursor.get(row.stamp().origin())
              && time >= period.start()
              && (time < period.end() || EntryReader.isUndated(view, row.reading()))) {
            counts[0] = counts[0].plus(Counts.of(row.status(), 1));
          }
        });
    return counts[0];
  }

  private static boolean hasDeadLetters(
      Statements.Parts parts, ViewDefinition view, Predicate<String> streams, long since) {
    return producers(parts, view)
        .filter(one -> streams.test(one.getKey()))
        .anyMatch(
            one -> ProducerProgress.deadLetters(one.getKey(), one.getValue(), since).isPresent());
  }

  /** The view's streams with the values of their {@link ProducerProgress}. */
  static Stream<Map.Entry<String, byte[]>> producers(Statements.Parts parts, ViewDefinition view) {
    long now = parts.now();
    return parts.registerNames().apply(ProducerProgress.PREFIX).stream()
        .map(name -> name.substring(ProducerProgress.PREFIX.length()))
        .filter(view::reads)
        .sorted()
        .flatMap(
            stream ->
                parts
                    .store()
                    .only(RegisterCell.KIND, ProducerProgress.registerOf(stream))
                    .filter(cell -> !cell.isExpired(now))
                    .map(cell -> Map.entry(stream, cell.value()))
                    .stream());
  }
}
