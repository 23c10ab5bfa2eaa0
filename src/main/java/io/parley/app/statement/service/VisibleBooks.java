package io.parley.app.statement.service;

import io.parley.app.statement.Line;
import io.parley.app.statement.Statement;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.ResultPage;
import io.parley.replica.Entry;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The periods and statements of one view as one caller sees them. The API reads them only through
 * this, so a new read must say what it shows of a slice. It blocks and fails as {@link Books} does.
 */
public interface VisibleBooks {
  ViewDefinition definition();

  /** The first wanted periods among those with entries or statements, the latest first. */
  List<PeriodStatus> periods(Predicate<PeriodStatus> wanted, long limit);

  PeriodStatus status(Period period);

  /** By number. */
  List<Statement> statements(Period period);

  List<Statement> superseded(Period period);

  /** Fails with an {@link io.parley.node.error.UnknownNameException}. */
  Statement statement(Period period, long number);

  /** See {@link StatementReader#lines(Statement, long, int)}. */
  StatementReader.Lines lines(Statement statement, long after, int limit);

  Optional<Line> line(Statement statement, String key);

  /** The whole line of a key, with an entry that the caller may have. */
  Optional<StatementReader.StoredLine> signedLine(Statement statement, String key);

  /** Empty if it has expired. */
  Optional<Entry> opening(Statement statement);

  /** Empty while the statement is not final. */
  Optional<Entry> seal(Statement statement);

  /**
   * The lines that the period's next statement would have now.
   *
   * @param after the {@link ResultPage#next} of the page before. It is a key, and may be empty
   */
  ResultPage<Line> unbilled(Period period, @Nullable String after, int limit);

  /** The entries of a key that a statement has billed and that still exist, the newest first. */
  void forEachEntry(Statement statement, String key, Consumer<ViewRow> action);

  /** The entries of a key that a statement has credited and that still exist. */
  void forEachCredit(Statement statement, String key, Consumer<Credit> action);
}
