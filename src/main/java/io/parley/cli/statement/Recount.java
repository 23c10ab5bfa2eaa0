package io.parley.cli.statement;

import io.parley.cli.statement.LoggedRows.Copies;
import io.parley.cli.support.Units;
import io.parley.crdt.VersionVector;
import io.parley.replica.internal.IdWindow;
import io.parley.statement.Billing;
import io.parley.statement.Chain;
import io.parley.statement.Heading;
import io.parley.statement.Line;
import io.parley.statement.Summary;
import io.parley.statement.Tally;
import io.parley.view.EventTime;
import io.parley.view.ViewDefinition;
import io.parley.view.index.Sums;
import io.parley.view.index.ViewRow;
import io.parley.view.rows.Key;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Bills the rows of a period again, as one of its statements should have. */
final class Recount {
  private enum Verdict {
    BILLED,
    NOT_BILLED,

    /** Another entry with its identity has no body, and may have counted in its place. */
    COPY_IS_GONE,

    /** The statement does not list it, which an entry or a statement that is gone can explain. */
    MAY_REPEAT_UNSEEN
  }

  final StoredStatement stored;
  final Coverage coverage;
  private final Summary summary;
  private final Heading heading;
  private final LoggedStatements statements;
  private final Billing billing;

  /** A tally for each key, because one for all would drop keys and need the logs again. */
  private final SortedMap<String, Tally> tallies = new TreeMap<>();

  private long identities;
  private long unlisted;
  private long repeatsOfUnseen;
  private long earliest = Long.MAX_VALUE;
  private long rejectedAtLeast;
  private long rejectedAtMost;
  private long earlierEntries;

  Recount(
      StoredStatement stored, ViewDefinition view, Coverage coverage, LoggedStatements statements) {
    this.stored = stored;
    this.coverage = coverage;
    this.summary = stored.statement.summary();
    this.heading = summary.heading();
    this.statements = statements;
    this.billing =
        billing(statements, statements.chain().before(stored.statement), view, summary.cursor());
  }

  static Billing billing(
      LoggedStatements statements, Chain before, ViewDefinition view, VersionVector upTo) {
    return new Billing(view, before, upTo, List.of(), statements::identities);
  }

  /** No log says how long a node remembered ids, so the statement tells a reuse from a conflict. */
  private boolean counts(ViewRow row, Copies copies) {
    if (heading.rules() == Heading.FIRST_RULES) {
      return billing.countsByFirstRules(row, copies.present());
    }
    boolean listed = row.identity() != null && stored.lists(row);
    return billing.judge(listed ? row.within(IdWindow.EMPTY) : row, copies.present()).status()
        == ViewRow.Status.COUNTED;
  }

  private Verdict judge(ViewRow row, Copies copies, LoggedRows rows) {
    if (!heading.period().has(row.reading().time())
        || !billing.isNew(row)
        || !counts(row, copies)) {
      return Verdict.NOT_BILLED;
    }
    Key identity = row.identity();
    if (identity == null) {
      return Verdict.BILLED;
    }
    boolean listed = stored.lists(row);
    if (copies.gone().stream()
        .filter(coverage::covers)
        .anyMatch(copy -> !listed || copy.stamp().timestamp() <= row.stamp().timestamp())) {
      return Verdict.COPY_IS_GONE;
    }
    return !listed && (statements.lacksIdentities() || coverage.unseen(rows) > 0)
        ? Verdict.MAY_REPEAT_UNSEEN
        : Verdict.BILLED;
  }

  boolean bills(ViewRow row, Copies copies, LoggedRows rows) {
    return judge(row, copies, rows) == Verdict.BILLED;
  }

  /** Takes each row of the view, whatever its period. */
  void add(ViewRow row, Copies copies, LoggedRows rows) {
    if (row.reading().rejection() != null && heading.period().has(row.reading().time())) {
      rejectedAtMost++;
      boolean alone =
          row.identity() == null || (copies.equals(Copies.NONE) && coverage.unseen(rows) == 0);
      rejectedAtLeast += alone && coverage.covers(row) ? 1 : 0;
    }
    Verdict verdict = judge(row, copies, rows);
    if (verdict == Verdict.BILLED) {
      bill(row);
    } else if (verdict != Verdict.NOT_BILLED) {
      repeatsOfUnseen += verdict == Verdict.MAY_REPEAT_UNSEEN ? 1 : 0;
      coverage.unknown(row, Gap.REPEAT);
    }
  }

  private void bill(ViewRow row) {
    tallies
        .computeIfAbsent(Tally.keyOf(row), key -> new Tally(heading.definition(), null, 1))
        .add(row);
    earliest = Math.min(earliest, row.stamp().timestamp());
    Key identity = row.identity();
    if (identity != null) {
      identities++;
      unlisted += stored.lists(row) ? 0 : 1;
    }
  }

  void addGone(ViewRow row, Gap why) {
    rejectedAtMost++;
    coverage.unknown(row, why);
  }

  /** As {@link Tally#addEarlier}. */
  void addEarlier(ViewRow row) {
    earlierEntries++;
    Tally tally = tallies.get(Tally.keyOf(row));
    if (tally != null) {
      tally.addEarlier(row);
    }
  }

  /** Compares the statement with the rows, and returns how many of its entries were found. */
  long check(LoggedRows rows, Findings findings) {
    stored.check(findings);
    coverage.check(statements, rows, findings);
    SortedMap<String, Line> lines = new TreeMap<>();
    Sums total = new Sums(heading.definition().values());
    tallies.forEach(
        (key, tally) -> {
          lines.put(key, tally.lines(same -> 0).findFirst().orElseThrow());
          tally.addTo(total, new Sums(heading.definition().values()));
        });
    long billedBefore =
        statements.chain().before(stored.statement).of(heading.period()).stream()
            .mapToLong(one -> one.summary().figures().entries())
            .sum();
    new LineComparison(stored, coverage, earlierEntries == billedBefore, findings)
        .compare(lines, total);
    checkIdentities(rows, findings);
    checkFigures(rows, findings);
    if (findings.hasDifferences() && coverage.billsUnseen() && identities > 0) {
      findings.note(
          "an entry that this source lacks can explain a difference if its id was used again with other content; recompute from a source that has all entries");
    }
    return total.count();
  }

  private void checkIdentities(LoggedRows rows, Findings findings) {
    long left = unlisted;
    if (!statements.lacksIdentities()) {
      left += Math.max(0, repeatsOfUnseen - coverage.unseen(rows));
    }
    if (left > 0) {
      findings.differs(
          "it does not list the identities of %s that it should bill"
              .formatted(Units.entries(left)));
    }
    long surplus = stored.listed() - (identities - unlisted) - coverage.billable();
    if (surplus > 0) {
      findings.differs("it lists %s identities that none of its entries has".formatted(surplus));
    }
  }

  private void checkFigures(LoggedRows rows, Findings findings) {
    Summary.Figures figures = summary.figures();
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
