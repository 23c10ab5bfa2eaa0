package io.parley.app.statement;

import io.parley.app.view.Period;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.crdt.VersionVector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the supplements that must be issued before a statement.
 *
 * <p>A replacement can move a billed event to another period. If that period billed it before the
 * old one had credited it, an erasure of the original would leave the event billed twice for ever.
 * So a closing first makes a supplement of every period that owes a credit for a replacement that
 * it bills. Those supplements can bill moved replacements in turn.
 *
 * <p>If two closed periods have exchanged events, one must go first, and a crash can part them. A
 * credit whose replacement is billed already is therefore <b>overdue</b>, and any closing issues
 * it. That also covers the credits that release 1.0.0 did not issue first.
 */
public final class OwedCredits {
  private static final int EVENTS_AT_ONCE = 4096;

  private final History history;
  private final ViewReader reader;
  private final VersionVector upTo;

  /** By period, how many rows its next statement credits. */
  private final Map<Period, Long> credits = new HashMap<>();

  /** By period, the others whose credits its unbilled replacements need. */
  private final Map<Period, Set<Period>> needs = new HashMap<>();

  private final Set<Period> overdue = new LinkedHashSet<>();

  /** Reads only the periods that were corrected since their last statement. */
  public OwedCredits(History history, ViewReader reader, VersionVector upTo) {
    this.history = history;
    this.reader = reader;
    this.upTo = upTo;
    history.chain().byPeriod().values().forEach(closed -> read(closed.get(0).period()));
  }

  /** Counts the credits that a period owes, and looks up the replacements of those events. */
  private void read(Period owing) {
    Set<Key> events = new HashSet<>();
    history.forEachVoided(
        new PeriodRows(reader),
        owing,
        upTo,
        (row, before) -> {
          if (before == ViewRow.Status.COUNTED) {
            credits.merge(owing, 1L, Long::sum);
            events.add(row.event());
            if (events.size() == EVENTS_AT_ONCE) {
              findReplacements(owing, events);
            }
          }
        });
    findReplacements(owing, events);
  }

  /**
   * Notes where the valid replacements of these events are billed, and empties the set. If a
   * statement has read one already, the credit is overdue. Otherwise the replacement's period needs
   * the credit first.
   */
  private void findReplacements(Period owing, Set<Key> events) {
    if (events.isEmpty()) {
      return;
    }
    for (List<ViewRow> versions : reader.events(events).values()) {
      for (ViewRow row : versions) {
        if (row.correction() != null
            && row.hasEvent()
            && row.reading().rejection() == null
            && row.ref().isCoveredBy(upTo)
            && !row.isVoidedAt(upTo)) {
          Period period = history.view().periodAt(row.reading().time());
          if (row.ref().isCoveredBy(history.chain().cursor(period))) {
            overdue.add(owing);
          } else {
            needs.computeIfAbsent(period, first -> new LinkedHashSet<>()).add(owing);
          }
        }
      }
    }
    events.clear();
  }

  /**
   * The other periods that get a supplement before this one closes. Each follows those that it
   * needs.
   */
  public List<Period> before(Period closed) {
    List<Period> order = new ArrayList<>();
    Set<Period> seen = new HashSet<>(Set.of(closed));
    visit(overdue, seen, order);
    visit(needs.getOrDefault(closed, Set.of()), seen, order);
    return order;
  }

  /** Adds periods depth first, each after those that it needs. A cycle ends at a period in seen. */
  private void visit(Set<Period> periods, Set<Period> seen, List<Period> order) {
    for (Period period : periods) {
      if (seen.add(period)) {
        visit(needs.getOrDefault(period, Set.of()), seen, order);
        order.add(period);
      }
    }
  }

  /** How many rows the period's next statement must credit. */
  public long of(Period period) {
    return credits.getOrDefault(period, 0L);
  }
}
