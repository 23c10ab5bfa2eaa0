package io.parley.app.statement.service;

import io.parley.app.statement.Account;
import io.parley.app.statement.Chain;
import io.parley.app.statement.Heading;
import io.parley.app.statement.IdentityBlock;
import io.parley.app.statement.IdentityBlock.Kind;
import io.parley.app.statement.Line;
import io.parley.app.statement.OwedCredits;
import io.parley.app.statement.RowsChangedException;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.statement.Unbilled;
import io.parley.app.view.Fate;
import io.parley.app.view.Measure;
import io.parley.app.view.Period;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.Sums;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.VersionVector;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import io.parley.replica.ReplicaState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the next statement of a billing period, from the rows that {@link Unbilled} gives it.
 *
 * <p>A statement is written in several commits: its opening, the lists of billed identities, a line
 * for each key, and the summary. Only the summary makes it valid, so a crash leaves entries that
 * count for nothing.
 */
final class Closing implements Unbilled.Observer {
  /**
   * Who wants a statement.
   *
   * @param partial whether the statement may have {@link Gaps}
   * @param by null if the period is due
   */
  record Order(String view, Period period, boolean force, boolean partial, @Nullable String by) {}

  private final Ledger ledger;
  private final Chain chain;
  private final Order order;
  private final List<Statement> earlier;
  private final Heading heading;
  private final Forgotten forgotten;
  private final Map<Kind, List<IdentityBlock.Listed>> identities = new EnumMap<>(Kind.class);

  private @Nullable StatementWriter output;
  private long earliest = Long.MAX_VALUE;

  private Closing(Ledger ledger, Chain chain, Order order, ViewReader rows) {
    this.ledger = ledger;
    this.chain = chain;
    this.order = order;
    this.earlier = chain.of(order.period());
    this.heading =
        new Heading(
            order.view(),
            ledger.definition().at(order.period()).withoutGrace(),
            order.period(),
            earlier.isEmpty() ? 1 : earlier.getLast().heading().number() + 1,
            rows.hasRevisedRows(order.period()) ? Heading.CORRECTION_RULES : Heading.LENIENT_RULES);
    this.forgotten = new Forgotten(ledger, chain, order.force());
  }

  /**
   * Writes the supplements that {@link OwedCredits} asks for, and then the statement, all with one
   * cursor.
   *
   * @param state has every statement of the chain
   * @param rows has read the log up to that state
   * @param missing the nodes that have not reported
   * @param unchanged whether the state's versions still name the same writes
   * @return the statement's id; empty if the period is closed and nothing is new
   */
  static Optional<String> run(
      Ledger ledger,
      Chain chain,
      Order order,
      ReplicaState state,
      ViewReader rows,
      List<String> missing,
      BooleanSupplier unchanged) {
    if (new PeriodRows(rows).hasCorrections()) {
      // A void whose credit is lost appears among the period's rows only after this step.
      ledger.follow(rows, chain, true);
    }
    OwedCredits owed = new OwedCredits(ledger.history(chain), rows, state.version());
    List<Period> periods =
        Stream.concat(owed.before(order.period()).stream(), Stream.of(order.period())).toList();

    for (Period period : order.partial() ? List.<Period>of() : periods) {
      PeriodStatus status =
          ledger.reviewer.status(rows, chain, period, ledger.parts.now(), List.of());
      String gaps = Gaps.ofClosing(ledger, rows, chain, status).orElse(null);
      if (gaps != null) {
        throw new IncompleteException(gaps);
      }
    }
    Chain extended = chain;
    for (Period period : periods) {
      // A supplement for owed credits can concern a period that has not ended yet.
      boolean forced = order.force() || ledger.parts.now() < period.end();
      Order its = new Order(order.view(), period, forced, order.partial(), order.by());
      Closing closing = new Closing(ledger, extended, its, rows);
      Summary summary = closing.write(state, rows, missing).orElse(null);
      if (summary == null && period.equals(order.period())) {
        return Optional.empty();
      }
      // A credit that was counted above is missing. Going on could bill its replacement on top of
      // the original, so this statement is left without a summary, and the closing is tried again.
      if (summary == null || summary.figures().credited() < owed.of(period)) {
        throw new RowsChangedException(
            "An entry of %s was removed before its credit".formatted(period.name()));
      }
      Entry written =
          closing.output().finish(summary, () -> rows.isCurrent() && unchanged.getAsBoolean());

      extended =
          extended.followedBy(
              new Statement(summary, written.stamp(), written.sequence(), null, true));
    }
    return extended.last().map(Statement::id);
  }

  /**
   * Writes all entries of the statement but the summary, and returns that. It is empty if the
   * period is closed and nothing is new.
   */
  private Optional<Summary> write(ReplicaState state, ViewReader rows, List<String> missing) {
    Period period = order.period();
    VersionVector erasers = erasers(state);
    Unbilled unbilled = ledger.unbilled(rows, chain, period, state.version());
    Unbilled.Pass pass = unbilled.tally(null, Integer.MAX_VALUE, this);
    Unbilled.Found found = pass.found();
    Unseen unseen = ledger.unseen(rows, chain);
    Account account =
        found
            .account()
            .plus(
                (Missing.nodes(missing).isEmpty() ? unseen : unseen.withoutSiteCounts())
                    .of(period, earlier, found.account().total().count(Fate.UNBILLED) > 0));
    if (!earlier.isEmpty() && !account.needsStatement()) {
      return Optional.empty();
    }
    writeIdentities();
    List<Measure> values = heading.definition().values();
    Sums total = new Sums(values);
    Sums credits = new Sums(values);
    long keys = writeLines(pass, total, credits);
    // Keys that did not fit into memory take further passes. The identities are listed already.
    while (pass.tally().next() != null) {
      pass = unbilled.tally(pass.tally().next(), Integer.MAX_VALUE, Unbilled.Observer.NONE);
      keys += writeLines(pass, total, credits);
    }
    // The account is from the first pass, and the lines are from all passes. They differ if rows
    // were removed in between.
    if (total.count() != account.total().count(Fate.UNBILLED)
        || credits.count() != found.credits()) {
      throw new ReplicationException(
          "Entries were removed while %s was written; try again".formatted(heading));
    }

    Summary summary =
        new Summary(
            heading,
            output().place(),
            chain.last().map(last -> last.summary().serial()).orElse(0L) + 1,
            chain.last().map(last -> last.summary().place().opening()).orElse(null),
            logs(state),
            erasers,
            new Summary.Figures(
                total.count(),
                keys,
                PeriodStatus.rejected(earlier, account),
                found.repeats(),
                Math.min(earliest, output().opened()),
                Sums.net(values, total, credits),
                credits.count()),
            account.billed(),
            order.force(),
            missing,
            account.total().mayHave(Fate.LOST),
            order.by());
    return Optional.of(summary);
  }

  @Override
  public void accept(ViewRow row, ViewRow.Status status) {
    if (status == ViewRow.Status.COUNTED) {
      bill(row);
    } else if (status == ViewRow.Status.VOIDED) {
      list(row.correction() == null ? Kind.VOIDED : Kind.VOIDED_REPLACEMENTS, row);
    }
  }

  private void bill(ViewRow row) {
    if (earlier.isEmpty() && forgotten.mayHold(row)) {
      throw new MergeConflictException(
          "view \"%s\": statements that may hold entries of %s have expired, so closing could bill"
                  .formatted(order.view(), order.period().name())
              + " those again. Keep statements for longer than their entries");
    }
    earliest = Math.min(earliest, row.stamp().timestamp());
    if (row.identity() != null) {
      list(Kind.BILLED, row);
    } else if (row.correction() != null) {
      list(Kind.REPLACEMENTS, row);
    }
  }

  private void list(Kind kind, ViewRow row) {
    List<IdentityBlock.Listed> block = identities.computeIfAbsent(kind, first -> new ArrayList<>());
    block.add(IdentityBlock.Listed.of(row));
    if (block.size() == IdentityBlock.SIZE) {
      writeIdentities();
    }
  }

  private void writeIdentities() {
    identities.forEach((kind, block) -> output().add(IdentityBlock.of(kind, block)));
    identities.clear();
  }

  /** Writes the lines of one pass, adds them to the sums, and returns their number. */
  private long writeLines(Unbilled.Pass pass, Sums total, Sums credits) {
    long keys = 0;
    for (Iterator<Line> lines = pass.lines().iterator(); lines.hasNext(); keys++) {
      output().add(lines.next());
    }
    pass.tally().addTo(total, credits);
    return keys;
  }

  /** Opens the statement when it has something to write. */
  private StatementWriter output() {
    if (output == null) {
      output =
          new StatementWriter(
              ledger.parts.writer(), heading, chain.all().isEmpty(), forgotten::opened);
    }
    return output;
  }

  private static List<Summary.Log> logs(ReplicaState state) {
    return state.origins().values().stream()
        .filter(one -> one.log().size() > 0)
        .map(
            one -> new Summary.Log(one.origin(), one.version(), one.log().size(), one.log().root()))
        .toList();
  }

  /**
   * The versions of the origins that have erased something but have no entries. The summary's logs
   * leave those out, so they could not show which erasures the statement knew.
   */
  private VersionVector erasers(ReplicaState state) {
    return VersionVector.of(
        ledger.views.removals().erasures().all().stream()
            .map(ErasureCell::origin)
            .distinct()
            .filter(origin -> state.version(origin) > 0 && state.of(origin).log().size() == 0)
            .collect(Collectors.toMap(origin -> origin, state::version)));
  }
}
