package io.parley.app.statement.service;

import io.parley.access.ForbiddenException;
import io.parley.app.statement.Account;
import io.parley.app.statement.Line;
import io.parley.app.statement.Statement;
import io.parley.app.statement.StatementSlice;
import io.parley.app.statement.Summary;
import io.parley.app.statement.service.StatementReader.StoredLine;
import io.parley.app.view.EventTime;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Omissions;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.crdt.InvalidInputException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.state.EventLog;
import io.parley.replica.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Narrows {@link Books} to a {@link Slice}: the keys or sites that a restricted caller may see.
 * Periods and statements in which the slice has no part are left out.
 */
record SlicedBooks(Books books, Ledger ledger, Slice slice) implements VisibleBooks {

  @Override
  public ViewDefinition definition() {
    return books.definition();
  }

  @Override
  public List<PeriodStatus> periods(Predicate<PeriodStatus> wanted, long limit) {
    Map<Long, Fates> rows = rowsByPeriod();
    return books.periods().stream()
        .filter(wanted)
        .map(one -> narrowed(one, rows))
        .filter(one -> !one.statements().isEmpty() || one.unbilled() + one.rejected() > 0)
        .limit(limit)
        .toList();
  }

  @Override
  public PeriodStatus status(Period period) {
    return narrowed(books.status(period), rowsByPeriod());
  }

  /** The counted and the rejected rows by the start of their period, as if none were billed. */
  private Map<Long, Fates> rowsByPeriod() {
    return books.read(
        EventTime.MAX,
        reader -> {
          Selection own = Selection.of(stream -> true, slice);
          Map<Long, Fates> all = new HashMap<>();
          reader
              .countByPeriod(own)
              .forEach((start, count) -> all.put(start, Fates.of(Fate.UNBILLED, count)));
          reader.forEachListed(
              own,
              row ->
                  all.merge(
                      definition().periodAt(row.reading().time()).start(),
                      Fates.of(row.status().fate(), 1),
                      Fates::plus));
          return all;
        });
  }

  private PeriodStatus narrowed(PeriodStatus whole, Map<Long, Fates> rows) {
    Fates pending = rows.getOrDefault(whole.period().start(), Fates.NONE);
    // The counts by period include billed rows. In a closed period only the late ones are pending.
    if (!whole.statements().isEmpty()) {
      pending =
          Fates.of(Fate.REJECTED, pending.count(Fate.REJECTED))
              .plus(whole.unbilled() == 0 ? Fates.NONE : late(whole.period()));
    }
    // Nothing tells the key of a lost entry, so it may be one of the slice.
    if (whole.isPartial()) {
      pending = pending.plus(Fates.unknown(Fate.LOST));
    }
    return new PeriodStatus(
        whole.period(),
        whole.state(),
        narrowed(whole.statements()),
        new Account.Builder().addAnywhere(pending).build(),
        OptionalLong.empty(),
        false,
        List.of());
  }

  private List<Statement> narrowed(List<Statement> whole) {
    List<Statement> parts = new ArrayList<>();
    for (Statement one : whole) {
      Optional<Summary> summary =
          slice.keys().isEmpty()
              ? ledger.siteSummaries.get(one, slice, ledger.views.removals(), () -> summary(one))
              : summary(one);
      summary.ifPresent(
          its ->
              parts.add(new Statement(its, one.stamp(), one.sequence(), one.seal(), one.intact())));
    }
    return parts;
  }

  private Optional<Summary> summary(Statement statement) {
    StatementSlice sums = new StatementSlice(statement.summary(), slice);
    whileLines(
        statement,
        0,
        one -> {
          sums.add(one.line());
          return true;
        });
    return sums.summary();
  }

  /** Reads the whole lines of the slice's keys after a version, until the action returns false. */
  private void whileLines(Statement statement, long after, Predicate<StoredLine> action) {
    if (slice.keys().isEmpty()) {
      books.reader().whileLines(statement, after, action);
      return;
    }
    for (StoredLine one : books.reader().lines(statement, slice.keys())) {
      if (one.entry().version() > after && !action.test(one)) {
        return;
      }
    }
  }

  /** What a closed period's next statement would bill and credit within the slice. */
  private Fates late(Period period) {
    return books.read(
        period.end(),
        rows -> {
          long[] count = {0};
          long credits =
              books.unread(rows, period, slice).forEach(row -> count[0]++, row -> {}).credits();
          return Fates.of(Fate.UNBILLED, count[0]).plus(Fates.of(Fate.BILLED, -credits));
        });
  }

  @Override
  public ResultPage<Line> unbilled(Period period, @Nullable String after, int limit) {
    return books.unbilled(period, slice, after, limit);
  }

  @Override
  public Omissions omissions(Period period) {
    return books.omissions(period, slice);
  }

  @Override
  public List<Statement> statements(Period period) {
    return narrowed(books.statements(period));
  }

  @Override
  public List<Statement> superseded(Period period) {
    return narrowed(books.superseded(period));
  }

  @Override
  public Statement statement(Period period, long number) {
    List<Statement> whole =
        books.statements(period).stream().filter(one -> one.heading().number() == number).toList();
    return narrowed(whole).stream()
        .findFirst()
        .orElseThrow(
            () ->
                new UnknownNameException(
                    "Period %s has no statement %s for this link at this node."
                        .formatted(period.name(), number)));
  }

  @Override
  public StatementReader.Lines lines(Statement statement, long after, int limit) {
    List<StoredLine> page = new ArrayList<>();
    long[] bytes = {0};
    boolean[] more = {false};
    whileLines(
        statement,
        after,
        one -> {
          Optional<Line> part = part(statement, one.line());
          more[0] = part.isPresent() && (page.size() == limit || bytes[0] >= EventLog.PAGE_BYTES);
          if (part.isPresent() && !more[0]) {
            page.add(new StoredLine(part.get(), one.entry()));
            bytes[0] += one.entry().header().size();
          }
          return !more[0];
        });
    return new StatementReader.Lines(
        page,
        0,
        more[0]
            ? OptionalLong.of(page.get(page.size() - 1).entry().version())
            : OptionalLong.empty());
  }

  private Optional<Line> part(Statement statement, Line line) {
    return StatementSlice.part(line, slice, statement.heading().definition().values());
  }

  @Override
  public Optional<Line> line(Statement statement, String key) {
    return books.line(statement, key).flatMap(one -> part(statement, one));
  }

  @Override
  public Optional<StoredLine> signedLine(Statement statement, String key) {
    if (!slice.columns().cover(statement.heading().definition())) {
      throw new ForbiddenException(
          "The signed line has values or fields that this link does not show. Ask for a link that names all values and fields of the view.");
    }
    Optional<StoredLine> found =
        books.signedLine(statement, key).filter(one -> part(statement, one.line()).isPresent());
    if (found.stream()
        .flatMap(one -> Stream.concat(one.line().groups().stream(), one.line().credits().stream()))
        .anyMatch(group -> !slice.hasSite(group.site()))) {
      throw new ForbiddenException(
          "The signed line of this key also has figures from outside the link's sites. Ask for a link to the key without sites.");
    }
    return found;
  }

  @Override
  public Optional<Entry> opening(Statement statement) {
    return books.opening(statement);
  }

  @Override
  public Optional<Entry> seal(Statement statement) {
    return books.seal(statement);
  }

  @Override
  public void forEachEntry(Statement statement, String key, Consumer<ViewRow> action) {
    // The message leaves out the obstacle's own text, because that may quote the view's
    // definition to a restricted caller.
    if (Catalog.obstacle(books.chain(), definition()) != null) {
      throw new InvalidInputException(
          "entries: they cannot be found, because the view no longer fits its statements");
    }
    books.forEachEntry(whole(statement), key, this::mayShowReceipt, action);
  }

  @Override
  public void forEachCredit(Statement statement, String key, Consumer<Credit> action) {
    books.forEachCredit(whole(statement), key, this::mayShowReceipt, action);
  }

  private Statement whole(Statement part) {
    return books.statement(part.period(), part.heading().number());
  }

  /**
   * Whether the caller may have a row's receipt. A correction's receipt holds its reason and its
   * own key, which may name another customer if the event was moved from one. So it is shown only
   * if the original is still known, and no version of the event has a key outside the slice.
   */
  private boolean mayShowReceipt(PeriodRows rows, ViewRow row) {
    if (!slice.has(row.reading().key(), row.site())) {
      return false;
    }
    if (row.correction() == null || slice.keys().isEmpty()) {
      return true;
    }
    List<ViewRow> versions = rows.versionsOf(row);
    return versions.stream().anyMatch(one -> one.correction() == null)
        && versions.stream().noneMatch(this::hasOtherKey);
  }

  /** For a rejected row, only the entry's own key is known. */
  private boolean hasOtherKey(ViewRow row) {
    String key = row.reading().key() == null ? row.entryKey() : row.reading().key();
    return key != null && !slice.hasKey(key);
  }
}
