package io.parley.app.statement.service;

import io.parley.app.statement.Account;
import io.parley.app.statement.Billing;
import io.parley.app.statement.Chain;
import io.parley.app.statement.ErasedGroups;
import io.parley.app.statement.Line;
import io.parley.app.statement.ReadHeaders;
import io.parley.app.statement.Statement;
import io.parley.app.view.Fate;
import io.parley.app.view.Measure;
import io.parley.app.view.Omissions;
import io.parley.app.view.Omissions.Doubt;
import io.parley.app.view.Period;
import io.parley.app.view.Reading;
import io.parley.app.view.Window;
import io.parley.app.view.index.Cell;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.Sums;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Overruns;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.View;
import io.parley.app.view.trace.Trace;
import io.parley.app.view.trace.TraceBlock;
import io.parley.app.view.trace.Traces;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers one query for the totals of a view that has billing periods.
 *
 * <p>Totals normally come from the view's rows. Once a closed period's entries have begun to
 * expire, its rows are incomplete, so the period is read from the lines of its statements, plus the
 * rows that are not billed yet. {@link ErasedGroups} hides what was erased since, and {@link
 * MissingLines} finds lines that are gone. The result is <b>partial</b> if statements cannot answer
 * the query, as when it asks for only a part of such a period.
 *
 * <p>Suppose that January is closed and has begun to expire. A query for January and February by
 * month takes January from its statements, and February from the rows. A query by day has to take
 * January from the remaining rows too, and is partial.
 */
public final class ClosedTotals implements BilledPeriods.Totals {
  private final Statements.Parts parts;
  private final Ledger ledger;
  private final Chain chain;
  private final StatementReader reader;
  private final TotalsQuery query;
  private final Selection selection;

  /** The start and end of each period that is read from its statements instead of its rows. */
  private final NavigableMap<Long, Long> fromStatements = new TreeMap<>();

  /**
   * Whether a partial statement makes this result partial. The statement does not say in which
   * streams it lacks entries, so they are presumed to be selected unless expiry in other streams is
   * the only explanation.
   */
  private final boolean mayLackSelected;

  /** The groups that erasures have taken from the statements of the period that is being read. */
  private final Set<Integer> hiddenGroups = new HashSet<>();

  private Predicate<ViewRow> isErased = row -> false;
  private boolean partial;
  private boolean includesErased;

  ClosedTotals(
      Statements.Parts parts,
      Ledger ledger,
      Chain chain,
      StatementReader reader,
      TotalsQuery query) {
    this.parts = parts;
    this.ledger = ledger;
    this.chain = chain;
    this.reader = reader;
    this.query = query;
    this.selection = query.selection();
    long expired = ledger.expiredUpTo(selection.streams());
    // Suppose that the view reads the streams a and b, and that only entries of a have expired.
    // That explains why a statement is partial, and leaves a query for b alone complete. It does
    // not if b has expired too, if a selected site has lost entries, or if nothing has expired.
    this.mayLackSelected =
        expired > 0 || hasSiteLosses() || ledger.expiredUpTo(stream -> true) == 0;
    boolean usable = Catalog.obstacle(chain, ledger.definition()) == null;
    for (List<Statement> closed : chain.byPeriod().values()) {
      Period period = closed.get(0).period();
      if (overlaps(period)) {
        partial |= mayLackSelected && closed.stream().anyMatch(one -> one.summary().partial());
        if (closed.stream().anyMatch(one -> mayHaveBilledExpired(one, expired))) {
          boolean whole = usable && isWhole(period);
          // The groups of a line have no unique values, so statements cannot supply those.
          partial |= !whole || asksForUnique();
          if (whole) {
            fromStatements.put(period.start(), period.end());
          }
        }
      }
    }
  }

  /** Whether a statement has billed an entry that is no newer than the latest expired one. */
  private static boolean mayHaveBilledExpired(Statement statement, long expired) {
    return statement.summary().figures().entries() > 0
        && statement.summary().figures().earliest() <= expired;
  }

  private boolean hasSiteLosses() {
    return ledger.shortfalls().stream()
        .anyMatch(
            one -> one.cause() == SiteReports.Cause.LOST && selection.matchesSite(one.site()));
  }

  private boolean overlaps(Period period) {
    return period.start() < selection.to() && period.end() > selection.from();
  }

  /**
   * Whether a period's statements can answer the query: it needs no single entries, and neither its
   * range nor its window divides the period.
   */
  private boolean isWhole(Period period) {
    Window window = query.window();
    return !selection.needsEntries()
        && selection.from() <= period.start()
        && period.end() <= selection.to()
        && (window == null || period.end() <= ledger.definition().end(window, period.start()));
  }

  private boolean asksForUnique() {
    return query.neededValues().stream()
        .anyMatch(index -> ledger.definition().values().get(index).kind() == Measure.Kind.UNIQUE);
  }

  @Override
  public <T> View.Result<T> read(boolean allowsPartial, Function<ViewReader, T> action) {
    return ledger.read(chain, allowsPartial, Tolerance.of(selection), action);
  }

  @Override
  public ResultPage<Total> page(ViewReader rows, @Nullable String after, int limit) {
    return rows.totals(
        query,
        new ViewReader.ClosedPeriods(
            fromStatements, (start, cells, looseRows) -> readPeriod(rows, start, cells, looseRows)),
        after,
        limit);
  }

  @Override
  public Omissions omissions(ViewReader rows) {
    return Gaps.ofTotals(parts, ledger.definition(), rows, selection)
        .with(Doubt.EXPIRED, partial || lacksMoved(rows) || lacksUnbilled(rows))
        .with(Doubt.MAY_COUNT_VOIDED, !fromStatements.isEmpty() && lacksCredit(rows))
        .with(Doubt.INCLUDES_ERASED, includesErased);
  }

  /**
   * Whether a selected period cannot credit an event that a correction has moved to another time or
   * key. The correction is a conflict only where it has moved to.
   */
  private boolean lacksCredit(ViewReader rows) {
    List<ViewRow> moved = new ArrayList<>();
    rows.forEachListed(
        selection.within(new Slice(Set.of(), selection.slice().sites())),
        row -> {
          Reading its = row.reading();
          if (row.correction() != null
              && row.status() == ViewRow.Status.CONFLICT
              && selection.matchesSite(row.site())
              && (its.time() < selection.from()
                  || its.time() >= selection.to()
                  || !selection.slice().hasKey(its.key()))) {
            moved.add(row);
          }
        });
    Billing billing =
        ledger
            .history(chain.sealed())
            .billing(new PeriodRows(rows), each -> each.accept(moved), ledger.view.cursor());
    return moved.stream().flatMap(row -> billing.owing(row).stream()).anyMatch(this::overlaps);
  }

  /** Whether the pages so far lack expired entries, because no statement has what was asked. */
  boolean isPartial() {
    return partial;
  }

  /**
   * Whether a gone entry may be selected although another period has yet to account for it, because
   * the rules of the time zone have changed since.
   */
  private boolean lacksMoved(ViewReader rows) {
    return new PeriodRows(rows)
        .traces()
        .groups(Trace.Kind.UNSETTLED)
        .map(TraceBlock.Group::facts)
        .filter(its -> Set.of(Fate.LOST, Fate.REJECTED, Fate.CONFLICT).contains(its.fate()))
        .filter(its -> selection.streams().test(its.stream()) && selection.matchesSite(its.site()))
        .filter(its -> its.overlaps(selection.from(), selection.to()))
        .anyMatch(its -> !overlaps(ledger.definition().periodNamed(its.period())));
  }

  /** Whether selected entries may have expired, or got lost at a site, without being billed. */
  private boolean lacksUnbilled(ViewReader rows) {
    // Retention normally waits for a final statement. An unbilled entry can be gone only if a site
    // has lost it, if it expired without that wait, or if a statement has left it out. Without such
    // a sign, the review of all periods below is spared.
    long expired = ledger.expiredUpTo(selection.streams());
    boolean leftOut =
        chain.all().stream()
            .anyMatch(one -> overlaps(one.period()) && uncounted(one.summary().account()) > 0);
    if (!hasSiteLosses() && !(expired > 0 && (leftOut || mayHaveExpiredUnbilled()))) {
      return false;
    }
    List<PeriodStatus> periods =
        ledger.reviewer.review(rows, ledger.view.cursor(), chain, 0, List.of()).periods();
    // The review lists only periods with entries or statements. A period that has lost all its
    // entries is not among them, so the query's first one and those of sites' losses are checked.
    Unseen unseen = ledger.unseen(rows, chain);
    return periods.stream()
            .filter(one -> overlaps(one.period()))
            .anyMatch(
                one ->
                    one.isPartial()
                        || (expired >= one.period().start() && lacksUncounted(rows, one)))
        || Stream.concat(
                Stream.of(selection.from()),
                ledger.shortfalls().stream()
                    .filter(one -> selection.matchesSite(one.site()))
                    .flatMap(one -> Stream.of(one.from(), one.to())))
            .map(ledger.definition()::periodAt)
            .filter(period -> overlaps(period) && chain.of(period).isEmpty())
            .anyMatch(period -> unseen.of(period, List.of(), false).total().mayHave(Fate.LOST))
        // A late entry's loss concerns the closed periods too, until a closing has accepted it.
        || chain.byPeriod().values().stream()
            .map(List::getFirst)
            .filter(first -> overlaps(first.period()))
            .flatMap(first -> unseen.lateLosses(first, selection::matchesSite))
            .distinct()
            .map(ledger.definition()::periodAt)
            .anyMatch(
                period -> unseen.of(period, chain.of(period), false).total().mayHave(Fate.LOST));
  }

  private static long uncounted(Account account) {
    return account.total().count(Fate.REJECTED) + account.total().count(Fate.CONFLICT);
  }

  /** Whether a period's account has rejected entries or conflicts that the rows no longer show. */
  private static boolean lacksUncounted(ViewReader rows, PeriodStatus status) {
    long accounted = uncounted(status.account());
    if (accounted <= 0) {
      return false;
    }
    Period period = status.period();
    // Totals would also count the undated rows of other periods, which hide those that are gone.
    long[] shown = {0};
    rows.forEachListed(Selection.ALL, row -> shown[0] += period.has(row.reading().time()) ? 1 : 0);
    Traces traces = new PeriodRows(rows).traces();
    return accounted - shown[0]
        > traces.matching(Trace.Kind.CREDIT, its -> its.period().equals(period.name())).count();
  }

  /**
   * Whether retention may not have waited for a statement: a hard limit has overrun the view,
   * entries expired before it was defined or first billed, or its definition exempts the periods
   * before {@code since} from statements.
   */
  private boolean mayHaveExpiredUnbilled() {
    return Overruns.since(ledger.views, ledger.view.name(), 0) > 0
        || ledger.expiredBefore(chain) > 0
        || ledger.definition().since() != null;
  }

  /**
   * Passes on a period's totals: the groups of its statements, and then what its next statement
   * would bill and credit.
   *
   * @param cells gets the sums of groups, which are negative for a credit
   * @param looseRows gets the rows that count, and that are in none of those groups
   */
  private void readPeriod(
      ViewReader rows, long start, Consumer<Cell> cells, Consumer<ViewRow> looseRows) {
    Period period = ledger.definition().periodAt(start);
    hiddenGroups.clear();
    isErased = rows::isErased;
    for (Statement statement : chain.of(period)) {
      readStatement(new PeriodRows(rows), statement, cells, looseRows);
    }
    ledger
        .unbilled(rows, chain, period, ledger.view.cursor())
        .forEach(looseRows, row -> creditRow(row, cells));
  }

  /**
   * Subtracts a voided row. An erased one is skipped, because totals show nothing of erased
   * entries.
   */
  private void creditRow(ViewRow row, Consumer<Cell> cells) {
    if (isErased.test(row)) {
      return;
    }
    Sums sums = new Sums(ledger.definition().values());
    sums.add(row);
    creditGroup(
        new Cell(row.stream(), row.site(), row.reading().key(), row.reading().fields(), sums),
        cells);
  }

  private void creditGroup(Cell group, Consumer<Cell> cells) {
    // A minimum, a maximum or a latest value may be that of the voided entry.
    partial |=
        matches(group)
            && query.neededValues().stream()
                .anyMatch(index -> !ledger.definition().values().get(index).kind().canBeCredited());
    cells.accept(
        new Cell(
            group.stream(), group.site(), group.key(), group.fields(), group.sums().negated()));
  }

  /**
   * Passes on a statement's groups. The rows that still exist take the place of a line that is
   * gone.
   */
  private void readStatement(
      PeriodRows rows, Statement statement, Consumer<Cell> cells, Consumer<ViewRow> looseRows) {
    RemovalSet removals = ledger.views.removals();
    ErasedGroups erased =
        new ErasedGroups(
            statement,
            new ReadHeaders(statement, chain, parts.log().index(), parts.writer().state()),
            rows,
            removals.erasures());
    MissingLines missing = new MissingLines(statement, removals);
    Set<String> keys = selection.keys();
    if (!keys.isEmpty()) {
      List<StatementReader.StoredLine> own = reader.lines(statement, keys);
      // All wanted lines are found, or none can be gone, so the other lines need not be read.
      if (own.size() == keys.size() || !missing.arePossible()) {
        own.forEach(one -> addLine(one.line(), erased, cells));
        return;
      }
    }
    reader.forEachLine(
        statement,
        line -> {
          missing.see(line);
          erased.see(line);
          if (keys.isEmpty() || (line.key() != null && keys.contains(line.key()))) {
            addLine(line, erased, cells);
          }
        },
        missing::seeRemoved);
    if (keys.isEmpty() ? missing.areNeeded(null) : keys.stream().anyMatch(missing::areNeeded)) {
      long[] found = {0};
      ledger
          .history(chain)
          .forEachBilledAmong(
              rows,
              statement,
              missing::had,
              row -> {
                found[0]++;
                looseRows.accept(row);
              });
      ledger
          .history(chain)
          .forEachCredited(
              rows,
              statement,
              missing::had,
              row -> {
                found[0]++;
                creditRow(row, cells);
              });
      // Some entries of the lost lines are neither among the rows nor known to be erased.
      partial |= found[0] + erased.outsideLines() < missing.entries();
    }
  }

  /**
   * Passes on a line's credits and groups, except for the erased ones. The credits come first, so
   * that {@link #hiddenGroups} does not yet have this line's groups, which a credit never takes
   * back.
   */
  private void addLine(Line line, ErasedGroups erased, Consumer<Cell> cells) {
    boolean needsFields =
        selection.needsFields() || query.by().stream().anyMatch(index -> index >= 0);
    if (line.detail() == Line.Detail.NONE) {
      partial = true;
    }
    for (Cell group : line.credits()) {
      if (isReadable(group) && !erased.hasCredit(group, hiddenGroups)) {
        if (needsFields && line.detail() != Line.Detail.FIELDS) {
          partial = true;
        } else {
          creditGroup(group, cells);
        }
      }
    }
    for (Cell group : line.groups()) {
      if (!isReadable(group)) {
        continue;
      }
      if (erased.hasAll(group)) {
        hiddenGroups.add(group.traceId());
        continue;
      }
      if (needsFields && line.detail() != Line.Detail.FIELDS) {
        partial = true;
      } else {
        includesErased |= erased.mayHaveSome(line, group) && matches(group);
        cells.accept(group);
      }
    }

    partial |= erased.mayHideTooMuch();
  }

  private boolean isReadable(Cell group) {
    return selection.streams().test(group.stream())
        && selection.slice().has(group.key(), group.site());
  }

  private boolean matches(Cell group) {
    return selection.matches(
        group.stream(),
        group.site(),
        group.key(),
        Reading.padded(group.fields(), ledger.definition().fields().size()));
  }
}
