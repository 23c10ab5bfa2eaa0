package io.parley.app.statement.service;

import io.parley.access.Caller;
import io.parley.app.statement.Billing;
import io.parley.app.statement.Chain;
import io.parley.app.statement.Statement;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Overruns;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.app.view.service.Views;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.head.LogTiles;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Reports;
import io.parley.node.writer.Writes;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.Store;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.StatementStreams;
import io.parley.retention.internal.StatementHolds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * The statements of one node. It has no thread of its own, and costs no query while no view has a
 * period. Thread-safe.
 */
public final class Statements implements BilledPeriods, StatementHolds {
  /**
   * What it needs of the node.
   *
   * @param tiles of the node's own store
   * @param minNodes the number of nodes to assume while no peer is known
   * @param time in microseconds since the epoch
   * @param sites those for which periods wait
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
      LongSupplier restored) {
    Reports reports() {
      return new Reports(writer.status(), minNodes);
    }
  }

  /**
   * The outcome of a closing.
   *
   * @param statement the new one, or the period's last if nothing was new
   * @param supplements those of other periods, which credit the events that have moved to this one
   */
  public record Closed(Statement statement, boolean created, List<Statement> supplements) {}

  private static final long FAR_AHEAD = TimeUnit.DAYS.toMicros(366);

  private final Parts parts;
  private final Catalog catalog;
  private final StatementReader reader;
  private final Restores restores;
  private final ClosingWork work;
  private final UnreviewedCorrections unreviewed = new UnreviewedCorrections();

  /** That of the store when the ledgers were last listed. Guarded by this. */
  private long generation = -1;

  private volatile Map<String, Ledger> ledgers = Map.of();
  private volatile Runnable onOrder = () -> {};

  /** Reads nothing before its first use. */
  public Statements(Parts parts) {
    this.parts = parts;
    this.catalog =
        new Catalog(parts.views(), parts.writer(), parts.store(), parts.log(), parts.tiles());
    this.reader = new StatementReader(catalog, parts.log(), parts.views()::removals);
    this.restores = new Restores(parts);
    this.work = new ClosingWork(parts, catalog, restores);
  }

  /** It waits for nothing but the store, so the writer may call it. */
  private synchronized Map<String, Ledger> ledgers() {
    long current = parts.log().local().generation();
    if (generation != current) {
      generation = current;
      unreviewed.restart(this::version);
    }
    Map<String, Ledger> next = new TreeMap<>();
    for (View view : parts.views().all()) {
      if (view.hasPeriods()) {
        Ledger known = ledgers.get(view.name());
        Ledger ledger =
            known != null && known.view.equals(view)
                ? known
                : new Ledger(view, parts.views(), reader, parts::sites);
        ledger.reloaded(current);
        next.put(view.name(), ledger);
      }
    }
    ledgers = next;
    return next;
  }

  private Ledger ledger(View view) {
    if (view.definition().period() == null) {
      throw new InvalidInputException(
          "view \"%s\": it has no statements, want \"period\" in its definition"
              .formatted(view.name()));
    }
    return Optional.ofNullable(ledgers().get(view.name()))
        .filter(ledger -> ledger.view.equals(view))
        .orElseThrow(
            () ->
                new ReplicationException(
                    "view \"%s\": it has changed; try again".formatted(view.name())));
  }

  /**
   * The books as they are now. It may block for seconds.
   *
   * @throws InvalidInputException if the view has no period
   * @throws io.parley.app.view.service.ViewBehindException if its statements cannot be found in
   *     time
   */
  public Books books(View view) {
    Ledger ledger = ledger(view);
    return new Books(parts, ledger, chain(ledger), reader);
  }

  @Override
  public ViewDefinition boundedDefinition(View view) {
    return books(view).definition();
  }

  private Chain chain(Ledger ledger) {
    return ledger.keepBounds(catalog.chain(ledger.view.name()));
  }

  @Override
  public <T> View.Result<T> read(
      View view, boolean partial, Tolerance accepted, Function<ViewReader, T> query) {
    if (!view.hasPeriods()) {
      return view.read(partial, accepted, query);
    }
    Ledger ledger = ledger(view);
    return ledger.read(chain(ledger), partial, accepted, query);
  }

  @Override
  public List<ViewRow> lackingCredit(View view, ViewReader rows, List<ViewRow> corrections) {
    Ledger ledger = ledger(view);
    Chain chain = chain(ledger);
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
  public ClosedTotals totals(View view, TotalsQuery query) {
    Ledger ledger = ledger(view);
    return new ClosedTotals(parts, ledger, chain(ledger), reader, query);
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

  /** Also of a view that was deleted. */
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
   * @param by the user
   * @return fails with a {@link ClosingRefusedException}, a {@link MergeConflictException} if no
   *     statement can follow the view's others, or a {@link ReplicationException}
   */
  public CompletableFuture<Closed> close(View view, String period, boolean force, String by) {
    Ledger ledger = ledger(view);
    try {
      chain(ledger);
    } catch (ViewBehindException | ReplicationException e) {
      return CompletableFuture.failedFuture(e);
    }
    Period named = ledger.definition().periodNamed(period);
    if (ledger.definition().excludes(named)) {
      throw new InvalidInputException(
          "period: got %s, want one from %s on, which the view names in \"since\""
              .formatted(named.name(), ledger.definition().since()));
    }
    CompletableFuture<Closed> result = work.order(new Closing.Order(view.name(), named, force, by));
    onOrder.run();
    return result;
  }

  /** The caller of one request, with the right to the statements whose streams it may all read. */
  public Caller admit(Caller caller) {
    return new StatementAccess(parts.views(), catalog, caller).caller();
  }

  /**
   * The warnings about the views that wait for an administrator after a restore or an import. It
   * may read the store.
   */
  public List<String> held() {
    return restores.describe(ledgers().values());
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
    boolean more = work.advance(this::ledgers);
    unreviewed.reviewed(
        ledgers.values().stream().map(one -> one.reviewed.read()).toList(), this::version);
    return more;
  }

  private VersionVector version() {
    return parts.writer().state().version();
  }

  void committed(Changes changes) {
    unreviewed.committed(changes);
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
    List<String> holding = new ArrayList<>();
    if (!StatementStreams.includes(entry.stream())) {
      ledgers()
          .forEach(
              (name, ledger) -> {
                Ledger.Review review = ledger.reviewed;
                if (ledger.definition().reads(entry.stream())
                    && (review.needs(entry)
                        || unreviewed.mayConcern(entry, review.read(), corrected))) {
                  holding.add(name);
                }
              });
    }
    return holding;
  }

  @Override
  public void overrun(WriteBatch batch, String view, long timestamp) {
    Overruns.record(batch, view, timestamp);
  }

  /** A view's periods as of the last background work, the latest first. It costs no query. */
  public List<PeriodStatus> reviewed(String view) {
    Ledger ledger = ledgers.get(view);
    return ledger == null ? List.of() : ledger.reviewed.periods();
  }

  /** Why periods do not close. It costs no query. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(restores.warnings());
    for (String view : ledgers.keySet()) {
      String problem = work.problems().get(view);
      if (problem != null) {
        warnings.add("view \"%s\": its periods cannot be closed: %s".formatted(view, problem));
      }
      reviewed(view).stream()
          .filter(
              one ->
                  one.holdsEntries() && one.period().start() - FAR_AHEAD > parts.time().getAsLong())
          .findFirst()
          .ifPresent(
              one ->
                  warnings.add(
                      ("view \"%s\": period %s is over a year ahead, but has entries. Later entries of their"
                              + " streams cannot expire until you erase them or force its closing")
                          .formatted(view, one.period().name())));
      reviewed(view).stream()
          .filter(PeriodStatus::overdue)
          .reduce((later, earlier) -> earlier)
          .ifPresent(
              one ->
                  warnings.add(
                      "view \"%s\": a statement of period %s is overdue%s"
                          .formatted(
                              view,
                              one.period().name(),
                              one.missing().isEmpty()
                                  ? ""
                                  : ", and waits for " + Missing.text(one.missing()))));
    }
    return warnings;
  }

  /** As {@link io.parley.node.backup.RestoredApplications#stepsAfterRestore}. */
  public static List<String> stepsAfterRestore(Store store) {
    return Restores.steps(store);
  }
}
