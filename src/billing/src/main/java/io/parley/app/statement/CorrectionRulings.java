package io.parley.app.statement;

import io.parley.app.view.Period;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.Revision;
import io.parley.app.view.index.Ruling;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.index.ViewRow.Status;
import io.parley.app.view.trace.Trace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides, for {@link Reconciliation}, where a credit that can no longer be given shows as a
 * conflict. Suppose that January has billed a sale, which is then corrected, and erased before a
 * supplement has credited it:
 *
 * <ul>
 *   <li>If the correction has a replacement that would be billed, that becomes the conflict.
 *   <li>If it is a void, its own row becomes a conflict in January.
 *   <li>If its replacement is billed already or was rejected, the row must keep that status. {@link
 *       #reportLostCredits} then has the conflict recorded in January separately.
 * </ul>
 *
 * @param history of the final statements only
 * @param issued also has the provisional ones
 * @param hasIdentityLists whether the statements of a row's period still have their lists
 * @param target commits a ruling, or throws
 */
record CorrectionRulings(
    History history,
    Chain issued,
    PeriodRows rows,
    Predicate<ViewRow> hasIdentityLists,
    Consumer<Ruling> target) {
  /** Records the lost credits of those rows that are billed or rejected replacements. */
  void reportLostCredits(Billing billing, List<ViewRow> chunk) {
    Map<Period, List<ViewRow>> owed = new LinkedHashMap<>();
    for (ViewRow row : chunk) {
      if (row.correction() != null
          && !history.lacking().isEmpty()
          && (row.status() == Status.REJECTED
              || (billing.isRead(row)
                  && billing.judge(row, List.of()).status() == Status.COUNTED))) {
        billing
            .owing(row)
            // A statement counts only the traces beyond its period's previous cursor, so no further
            // statement would count a correction within that cursor.
            .filter(period -> !row.ref().isCoveredBy(history.chain().cursor(period)))
            .filter(any -> isUnreported(row))
            .ifPresent(period -> owed.computeIfAbsent(period, first -> new ArrayList<>()).add(row));
      }
    }
    owed.forEach(
        (period, replacements) -> target.accept(new Ruling.Uncredited(period, replacements)));
  }

  /** Whether no row of the correction's event has a trace of a lost credit, which counts once. */
  private boolean isUnreported(ViewRow correction) {
    return rows.versionsOf(correction).stream()
        .allMatch(one -> rows.traces().find(Trace.Kind.CREDIT, one.ref()).isEmpty());
  }

  /**
   * Returns a correction's row as it should be. It is a conflict if an entry that it takes back
   * cannot be credited.
   */
  ViewRow ruleOn(Billing billing, ViewRow row) {
    if (row.status() == Status.VOIDED) {
      // A later correction reports the lost credit, if there is one.
      return row.hasEvent() ? row : row.withoutEvent(null);
    }
    if (row.hasEvent()) {
      // A provisional statement may have its credit, so it is judged when the next one is settled.
      boolean provisional =
          !billing.isRead(row)
              && row.ref()
                  .isCoveredBy(issued.cursor(history.view().periodAt(row.reading().time())));
      return !provisional && hasIdentityLists.test(row)
          ? row.with(billing.judge(row, List.of()).status(), false)
          : row;
    }
    // This is a void without a replacement. If it is the event's last correction and its credit is
    // lost, it becomes a conflict in the owing period.
    return row.withoutEvent(
        billing
            .owing(row)
            .filter(any -> Revision.isLast(row, rows.versionsOf(row)))
            .map(owing -> listedIn(row).orElse(owing))
            .orElse(null));
  }

  /** A conflict that has expired stays in the period that has listed it. */
  private Optional<Period> listedIn(ViewRow correction) {
    return rows.traces().find(Trace.Kind.CORRECTION, correction.ref()).stream()
        .map(trace -> trace.facts().period())
        .filter(name -> !name.isEmpty())
        .findFirst()
        .map(history.view()::periodNamed);
  }
}
