package io.parley.app.sink.sql;

import io.parley.app.sink.NodeLog;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes a table follow a view that was changed from a period on. The cursor goes back to the
 * entries of the changed periods, which then mend their rows. For one use.
 */
final class Rewriting {
  private static final int PAGE = 1000;

  private final ViewDefinition before;
  private final ViewDefinition view;
  private final Rows rows;
  private final NodeLog log;
  private final Map<Long, Boolean> changed = new HashMap<>();

  /**
   * @param before what the table's rows follow
   */
  Rewriting(ViewDefinition before, ViewDefinition view, Rows rows, NodeLog log) {
    this.before = before;
    this.view = view;
    this.rows = rows;
    this.log = log;
  }

  private boolean isChanged(long time) {
    Period period = view.periodAt(time);
    return changed.computeIfAbsent(
        period.start(), start -> !before.at(period).hasMeaningOf(view.at(period)));
  }

  /** For each origin, the version of its first entry in a changed period. */
  Map<Origin, Long> firstEntries() {
    return log.read(reader -> new PeriodRows(reader).spans()).stream()
        .filter(span -> isChanged(span.period()))
        .collect(Collectors.toMap(PeriodRows.Span::origin, PeriodRows.Span::first, Math::min));
  }

  /** Call it under the lock, at a node that has all entries up to the table's cursor. */
  void run(Table table, Positions positions) throws SQLException {
    Successors successors = new Successors(log);
    for (List<Stored> page = table.after("", PAGE);
        !page.isEmpty();
        page = table.after(page.get(page.size() - 1).id(), PAGE)) {
      for (Stored row : obsolete(page)) {
        table.delete(row.id());
        row.stamp().ifPresent(successors::add);
      }
    }
    successors.rewind(positions);
    positions.rewind(firstEntries());
  }

  /** The rows that no entry would mend. Those of expired entries stay as they are. */
  private List<Stored> obsolete(List<Stored> page) {
    VersionVector here = log.state().version();
    List<Stored> due =
        page.stream()
            .filter(row -> row.position().filter(at -> isChanged(at.getValue())).isPresent())
            .filter(row -> row.ref().orElseThrow().isCoveredBy(here))
            .toList();
    if (due.isEmpty()) {
      return due;
    }
    Map<EntryRef, ViewRow> inView = new HashMap<>();
    log.read(reader -> reader.rowsOf(due.stream().flatMap(row -> row.position().stream()).toList()))
        .forEach(one -> inView.put(one.ref(), one));
    RemovalSet removals = log.removals();
    return due.stream()
        .filter(row -> !row.hasExpired(removals))
        .filter(row -> !stays(row, inView.get(row.ref().orElseThrow())))
        .toList();
  }

  private boolean stays(Stored row, @Nullable ViewRow entry) {
    return entry != null
        && entry.status() == ViewRow.Status.COUNTED
        && !rows.hasOtherFurtherId(row, entry.reading());
  }
}
