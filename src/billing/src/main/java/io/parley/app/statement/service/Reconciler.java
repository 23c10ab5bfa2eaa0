package io.parley.app.statement.service;

import io.parley.app.statement.Chain;
import io.parley.app.statement.History;
import io.parley.app.statement.Reconciliation;
import io.parley.app.statement.Statement;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.Ruling;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.crdt.VersionVector;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides who runs the {@link Reconciliation} of one view, and for how long. That adjusts the rows
 * to the final statements; to <b>settle</b> a statement is to adjust the rows that it has read.
 *
 * <p>A query normally does the outstanding work itself before it reads, and so does the background
 * work. A lock lets one thread at a time take a step. But suppose that January's statement bills a
 * million entries, and has just become final. Settling it is a single step, which would hold up
 * every query. So the background work settles such a <b>large</b> statement outside the lock.
 * Queries meanwhile treat it as provisional: they count its entries in the log's order.
 *
 * <p>That is safe only while all billed entries are still there. If one may be gone, its duplicate
 * would count in its place, so queries then settle even a large statement first. Thread-safe.
 */
final class Reconciler {
  /**
   * How long a reader works on it, or waits for another thread that does. The first comparison of a
   * correction reads the identities of statements, which can take seconds.
   */
  private static final Duration CATCH_UP = Duration.ofSeconds(20);

  /** A statement with this many entries is settled only in the background; see {@link #follow}. */
  static final int LARGE_STATEMENT = 20_000;

  private final View view;
  private final StatementReader reader;
  private final Lock running = new ReentrantLock(true);

  Reconciler(View view, StatementReader reader) {
    this.view = view;
    this.reader = reader;
  }

  /**
   * Adjusts the rows to the final statements. A query stops before the first large one that it may
   * leave to the background work.
   *
   * @param history what the final statements have billed
   * @param issued all statements, including the provisional ones
   * @param upTo how far the rows are compared
   * @param background true for a caller that goes on however long it takes; false for a query
   * @param hasAllEntries whether none of the entries that a statement has billed can be gone
   * @throws ViewBehindException if it has not finished
   */
  void follow(
      ViewReader read,
      History history,
      Chain issued,
      VersionVector upTo,
      boolean background,
      Predicate<Statement> hasAllEntries) {
    long lastSettled = new PeriodRows(read).state().serial();
    List<Statement> unsettled =
        history.chain().all().stream().filter(one -> one.summary().serial() > lastSettled).toList();
    for (Statement one : unsettled) {
      if (one.summary().figures().entries() >= LARGE_STATEMENT
          && unsettled.stream().allMatch(hasAllEntries)) {
        // Follow the statements before the large one. A query stops there, and the background work
        // goes on to settle the large one without holding the lock throughout.
        Chain before = history.chain().before(one);
        runSteps(read, history.within(before), issued, upTo, background);
        if (!background) {
          return;
        }
        settleOutsideLock(read, history.within(before.followedBy(one)), issued, upTo);
      }
    }
    runSteps(read, history, issued, upTo, background);
  }

  /**
   * Takes all steps that this history requires, each under the lock. A query gives up after {@link
   * #CATCH_UP}; the index keeps its progress for the next try.
   */
  private void runSteps(
      ViewReader read, History history, Chain issued, VersionVector upTo, boolean background) {
    PeriodRows rows = new PeriodRows(read);
    if (!background
        && !rows.hasRivals()
        && history.lacking().isEmpty()
        && history.chain().all().stream().noneMatch(Statement::hasLeftOutRivals)) {
      // A statement can change a row's status only if the row has a rival, or had one that is
      // gone. Neither is possible here, so the query needs no comparison. The background work
      // still goes on, to record which statements are settled.
      return;
    }
    Reconciliation work =
        reconciliation(read, history, issued, upTo, ruling -> view.apply(read, ruling));
    long deadline = System.nanoTime() + CATCH_UP.toNanos();
    while (stepUnderLock(work)) {
      if (!background && System.nanoTime() - deadline > 0) {
        throw behind();
      }
    }
    if (background) {
      work.recheckDeferred();
    }
  }

  /**
   * Settles the last statement of this history. It takes the lock only to apply each ruling, and
   * not while it scans the rows, so that queries can go on comparing new rows with the earlier
   * statements. The caller has settled those, so one step is enough: a step settles the next
   * statement as a whole.
   */
  private void settleOutsideLock(
      ViewReader read, History history, Chain issued, VersionVector upTo) {
    long serial = history.chain().last().orElseThrow().summary().serial();
    reconciliation(
            read,
            history,
            issued,
            upTo,
            ruling -> {
              running.lock();
              try {
                // A query may have settled it during the scan, because billed entries were removed
                // meanwhile. This ruling is then outdated.
                if (new PeriodRows(read).state().serial() < serial) {
                  view.apply(read, ruling);
                }
              } finally {
                running.unlock();
              }
            })
        .step();
  }

  /** Prepares a reconciliation that hands its rulings to {@code target}. It takes no step yet. */
  private Reconciliation reconciliation(
      ViewReader read, History history, Chain issued, VersionVector upTo, Consumer<Ruling> target) {
    // Without its lists of identities, a statement would seem not to have billed its rows. The
    // lists follow its opening in the log, so they cannot have expired while that is there.
    Map<String, Boolean> hasOpening = new HashMap<>();
    return new Reconciliation(
        history,
        issued,
        new PeriodRows(read),
        upTo,
        one -> hasOpening.computeIfAbsent(one.id(), id -> reader.opening(one).isPresent()),
        target);
  }

  /** Takes one step, and returns whether there is more to do. */
  private boolean stepUnderLock(Reconciliation work) {
    try {
      if (!running.tryLock(CATCH_UP.toNanos(), TimeUnit.NANOSECONDS)) {
        throw behind();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw behind();
    }
    try {
      return work.step();
    } finally {
      running.unlock();
    }
  }

  private ViewBehindException behind() {
    return new ViewBehindException(
        "view \"%s\": it is being compared with its statements; try again in a moment"
            .formatted(view.name()));
  }
}
