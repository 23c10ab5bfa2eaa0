package io.parley.cli.statement;

import io.parley.app.statement.Billing;
import io.parley.app.statement.Chain;
import io.parley.app.statement.Heading;
import io.parley.app.statement.Summary;
import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.cli.support.Units;
import io.parley.replica.internal.IdWindow;
import java.util.List;

/**
 * Bills the rows of a period again, as one of its statements should have, and compares the result
 * with that statement. A <b>row</b> is what the view reads from one entry.
 *
 * <p>{@link Billing} applies the same rules as the node. But the node may have had entries that
 * were erased or have expired since, and a copy or a correction among those changes what counts. So
 * each row gets a {@link Verdict}. Billed and credited rows go to {@link KeyedRows} to be added up.
 * Rows in doubt go to the {@link Coverage}, which allows for them in {@link #check}.
 */
final class Recount {
  /** What a statement should have made of a row. */
  enum Verdict {
    BILLED,
    NOT_BILLED,

    /** Another entry with its identity has no body, and may have counted in its place. */
    COPY_IS_GONE,

    /** The statement does not list it, which an entry or a statement that is gone can explain. */
    MAY_REPEAT_UNSEEN,

    /** See {@link CorrectionDoubts}. */
    MAY_BE_CORRECTED;

    private Gap gap() {
      return this == MAY_BE_CORRECTED ? Gap.CORRECTION : Gap.REPEAT;
    }
  }

  final StoredStatement stored;
  final Coverage coverage;
  final StatementSigners signers;
  private final Summary summary;
  private final Heading heading;
  private final LoggedStatements statements;
  private final Billing billing;
  private final CorrectionDoubts doubts;
  private final KeyedRows keyed;
  private final ListedIdentities.Lookup lists;

  /** How many billed rows have an identity. */
  private long identities;

  /** How many of those the statement's lists lack. */
  private long unlisted;

  /** How many rows have the verdict {@link Verdict#MAY_REPEAT_UNSEEN}. */
  private long repeatsOfUnseen;

  /** The least timestamp of a billed row, in microseconds. */
  private long earliest = Long.MAX_VALUE;

  // Bounds for the summary's number of rejected entries. A rejected row is certain only if the
  // statement has read it, and no copy or correction can have changed its status.
  private long rejectedAtLeast;
  private long rejectedAtMost;

  /** How many rows of the period's earlier statements were found; see {@link #addEarlier}. */
  private long earlierEntries;

  private boolean billsReusedId;

  Recount(
      StoredStatement stored,
      ViewDefinition view,
      Coverage coverage,
      LoggedStatements statements,
      StatementSigners signers,
      KeyedRows keyed,
      ListedIdentities.Lookup lists) {
    this.keyed = keyed;
    this.lists = lists;
    this.signers = signers;
    this.stored = stored;
    this.coverage = coverage;
    this.summary = stored.statement.summary();
    this.heading = summary.heading();
    this.statements = statements;
    this.doubts =
        new CorrectionDoubts(
            stored, coverage, statements.chain().mayHaveNewConflicts(stored.statement));
    Chain before = statements.chain().before(stored.statement);
    this.billing = new Billing(view, before, summary.cursor(), List.of(), lists::of);
  }

  /**
   * Whether the rules bill the row. An id that comes again with other content is a conflict, unless
   * the node had forgotten the id. No log says when it had, so the statement's list is believed.
   */
  private boolean counts(ViewRow row, Copies copies) {
    if (heading.rules() == Heading.FIRST_RULES) {
      return !coverage.isVoided(row) && billing.countsByFirstRules(row, copies.present());
    }
    // An empty window judges the row as if its node had remembered no earlier id.
    ViewRow judged = stored.lists(row) ? row.within(IdWindow.EMPTY) : row;
    return billing.judge(judged, copies.present()).status() == ViewRow.Status.COUNTED;
  }

  /**
   * Decides whether this statement should be the first to bill the row.
   *
   * <p>The rules are first applied to the entries that the source has now. But the node may have
   * had more when it closed the period. Suppose that a sale was appended at n1 and retried at n2,
   * that the statement billed n1's entry, and that this has expired since. The recount finds only
   * n2's entry, and cannot prove that it was the one to bill. Each such case gets a verdict of
   * doubt, so that an honest statement does not fail. Whether the statement lists the row among its
   * billed identities rules some of the cases out.
   */
  private Verdict judge(ViewRow row, Copies copies, LoggedRows rows) {
    if (!billing.isNew(row)) {
      return Verdict.NOT_BILLED;
    }
    // The rules leave the row out. The node can still have billed it if the corrections that void
    // it here had expired before it arrived.
    if (!counts(row, copies)) {
      return coverage.isVoided(row) && doubts.mayOutliveCorrections(row, copies)
          ? Verdict.MAY_BE_CORRECTED
          : Verdict.NOT_BILLED;
    }
    boolean listed = stored.lists(row);
    // The rules bill the row. The rest asks whether entries that the source lacks may have given
    // the node a reason not to. The first reason is a correction, but a statement that lists the
    // row has evidently not left it out for one.
    if (!listed
        && (doubts.mayBeVoided(row, copies, rows) || doubts.mayLackCredit(row, copies, rows))) {
      return Verdict.MAY_BE_CORRECTED;
    }
    // Without an identity, the row cannot be a repeat, which is what the other reasons are about.
    if (row.identity() == null) {
      return Verdict.BILLED;
    }
    // A copy without a body that the statement has read may have been billed instead. A listing
    // does not settle that, because it can stand for an equal copy too. But the first of equal
    // copies is the one that counts, so for a listed row a later copy raises no doubt.
    if (copies.gone().stream()
        .filter(copy -> copy.identity() != null)
        .filter(coverage::covers)
        .anyMatch(copy -> !listed || copy.stamp().timestamp() <= row.stamp().timestamp())) {
      return Verdict.COPY_IS_GONE;
    }
    // The statement does not list a row that repeats an event which is billed elsewhere. The source
    // may show no sign of that, if the first copy is unseen or the list that names it is gone. The
    // loss of the view's first statements casts that doubt on every row. An incomplete list of a
    // later statement casts it only on a row whose event has further entries here.
    boolean lacksLists = copies.equals(Copies.NONE) ? statements.lacksFirst() : lists.lacksAny();
    return !listed && (lacksLists || coverage.unseen(rows) > 0)
        ? Verdict.MAY_REPEAT_UNSEEN
        : Verdict.BILLED;
  }

  boolean bills(ViewRow row, Copies copies, LoggedRows rows) {
    return judge(row, copies, rows) == Verdict.BILLED;
  }

  /**
   * Takes each row of the period.
   *
   * @param before what the period's earlier statements have made of the row
   * @return the value of {@code before} for the next statement
   */
  Verdict add(ViewRow row, Copies copies, LoggedRows rows, Verdict before) {
    if (row.reading().rejection() != null) {
      rejectedAtMost++;
      boolean alone =
          copies.equals(Copies.NONE)
              && !doubts.mayBeVoidedUnseen(row, rows)
              && (row.identity() == null || coverage.unseen(rows) == 0);
      rejectedAtLeast += alone && coverage.covers(row) ? 1 : 0;
    }
    checkCorrections(row, copies, rows);
    if (before != Verdict.NOT_BILLED) {
      return credit(row, copies, rows, before);
    }
    Verdict verdict = judge(row, copies, rows);
    if (verdict == Verdict.BILLED) {
      bill(row, copies);
      signers.add(Side.BILLED, row, rows);
    } else if (verdict != Verdict.NOT_BILLED) {
      repeatsOfUnseen += verdict == Verdict.MAY_REPEAT_UNSEEN ? 1 : 0;
      coverage.unknown(row, verdict.gap());
    }
    return verdict;
  }

  /** Checks who has voided a row, if this statement is the first to find it voided. */
  private void checkCorrections(ViewRow row, Copies copies, LoggedRows rows) {
    if (coverage.isVoided(row) && (billing.isNew(row) || billing.isNewlyVoided(row))) {

      signers.voided(
          row,
          copies.corrections().stream()
              .filter(one -> coverage.covers(one) && row.voidedBy().contains(one.stamp()))
              .toList(),
          rows);
    }
  }

  /**
   * Handles a row that an earlier statement of the period has billed, or may have, and returns the
   * verdict for the next statement. This statement must credit the row if it is the first to read a
   * correction of it. The row then counts as {@link Verdict#NOT_BILLED} again, so that no later
   * statement credits it a second time.
   */
  private Verdict credit(ViewRow row, Copies copies, LoggedRows rows, Verdict before) {
    if (billing.isNewlyVoided(row)) {
      if (before == Verdict.BILLED) {
        keyed.add(KeyedRows.Kind.CREDITED, row);
        signers.credit(row, copies, coverage, rows);
      } else {
        coverage.unknownCredit(row, before.gap());
      }
      return Verdict.NOT_BILLED;
    }
    // A row that was already voided for an earlier statement gets here only if that statement may
    // have billed it anyway; see CorrectionDoubts.mayOutliveCorrections.
    if (coverage.isVoided(row) || doubts.mayBeVoided(row, copies, rows)) {
      coverage.unknownCredit(row, Gap.CORRECTION);
      return Verdict.MAY_BE_CORRECTED;
    }
    return before;
  }

  private void bill(ViewRow row, Copies copies) {
    keyed.add(KeyedRows.Kind.BILLED, row);
    earliest = Math.min(earliest, row.stamp().timestamp());
    Key identity = row.identity();
    if (identity != null) {
      identities++;
      unlisted += stored.lists(row) ? 0 : 1;
      // The first rules bill an id once, so a billed row that they refuse has reused its id.
      billsReusedId |=
          stored.listed(identity) > 1 || !billing.countsByFirstRules(row, copies.present());
    }
  }

  /** Takes each entry without a body, which the statement may have billed, credited or rejected. */
  void addGone(ViewRow row, Copies copies, Gap why, LoggedRows rows) {
    rejectedAtMost++;
    if (!isOfOtherPeriod(row, copies, why)) {
      coverage.unknown(row, why);
    }
    // If an earlier statement has billed the entry, this one may have credited it. That needs a
    // correction which this statement is the first to read, or one that is unseen.
    if (copies.corrections().stream().anyMatch(coverage::isNew)
        || doubts.mayBeVoidedUnseen(row, rows)) {
      coverage.unknownCredit(row, why);
    }
  }

  /**
   * Whether an entry without a body evidently belongs to another period, so that it is no gap in
   * this statement. Otherwise the erasure of a customer who bought on Tuesday would make Monday's
   * statement only partly checked, if that was made late enough to read the entry.
   *
   * <p>The evidence is that only other periods list the entry as billed, or that only their
   * accounts admit such a loss. It is trusted only for an entry that is alone with its identity,
   * that this statement does not list, and that the source is not merely late in getting.
   */
  private boolean isOfOtherPeriod(ViewRow row, Copies copies, Gap why) {
    Key identity = row.identity();
    if (identity == null
        || why.isLag()
        || !copies.equals(Copies.NONE)
        || stored.listed(identity) > 0) {
      return false;
    }
    List<Period> admitting = statements.reads().admitting(row.ref(), why, null);
    return lists.isBilledOutside(heading.period())
        || (!admitting.isEmpty() && !admitting.contains(heading.period()));
  }

  /**
   * Whether the statement bills an id for a second event. If entries are gone, the version of the
   * rules that it names tells. Call it after {@link #check}.
   */
  boolean billsReusedId() {
    return billsReusedId || (heading.rules() == Heading.REUSE_RULES && coverage.billable() > 0);
  }

  /** Takes a row that an earlier statement has billed, whose unique values do not count again. */
  void addEarlier(ViewRow row) {
    earlierEntries++;
    keyed.add(KeyedRows.Kind.EARLIER, row);
  }

  /** Compares the statement with the rows, and says how many of its entries were found. */
  String check(LoggedRows rows, Findings findings) {
    stored.check(findings);
    coverage.check(statements, rows, findings);
    long billedBefore =
        statements.chain().before(stored.statement).of(heading.period()).stream()
            .mapToLong(one -> one.summary().figures().entries())
            .sum();
    LineComparison lines =
        new LineComparison(stored, coverage, earlierEntries == billedBefore, findings);
    keyed.forEach(lines::add);
    lines.finish();
    checkIdentities(rows, findings);
    checkFigures(rows, findings);
    if (findings.hasDifferences() && coverage.billsUnseen() && identities > 0) {
      findings.note(
          "an entry that this source lacks can explain a difference if its id was used again with other content; recompute from a source that has all entries");
    }
    signers.check(findings);
    Summary.Figures figures = summary.figures();
    return "recomputed %s of its %s"
            .formatted(Units.number(lines.found(Side.BILLED)), Units.entries(figures.entries()))
        + (figures.credited() == 0
            ? ""
            : " and %s of its %s"
                .formatted(
                    Units.number(lines.found(Side.CREDITED)),
                    Side.CREDITED.text(figures.credited())));
  }

  /** Checks that the statement lists exactly the identities of the rows that it bills. */
  private void checkIdentities(LoggedRows rows, Findings findings) {
    // Each unseen entry can explain one row that is not listed. An incomplete list of identities
    // can explain any number of them.
    long left = unlisted;
    if (!lists.lacksAny()) {
      left += Math.max(0, repeatsOfUnseen - coverage.unseen(rows));
    }
    if (left > 0) {
      findings.differs(
          "it does not list the identities of %s that it should bill"
              .formatted(Units.entries(left)));
    }
    // A listed identity needs a billed row, or else an entry that could not be checked.
    long surplus = stored.listed() - (identities - unlisted) - coverage.billable();
    if (surplus > 0) {
      findings.differs("it lists %s identities that none of its entries has".formatted(surplus));
    }
  }

  /** Checks the summary's time of the earliest entry, and its number of rejected entries. */
  private void checkFigures(LoggedRows rows, Findings findings) {
    Summary.Figures figures = summary.figures();
    // A statement that bills nothing names the time of its opening. The summary may name an earlier
    // time than the rows give only if a billed entry could not be checked.
    long first = Math.min(earliest, summary.place().opened());
    if (first < figures.earliest() || (first > figures.earliest() && coverage.billable() == 0)) {
      findings.differs(
          "the summary says that its earliest entry is of %s, but the log gives %s"
              .formatted(EventTime.instant(figures.earliest()), EventTime.instant(first)));
    }
    // A node counts the rejected entries that it has, also those beyond the cursor.
    long atMost = rejectedAtMost + coverage.unseen(rows);
    if (figures.rejected() < rejectedAtLeast || figures.rejected() > atMost) {
      findings.differs(
          "the summary says %s rejected entries, but the log gives %s"
              .formatted(
                  figures.rejected(),
                  figures.rejected() > atMost
                      ? "at most " + atMost
                      : "at least " + rejectedAtLeast));
    }
  }
}
