package io.parley.cli.statement;

import io.parley.app.statement.Billing;
import io.parley.app.statement.Heading;
import io.parley.app.view.Correction;
import io.parley.app.view.Fate;
import io.parley.app.view.index.Revision;
import io.parley.app.view.index.ViewRow;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether a statement may rightly have treated a corrected row differently than a recount
 * does, because the node and the source of the recount do not have the same entries. Such a row is
 * reported as unchecked, and not as a difference. For all other rows, {@link Revision#apply} and
 * {@link Billing} decide.
 *
 * <p>For a row that the recount bills, ask {@link #mayBeVoided} and {@link #mayLackCredit}. For one
 * that it voids, ask {@link #mayOutliveCorrections}. {@link Copies} has the other entries of the
 * row's event, and {@link Coverage} defines <i>gone</i> and <i>unseen</i>.
 */
@NullMarked
record CorrectionDoubts(StoredStatement stored, Coverage coverage, boolean mayHaveNewConflicts) {
  /**
   * Whether the statement may have seen the row voided, although this source does not. Either the
   * correction is unseen, or it can no longer be matched to the row.
   *
   * <p>Suppose that a sale is appended as A and repeated as B, and that a correction names A. The
   * node voids B too, because B repeats A. Once A's body is gone, the recount cannot tell whether B
   * was a repeat or has reused the id. So any correction of the event counts that is later than the
   * row, and that the statement has read.
   */
  boolean mayBeVoided(ViewRow row, Copies copies, LoggedRows rows) {
    return mayBeVoidedUnseen(row, rows)
        || (mayHaveVoided()
            && mayLackOriginal(copies, rows)
            && copies.corrections().stream()
                .anyMatch(one -> coverage.covers(one) && isBefore(row, one)));
  }

  /**
   * Whether an unseen correction may have voided a row. This part of {@link #mayBeVoided} compares
   * no contents, so it also serves for a row that is gone or rejected.
   */
  boolean mayBeVoidedUnseen(ViewRow row, LoggedRows rows) {
    return mayHaveVoided() && coverage.hasUnseenAfter(row, rows);
  }

  /**
   * Whether the statement may have left out a replacement, because it could not credit the version
   * that an earlier statement had billed. Suppose that a sale of 10 is billed and expires, and that
   * a correction then replaces it with 8. The node can no longer subtract the 10, so it holds the 8
   * back as a conflict and does not bill both. A recount does not apply that rule. So it allows for
   * it if the statement may have new conflicts, and entries are gone or unseen.
   */
  boolean mayLackCredit(ViewRow row, Copies copies, LoggedRows rows) {
    Correction correction = row.correction();
    // A statement without a predecessor has nothing to credit.
    return correction != null
        && stored.statement.summary().previous() != null
        && stored.statement.heading().rules() >= Heading.CORRECTION_RULES
        && mayHaveNewConflicts
        && (!copies.gone().isEmpty() || coverage.unseen(rows) > 0);
  }

  /**
   * Whether the statement bills a voided row that may have arrived after its corrections had
   * expired.
   *
   * <p>Suppose that a sale is voided on Monday, the correction expires on Wednesday, and a till
   * sends the sale again on Friday. The node no longer knows the correction, and bills the sale.
   * The recount still has the correction's header, and voids it. This excuse needs the statement to
   * list the row, and every correction that it has read to be older than the row and gone: a single
   * other one would have voided the row at the node too.
   */
  boolean mayOutliveCorrections(ViewRow row, Copies copies) {
    return stored.lists(row)
        && copies.corrections().stream()
            .filter(coverage::covers)
            .allMatch(
                one ->
                    isBefore(one, row)
                        && copies.gone().stream().anyMatch(gone -> gone.ref().equals(one.ref())));
  }

  private boolean mayLackOriginal(Copies copies, LoggedRows rows) {
    return copies.lacksOriginal() || coverage.unseen(rows) > 0;
  }

  /**
   * Whether the statement was made by rules that apply corrections, and its account admits voided
   * entries.
   */
  private boolean mayHaveVoided() {
    return stored.statement.heading().rules() >= Heading.CORRECTION_RULES
        && stored.statement.summary().account().total().mayHave(Fate.VOIDED);
  }

  private static boolean isBefore(ViewRow one, ViewRow other) {
    return one.stamp().timestamp() < other.stamp().timestamp();
  }
}
