package io.parley.cli.statement;

import io.parley.app.statement.Account;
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
import io.parley.cli.signer.Signer;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import io.parley.cli.support.Workspace;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.tlog.VerificationException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recomputes the statements of one period, with a {@link Recount} for each, and prints their
 * verdicts.
 *
 * <p>Each row of the period passes the recounts in order, because what a statement bills or credits
 * depends on those before it. The row is also judged as a future statement would judge it, which
 * counts what is still waiting to be billed or credited.
 */
final class PeriodRecount {
  /** What the periods of one pass over the logs share. */
  record Pass(
      Map<Origin, SignedLog> logs,
      LoggedStatements statements,
      ViewDefinition view,
      SiteProofs proofs,
      ListedIdentities listed,
      ExternalSort byKey,
      @Nullable CompletenessCheck completeness,
      Strictness strictness) {}

  final Heading heading;
  final List<Recount> recounts = new ArrayList<>();

  /** All statements of the period in order, including those after {@link #number}. */
  private final List<Statement> closed;

  private final @Nullable Integer number;
  private final ListedIdentities.Lookup lists;

  /**
   * The billed and credited entries of sites, grouped by their originals, to find double copies.
   */
  private final ExternalSort.Section originals;

  /** Judges rows as a further statement would, which had read all logs to their ends. */
  private final Billing next;

  /** As {@link #next}, for an event with a gone copy, which any period may have billed. */
  private final Billing nextForRepeats;

  /** Whether a later statement counts unique values, and so needs the rows of the earlier ones. */
  private final boolean needsEarlier;

  private final @Nullable CompletenessReport completeness;
  private final Strictness strictness;
  // How many rows a further statement would bill, and how many it would credit.
  private long unbilled;
  private long uncredited;

  /** Recomputes the closed statements up to {@code number}, or all if that is null. */
  PeriodRecount(Pass pass, List<Statement> closed, @Nullable Integer number) {
    this.heading = closed.get(0).heading();
    this.closed = closed;
    this.number = number;
    this.strictness = pass.strictness();
    this.lists = pass.listed().new Lookup();
    this.originals = pass.byKey().new Section();
    this.completeness =
        pass.completeness() == null
            ? null
            : pass.completeness().reportOf(closed.get(closed.size() - 1));
    for (int i = 0; i < (number == null ? closed.size() : number); i++) {
      recounts.add(recount(pass, closed.get(i), closed.subList(0, i)));
    }
    needsEarlier =
        recounts.size() > 1
            && heading.definition().values().stream()
                .anyMatch(value -> value.kind() == Measure.Kind.UNIQUE);
    Map<Origin, Long> ends = new HashMap<>();
    pass.logs().keySet().forEach(origin -> ends.put(origin, Long.MAX_VALUE));
    Chain chain = pass.statements().chain();
    next = new Billing(pass.view(), chain, VersionVector.of(ends), List.of(), lists::of);
    // The statement of another period may have billed the copy that is gone.
    nextForRepeats =
        new Billing(pass.view(), chain, VersionVector.of(ends), chain.all(), lists::of);
  }

  private Recount recount(Pass pass, Statement statement, List<Statement> earlier) {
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
    KeyedRows keyed = new KeyedRows(heading, pass.byKey());
    StoredStatement stored = new StoredStatement(statement, keyed);
    if (!pass.listed().read(stored, hash -> true)) {
      throw new CommandException(
          Exit.UNAVAILABLE,
          "%s cannot be recomputed, because the source lacks its first entries; try the archive or another node"
              .formatted(heading));
    }
    return new Recount(
        stored,
        Recomputation.definition(pass.statements().chain(), heading),
        new Coverage(stored, pass.statements().chain().before(statement), pass.logs()),
        pass.statements(),
        new StatementSigners(pass.proofs(), statement.summary(), originals),
        keyed,
        lists);
  }

  /**
   * Takes each row. Rows beyond the last statement's cursor are counted too, because a cursor that
   * stops short is another way to leave entries out.
   */
  void add(ViewRow row, Copies copies, LoggedRows rows) {
    if (heading.period().has(row.reading().time())) {
      Recount.Verdict verdict = Recount.Verdict.NOT_BILLED;
      for (Recount recount : recounts) {
        verdict = recount.add(row, copies, rows, verdict);
      }
      // countPending raises one of the counts if a further statement would bill or credit this row.
      long pendingBefore = unbilled + uncredited;
      countPending(row, copies, copies.lacksOriginal() ? nextForRepeats : next);
      if (completeness != null && rows.signerOf(row) instanceof Signer.Site site) {
        Discrepancy kind =
            unbilled + uncredited > pendingBefore && !isVoidedByHqAlone(row, copies, rows)
                ? Discrepancy.PENDING
                : discrepancy(row, copies, verdict);
        if (kind != null) {
          completeness.add(
              site.name(),
              kind,
              SiteEvent.name(
                      row.stream(), row.stamp().origin(), row.sequence(), row.stamp().timestamp())
                  + " at headquarters");
        }
      }
      if (needsEarlier) {
        addEarlier(row, copies, rows);
      }
    }
  }

  /**
   * Tells why the statements do not bill a site's row. The result is null if they do, or if a
   * correction, a rejection by the view or an earlier copy with the same content explains why not.
   */
  private static @Nullable Discrepancy discrepancy(
      ViewRow row, Copies copies, Recount.Verdict verdict) {
    if (verdict == Recount.Verdict.BILLED
        || !row.voidedBy().isEmpty()
        || row.reading().rejection() != null) {
      return null;
    }
    // Only a second copy that has its body can show whether the row is a repeat or a conflict.
    if (verdict != Recount.Verdict.NOT_BILLED
        || row.identity() == null
        || copies.present().size() < 2) {
      return Discrepancy.UNCHECKED;
    }
    return copies.present().stream()
            .anyMatch(
                other ->
                    other.stamp().timestamp() < row.stamp().timestamp()
                        && other.sighting().content() == row.sighting().content())
        ? null
        : Discrepancy.CONFLICT;
  }

  /**
   * Whether only headquarters has corrected the row. {@link SiteEvent} reports that, and it is not
   * pending, because no further statement would put it right.
   */
  private static boolean isVoidedByHqAlone(ViewRow row, Copies copies, LoggedRows rows) {
    // A correction without a body also counts as signed by headquarters. So one must name the place
    // of its original, which a correction that was copied from a site never does.
    return !row.voidedBy().isEmpty()
        && copies.corrections().stream()
            .allMatch(one -> rows.signerOf(one) instanceof Signer.Headquarters)
        && copies.corrections().stream()
            .map(ViewRow::correction)
            .anyMatch(one -> one != null && one.original() != null);
  }

  private void countPending(ViewRow row, Copies copies, Billing next) {
    if (next.isNew(row) && next.judge(row, copies.present()).status() == ViewRow.Status.COUNTED) {
      unbilled++;
    } else if (next.isNewlyVoided(row)
        && next.statusWhenRead(row, copies.present()) == ViewRow.Status.COUNTED) {
      uncredited++;
    }
  }

  /** Gives a row to each statement after the one that bills it, for their unique values. */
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

  /** Call it once, after all rows. */
  Exit print(LoggedRows rows, Workspace workspace, Terminal terminal) {
    String period = heading.period().name();
    // A record names its statement by its number, which begins at 1.
    originals.forEachGroup(
        "signers of " + period,
        copies -> StatementSigners.addCopies(copies, at -> recounts.get(at - 1).signers));
    terminal.print("definition: " + heading.definition().json());
    if (completeness != null) {
      DefinitionText.lines(heading.definition()).forEach(terminal::print);
    }
    Exit exit = Exit.OK;
    for (Recount recount : recounts.subList(number == null ? 0 : number - 1, recounts.size())) {
      try (ExternalSort sentences = new ExternalSort(workspace)) {
        Findings findings = new Findings(sentences, strictness);
        // These findings concern the whole period, and are printed once, with its last statement.
        if (completeness != null && recount.equals(recounts.getLast())) {
          completeness.print(findings);
          if (unbilled + uncredited > 0) {
            findings.ifStrict("a supplement is due; close the period again");
          }
          addDoubts(closed, findings);
        } else if (number != null) {
          addDoubts(List.of(recount.stored.statement), findings);
        }
        exit = exit.worst(report(recount, rows, findings, terminal));
      }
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

  /** Adds what keeps some statements from a full proof, apart from the manifests of sites. */
  private void addDoubts(List<Statement> statements, Findings findings) {
    Summary last = statements.getLast().summary();
    if (!statements.stream().allMatch(Statement::isSealed)) {
      findings.ifStrict("it is not final in this source; try again later");
    }
    if (!last.missing().isEmpty()) {
      findings.ifStrict("entries of those that it did not wait for may be absent", Cause.FORCED);
    }
    if (statements.stream().anyMatch(one -> one.summary().partial())) {
      findings.ifStrict("the period may have lost entries before they were billed", Cause.LOST);
    }
    Account all =
        statements.stream()
            .map(one -> one.summary().account())
            .reduce(Account.EMPTY, Account::plus);
    // The report of completeness deals with the entries of sites. These are the others: those that
    // the accounts ascribe to headquarters itself, or to no particular site.
    Fates own =
        completeness == null
            ? all.total()
            : all.anywhere().plus(all.bySite().getOrDefault(Account.OWN, Fates.NONE));
    addLeftOut(findings, own.count(Fate.REJECTED), "rejected", Cause.REJECTED);
    addLeftOut(findings, own.count(Fate.CONFLICT), "in conflict", Cause.CONFLICT);
    addLeftOut(findings, own.count(Fate.ERASED), "erased", Cause.ERASED_BY_HQ);
    addLeftOut(findings, own.count(Fate.LOST), "lost", Cause.LOST);
  }

  private void addLeftOut(Findings findings, long count, String fate, Cause cause) {
    if (count > 0) {
      findings.ifStrict(
          "the period leaves out %s%s as %s"
              .formatted(Units.entries(count), completeness == null ? "" : " of no site", fate),
          cause);
    }
  }

  private static Exit report(
      Recount recount, LoggedRows rows, Findings findings, Terminal terminal) {
    Statement statement = recount.stored.statement;
    Summary summary = statement.summary();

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
    for (ZoneId zone : statement.heading().definition().formulas().zones()) {
      findings.note("its formulas were computed with this machine's rules for the zone " + zone);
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
      findings.note(
          "it says that entries may have expired, been lost or been set aside before it was made");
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
