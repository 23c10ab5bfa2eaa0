package io.parley.app.statement.service;

import io.parley.app.statement.Line;
import io.parley.app.statement.Statement;
import io.parley.app.view.query.Total;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.ViewNode;
import io.parley.local.LocalNetwork;
import io.parley.local.MemoryTiles;
import io.parley.node.Platform;
import io.parley.replica.EntryFilter;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** A node of a local network with the statements of one view. */
final class StatementNode {
  static final String VIEW = "usage";

  final ViewNode node;
  private final LocalNetwork network;
  Statements statements;

  StatementNode(String id, LocalNetwork network) {
    this.network = network;
    this.node = ViewNode.inMemory(id, network);
    restart();
  }

  /** Forgets all that is not stored. */
  void restart() {
    node.restartViews();
    statements = node.apps.statements();
    node.local.holdFor(node.apps.components().holds());
  }

  /** Replaces the statements by ones that get these reports in place of real sites'. */
  void awaitSites(SiteReports sites) {
    statements =
        new Statements(
            new Statements.Parts(
                node.views,
                node,
                node.store,
                node.data.wholeLog(),
                new MemoryTiles(node.store),
                () -> 1,
                network::time,
                sites,
                () -> 0,
                Platform.Storage.scanning(node.store)));
    node.local.holdFor(statements);
  }

  void advance() {
    do {
      node.finishViews();
    } while (statements.advance());
  }

  /** Orders a statement that may be partial. */
  CompletableFuture<Statements.Closed> order(String period, boolean force) {
    return statements.close(node.views.get(VIEW), period, force, true, "ann");
  }

  /** Lets the network run until the closing has ended. */
  Statements.Closed close(String period, boolean force) {
    return await(order(period, force));
  }

  /** As {@link #close}, without accepting a partial statement. */
  Statements.Closed closeWhole(String period, boolean force) {
    return await(statements.close(node.views.get(VIEW), period, force, false, "ann"));
  }

  private Statements.Closed await(CompletableFuture<Statements.Closed> result) {
    for (advance(); !result.isDone(); advance()) {
      network.round();
    }
    try {
      return result.join();
    } catch (CompletionException e) {
      throw (RuntimeException) e.getCause();
    }
  }

  Books books() {
    return statements.books(node.views.get(VIEW));
  }

  PeriodStatus status(String period) {
    Books books = books();
    return books.status(books.definition().periodNamed(period));
  }

  List<Line> lines(Statement statement) {
    List<Line> lines = new ArrayList<>();
    books().reader().forEachLine(statement, lines::add, removed -> {});
    return lines;
  }

  ClosedTotals closedTotals(String query) {
    return statements.totals(
        node.views.get(VIEW), node.parser(VIEW, query).totals(EntryFilter.ALL));
  }

  List<Total> totals(ClosedTotals totals, int limit) {
    List<Total> all = new ArrayList<>();
    String next = null;
    do {
      String after = next;
      var page = totals.read(false, rows -> totals.page(rows, after, limit)).value();
      all.addAll(page.items());
      next = page.next();
    } while (next != null);
    return all;
  }

  void limit(String name, RetentionLimits retention, RetentionLimits hardLimit) {
    node.local.write(
        batch -> {
          new StreamPolicy(name, retention, hardLimit, true).write(batch);
          return true;
        });
  }
}
