package io.parley.node.statement;

import io.parley.node.error.MergeConflictException;
import io.parley.node.view.Views;
import io.parley.node.writer.Writes;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.StatementStreams;
import io.parley.statement.Chain;
import io.parley.statement.Heading;
import io.parley.statement.Line;
import io.parley.statement.Statement;
import io.parley.statement.Summary;
import io.parley.view.Period;
import io.parley.view.ViewDefinition;
import io.parley.view.index.Key;
import io.parley.view.index.Sums;
import io.parley.view.index.ViewReader;
import io.parley.view.index.ViewRow;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Makes the next statement of a period. A crash leaves entries that count for nothing. */
final class Closing {
  /**
   * Who wants a statement.
   *
   * @param by null if the period is due
   */
  record Order(String view, Period period, boolean force, @Nullable String by) {}

  private final Writes writer;
  private final Views views;
  private final Ledger ledger;
  private final Chain chain;
  private final Order order;
  private final Heading heading;
  private final List<Statement> earlier;
  private @Nullable StatementWriter output;
  private long earliest = Long.MAX_VALUE;

  /** The timestamp up to which the view's statements have themselves expired. */
  private final long forgotten;

  Closing(Writes writer, Views views, Ledger ledger, Chain chain, Order order) {
    this.writer = writer;
    this.views = views;
    this.ledger = ledger;
    this.chain = chain;
    this.order = order;
    this.earlier = chain.of(order.period());
    int number = earlier.isEmpty() ? 1 : earlier.get(earlier.size() - 1).heading().number() + 1;
    this.heading =
        new Heading(order.view(), ledger.definition.withoutGrace(), order.period(), number);
    String stream = StatementStreams.of(order.view());
    this.forgotten =
        earlier.isEmpty()
            ? views.removals().expiries().latest(one -> one.name().equals(stream))
            : 0;
  }

  /**
   * Returns the statement's id; empty if the period is closed and nothing is new.
   *
   * @param state has every statement of the chain
   * @param rows has read the log up to that state
   * @param missing the nodes that have not reported
   * @param unchanged whether the state's versions still name the same writes
   */
  Optional<String> run(
      ReplicaState state, ViewReader rows, List<String> missing, BooleanSupplier unchanged) {
    ViewDefinition view = ledger.definition;
    Period period = order.period();
    Unbilled unbilled = ledger.unbilled(rows, chain, period, state.version());
    Sums total = new Sums(view.values());
    long keys = 0;
    long repeats;
    String after = null;
    do {
      Unbilled.Pass pass =
          unbilled.tally(after, Integer.MAX_VALUE, after == null ? this::note : row -> {});
      for (Iterator<Line> lines = pass.lines().iterator(); lines.hasNext(); keys++) {
        output().finishIdentities();
        output().add(lines.next());
      }
      pass.tally().addTo(total);
      repeats = pass.repeats();
      after = pass.tally().next();
    } while (after != null);
    if (keys == 0 && !earlier.isEmpty()) {
      return Optional.empty();
    }
    List<@Nullable String> values = new ArrayList<>();
    for (int i = 0; i < view.values().size(); i++) {
      values.add(total.text(i));
    }
    long rejected =
        unbilled.rows().spans(period).stream().mapToLong(span -> span.counts().rejected()).sum();
    Summary summary =
        new Summary(
            heading,
            output().place(),
            chain.last().map(last -> last.summary().serial()).orElse(0L) + 1,
            chain.last().map(last -> last.summary().place().opening()).orElse(null),
            logs(state),
            new Summary.Figures(
                total.count(),
                keys,
                rejected,
                repeats,
                Math.min(earliest, output().opened()),
                values),
            order.force(),
            missing,
            isPartial(),
            order.by());
    output().finish(summary, () -> rows.isCurrent() && unchanged.getAsBoolean());
    return Optional.of(summary.id());
  }

  private void note(ViewRow row) {
    if (row.stamp().timestamp() <= forgotten) {
      throw new MergeConflictException(
          "view \"%s\": statements that may hold entries of %s have expired, so closing could bill"
                  .formatted(order.view(), order.period().name())
              + " those again. Keep statements for longer than their entries");
    }
    earliest = Math.min(earliest, row.stamp().timestamp());
    Key identity = row.identity();
    if (identity != null) {
      output().add(identity);
    }
  }

  /** Opens the statement when it has something to write. */
  private StatementWriter output() {
    if (output == null) {
      output = new StatementWriter(writer, heading, chain.all().isEmpty());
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
   * Retention did not wait before the view was defined, and a hard limit never does, here or at a
   * site.
   */
  private boolean isPartial() {
    long defined = ledger.view.stored().time();
    long since =
        chain.all().isEmpty()
            ? defined
            : Math.min(defined, chain.all().get(0).summary().place().opened());
    return (earlier.isEmpty()
            && ledger.sites().stream()
                .anyMatch(one -> one.gap() >= Math.max(1, order.period().start())))
        || Overruns.affect(views, order.view(), order.period(), earlier)
        || (earlier.isEmpty()
            && ledger.expiredUpTo(cell -> cell.timestamp() < since)
                >= Math.max(1, order.period().start()));
  }
}
