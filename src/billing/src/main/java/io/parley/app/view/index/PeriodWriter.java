package io.parley.app.view.index;

import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows.Span;
import io.parley.app.view.index.ViewRow.Status;
import io.parley.app.view.trace.Coverage;
import io.parley.app.view.trace.Trace;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the books of a view's periods while a {@link RowWriter} changes rows. An instance serves
 * one step, and does nothing for a view without periods.
 *
 * <p>A statement must account for every entry of its period, even one that is erased or has expired
 * by then. If January has ten sales, and one is erased on the 20th, its statement must say "billed
 * 9, erased 1", although only nine rows are left. So this class collects three things:
 *
 * <ul>
 *   <li>The changes of the {@link Span}s, which count a period's rows by their {@link Fate}.
 *   <li>A {@link Trace} for each removed row that a statement still has to know of. Traces have
 *       limited room. If one does not fit, the entry is reported as unread, and the period's counts
 *       become unknown instead of wrong.
 *   <li>The {@link Rechecks}: the remaining rows whose status a removal may have changed.
 * </ul>
 *
 * <p>A row is <b>settled</b> once a final statement has read it. If a correction voids a billed
 * row, a later statement <b>credits</b> it. That needs the row's values, so the credit is lost if
 * the row is removed first. A statement has one <b>line</b> for each key, with the sums of each
 * <b>group</b> of rows that share their stream, site and fields.
 */
final class PeriodWriter {

  private final Build build;
  private final ViewDefinition view;
  private final Map<Span.Name, Span> spanChanges = new HashMap<>();
  private final Map<Period, Integer> definitionHashes = new HashMap<>();
  private @Nullable Period lastPeriod;

  /** The groups that {@link #spared} has traced in this step. One trace is enough for each. */
  private final Set<Trace.Facts> sparedGroups = new HashSet<>();

  private final Set<EntryRef> copiesToRecheck = new HashSet<>();

  /** Whether a correction may have lost its credit in this step. */
  boolean creditsAtRisk;

  PeriodWriter(Build build) {
    this.build = build;
    this.view = build.view;
  }

  /** The period of a row's event. Consecutive rows usually share it, so the last one is cached. */
  Period periodOf(ViewRow row) {
    if (lastPeriod == null || !lastPeriod.has(row.reading().time())) {
      lastPeriod = build.periodAt(row.reading().time());
    }
    return lastPeriod;
  }

  /** Counts a row into its span ({@code change} is 1) or out of it (-1). */
  void count(ViewRow row, int change) {
    if (view.period() != null && row.status() != Status.CORRECTION) {
      long period = periodOf(row).start();
      row.voidedBy().forEach(correction -> build.corrected(period, correction));
      Span ofRow =
          Span.of(
              period, row.stamp(), row.stream(), row.site(), Fates.of(row.status().fate(), change));
      // The rows that a final statement covers share a span without a stream or site.
      Span span = build.settled.containsKey(period) ? build.spans.placed(ofRow) : ofRow;
      spanChanges.merge(span.name(), span, Span::plus);
    }
  }

  /** How far the final statements of the row's period have read the log. */
  private VersionVector settledCursor(ViewRow row) {
    return build.settled.getOrDefault(periodOf(row).start(), VersionVector.EMPTY);
  }

  /** Whether a final statement has read a row's event. */
  boolean isSettled(ViewRow row) {
    return view.period() != null && row.hasEvent() && row.ref().isCoveredBy(settledCursor(row));
  }

  /** Whether a statement has yet to credit a voided row, or to list it. */
  boolean awaitsStatement(ViewRow row) {
    return view.period() != null
        && row.hasEvent()
        && !row.voidedBy().isEmpty()
        && !view.excludes(periodOf(row))
        && !(row.ref().isCoveredBy(settledCursor(row)) && row.isVoidedAt(settledCursor(row)));
  }

  /** Records that a row has expired, with the fate under which its period counts it. */
  void expired(ViewRow row, Fate fate) {
    if (view.period() != null && !traceForAccount(row, fate)) {
      build.tracing.expiredUnread(row.part(), Coverage.Gap.of(row.stamp()));
    }
  }

  /**
   * Records that a row was erased. That can take two traces. The first lets the period's account
   * count the entry. The second is for totals that are taken from a statement: if January has
   * billed ann's sale and the sale is then erased, the signed line still includes it. The trace
   * names the row's group, so that totals can leave that out.
   *
   * @param standsAlone whether the view has no other row with the same identity and content
   */
  void erased(ViewRow row, ErasureCell erasure, boolean standsAlone) {
    if (view.period() == null) {
      return;
    }
    long time = erasure.absence().time();
    boolean traced = traceForAccount(row, Fate.ERASED);
    // If the view groups by the entries' own keys, erasing a key hides that key's whole line in
    // every statement, so no trace has to name the group.
    boolean hidesLine = erasure.entry() == null && view.at(periodOf(row)).key() == null;
    // A duplicate without any equal row repeats an entry that is gone, and may have been billed.
    boolean repeatsGoneEntry =
        row.status() == Status.DUPLICATE && standsAlone && row.reading().rejection() == null;
    if (!hidesLine && !view.excludes(periodOf(row)) && (repeatsGoneEntry || mayBeInTotals(row))) {
      Trace.Facts facts = factsWithGroup(row, repeatsGoneEntry ? Fate.REPEATED : Fate.ERASED, time);
      traced &= build.tracing.add(new Trace(Trace.Kind.ERASED, row.ref(), facts), Tracing.ALL_ROOM);
    }
    if (!traced) {
      build.tracing.erasedUnread(row.stamp(), time);
    }
  }

  /**
   * Records what the period's next statement must know of a row. Returns false if there is no room.
   */
  private boolean traceForAccount(ViewRow row, Fate fate) {
    if (view.excludes(periodOf(row))) {
      // No statement will ever drop this trace, so it must leave room for those of other periods.
      Fate counted = fateInExcludedPeriod(row, fate);
      return build.tracing.add(unsettled(row, counted), Tracing.HALF_OF_ROOM);
    }
    if (awaitsStatement(row)) {
      // For example, January has billed a sale, which is then voided and erased. The next statement
      // cannot credit it, and must report the void as a conflict in January. If the sale has an
      // identity, the statements' lists tell that period. Otherwise this trace does. A rejected
      // entry was never billed, and its trace says that nothing is owed. If the trace has no room,
      // MissedCredits has to infer the period.
      creditsAtRisk = true;
      if (row.identity() == null && row.correction() == null) {
        Fate ofOriginal = row.reading().rejection() == null ? Fate.VOIDED : Fate.REJECTED;
        build.tracing.add(
            new Trace(Trace.Kind.ORIGINAL, row.ref(), facts(row, ofOriginal)), Tracing.ALL_ROOM);
      }
    }
    // A final statement that has read the row has it in its account already.
    return row.ref().isCoveredBy(settledCursor(row))
        || build.tracing.add(unsettled(row, fate), Tracing.ALL_ROOM);
  }

  private Trace unsettled(ViewRow row, Fate fate) {
    return new Trace(Trace.Kind.UNSETTLED, row.ref(), facts(row, fate).within(periodOf(row)));
  }

  /**
   * Adjusts a fate for a period before the view's {@code since}, such as December if billing starts
   * in January. {@link ExpiredFate} assumes that a statement will come, but December gets none.
   */
  private static Fate fateInExcludedPeriod(ViewRow row, Fate fate) {
    if (fate != Fate.ERASED && row.status() == Status.COUNTED) {
      // Retention has not waited for a statement, so the expiry is no sign that the row is a
      // repeat. December's totals lack it.
      return Fate.LOST;
    }
    // A row that did not count, such as a voided one, is missing from no total.
    return fate == Fate.LOST ? row.status().fate() : fate;
  }

  /**
   * Records that the erasure of a key has spared a settled row, which has that key only in its
   * payload. For example, the view groups by {@code /customer}, and a billed entry has the own key
   * "shop1" and the customer "ann". Erasing the key "ann" does not take that entry, but totals hide
   * ann's line in the statement. This trace keeps the row's group in them.
   */
  void spared(ViewRow row, ErasureCell erasure) {
    String key = row.reading().key();
    long time = erasure.absence().time();
    if (view.period() != null
        && key != null
        && ErasureCell.hashOf(key).equals(erasure.target())
        && row.stamp().timestamp() < time
        && row.ref().isCoveredBy(settledCursor(row))) {
      Trace.Facts facts = factsWithGroup(row, Fate.BILLED, time);
      if (sparedGroups.add(facts)) {
        build.tracing.add(new Trace(Trace.Kind.ERASED, row.ref(), facts), Tracing.ALL_ROOM);
      }
    }
  }

  /** The facts of a row, with the hashes that find its group in a statement's line. */
  private Trace.Facts factsWithGroup(ViewRow row, Fate fate, long erased) {
    Cell group =
        new Cell(
            row.stream(),
            row.site(),
            row.reading().key(),
            row.reading().fields(),
            new Sums(List.of()));
    int definition =
        definitionHashes.computeIfAbsent(
            periodOf(row), period -> Trace.Erased.hashOf(view.at(period)));
    // A row that has yet to be read again has its group from the old definition. Inverting the
    // hash keeps it from matching a group of a statement that uses the new one.
    definition = build.rereading.isOutdated(row) ? ~definition : definition;
    return facts(row, fate).with(new Trace.Erased(group.traceId(), definition, erased).encode());
  }

  private Trace.Facts facts(ViewRow row, Fate fate) {
    return new Trace.Facts(fate, periodOf(row).name(), row.stream(), row.site());
  }

  /** Whether statements may have billed the row, and have not credited it. */
  private boolean mayBeInTotals(ViewRow row) {
    return row.status() == Status.COUNTED
        || (row.status() == Status.VOIDED
            && row.reading().rejection() == null
            && row.ref().isCoveredBy(settledCursor(row))
            && awaitsStatement(row));
  }

  /** Records the replacements whose credits a period has lost; see {@link Ruling.Uncredited}. */
  void uncredited(Period period, List<ViewRow> replacements) {
    for (ViewRow row : replacements) {
      build.tracing.add(
          new Trace(
              Trace.Kind.CREDIT,
              row.ref(),
              new Trace.Facts(Fate.CONFLICT, period.name(), row.stream(), row.site())),
          Tracing.ALL_ROOM);
    }
  }

  /**
   * Queues the remaining copies of a removed row for a new comparison with the statements. For
   * example, of two conflicting sales the first is erased. {@link Copies} now counts the second,
   * and only the statements can tell whether it has lost to a billed one.
   *
   * <p>If the removed row was counted, only the copies from the same append are queued. A statement
   * finds the row that it has billed by content and time of append, so only those can be taken for
   * the removed one.
   */
  void outlived(ViewRow removed, Stream<ViewRow> others) {
    others
        .filter(
            other ->
                removed.status() != Status.COUNTED
                    || removed.sighting().isSameAppend(other.sighting()))
        .forEach(other -> copiesToRecheck.add(other.ref()));
  }

  /**
   * Applies what was collected, once the rows are written. If there are too many rechecks to
   * remember, all rows will be compared with the statements again.
   */
  void finish() {
    if (view.period() != null && !build.rechecks.add(creditsAtRisk, copiesToRecheck)) {
      build.state = build.state.uncompared();
    }
    build.spans.change(spanChanges.values());
  }
}
