package io.parley.app.statement.service;

import io.parley.app.statement.Chain;
import io.parley.app.statement.Line;
import io.parley.app.statement.Statement;
import io.parley.app.statement.StatementSlice;
import io.parley.app.statement.Unbilled;
import io.parley.app.view.EventTime;
import io.parley.app.view.Measure;
import io.parley.app.view.Omissions;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Slice;
import io.parley.crdt.InvalidInputException;
import io.parley.node.error.UnknownNameException;
import io.parley.replica.Entry;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of one view's statements, with reads of its periods, lines and billed entries, for one
 * request. Methods that need the view's rows may block for seconds, and throw a {@link
 * io.parley.app.view.service.ViewBehindException}.
 */
public final class Books implements VisibleBooks {

  private final Ledger ledger;
  private final Chain chain;

  Books(Ledger ledger, Chain chain) {
    this.ledger = ledger;
    this.chain = chain;
  }

  @Override
  public ViewDefinition definition() {
    return ledger.definition();
  }

  /** What a caller sees who may read only this slice. */
  public VisibleBooks within(Slice slice) {
    return slice.isAll() ? this : new SlicedBooks(this, ledger, slice);
  }

  public Chain chain() {
    return chain;
  }

  public ClosingNotes notes() {
    return new ClosingNotes(ledger, chain);
  }

  public StatementReader reader() {
    return ledger.reader;
  }

  @Override
  public Statement statement(Period period, long number) {
    return chain.of(period).stream()
        .filter(one -> one.heading().number() == number)
        .findFirst()
        .orElseThrow(
            () ->
                new UnknownNameException(
                    "statement: got %s, but period %s has %s at this node"
                        .formatted(number, period.name(), chain.of(period).size())));
  }

  /** The periods that have entries or statements, the latest first. */
  public List<PeriodStatus> periods() {
    return read(
        EventTime.MAX,
        rows ->
            ledger
                .reviewer
                .review(rows, ledger.view.cursor(), chain, ledger.parts.now(), unreachable())
                .periods());
  }

  @Override
  public List<PeriodStatus> periods(Predicate<PeriodStatus> wanted, long limit) {
    return periods().stream().filter(wanted).limit(limit).toList();
  }

  @Override
  public List<Statement> statements(Period period) {
    return chain.of(period);
  }

  @Override
  public List<Statement> superseded(Period period) {
    return chain.superseded().stream()
        .filter(one -> one.period().start() == period.start())
        .toList();
  }

  @Override
  public StatementReader.Lines lines(Statement statement, long after, int limit) {
    return ledger.reader.lines(statement, after, limit);
  }

  @Override
  public Optional<Line> line(Statement statement, String key) {
    return signedLine(statement, key).map(StatementReader.StoredLine::line);
  }

  @Override
  public Optional<StatementReader.StoredLine> signedLine(Statement statement, String key) {
    return ledger.reader.line(statement, key);
  }

  @Override
  public Optional<Entry> opening(Statement statement) {
    return ledger.reader.opening(statement);
  }

  @Override
  public Optional<Entry> seal(Statement statement) {
    return ledger.reader.seal(statement);
  }

  @Override
  public PeriodStatus status(Period period) {
    return read(
        period.end(),
        rows -> ledger.reviewer.status(rows, chain, period, ledger.parts.now(), unreachable()));
  }

  @Override
  public ResultPage<Line> unbilled(Period period, @Nullable String after, int limit) {
    return unbilled(period, Slice.ALL, after, limit);
  }

  ResultPage<Line> unbilled(Period period, Slice slice, @Nullable String after, int limit) {
    List<Measure> measures = definition().at(period).values();
    return read(
        period.end(),
        rows -> {
          Unbilled.Pass pass =
              unread(rows, period, slice).tally(after, limit, Unbilled.Observer.NONE);
          // The rows are already those of the slice. Taking its part still removes the unique
          // values if the slice names sites. In a supplement, those would depend on what other
          // sites have billed.
          Stream<Line> lines =
              pass.lines().map(one -> StatementSlice.part(one, slice, measures).orElse(one));
          return new ResultPage<>(lines.toList(), pass.tally().next());
        });
  }

  Unbilled unread(ViewReader rows, Period period, Slice slice) {
    return new Unbilled(
        ledger.history(chain), new PeriodRows(rows), period, ledger.view.cursor(), slice);
  }

  @Override
  public Omissions omissions(Period period) {
    return omissions(period, Slice.ALL);
  }

  Omissions omissions(Period period, Slice slice) {
    PeriodStatus status = status(period);
    return read(period.end(), rows -> Gaps.ofNext(ledger, rows, chain, status, slice));
  }

  @Override
  public void forEachEntry(Statement statement, String key, Consumer<ViewRow> action) {
    String obstacle = Catalog.obstacle(chain, ledger.definition());
    if (obstacle != null) {
      throw new InvalidInputException("entries: they cannot be found, because " + obstacle);
    }
    forEachEntry(statement, key, (rows, row) -> true, action);
  }

  void forEachEntry(
      Statement statement,
      String key,
      BiPredicate<PeriodRows, ViewRow> shown,
      Consumer<ViewRow> action) {
    readClosed(
        rows ->
            ledger
                .history(chain)
                .forEachBilled(
                    rows,
                    statement,
                    key,
                    row -> {
                      if (shown.test(rows, row)) {
                        action.accept(row);
                      }
                    }));
  }

  @Override
  public void forEachCredit(Statement statement, String key, Consumer<Credit> action) {
    forEachCredit(statement, key, (rows, row) -> true, action);
  }

  void forEachCredit(
      Statement statement,
      String key,
      BiPredicate<PeriodRows, ViewRow> shown,
      Consumer<Credit> action) {
    readClosed(
        rows ->
            ledger
                .history(chain)
                .forEachCredited(
                    rows,
                    statement,
                    row -> key.equals(row.reading().key()) && shown.test(rows, row),
                    row -> action.accept(new Credit(row, rows, statement))));
  }

  /** Runs a query that reads only closed periods. */
  private void readClosed(Consumer<PeriodRows> query) {
    read(
        Long.MIN_VALUE,
        rows -> {
          query.accept(new PeriodRows(rows));
          return true;
        });
  }

  /** Runs a query on rows that follow the statements, and that are right before {@code until}. */
  <T> T read(long until, Function<ViewReader, T> query) {
    return ledger.read(chain, false, Tolerance.before(until), query).value();
  }

  private List<String> unreachable() {
    return ledger.parts.reports().unreachable();
  }
}
