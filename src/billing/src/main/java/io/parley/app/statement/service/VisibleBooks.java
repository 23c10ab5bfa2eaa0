package io.parley.app.statement.service;

import io.parley.app.statement.Line;
import io.parley.app.statement.Statement;
import io.parley.app.view.Omissions;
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
 * The periods and statements of one view, as one caller may see them. {@link Books} shows
 * everything, and {@link SlicedBooks} only some keys or sites. The API reads only through this
 * interface, so every read has to define what a restricted caller gets. The methods block and fail
 * as those of {@link Books} do.
 */
public interface VisibleBooks {
  ViewDefinition definition();

  /** The first wanted periods among those with entries or statements, the latest first. */
  List<PeriodStatus> periods(Predicate<PeriodStatus> wanted, long limit);

  PeriodStatus status(Period period);

  /** The valid statements of a period, in the order of their numbers. */
  List<Statement> statements(Period period);

  List<Statement> superseded(Period period);

  /** Fails with an {@link io.parley.node.error.UnknownNameException}. */
  Statement statement(Period period, long number);

  /** See {@link StatementReader#lines(Statement, long, int)}. */
  StatementReader.Lines lines(Statement statement, long after, int limit);

  Optional<Line> line(Statement statement, String key);

  /** The whole line of a key, with an entry that the caller may have. */
  Optional<StatementReader.StoredLine> signedLine(Statement statement, String key);

  /** The statement's first entry; empty if that has expired. */
  Optional<Entry> opening(Statement statement);

  /** The entry that has made the statement final; empty while it is provisional. */
  Optional<Entry> seal(Statement statement);

  /**
   * The lines that the period's next statement would have now.
   *
   * @param after the {@link ResultPage#next} of the page before. It is a key, and may be empty
   */
  ResultPage<Line> unbilled(Period period, @Nullable String after, int limit);

  /** What those lines leave out. */
  Omissions omissions(Period period);

  /** The entries of a key that a statement has billed and that still exist, the newest first. */
  void forEachEntry(Statement statement, String key, Consumer<ViewRow> action);

  /** The entries of a key that a statement has credited and that still exist. */
  void forEachCredit(Statement statement, String key, Consumer<Credit> action);
}
