package io.parley.app.statement.service;

import io.parley.app.view.service.Views;
import io.parley.concurrent.SerialTask;
import io.parley.node.Component;
import io.parley.node.Metrics;
import io.parley.node.Platform;
import java.time.Duration;
import java.util.concurrent.Executor;

/** Advances the statements in the background. Thread-safe. */
public final class StatementTask {
  private static final System.Logger LOG = System.getLogger(StatementTask.class.getName());

  private final Statements statements;
  private final SerialTask task;

  private StatementTask(Statements statements, Executor executor) {
    this.statements = statements;
    // Readiness reports an unavailable store, and the statements report their own failures.
    this.task =
        new SerialTask(
            executor,
            this::run,
            e -> LOG.log(System.Logger.Level.DEBUG, "The statements will be advanced again", e));
    statements.onOrder(task::ask);
  }

  public static Component component(Statements statements, Views views, Platform node) {
    StatementTask task = new StatementTask(statements, node.executor());
    return new Component("statements")
        .metrics(all -> register(all, views, statements))
        .committed(statements.ledgers.unreviewed::committed)
        .tick(task.task::ask)
        .work(statements::advance)
        .holds(statements)
        .warnings("closing-problem", statements::warnings)
        .stop(task::stop);
  }

  private void run() {
    if (statements.advance()) {
      task.ask();
    }
  }

  private void stop(Duration deadline) {
    statements.stop();
    task.stop(deadline);
  }

  /** Names no view, so that the alert works whatever the scraper's rights are. */
  private static void register(Metrics metrics, Views views, Statements statements) {
    metrics.gauge(
        "parley.periods.overdue",
        "Periods of all views whose next statement is overdue",
        views::known,
        all ->
            (double)
                all.stream()
                    .flatMap(view -> statements.reviewed(view.name()).stream())
                    .filter(PeriodStatus::overdue)
                    .count());
  }
}
