package io.parley.app.statement.service;

import io.parley.app.statement.Chain;
import io.parley.app.statement.RowsChangedException;
import io.parley.app.statement.Statement;
import io.parley.app.view.columns.IndexClosedException;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.service.ViewBehindException;
import io.parley.crdt.VersionVector;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.writer.Reports;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The background work on statements. Each {@link #advance} seals the statements that all nodes
 * have, which makes them final. It then reviews each view's periods, orders the statements that are
 * due, and moves each order's {@link Closer} one step on. Only one thread at a time may call it.
 *
 * <p>Suppose that a monthly view has a grace of one day, at the nodes n1 and n2. On 2 February, the
 * review at n1 finds January due, and queues an <b>order</b>. Its closer writes a <b>barrier</b>, a
 * write by which n1 learns that it has all earlier entries once n2 has confirmed it. The closer
 * then writes the statement, and a later call seals that. Node n2 would order January only one
 * {@link #TURN} later, and by then normally has n1's statement.
 *
 * <p>An order is either such an automatic one, or a user's, which names the user in {@code by}. A
 * user is told of a failure. An automatic order has nobody to tell, so its failure becomes one of
 * the {@link #problems}, and the view is tried again after {@link #RETRY}.
 */
final class ClosingWork {
  private static final System.Logger LOG = System.getLogger(ClosingWork.class.getName());

  private static final int MAX_ORDERS = 64;

  /** The most seals in one commit. */
  private static final int MAX_SEALS = 64;

  /** Each node leaves a period to those with lower ids for this long, to avoid rivals. */
  private static final long TURN = TimeUnit.MINUTES.toMicros(10);

  /** The pause after a review for each row that it has read, so that costly reviews are rarer. */
  private static final long MICROS_PER_ROW = 200;

  private static final long RETRY = TimeUnit.MINUTES.toMicros(1);

  private final Statements.Parts parts;
  private final Catalog catalog;
  private final Restores restores;
  private final Queue<Closer> orders = new LinkedBlockingQueue<>(MAX_ORDERS);

  /** By view, the time before which no automatic order follows a failure. */
  private final Map<String, Long> nextTry = new HashMap<>();

  private final Map<String, String> problems = new ConcurrentHashMap<>();

  /**
   * The last barrier that all nodes have. It serves all periods that were due before it, so the
   * views that are due at the same midnight need not each write one.
   */
  private @Nullable Stamp barrier;

  ClosingWork(Statements.Parts parts, Catalog catalog, Restores restores) {
    this.parts = parts;
    this.restores = restores;
    this.catalog = catalog;
  }

  /** Thread-safe. */
  CompletableFuture<Statements.Closed> order(Closing.Order order) {
    Closer closer = new Closer(parts, order, null);
    if (!orders.offer(closer)) {
      throw new ReplicationException(
          "%d closings are waiting, which is the limit; try again later".formatted(MAX_ORDERS));
    }
    return closer.result;
  }

  /** By view, why its periods do not close. Thread-safe. */
  Map<String, String> problems() {
    return problems;
  }

  /** Thread-safe. */
  boolean hasOrders() {
    return !orders.isEmpty();
  }

  /** Thread-safe. */
  void cancel(RuntimeException why) {
    for (Closer next = orders.poll(); next != null; next = orders.poll()) {
      next.result.completeExceptionally(why);
    }
  }

  /** Returns whether more is due at once. */
  boolean advance(Supplier<Map<String, Ledger>> current) {
    // The orders are listed before the ledgers are read. A user's order that arrives afterwards may
    // be for a newer definition than those ledgers have, so it waits for the next call.
    List<Closer> requested = List.copyOf(orders);
    Map<String, Ledger> ledgers = current.get();
    problems.keySet().retainAll(ledgers.keySet());
    nextTry.keySet().retainAll(ledgers.keySet());

    restores.review(ledgers.values());
    if (ledgers.isEmpty() && orders.isEmpty()) {
      return false;
    }
    // Read the reports before the chains, so that those have every rival of a stable statement.
    Reports reports = parts.reports();
    Map<String, Chain> chains;
    try {
      chains = catalog.chains();
    } catch (ViewBehindException | ReplicationException e) {
      cancel(e);
      return false;
    } catch (RuntimeException e) {
      cancel(e);
      ledgers.keySet().forEach(view -> problems.put(view, cause(e)));
      throw e;
    }
    boolean more = false;
    for (Map.Entry<String, Chain> chain : chains.entrySet()) {
      more |= seal(chain.getKey(), chain.getValue(), reports);
    }
    // New seals have outdated the chains and the reviews, so start again.
    if (more) {
      ledgers.values().forEach(ledger -> ledger.nextReview = 0);
      return true;
    }
    for (Ledger ledger : ledgers.values()) {
      review(ledger, chains.getOrDefault(ledger.view.name(), Chain.EMPTY), reports);
    }
    for (Closer closer : new ArrayList<>(orders)) {
      // This user's order came after the ledgers were read, so start again with fresh ones.
      if (closer.order.by() != null && !requested.contains(closer)) {
        return true;
      }
      // After a new statement, the chains must be read again.
      if (step(closer, ledgers.get(closer.order.view()), chains, reports)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Seals the statements that all nodes have, in the order of the chain, and returns whether it has
   * sealed any. The node that wrote a statement seals it, or else, if that node is no longer a
   * peer, the node with the lowest id.
   */
  private boolean seal(String view, Chain chain, Reports reports) {
    String self = parts.writer().state().current().node();
    List<NewEntry> seals = new ArrayList<>();
    for (Statement one : chain.all()) {
      String node = one.stamp().origin().node();
      if (!one.isSealed()) {
        boolean mine = node.equals(self) || (!reports.isPeer(node) && reports.rank(self) == 0);
        if (!mine || !reports.isStable(one.stamp()) || seals.size() == MAX_SEALS) {
          break;
        }
        seals.add(StatementWriter.entry(view, null, one.newSeal()));
      }
    }
    if (seals.isEmpty() || !reports.isWritable()) {
      return false;
    }
    return StatementWriter.commit(
        parts.writer(),
        batch -> {
          batch.together(() -> seals.forEach(batch::append));
          return true;
        });
  }

  /**
   * Adjusts a view's rows to its statements, publishes the state of its periods in {@link
   * Ledger#reviewed}, and orders a period that is due.
   */
  private void review(Ledger ledger, Chain chain, Reports reports) {
    long now = parts.now();
    String view = ledger.view.name();
    // After a review, the view gets a pause in which it only follows its statements. A view with a
    // problem is left alone altogether until the pause ends.
    boolean pausing = now < ledger.nextReview;
    if (pausing && problems.containsKey(view)) {
      return;
    }
    try {
      ledger.keepBounds(chain);
      VersionVector read = ledger.view.cursor();
      ViewReader rows = ledger.view.reached(read).orElse(null);
      if (rows != null) {
        // This runs even in a pause, or the next query would have to compare all new rows.
        ledger.follow(rows, chain, true);
      }
      if (rows != null && !pausing) {
        PeriodReviewer.Review review =
            ledger.reviewer.review(rows, read, chain, now, reports.unreachable());
        // Retention acts on the published review, and may then delete entries such as repeats.
        // Their rows must be committed before that.
        ledger.view.secure(rows);
        if (rows.isCurrent()) {
          ledger.reviewed = review;
          ledger.nextReview = now + review.work() * MICROS_PER_ROW;
          List<PeriodStatus> due = dueWithoutGaps(ledger, rows, chain, now);
          if (!awaitsAdministrator(ledger)) {
            orderDue(view, due, reports, now);
          }
        }
      }
      String obstacle = Catalog.obstacle(chain, ledger.definition());
      if (obstacle != null) {
        problems.put(view, obstacle);
      } else if (now >= nextTry.getOrDefault(view, 0L)) {
        problems.remove(view);
      }
    } catch (ViewBehindException | RowsChangedException | IndexClosedException e) {
      LOG.log(System.Logger.Level.DEBUG, "The periods will be reviewed again", e);
    } catch (RuntimeException e) {
      failed(view, e);
      ledger.nextReview = now + RETRY;
    }
  }

  /** The due periods that lack no report or entry, the latest first. It notes the others' gaps. */
  private List<PeriodStatus> dueWithoutGaps(Ledger ledger, ViewReader rows, Chain chain, long now) {
    List<PeriodStatus> due = new ArrayList<>();
    String earliest = null;
    for (PeriodStatus one : ledger.reviewed.periods()) {
      if (one.due().orElse(Long.MAX_VALUE) <= now && one.missing().isEmpty()) {
        String gaps = Gaps.ofClosing(ledger, rows, chain, one).orElse(null);
        if (gaps == null) {
          due.add(one);
        } else {
          earliest = gaps;
        }
      }
    }
    ledger.gaps = earliest;
    return due;
  }

  private boolean awaitsAdministrator(Ledger ledger) {
    return restores.holds(ledger) || ConflictHolds.holds(ledger);
  }

  /**
   * Orders the earliest of these periods that is due at this node. The periods come latest first.
   * The order reuses the last barrier if that was written after the period was due.
   */
  private void orderDue(String view, List<PeriodStatus> due, Reports reports, long now) {
    if (!reports.isWritable()
        || !reports.unreachable().isEmpty()
        || now < nextTry.getOrDefault(view, 0L)
        || orders.stream().anyMatch(one -> one.order.view().equals(view))) {
      return;
    }
    // The rank is this node's place among the node ids, so the lowest node gets the first turn.
    long turn = now - TURN * reports.rank(parts.writer().state().current().node());
    for (PeriodStatus one : due.reversed()) {
      long since = one.due().getAsLong();
      if (since <= turn) {
        boolean reusable =
            barrier != null && barrier.timestamp() >= since && reports.isStable(barrier);
        var order = new Closing.Order(view, one.period(), false, false, null);
        orders.offer(new Closer(parts, order, reusable ? barrier : null));
        return;
      }
    }
  }

  /**
   * Moves one order a step on, and takes it off the queue if it has ended. Returns whether {@link
   * #advance} should run again at once, with fresh chains.
   */
  private boolean step(
      Closer closer, @Nullable Ledger ledger, Map<String, Chain> chains, Reports reports) {
    String view = closer.order.view();
    boolean more = false;
    try {
      if (ledger == null) {
        throw new UnknownNameException(
            "view \"%s\": it has no period any more, because it was changed or deleted during the closing"
                .formatted(view));
      }
      // A conflict, or the record of another node's restore, may have arrived since the order.
      if (closer.order.by() == null && awaitsAdministrator(ledger)) {
        throw new ClosingRefusedException("The view waits for an administrator", List.of());
      }
      more =
          closer.step(ledger, ledger.keepBounds(chains.getOrDefault(view, Chain.EMPTY)), reports);
    } catch (RowsChangedException | IndexClosedException e) {
      LOG.log(System.Logger.Level.DEBUG, "The period will be read again", e);
    } catch (RuntimeException e) {
      closer.result.completeExceptionally(e);
      if (closer.order.by() == null && !(e instanceof ClosingRefusedException)) {
        failed(view, e);
      }
    }
    Stamp its = closer.barrier();
    if (its != null && reports.isStable(its)) {
      barrier = its;
    }
    if (closer.result.isDone()) {
      orders.remove(closer);
      if (ledger != null
          && closer.order.by() != null
          && !closer.result.isCompletedExceptionally()) {
        // A user's successful closing ends the view's hold after a restore.
        restores.confirm(ledger.view);
        ledger.nextReview = 0;
      }
      // The next period may be due as well.
      more = !closer.result.isCompletedExceptionally() && closer.result.join().created();
    }
    if (more && ledger != null) {
      ledger.nextReview = 0;
    }
    return more;
  }

  private void failed(String view, RuntimeException e) {
    nextTry.put(view, parts.now() + RETRY);
    // A node that is stopping takes no commit, and readiness reports a failing store.
    boolean expected =
        e instanceof ReplicationException
            || e instanceof MergeConflictException
            || e instanceof IncompleteException;
    LOG.log(
        expected ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
        "The periods of view \"" + view + "\" will be tried again: " + cause(e),
        e);
    problems.put(view, cause(e));
  }

  private static String cause(RuntimeException e) {
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }
}
