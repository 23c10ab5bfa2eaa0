package io.parley.node.statement;

import io.parley.concurrent.SerialTask;
import java.time.Duration;
import java.util.concurrent.Executor;

/** Advances the statements in the background. Thread-safe. */
public final class StatementTask {
  private static final System.Logger LOG = System.getLogger(StatementTask.class.getName());

  private final Statements statements;
  private final SerialTask task;

  public StatementTask(Statements statements, Executor executor) {
    this.statements = statements;
    // Readiness reports an unavailable store, and the statements report their own failures.
    this.task =
        new SerialTask(
            executor,
            this::run,
            e -> LOG.log(System.Logger.Level.DEBUG, "The statements will be advanced again", e));
    statements.onOrder(task::ask);
  }

  private void run() {
    if (statements.advance()) {
      task.ask();
    }
  }

  /** Call it once a second; never waits. */
  public void tick() {
    task.ask();
  }

  public void stop(Duration deadline) {
    statements.stop();
    task.stop(deadline);
  }
}
