package io.parley.cli.statement;

import io.parley.app.statement.Chain;
import io.parley.app.statement.Heading;
import io.parley.app.statement.Statement;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Workspace;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.tlog.VerificationException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of {@code parley recompute}. It computes a view's statements again from the signed logs,
 * compares them with the signed ones, and prints a verdict for each.
 *
 * <p>It is a sort-merge join in four steps, so its memory does not grow with entries or keys.
 *
 * <ol>
 *   <li>{@link LoggedStatements} finds the statements, whose definition says what to read.
 *   <li>{@link LoggedRows} sorts the rows by event, together with the {@link ListedIdentities}.
 *   <li>Each {@link Recount} judges an event, which needs only its copies, corrections and
 *       listings.
 *   <li>{@link KeyedRows} sorts the billed rows and the lines by key, for a {@link LineComparison}.
 * </ol>
 *
 * <p>All periods share these steps, unless their definitions do not follow each other.
 */
public final class Recomputation {
  private final Map<Origin, SignedLog> logs = new TreeMap<>();
  private final Terminal terminal;
  private final String view;
  private final SiteProofs proofs;
  private final Workspace workspace;
  private final LoggedStatements statements;

  /**
   * The periods that have ended and have entries of sites, so that each should have a statement.
   */
  private final Set<Period> due = new TreeSet<>(Comparator.comparingLong(Period::start));

  private Exit exit = Exit.OK;

  /** Whether the run covers several periods. An error is then printed, and the run goes on. */
  private boolean several;

  private Strictness strictness = Strictness.LENIENT;

  /** The current time in microseconds; empty unless the manifests of sites are to be checked. */
  private OptionalLong completeAt = OptionalLong.empty();

  /** Finds the statements of a view. */
  public Recomputation(
      List<SignedLog> logs,
      String view,
      SiteProofs proofs,
      Workspace workspace,
      Terminal terminal) {
    this.workspace = workspace;
    logs.forEach(log -> this.logs.put(log.origin(), log));
    this.terminal = terminal;
    this.view = view;
    this.proofs = proofs;
    this.statements = new LoggedStatements(this.logs, view);
  }

  /**
   * Also demands what the manifests of sites list.
   *
   * @param now in microseconds since the epoch. It tells whether a period has ended
   */
  public void requireComplete(long now) {
    completeAt = OptionalLong.of(now);
  }

  /**
   * Demands a full proof, which includes {@link #requireComplete}.
   *
   * @param accepted the causes that may keep it from being full
   */
  public void requireFullProof(long now, Set<Cause> accepted) {
    requireComplete(now);
    allowNoDoubt(accepted);
  }

  /** Lets no doubt pass unless its cause is accepted. Alone, it does not read the manifests. */
  public void allowNoDoubt(Set<Cause> accepted) {
    strictness = new Strictness(true, accepted);
  }

  /**
   * Recomputes the periods, prints their verdicts, and returns the worst result. Call it once.
   *
   * @param periods their names; empty for all that have a statement
   * @param number the statement to check; null for all statements of a period
   */
  public Exit run(List<String> periods, @Nullable Integer number) {
    several = periods.size() != 1;
    Set<String> names = new TreeSet<>(periods);
    Chain chain = statements.chain();
    if (periods.isEmpty()) {
      // A period is included even if all its statements are superseded, provided that one of them
      // is sealed or contradicts the logs. find() then reports that period.
      Stream.concat(
              chain.all().stream(),
              chain.superseded().stream().filter(other -> other.isSealed() || !other.intact()))
          .forEach(statement -> names.add(statement.period().name()));
    }
    // Periods with the same definition share one pass over the logs. The grace is removed from the
    // key, because it does not affect any figure.
    Map<ViewDefinition, List<List<Statement>>> passes = new LinkedHashMap<>();
    // No period has the name "any period", so find() fails with the message for a view that has no
    // statements.
    for (String period : names.isEmpty() ? Set.of("any period") : names) {
      attempt(
          () -> {
            List<Statement> closed = find(period, number);
            ViewDefinition definition = definition(chain, closed.get(0).heading()).withGrace(null);
            passes.computeIfAbsent(definition, first -> new ArrayList<>()).add(closed);
          });
    }
    passes.forEach((definition, closed) -> attempt(() -> pass(definition, closed, number)));
    if (periods.isEmpty()) {
      due.stream().filter(one -> !names.contains(one.name())).forEach(this::reportUnclosed);
    }
    return exit;
  }

  /**
   * Reports a period that has entries of sites, but no statement. A run that is not strict fails
   * only if a later period is closed. Otherwise the period may still be within its grace, the wait
   * for late entries, whose length no statement records.
   */
  private void reportUnclosed(Period period) {
    boolean skipped =
        statements.chain().all().stream().anyMatch(one -> one.period().start() >= period.end());
    String text =
        period.name() + " has entries of sites, but no statement in this source; close it";
    if (!strictness.strict()) {
      terminal.print((skipped ? "NOT PROVED " : "note: ") + text);
      exit = exit.worst(skipped ? Exit.FAILED : Exit.OK);
      return;
    }
    boolean accepted = strictness.accepted().contains(Cause.OTHER_PERIOD);
    terminal.print(
        "%s %s [%s: %s]"
            .formatted(
                accepted ? "ACCEPTED" : "NOT PROVED",
                text,
                accepted ? "accepted" : "cause",
                Cause.OTHER_PERIOD.label()));
    exit = exit.worst(accepted ? Exit.OK : Exit.UNPROVED);
  }

  /** A period that cannot be recomputed does not stop the others. */
  private void attempt(Runnable step) {
    try {
      step.run();
    } catch (CommandException | VerificationException e) {
      Exit result = e instanceof CommandException expected ? expected.exit : Exit.FAILED;
      if (!several || result == Exit.USAGE) {
        throw e;
      }
      terminal.error((result == Exit.FAILED ? "not proved: " : "error: ") + e.getMessage());
      exit = exit.worst(result);
    }
  }

  /**
   * Reads the logs for periods that share a definition, and prints their verdicts.
   *
   * @param closed for each period, its statements in order
   */
  private void pass(
      ViewDefinition definition, List<List<Statement>> closed, @Nullable Integer number) {
    try (ExternalSort byKey = new ExternalSort(workspace)) {
      List<PeriodRecount> periods = new ArrayList<>();
      LoggedRows rows;
      CompletenessCheck check;
      // These two sorts are closed before the verdicts are printed, which needs only byKey.
      try (ExternalSort byEvent = new ExternalSort(workspace);
          ExternalSort ofSites = new ExternalSort(workspace)) {
        ExternalSort.Section events = byEvent.new Section();
        check =
            completeAt.isEmpty()
                ? null
                : new CompletenessCheck(
                    proofs, definition, statements.reads(), ofSites, completeAt.getAsLong());
        ListedIdentities listed = new ListedIdentities(statements, events, check);
        var pass =
            new PeriodRecount.Pass(
                logs, statements, definition, proofs, listed, byKey, check, strictness);
        closed.forEach(some -> attempt(() -> periods.add(new PeriodRecount(pass, some, number))));
        if (periods.isEmpty()) {
          return;
        }
        rows = bill(pass, periods, events);
      }
      periods.forEach(period -> exit = exit.worst(period.print(rows, workspace, terminal)));
      if (check != null) {
        Findings rest = new Findings(byKey, strictness);
        check.outside.print(rest);
        if (strictness.strict() && !proofs.hasKeys()) {
          rest.note("the policy names no site, so nothing shows what a site has recorded");
        }
        exit = exit.worst(rest.printDoubts(terminal, "what lies outside these statements"));
      }
    }
  }

  /**
   * Gives every row to the recounts. The order matters: the statements' lists are filtered by what
   * the headers and bodies have shown, and a sort must have all its records before it is read.
   */
  private LoggedRows bill(
      PeriodRecount.Pass pass, List<PeriodRecount> periods, ExternalSort.Section events) {
    List<Recount> recounts = periods.stream().flatMap(period -> period.recounts.stream()).toList();
    List<Period> wanted = periods.stream().map(period -> period.heading.period()).toList();
    Consumer<Entry> observer = header -> recounts.forEach(each -> each.coverage.header(header));
    if (pass.completeness() != null) {
      observer = observer.andThen(pass.completeness()::header);
    }
    var rows =
        new LoggedRows(logs.values(), pass.view(), events, workspace.bufferBytes / 2, observer);
    rows.read(
        time -> wanted.stream().anyMatch(period -> period.has(time)), proofs, pass.completeness());
    pass.listed().readOthers(wanted, rows::mayRepeat);
    if (pass.completeness() != null) {
      pass.completeness().run(logs, rows, statements.chain().last().orElseThrow().summary());
      due.addAll(pass.completeness().duePeriods());
    }
    rows.forEach(
        pass.listed(),
        (row, copies) -> periods.forEach(period -> period.add(row, copies, rows)),
        (row, copies, gap) -> recounts.forEach(each -> each.addGone(row, copies, gap, rows)));
    return rows;
  }

  /**
   * Returns all statements of a period in order, or throws the reason why the wanted one is absent.
   */
  private List<Statement> find(String period, @Nullable Integer number) {
    List<Statement> closed =
        statements.chain().all().stream()
            .filter(one -> one.period().name().equals(period))
            .toList();
    if (!closed.isEmpty() && closed.get(0).heading().number() > 1) {
      throw new CommandException(
          Exit.UNAVAILABLE,
          "%s cannot be recomputed, because the source lacks the statements before it; try the archive or another node"
              .formatted(closed.get(0).heading()));
    }
    if (closed.size() >= (number == null ? 1 : number)) {
      return closed;
    }
    List<Statement> others =
        statements.chain().superseded().stream()
            .filter(one -> one.period().name().equals(period))
            .filter(one -> number == null || one.heading().number() == number)
            .toList();
    for (Statement one : others) {
      if (!one.intact()) {
        throw new VerificationException(
            one.heading() + " has read other entries than the signed logs have");
      }
    }
    throw new CommandException(
        Exit.REFUSED,
        "the signed logs have no statement%s of %s in view \"%s\"%s. %s"
            .formatted(
                number == null ? "" : " " + number,
                period,
                view,
                others.isEmpty()
                    ? ""
                    : ", except one that is superseded or follows one that is not here",
                statements.hasGaps()
                    ? "It may be among the entries that this source lacks; try the archive or another node"
                    : "See parley periods; a new statement takes a moment to be signed, and longer to be archived"));
  }

  /**
   * Returns the definition by which to recompute a statement. That is the view's latest one with
   * its predecessors, if they agree with the statement, and otherwise the statement's own. It has
   * the signed bounds of all closed periods, whatever rules this machine has for the time zone.
   */
  static ViewDefinition definition(Chain chain, Heading heading) {
    try {
      // A copy in another period is a rival only if the definition of that period reads it.
      ViewDefinition all = chain.definition().orElseThrow();
      all = all.with(chain.bounds(all));
      if (!all.earlier().isEmpty() && all.at(heading.period()).hasMeaningOf(heading.definition())) {
        return all;
      }
    } catch (InvalidInputException e) {
      // The definitions do not follow each other, so only the period's own can be used.
    }
    return heading.definition().with(chain.bounds(heading.definition()));
  }
}
