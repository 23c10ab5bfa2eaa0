package io.parley.app.view.index;

import io.parley.app.view.Fate;
import io.parley.app.view.rows.Key;
import io.parley.app.view.trace.Trace;
import io.parley.app.view.trace.Traces;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes a period's account count a {@linkplain KeptCorrections kept correction} once. An account
 * adds up rows and traces, and such a correction can have both. For example:
 *
 * <ol>
 *   <li>January's statement bills a sale of 7, which is then replaced with 8. A hard limit deletes
 *       both before the next statement. The replacement leaves a trace that counts it as lost.
 *   <li>The 7 can no longer be credited, so the replacement's kept row becomes a conflict. The
 *       account must say "billed 1, conflicts 1", so {@link #written} drops the trace.
 *   <li>The sale is corrected again. A lost credit is a conflict of the event's last correction
 *       only, so the kept row of the 8 stops being one, and counts nowhere. {@link
 *       #traceSuperseded} therefore gives it a trace again.
 * </ol>
 *
 * <p>For the writing thread.
 */
final class CorrectionAccounting {
  /**
   * The detail that tells a trace of {@link #traceSuperseded} from the one that {@link #written}
   * has dropped before. That drop may still be on its way to the peers, and removes any trace with
   * equal facts, so the new trace must differ. The detail also makes the new trace win against an
   * otherwise equal old one.
   */
  private static final Key SUPERSEDED = new Key(new byte[] {1});

  private final Build build;

  CorrectionAccounting(Build build) {
    this.build = build;
  }

  /** Drops the traces that these newly written rows replace, and adds those that they now need. */
  void written(List<ViewRow> rows) {
    Traces all = build.traces();
    List<Trace> replaced = new ArrayList<>();
    for (ViewRow row : rows) {
      // The row counts as a conflict now, in place of the trace that its expiry has left. A trace
      // that counts the entry as erased or voided stays, as does one from traceSuperseded.
      if (row.isUncreditedVoid()) {
        all.find(Trace.Kind.UNSETTLED, row.ref()).stream()
            .filter(trace -> !Set.of(Fate.ERASED, Fate.VOIDED).contains(trace.facts().fate()))
            .filter(trace -> !trace.facts().detail().equals(SUPERSEDED))
            .forEach(replaced::add);
      }
      // A CREDIT trace counts a lost credit that no row shows. Now either this row shows it as a
      // conflict, or a later correction has voided this row and reports the loss instead.
      if (KeptCorrections.isConflict(row) || row.status() == ViewRow.Status.VOIDED) {
        replaced.addAll(all.find(Trace.Kind.CREDIT, row.ref()));
      }
    }
    if (!replaced.isEmpty()) {
      Traces obsolete = Traces.of(replaced, List.of());
      build.tracing.drop(obsolete);
      build.show(all.minus(obsolete));
    }
    traceSuperseded(rows);
  }

  /**
   * Puts an expired replacement back into its period's account when a later correction supersedes
   * it. This is the last step of the example in the class's description.
   */
  private void traceSuperseded(List<ViewRow> rows) {
    Map<Key, List<ViewRow>> events =
        rows.stream()
            .filter(row -> row.correction() != null)
            .collect(Collectors.groupingBy(ViewRow::event));
    for (List<ViewRow> corrections : events.values()) {
      corrections.stream()
          .filter(row -> row.status() == ViewRow.Status.CORRECTION)
          .flatMap(
              row ->
                  build.traces().find(Trace.Kind.CORRECTION, row.ref()).stream()
                      .filter(this::isUnsettledEvent)
                      .filter(any -> !Revision.isLast(row, corrections)))
          .forEach(kept -> build.tracing.add(superseded(kept), Tracing.ALL_ROOM));
    }
    build.share();
  }

  /**
   * The trace that counts a superseded replacement. One that was waiting to be billed when it
   * expired counts as lost. Any other, such as a rejected one, counts as voided.
   */
  private static Trace superseded(Trace kept) {
    Trace.Facts its = kept.facts();
    Fate fate = its.fate() == Fate.UNBILLED ? Fate.LOST : Fate.VOIDED;
    return new Trace(
        Trace.Kind.UNSETTLED,
        kept.ref(),
        new Trace.Facts(fate, its.period(), its.stream(), its.site(), SUPERSEDED));
  }

  /** Whether a kept correction had an event, which no final statement has counted. */
  private boolean isUnsettledEvent(Trace kept) {
    return kept.facts().fate() != Fate.VOIDED
        && !build.isSettled(kept.ref(), build.view.periodNamed(kept.facts().period()).start());
  }
}
