package io.parley.cli.statement;

import io.parley.app.statement.Billing;
import io.parley.app.statement.Chain;
import io.parley.app.statement.Heading;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.ViewRow;
import io.parley.cli.signer.SeenOriginals;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.tlog.VerificationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One run of {@code recompute}. It prints a verdict for each statement. */
public final class Recomputation {
  private final Map<Origin, SignedLog> logs = new TreeMap<>();
  private final Terminal terminal;
  private final String view;
  private final SiteProofs proofs;
  private final SeenOriginals originals = new SeenOriginals();
  private final LoggedStatements statements;
  private final List<Recount> recounts = new ArrayList<>();
  private long unbilled;
  private long uncredited;

  /** Finds the statements of a view. */
  public Recomputation(List<SignedLog> logs, String view, SiteProofs proofs, Terminal terminal) {
    logs.forEach(log -> this.logs.put(log.origin(), log));
    this.terminal = terminal;
    this.view = view;
    this.proofs = proofs;
    this.statements = new LoggedStatements(this.logs, view);
  }

  /**
   * Call it once.
   *
   * @param number null for all statements of the period
   */
  public Exit run(String period, @Nullable Integer number) {
    List<Statement> closed = find(period, number);
    for (int i = 0; i < (number == null ? closed.size() : number); i++) {
      recounts.add(recount(closed.get(i), closed.subList(0, i)));
    }
    Heading heading = closed.get(0).heading();
    LoggedRows rows = bill(heading);
    if (recounts.size() > 1
        && heading.definition().values().stream()
            .anyMatch(value -> value.kind() == Measure.Kind.UNIQUE)) {
      rows.forEach(
          (entry, row) -> null,
          (row, copies) -> addEarlier(row, copies, rows),
          (row, copies, gap) -> {});
    }
    terminal.print("definition: " + heading.definition().json());
    Exit exit = Exit.OK;
    for (Recount recount : recounts.subList(number == null ? 0 : number - 1, recounts.size())) {
      exit = exit.worst(report(recount, rows));
    }
    if (recounts.size() < closed.size()) {
      terminal.print("note: %s has %s statements".formatted(period, closed.size()));
    }
    if (unbilled > 0) {
      terminal.print(
          "note: no statement here has %s of %s, which the last one had not read"
              .formatted(Units.entries(unbilled), period));
    }
    if (uncredited > 0) {
      terminal.print(
          "note: no statement here credits %s of %s that corrections have voided since the last one"
              .formatted(Units.entries(uncredited), period));
    }
    return exit;
  }

  private List<Statement> find(String period, @Nullable Integer number) {
    List<Statement> closed =
        statements.chain().all().stream()
            .filter(one -> one.period().name().equals(period))
            .toList();
    if (!closed.isEmpty() && closed.get(0).heading().number() > 1) {
      throw new CommandException(
          Exit.UNAVAILABLE,
          "%s cannot be recomputed, because the source lacks the statements before it"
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

  private Recount recount(Statement statement, List<Statement> earlier) {
    Heading heading = statement.heading();
    Heading first = earlier.isEmpty() ? heading : earlier.get(0).heading();
    if (heading.number() != earlier.size() + 1
        || !heading.period().equals(first.period())
        || !heading.definition().hasMeaningOf(first.definition())) {
      throw new VerificationException(
          heading + " does not continue the one before it in its number, period or definition");
    }
    if (!statement.intact()) {
      throw new VerificationException(heading + " is not in the log of its opening");
    }
    StoredStatement stored = new StoredStatement(statement);
    if (!stored.read(statements)) {
      throw new CommandException(
          Exit.UNAVAILABLE,
          "%s cannot be recomputed, because the source lacks its first entries; try the archive or another node"
              .formatted(heading));
    }
    return new Recount(
        stored,
        definition(heading),
        new Coverage(stored, earlier, logs),
        statements,
        new StatementSigners(proofs, statement.summary().figures(), originals));
  }

  /** With the bounds of all closed periods, whatever rules this machine has for the zone. */
  private ViewDefinition definition(Heading heading) {
    Chain chain = statements.chain();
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

  /** Also counts what lies beyond the last cursor, since a short one leaves entries out too. */
  private LoggedRows bill(Heading heading) {
    Map<Origin, Long> ends = new HashMap<>();
    LoggedRows rows =
        new LoggedRows(
            logs.values(),
            definition(heading),
            header -> {
              ends.put(header.origin(), header.version());
              recounts.forEach(recount -> recount.coverage.header(header));
            });
    Billing next =
        Recount.billing(
            statements, statements.chain(), definition(heading), VersionVector.of(ends));
    // The statement of another period may have billed the copy that is gone.
    Billing nextForRepeats =
        new Billing(
            definition(heading),
            statements.chain(),
            VersionVector.of(ends),
            statements.chain().all(),
            statements::identities);
    rows.forEach(
        (entry, row) ->
            row.correction() != null || heading.period().has(row.reading().time())
                ? proofs.signerOf(entry)
                : null,
        (row, copies) -> {
          Recount.Verdict verdict = Recount.Verdict.NOT_BILLED;
          for (Recount recount : recounts) {
            verdict = recount.add(row, copies, rows, verdict);
          }
          if (heading.period().has(row.reading().time())) {
            countPending(row, copies, copies.lacksOriginal() ? nextForRepeats : next);
          }
        },
        (row, copies, gap) -> recounts.forEach(one -> one.addGone(row, copies, gap, rows)));
    return rows;
  }

  private void countPending(ViewRow row, Copies copies, Billing next) {
    if (next.isNew(row) && next.judge(row, copies.present()).status() == ViewRow.Status.COUNTED) {
      unbilled++;
    } else if (next.isNewlyVoided(row)
        && next.statusWhenRead(row, copies.present()) == ViewRow.Status.COUNTED) {
      uncredited++;
    }
  }

  private void addEarlier(ViewRow row, Copies copies, LoggedRows rows) {
    boolean billed = false;
    for (Recount recount : recounts) {
      if (billed) {
        recount.addEarlier(row);
      } else {
        billed = recount.bills(row, copies, rows);
      }
    }
  }

  private Exit report(Recount recount, LoggedRows rows) {
    Statement statement = recount.stored.statement;
    Summary summary = statement.summary();
    Findings findings = new Findings();
    String extent = recount.check(rows, findings);
    if (!statement.isSealed()) {
      findings.note("this source has no seal for it, so another statement may still supersede it");
    }
    if (!summary.missing().isEmpty()) {
      findings.note("it was closed without waiting for " + String.join(", ", summary.missing()));
    }
    if (!statement.heading().definition().closed().isEmpty()) {
      findings.note(
          "its bounds differ from this machine's rules for the zone %s, so times without an offset may read differently"
              .formatted(statement.heading().definition().zone()));
    }
    if (recount.billsReusedId()) {
      findings.note(
          "it bills ids that were reused for other events. No log proves that the nodes had forgotten them");
    }
    Fates fates = summary.account().total();
    for (Fate fate : List.of(Fate.CONFLICT, Fate.ERASED, Fate.LOST)) {
      if (fates.count(fate) > 0) {
        findings.note(
            "it has left out %s as %s"
                .formatted(
                    Units.entries(fates.count(fate)),
                    fate == Fate.CONFLICT ? "in conflict" : fate.label()));
      }
    }
    if (summary.partial()) {
      findings.note("it says that entries may have expired before it was made");
    }
    if (summary.figures().rejected() > 0) {
      findings.note(
          "the view rejected %s, which no statement bills"
              .formatted(Units.entries(summary.figures().rejected())));
    }
    return findings.print(
        terminal, "%s (%s)".formatted(statement.heading(), statement.id()), extent);
  }
}
