package io.parley.app.statement.service;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Words the warnings in a node's status about a view whose billing periods do not close. */
final class PeriodWarnings {
  private static final long FAR_AHEAD = TimeUnit.DAYS.toMicros(366);

  private PeriodWarnings() {}

  /**
   * Returns the warnings of one view. Of several overdue periods, only the earliest is named.
   *
   * @param problem why the view's periods cannot be closed; null if they can
   */
  static List<String> of(Ledger ledger, @Nullable String problem) {

    List<PeriodStatus> periods = ledger.reviewed.periods();
    List<String> warnings = new ArrayList<>();
    if (problem != null) {
      warnings.add("its periods cannot be closed: " + problem);
    }
    periods.stream()
        .filter(one -> one.holdsEntries() && one.period().start() - FAR_AHEAD > ledger.parts.now())
        .findFirst()
        .map(
            one ->
                "period %s is over a year ahead, but has entries. Later entries of their streams cannot expire until you erase them or force its closing"
                    .formatted(one.period().name()))
        .ifPresent(warnings::add);
    periods.reversed().stream()
        .filter(PeriodStatus::overdue)
        .findFirst()
        .map(PeriodWarnings::overdue)
        .ifPresent(warnings::add);
    String gaps = ledger.gaps;
    if (gaps != null) {
      warnings.add(
          "a period does not close by itself. %s To accept a partial statement, close the period with parley close --partial"
              .formatted(gaps));
    }
    return warnings.stream()
        .map(text -> "view \"%s\": %s".formatted(ledger.view.name(), text))
        .toList();
  }

  private static String overdue(PeriodStatus status) {
    String text = "a statement of period %s is overdue".formatted(status.period().name());
    return status.missing().isEmpty()
        ? text
        : text + ", and waits for " + Missing.text(status.missing());
  }
}
