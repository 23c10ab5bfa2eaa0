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

/** Keeps the spans and traces of a view's periods in one step. Without periods it does nothing. */
final class PeriodWriter {
  private final Build build;
  private final ViewDefinition view;
  private final Map<Span.Name, Span> spans = new HashMap<>();
  private final Map<Period, Integer> definitions = new HashMap<>();
  private @Nullable Period last;
  private final Set<Trace.Facts> sparedGroups = new HashSet<>();
  private final Set<EntryRef> outliving = new HashSet<>();

  /** Whether a correction may have lost its credit in this step. */
  boolean creditsAtRisk;

  PeriodWriter(Build build) {
    this.build = build;
    this.view = build.view;
  }

  Period periodOf(ViewRow row) {
    if (last == null || !last.has(row.reading().time())) {
      last = build.periodAt(row.reading().time());
    }
    return last;
  }

  void count(ViewRow row, int change) {
    if (view.period() != null && row.status() != Status.CORRECTION) {
      long period = periodOf(row).start();
      row.voidedBy().forEach(correction -> build.corrected(period, correction));
      Span ofRow =
          Span.of(
              period, row.stamp(), row.stream(), row.site(), Fates.of(row.status().fate(), change));
      Span span = build.settled.containsKey(period) ? build.spans.placed(ofRow) : ofRow;
      spans.merge(span.name(), span, Span::plus);
    }
  }

  private VersionVector settled(ViewRow row) {
    return build.settled.getOrDefault(periodOf(row).start(), VersionVector.EMPTY);
  }

  /** Whether a final statement has read a row's event. */
  boolean isSettled(ViewRow row) {
    return view.period() != null && row.hasEvent() && row.ref().isCoveredBy(settled(row));
  }

  /** Whether a statement has yet to credit a voided row, or to list it. */
  boolean awaitsStatement(ViewRow row) {
    return view.period() != null
        && row.hasEvent()
        && !row.voidedBy().isEmpty()
        && !view.excludes(periodOf(row))
        && !(row.ref().isCoveredBy(settled(row)) && row.isVoidedAt(settled(row)));
  }

  void expired(ViewRow row, Fate fate) {
    if (view.period() != null && !trace(row, fate)) {
      build.tracing.expiredUnread(row.part(), Coverage.Gap.of(row.stamp()));
    }
  }

  /**
   * @param standsAlone whether the view has no other row with its identity and content
   */
  void erased(ViewRow row, ErasureCell erasure, boolean standsAlone) {
    if (view.period() == null) {
      return;
    }
    long time = erasure.absence().time();
    boolean traced = trace(row, Fate.ERASED);
    // The erasure of a line's key hides the line without any trace.
    boolean hidesLine = erasure.entry() == null && view.at(periodOf(row)).key() == null;
    boolean repeatsGoneEntry =
        row.status() == Status.DUPLICATE && standsAlone && row.reading().rejection() == null;
    if (!hidesLine && !view.excludes(periodOf(row)) && (repeatsGoneEntry || mayBeInTotals(row))) {
      Trace.Facts facts = factsWithGroup(row, repeatsGoneEntry ? Fate.REPEATED : Fate.ERASED, time);
      traced &= build.tracing.add(new Trace(Trace.Kind.ERASED, row.ref(), facts), 1);
    }
    if (!traced) {
      build.tracing.erasedUnread(row.stamp(), time);
    }
  }

  /**
   * Records what the period's next statement must know of a row. Returns false if there is no room.
   */
  private boolean trace(ViewRow row, Fate fate) {
    if (view.excludes(periodOf(row))) {
      // Retention has not waited. No statement will drop the trace, so it must leave room for
      // others.
      boolean lost = fate != Fate.ERASED && row.status() == Status.COUNTED;
      Fate harmless = fate == Fate.LOST ? row.status().fate() : fate;
      return build.tracing.add(
          new Trace(Trace.Kind.UNSETTLED, row.ref(), facts(row, lost ? Fate.LOST : harmless)), 0.5);
    }
    if (awaitsStatement(row)) {
      // Its corrections may have lost their credit.
      creditsAtRisk = true;
      if (row.identity() == null && row.correction() == null) {
        Fate before = row.reading().rejection() == null ? Fate.VOIDED : Fate.REJECTED;
        build.tracing.add(new Trace(Trace.Kind.ORIGINAL, row.ref(), facts(row, before)), 1);
      }
    }
    return row.ref().isCoveredBy(settled(row))
        || build.tracing.add(new Trace(Trace.Kind.UNSETTLED, row.ref(), facts(row, fate)), 1);
  }

  /** Keeps a billed group in the totals, although an erasure has named the key of its line. */
  void spared(ViewRow row, ErasureCell erasure) {
    String key = row.reading().key();
    long time = erasure.absence().time();
    if (view.period() != null
        && key != null
        && ErasureCell.hashOf(key).equals(erasure.target())
        && row.stamp().timestamp() < time
        && row.ref().isCoveredBy(settled(row))) {
      Trace.Facts facts = factsWithGroup(row, Fate.BILLED, time);
      if (sparedGroups.add(facts)) {
        build.tracing.add(new Trace(Trace.Kind.ERASED, row.ref(), facts), 1);
      }
    }
  }

  private Trace.Facts factsWithGroup(ViewRow row, Fate fate, long erased) {
    Cell group =
        new Cell(
            row.stream(),
            row.site(),
            row.reading().key(),
            row.reading().fields(),
            new Sums(List.of()));
    int definition =
        definitions.computeIfAbsent(periodOf(row), period -> Trace.Erased.hashOf(view.at(period)));
    // No statement by the new definition may take the group of an outdated row for one of its own.
    definition = build.rereading.isOutdated(row) ? ~definition : definition;
    return facts(row, fate).with(new Trace.Erased(group.traceId(), definition, erased).encode());
  }

  private Trace.Facts facts(ViewRow row, Fate fate) {
    return new Trace.Facts(fate, periodOf(row).name(), row.stream(), row.site());
  }

  /** Whether statements may have billed it, and have not credited it. */
  private boolean mayBeInTotals(ViewRow row) {
    return row.status() == Status.COUNTED
        || (row.status() == Status.VOIDED
            && row.reading().rejection() == null
            && row.ref().isCoveredBy(settled(row))
            && awaitsStatement(row));
  }

  /** See {@link Ruling.Uncredited}. */
  void uncredited(Period period, List<ViewRow> replacements) {
    for (ViewRow row : replacements) {
      build.tracing.add(
          new Trace(
              Trace.Kind.CREDIT,
              row.ref(),
              new Trace.Facts(Fate.CONFLICT, period.name(), row.stream(), row.site())),
          1);
    }
  }

  /**
   * Takes the rows that outlive a copy. The repeats of a counted row need no new verdict, unless
   * one can pass for it.
   */
  void outlived(ViewRow removed, Stream<ViewRow> others) {
    others
        .filter(
            other ->
                removed.status() != Status.COUNTED
                    || removed.sighting().isSameAppend(other.sighting()))
        .forEach(other -> outliving.add(other.ref()));
  }

  /** Call it after the step's write. */
  void finish() {
    if (view.period() != null && !build.rechecks.add(creditsAtRisk, outliving)) {
      build.state = build.state.uncompared();
    }
    build.spans.change(spans.values());
  }
}
