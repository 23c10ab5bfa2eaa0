package io.parley.app.view.index;

import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.columns.Document;
import io.parley.app.view.index.PeriodRows.Span;
import io.parley.app.view.rows.Key;
import io.parley.crdt.VersionVector;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps the spans and traces of a view's periods in one step. Without periods it does nothing. */
final class PeriodWriter {
  private final Build build;
  private final ViewDefinition view;
  private final Map<Span.Name, Span> spans = new HashMap<>();
  private @Nullable Period last;

  /** The traces for the step's write. */
  private final List<Document> added = new ArrayList<>();

  private final List<Key> deleted = new ArrayList<>();
  private final Map<Key, Document> lostCredits = new HashMap<>();

  /** The lost credits for which a lost replacement in the same period stands. */
  private final Set<Key> reported = new HashSet<>();

  PeriodWriter(Build build) {
    this.build = build;
    this.view = build.view;
  }

  private long periodOf(ViewRow row) {
    if (last == null || !last.has(row.reading().time())) {
      last = build.periodAt(row.reading().time());
    }
    return last.start();
  }

  void count(ViewRow row, int change) {
    if (view.period() != null && row.status() != ViewRow.Status.CORRECTION) {
      row.voidedBy().forEach(correction -> build.corrected(periodOf(row), correction));
      Fates fates = Fates.of(row.status().fate(), change);
      change(Span.of(periodOf(row), row.stamp(), row.stream(), row.site(), fates, Fates.NONE));
      if (change > 0 && row.status() == ViewRow.Status.CONFLICT && row.correction() != null) {
        // The row itself now reports the credit.
        deleted.add(lostCredit(periodOf(row), row));
      }
    }
  }

  private void change(Span ofOne) {
    Span span = build.placed(ofOne);
    spans.merge(span.name(), span, Span::plus);
  }

  /** Takes note of a row that has left the view with this fate, unless a statement has read it. */
  void gone(ViewRow row, Fate fate) {
    if (view.period() == null || row.status() == ViewRow.Status.CORRECTION) {
      return;
    }
    long period = periodOf(row);
    if (view.excludes(build.periodAt(period))) {
      // No statement would ever release a trace, and retention has not waited for one.
      boolean lost = fate != Fate.ERASED && row.status() == ViewRow.Status.COUNTED;
      Fate harmless = fate == Fate.LOST ? row.status().fate() : fate;
      count(period, Trace.of(row, lost ? Fate.LOST : harmless), 1);
    } else if (!row.ref().isCoveredBy(build.settled.getOrDefault(period, VersionVector.EMPTY))) {
      Trace trace = Trace.of(row, fate);
      added.add(Documents.of(trace, Keys.traces(period), period));
      count(period, trace, 1);
      if (fate == Fate.LOST && row.correction() != null) {
        reported.add(lostCredit(period, row));
      }
    }
  }

  /**
   * If a row leaves while it waits for its credit, its corrections must be judged again.
   *
   * @param credit how the period reports that credit; null if a rival may still get it
   */
  void leaving(ViewRow row, @Nullable Fate credit) {
    if (view.period() != null && row.status() == ViewRow.Status.VOIDED && mayBeInTotals(row)) {
      PeriodState state = build.state;
      build.state = state.following(state.statement(), state.serial(), VersionVector.EMPTY);
      if (credit != null) {
        loseCredit(periodOf(row), row, row.voidedBy().get(0), credit);
      }
    }
  }

  /** See {@link Ruling.Uncredited}. An earlier trace stays, because it knows the cause. */
  void uncredited(long period, List<ViewRow> replacements) {
    for (ViewRow row : replacements) {
      List<Key> name = List.of(lostCredit(period, row));
      if (build.index.read(snapshot -> snapshot.named(name)).isEmpty()) {
        loseCredit(period, row, row.stamp(), Fate.CONFLICT);
      }
    }
  }

  /**
   * A correction's row cannot report a lost credit if another period has billed it, or if it is
   * gone too. This trace has its stamp, so the supplement that owed the credit accounts for it.
   */
  private void loseCredit(long period, ViewRow row, Stamp correction, Fate fate) {
    Key name = lostCredit(period, row);
    Trace trace = new Trace(correction, row.stream(), row.site(), fate, 0, 0);
    lostCredits.putIfAbsent(name, Documents.of(name, trace, Keys.lostCredits(period), period));
    build.corrected(period, correction);
  }

  private static Key lostCredit(long period, ViewRow anyVersion) {
    return Keys.lostCredits(period).plus(anyVersion.event());
  }

  void erased(ViewRow row, ErasureCell erasure) {
    gone(row, Fate.ERASED);
    // The erasure of a line's key hides the line without any trace.
    boolean hidesLine =
        erasure.entry() == null && Objects.equals(row.entryKey(), row.reading().key());
    if (view.period() != null && mayBeInTotals(row) && !hidesLine) {
      long period = periodOf(row);
      Trace trace = Trace.ofErased(row, erasure.absence().time());
      added.add(Documents.of(trace, Keys.erasedTraces(period), period));
    }
  }

  /** Whether statements may have billed it, and have not credited it. */
  private boolean mayBeInTotals(ViewRow row) {
    if (row.status() != ViewRow.Status.VOIDED) {
      return row.status() == ViewRow.Status.COUNTED;
    }
    VersionVector settled = build.settled.getOrDefault(periodOf(row), VersionVector.EMPTY);
    return row.reading().rejection() == null
        && row.ref().isCoveredBy(settled)
        && !row.isVoidedAt(settled);
  }

  private void count(long period, Trace trace, int change) {
    change(
        Span.of(
            period,
            trace.stamp(),
            trace.stream(),
            trace.site(),
            Fates.NONE,
            Fates.of(trace.fate(), change)));
  }

  /** Deletes those of the traces that still exist. */
  void forget(Period period, List<Trace> traces) {
    Key term = Keys.traces(period.start());
    List<Key> names = traces.stream().map(one -> Keys.trace(term, one.stamp())).toList();
    for (byte[] content : build.index.read(snapshot -> snapshot.named(names))) {
      Trace trace = Trace.decode(content);
      deleted.add(Keys.trace(term, trace.stamp()));
      count(period.start(), trace, -1);
    }
  }

  /** Adds its traces to the step's write. */
  void addTo(List<Key> deletions, List<Document> additions) {
    reported.forEach(lostCredits::remove);
    List.of(deleted, reported, lostCredits.keySet()).forEach(deletions::addAll);
    additions.addAll(added);
    additions.addAll(lostCredits.values());
  }

  void finish() {
    build.change(spans.values());
  }
}
