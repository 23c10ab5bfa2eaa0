package io.parley.app.view.service;

import io.parley.concurrent.SerialTask;
import io.parley.crdt.VersionVector;
import io.parley.node.Component;
import io.parley.node.Metrics;
import io.parley.node.Platform;
import io.parley.node.erasure.ErasureStep;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Advances the views in the background. Thread-safe. */
public final class ViewTask {
  private static final System.Logger LOG = System.getLogger(ViewTask.class.getName());

  private final Views views;
  private final SerialTask task;

  /** Whether a tick, of which there is about one a second, has yet to end a round of the views. */
  private final AtomicBoolean ticked = new AtomicBoolean();

  private ViewTask(Views views, Executor executor) {
    this.views = views;
    // Readiness reports an unavailable store, and a view reports its own failures.
    this.task =
        new SerialTask(
            executor,
            this::run,
            e -> LOG.log(System.Logger.Level.DEBUG, "The views will be advanced again", e));
    views.onBacklog(task::ask);
  }

  public static Component component(Views views, Platform node) {
    ViewTask task = new ViewTask(views, node.executor());
    return new Component("views")
        .metrics(all -> register(all, views))
        .committed(views::committed)
        .tick(task::tick)
        .work(views::advance)
        .erasure(
            ErasureStep.until(
                ErasureStep.Stage.DERIVED,
                "views",
                "The node is removing the rows of views.",
                views::hasApplied))
        .unread(task::unread)
        .warnings("view-problem", views::warnings)
        .stop(task::stop);
  }

  /**
   * The writes that the views have yet to read. Waiting would not help a failing view, so it adds
   * none.
   */
  private long unread(VersionVector version) {
    try {
      return Stream.concat(views.all().stream(), views.ofStatements().stream())
          .filter(view -> view.warning().isEmpty())
          .mapToLong(view -> view.cursor().lacks(version))
          .sum();
    } catch (StoreException e) {
      // Readiness reports the store itself.
      return VersionVector.EMPTY.lacks(version);
    }
  }

  private void run() {
    boolean endsRound = ticked.getAndSet(false);
    if (views.advance(endsRound)) {
      // More is due, so hand the tick on to the next pass, without overwriting a newer one.
      ticked.compareAndSet(false, endsRound);
      task.ask();
    }
  }

  private void tick() {
    ticked.set(true);
    task.ask();
  }

  private void stop(Duration deadline) {
    task.stop(deadline);
    try {
      views.flush();
    } catch (LinkageError e) {
      // Payara loads no classes during undeployment.
      LOG.log(System.Logger.Level.DEBUG, "The views will read their last entries again", e);
    }
  }

  /** The gauges of each view depend on the caller's rights, so a scrape adds them. */
  private static void register(Metrics metrics, Views views) {
    metrics.gauge(
        "parley.views.failing",
        "Views that cannot follow the log",
        views::known,
        all ->
            (double)
                all.stream()
                    .filter(
                        view -> view.status(stream -> false).state() == ViewStatus.State.FAILING)
                    .count());
  }
}
