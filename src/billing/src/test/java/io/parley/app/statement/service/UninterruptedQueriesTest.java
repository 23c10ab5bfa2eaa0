package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.app.view.Reading;
import io.parley.app.view.Versions;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.query.Selection;
import io.parley.app.view.service.Views;
import io.parley.it.Tier;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class UninterruptedQueriesTest extends SalesFixture {
  @Test
  void aReadThatANewDefinitionOvertakesIsRepeated() {
    define(DATED);
    sale("1", "2027-01-05", 7);
    Views views = a.node.views;
    ViewDefinition next =
        Versions.changed(
            views.get(VIEW).definition(),
            ViewDefinition.parse(DATED.replace("/mail", "/n").replace('\'', '"')),
            JANUARY);
    AtomicInteger tries = new AtomicInteger();
    Function<ViewReader, Reading> query =
        rows -> {
          Reading found = rows.search(Selection.ALL, null, 1).items().get(0).reading();
          if (tries.getAndIncrement() == 0) {
            a.node.write(views.defining(VIEW, next));
            a.advance();
          }
          return found;
        };
    assertEquals(
        List.of(List.of("7")),
        views.retrying(VIEW, () -> views.get(VIEW).read(false, query)).value().fields());
    assertEquals(2, tries.get());
  }

  @Test
  @Tag(Tier.FULL)
  void aQueryLeavesALargeStatementToTheBackground() {
    define(DATED);
    // The last one is a repeat, so that the rows must be compared with the statement.
    IntStream.rangeClosed(0, Reconciler.LARGE_STATEMENT)
        .forEach(i -> sale("id" + i % Reconciler.LARGE_STATEMENT, "2027-01-05", 1));
    String billed = billed(JANUARY);
    StatementNode b = join("b");
    b.node.finishViews();
    assertEquals(billed, total(b));
    assertEquals(0, settled(b));
    b.advance();
    assertEquals(1, settled(b));
    assertEquals(billed, total(b));
  }

  private static long settled(StatementNode at) {
    return at.node
        .views
        .get(VIEW)
        .read(false, rows -> new PeriodRows(rows).state().serial())
        .value();
  }
}
