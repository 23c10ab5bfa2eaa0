package io.parley.node.statement;

import io.parley.crdt.InvalidInputException;
import io.parley.node.error.UnknownNameException;
import io.parley.statement.Chain;
import io.parley.statement.Line;
import io.parley.statement.Statement;
import io.parley.statement.Unbilled;
import io.parley.view.Period;
import io.parley.view.ViewDefinition;
import io.parley.view.index.PeriodRows;
import io.parley.view.index.ViewReader;
import io.parley.view.index.ViewRow;
import io.parley.view.query.ResultPage;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The periods and statements of one view, for one request. Methods that need the view's rows may
 * block for seconds, and throw a {@link io.parley.node.view.ViewBehindException}.
 */
public final class Books {
  private final Statements.Parts parts;
  private final Ledger ledger;
  private final Chain chain;
  private final StatementReader reader;

  Books(Statements.Parts parts, Ledger ledger, Chain chain, StatementReader reader) {
    this.parts = parts;
    this.ledger = ledger;
    this.chain = chain;
    this.reader = reader;
  }

  public ViewDefinition definition() {
    return ledger.definition();
  }

  public Chain chain() {
    return chain;
  }

  public StatementReader reader() {
    return reader;
  }

  /** Fails with an {@link UnknownNameException}. */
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

  /** Those with entries or statements, the latest first. */
  public List<PeriodStatus> periods() {
    return read(
        rows -> ledger.review(rows, ledger.view.cursor(), chain, now(), unreachable()).periods());
  }

  public PeriodStatus status(Period period) {
    return read(rows -> ledger.status(rows, chain, period, now(), unreachable()));
  }

  /**
   * The lines that the period's next statement would have now.
   *
   * @param after the {@link ResultPage#next} of the page before. It is a key, and may be empty
   */
  public ResultPage<Line> unbilled(Period period, @Nullable String after, int limit) {
    return read(
        rows -> {
          Unbilled.Pass pass =
              ledger
                  .unbilled(rows, chain, period, ledger.view.cursor())
                  .tally(after, limit, (row, rules) -> {});
          return new ResultPage<>(pass.lines().toList(), pass.tally().next());
        });
  }

  /** The entries of a key that a statement has billed and that still exist, the newest first. */
  public void forEachEntry(Statement statement, String key, Consumer<ViewRow> action) {
    String obstacle = Catalog.obstacle(chain, ledger.definition());
    if (obstacle != null) {
      throw new InvalidInputException("entries: they cannot be found, because " + obstacle);
    }
    read(
        rows -> {
          ledger.history(chain).forEachBilled(new PeriodRows(rows), statement, key, action);
          return true;
        });
  }

  /** The entries of a key that a statement has credited and that still exist. */
  public void forEachCredit(Statement statement, String key, Consumer<ViewRow> action) {
    read(
        rows -> {
          ledger
              .history(chain)
              .forEachCredited(
                  new PeriodRows(rows), statement, row -> key.equals(row.reading().key()), action);
          return true;
        });
  }

  private <T> T read(Function<ViewReader, T> query) {
    return ledger.read(chain, false, query).value();
  }

  private long now() {
    return parts.time().getAsLong();
  }

  private List<String> unreachable() {
    return parts.reports().unreachable();
  }
}
