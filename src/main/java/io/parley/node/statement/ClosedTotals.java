package io.parley.node.statement;

import io.parley.statement.Chain;
import io.parley.statement.Line;
import io.parley.statement.Statement;
import io.parley.view.Measure;
import io.parley.view.Period;
import io.parley.view.Window;
import io.parley.view.index.Cell;
import io.parley.view.index.ViewReader;
import io.parley.view.index.ViewRow;
import io.parley.view.query.ResultPage;
import io.parley.view.query.Selection;
import io.parley.view.query.Total;
import io.parley.view.query.TotalsQuery;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Computes totals, and takes the periods whose entries have begun to expire from their statements.
 * For one request.
 */
public final class ClosedTotals {
  private final Ledger ledger;
  private final Chain chain;
  private final StatementReader reader;
  private final TotalsQuery query;
  private final NavigableMap<Long, Long> served = new TreeMap<>();
  private boolean partial;

  ClosedTotals(Ledger ledger, Chain chain, StatementReader reader, TotalsQuery query) {
    this.ledger = ledger;
    this.chain = chain;
    this.reader = reader;
    this.query = query;
    Selection selection = query.selection();
    Predicate<Statement> expired = ledger.expired();
    boolean usable = Catalog.obstacle(chain, ledger.definition) == null;
    for (List<Statement> closed : chain.byPeriod().values()) {
      Period period = closed.get(0).period();
      if (period.start() < selection.to() && period.end() > selection.from()) {
        partial |= closed.stream().anyMatch(one -> one.summary().partial());
        if (closed.stream().anyMatch(expired)) {
          boolean whole = usable && isWhole(period);
          partial |= !whole || asksForUnique();
          if (whole) {
            served.put(period.start(), period.end());
          }
        }
      }
    }
  }

  private boolean isWhole(Period period) {
    Window window = query.window();
    return query.selection().from() <= period.start()
        && period.end() <= query.selection().to()
        && (window == null || period.end() <= window.end(period.start(), ledger.definition.zone()));
  }

  private boolean asksForUnique() {
    return query.values().stream()
        .anyMatch(index -> ledger.definition.values().get(index).kind() == Measure.Kind.UNIQUE);
  }

  /** As {@link ViewReader#totals}. */
  public ResultPage<Total> page(ViewReader rows, @Nullable String after, int limit) {
    return rows.totals(
        query,
        new ViewReader.ClosedPeriods(
            served, (start, cells, unbilled) -> read(rows, start, cells, unbilled)),
        after,
        limit);
  }

  /** Whether the pages so far lack expired entries, because no statement has what was asked. */
  public boolean isPartial() {
    return partial;
  }

  private void read(ViewReader rows, long start, Consumer<Cell> cells, Consumer<ViewRow> unbilled) {
    Period period = ledger.definition.periodAt(start);
    String key = query.selection().key();
    for (Statement statement : chain.of(period)) {
      if (key == null) {
        reader.forEachLine(statement, line -> add(line, cells));
      } else {
        reader.line(statement, key).ifPresent(one -> add(one.line(), cells));
      }
    }
    ledger.unbilled(rows, chain, period, ledger.view.cursor()).forEach(unbilled);
  }

  private void add(Line line, Consumer<Cell> cells) {
    boolean needsFields =
        query.selection().needsFields() || query.by().stream().anyMatch(index -> index >= 0);
    if (line.detail() == Line.Detail.NONE || (needsFields && line.detail() != Line.Detail.FIELDS)) {
      partial = true;
    } else {
      line.groups().forEach(cells);
    }
  }
}
