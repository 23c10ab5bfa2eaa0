package io.parley.app.statement.service;

import io.parley.access.Caller;
import io.parley.app.statement.Billing;
import io.parley.app.statement.Chain;
import io.parley.app.statement.Statement;
import io.parley.app.view.Omissions;
import io.parley.app.view.Omissions.Doubt;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Overruns;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.app.view.service.Views;
import io.parley.crdt.InvalidInputException;
import io.parley.head.LogTiles;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Reports;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.Store;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.internal.StatementHolds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * The entry point to the statements of one node. A <b>statement</b> is a view's signed total for a
 * billing period, and <b>closing</b> a period writes its next statement.
 *
 * <p>Routes read statements through {@link #books} and order them through {@link #close}. Views and
 * sinks read rows that agree with the statements through {@link BilledPeriods}. Retention asks
 * through {@link StatementHolds} which entries are not billed yet.
 *
 * <p>The work is done by these classes:
 *
 * <ul>
 *   <li>A {@link Chain} is one view's valid statements, in the order in which they were made.
 *   <li>The {@link Catalog} finds the statements in the log, and caches each view's chain.
 *   <li>A {@link Ledger} reads one view's rows so that they agree with its chain. {@link Ledgers}
 *       keeps one for each view that has periods.
 *   <li>{@link Billing} decides whether a row is billed, and which period owes a credit for it.
 *   <li>{@link Books} is a snapshot of a view's statements and periods for one request.
 *   <li>{@link ClosingWork} closes periods in the background, and makes statements final.
 * </ul>
 *
 * <p>This class has no thread of its own: {@link StatementTask} calls {@link #advance}. It runs no
 * query while no view has a period. Thread-safe.
 */
public final class Statements implements BilledPeriods, StatementHolds {
  /**
   * What statements need of the node.
   *
   * @param tiles the hashes of the signed logs in the node's own store
   * @param minNodes the number of nodes to assume while no peer is known
   * @param time in microseconds since the epoch
   * @param sites what the sites have sent, since a period waits for their entries
   * @param restored gives the time of this node's latest restore or import, or 0. It must not block
   */
  public record Parts(
      Views views,
      Writes writer,
      Store store,
      WholeLog log,
      LogTiles tiles,
      IntSupplier minNodes,
      LongSupplier time,
      SiteReports sites,
      LongSupplier restored,
      Function<String, List<String>> registerNames) {
    Reports reports() {
      return new Reports(writer.status(), minNodes);
    }

    long now() {
      return time.getAsLong();
    }
  }

  /**
   * The outcome of a closing.
   *
   * @param statement the new statement, or the period's last statement if nothing was new
   * @param supplements the further statements of other periods, which credit the events that have
   *     moved to this one
   */
  public record Closed(Statement statement, boolean created, List<Statement> supplements) {}

  private final Parts parts;
  private final Catalog catalog;
  private final StatementReader reader;
  private final Restores restores;
  private final ClosingWork work;
  final Ledgers ledgers;
  private volatile Runnable onOrder = () -> {};

  /** Reads nothing before its first use. */
  public Statements(Parts parts) {
    this.parts = parts;
    this.catalog = new Catalog(parts);
    this.reader = new StatementReader(catalog, parts);
    this.restores = new Restores(parts);
    this.work = new ClosingWork(parts, catalog, restores);
    this.ledgers = new Ledgers(parts, reader);
  }

  /**
   * Returns a snapshot of a view's statements and periods. It may block for seconds.
   *
   * @throws InvalidInputException if the view has no period
   * @throws io.parley.app.view.service.ViewBehindException if its statements cannot be found in
   *     time
   */
  public Books books(View view) {
    Ledger ledger = ledgers.of(view);
    return new Books(ledger, loadChainAndKeepBounds(ledger));
  }

  @Override
  public ViewDefinition boundedDefinition(View view) {
    return books(view).definition();
  }

  /**
   * Returns a view's statements, and changes the view: it is given the start and end of each closed
   * period, which must not move if the rules of its time zone change. Call it before reading rows
   * or looking up a period; see {@link Ledger#keepBounds}.
   */
  private Chain loadChainAndKeepBounds(Ledger ledger) {
    return ledger.keepBounds(catalog.chain(ledger.view.name()));
  }

  @Override
  public <T> View.Result<T> read(
      View view, boolean partial, Tolerance accepted, Function<ViewReader, T> query) {
    if (!view.hasPeriods()) {
      return view.read(partial, accepted, query);
    }
    Ledger ledger = ledgers.of(view);
    return ledger.read(loadChainAndKeepBounds(ledger), partial, accepted, query);
  }

  @Override
  public List<ViewRow> lackingCredit(View view, ViewReader rows, List<ViewRow> corrections) {
    Ledger ledger = ledgers.of(view);
    Chain chain = loadChainAndKeepBounds(ledger);
    Billing billing =
        ledger
            .history(chain.sealed())
            .billing(new PeriodRows(rows), each -> each.accept(corrections), view.cursor());
    List<ViewRow> lacking = new ArrayList<>();
    for (ViewRow row : corrections) {
      Period owing = billing.owing(row).orElse(null);
      if (owing != null) {
        if (!chain.of(owing).stream().allMatch(Statement::isSealed)) {
          throw new ViewBehindException(
              "a statement of period %s may have a credit, but is not final yet"
                  .formatted(owing.name()));
        }
        lacking.add(row);
      }
    }
    return lacking;
  }

  @Override
  public Omissions omissions(View view, ViewReader rows, Selection selection) {
    return Gaps.ofTotals(parts, view.definition(), rows, selection)
        .with(Doubt.EXPIRED, Gaps.lostAtSite(parts, view.definition(), selection));
  }

  @Override
  public ClosedTotals totals(View view, TotalsQuery query) {
    Ledger ledger = ledgers.of(view);
    return new ClosedTotals(parts, ledger, loadChainAndKeepBounds(ledger), reader, query);
  }

  @Override
  public Optional<ViewDefinition> billedDefinition(String name) {
    return statementsOf(name).definition();
  }

  @Override
  public SortedMap<String, Long> unbilled(View view) {
    SortedMap<String, Long> counts = new TreeMap<>();
    books(view).periods().stream()
        .filter(one -> one.state() != PeriodStatus.State.EXCLUDED && one.unbilled() > 0)
        .forEach(one -> counts.put(one.period().name(), one.unbilled()));
    return counts;
  }

  @Override
  public void requireOpenFrom(String name, String from) {
    statementsOf(name).all().stream()
        .map(one -> one.period().name())
        .filter(period -> period.compareTo(from) >= 0)
        .max(Comparator.naturalOrder())
        .ifPresent(
            period -> {
              throw new MergeConflictException(
                  "view \"%s\": period %s is closed, and keeps its definition. Name a later period in from"
                      .formatted(name, period));
            });
  }

  /** The statements of a view, even if the view was deleted. */
  private Chain statementsOf(String name) {
    if (!Views.hasStatements(name, parts.log())) {
      return Chain.EMPTY;
    }
    if (parts.views().ofStatements().isEmpty()) {
      parts.views().findStatements();
    }
    return catalog.chain(name);
  }

  @Override
  public void requireDefinable(String name, ViewDefinition definition) {
    if (definition.period() != null) {
      try {
        StreamPattern.requireName(StatementStreams.of(name));
      } catch (InvalidInputException e) {
        throw new InvalidInputException(
            "view: with a period, want a name of up to %d characters that has no dot at its end or beside another"
                .formatted(StreamPattern.MAX_CHARS - StatementStreams.PREFIX.length()),
            e);
      }
    }
    String obstacle = Catalog.obstacle(statementsOf(name), definition);
    if (obstacle != null) {
      throw new MergeConflictException("view \"%s\": %s".formatted(name, obstacle));
    }
  }

  /**
   * Orders the next statement of a period. It waits for some seconds for the nodes to report, and
   * then for the statement to become final.
   *
   * @param partial whether it may leave out entries that no earlier statement has left out
   * @param by the user
   * @return fails with a {@link ClosingRefusedException}, an {@link IncompleteException}, a {@link
   *     MergeConflictException} if no statement can follow the view's others, or a {@link
   *     ReplicationException}
   */
  public CompletableFuture<Closed> close(
      View view, String period, boolean force, boolean partial, String by) {
    Ledger ledger = ledgers.of(view);
    try {
      // This gives the view the bounds of its closed periods, which periodNamed needs.
      loadChainAndKeepBounds(ledger);
    } catch (ViewBehindException | ReplicationException e) {
      return CompletableFuture.failedFuture(e);
    }
    Period named = ledger.definition().periodNamed(period);
    if (ledger.definition().excludes(named)) {
      throw new InvalidInputException(
          "period: got %s, want one from %s on, which the view names in \"since\""
              .formatted(named.name(), ledger.definition().since()));
    }
    CompletableFuture<Closed> result =
        work.order(new Closing.Order(view.name(), named, force, partial, by));
    onOrder.run();
    return result;
  }

  /**
   * Returns the caller of one request with an added right: to read the statements of each view
   * whose streams the caller may all read.
   */
  public Caller admit(Caller caller) {
    return new StatementAccess(parts.views(), catalog, caller).caller();
  }

  /**
   * The warnings about the views that wait for an administrator after a restore or an import. It
   * may read the store.
   */
  public List<String> held() {
    return restores.describe(ledgers.refresh().values());
  }

  void onOrder(Runnable listener) {
    onOrder = listener;
  }

  /**
   * Does the work that is due. Only one thread at a time may call it.
   *
   * @return whether more is due at once
   */
  public boolean advance() {
    boolean more = work.advance(ledgers::refresh);
    ledgers.forgetReviewedCorrections();
    return more;
  }

  /** Whether a closing is under way, which may need time to pass. */
  public boolean isClosing() {
    return work.hasOrders();
  }

  void stop() {
    work.cancel(new ReplicationException("The node is stopping; close the period at another one"));
  }

  @Override
  public List<String> views(Entry entry, Set<String> corrected) {
    return ledgers.viewsHolding(entry, corrected);
  }

  @Override
  public void overrun(WriteBatch batch, String view, long timestamp) {
    Overruns.record(batch, view, timestamp);
  }

  /** A view's periods as of the last background work, the latest first. It costs no query. */
  public List<PeriodStatus> reviewed(String view) {
    return ledgers.reviewedPeriods(view);
  }

  /** Why periods do not close. It costs no query. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(restores.warnings);
    for (Ledger ledger : ledgers.known()) {
      warnings.addAll(PeriodWarnings.of(ledger, work.problems().get(ledger.view.name())));
    }
    return warnings;
  }

  /** As {@link io.parley.node.backup.RestoredApplications#stepsAfterRestore}. */
  public static List<String> stepsAfterRestore(Store store) {
    return Restores.steps(store);
  }
}
