package io.parley.app.view.index;

import io.parley.app.view.Fate;
import io.parley.app.view.index.ViewRow.Status;
import org.jspecify.annotations.Nullable;

/**
 * Decides under which {@link Fate} a period's account goes on counting a row that has expired. The
 * fate matters only if no final statement has read the row, because such a statement has it in its
 * own account; see {@link PeriodWriter#expired}.
 */
final class ExpiredFate {
  private ExpiredFate() {}

  /**
   * Returns the fate of an expired row, or null if the account needs no trace of it.
   *
   * @param repeated whether a copy with the same content remains, so that the event is still there
   * @param keptAll whether {@link KeptCorrections#removing} has found room for all corrections of
   *     the batch. If not, it is unknown which ones it has kept
   * @param unguarded see {@link IndexSource#unguarded}
   */
  static @Nullable Fate of(ViewRow row, boolean repeated, boolean keptAll, long unguarded) {
    if (!keptAll && row.status() == Status.VOIDED && !repeated) {
      // A voided sale is gone, and its void may not have been kept. A retry of the sale would then
      // count again, so the account must show a loss.
      return Fate.LOST;
    }
    if (!needsTrace(row, keptAll)) {
      return null;
    }
    return repeated ? Fate.REPEATED : byStatus(row, row.stamp().timestamp() <= unguarded);
  }

  private static boolean needsTrace(ViewRow row, boolean keptAll) {
    if (KeptCorrections.isConflict(row)) {
      // This correction has lost its credit. If it was kept, it gets a new row, which the account
      // counts as a conflict. A trace would count it twice.
      return !keptAll;
    }
    // An account counts originals and replacements, but no plain voids.
    return row.hasEvent();
  }

  /**
   * The fate of a row that leaves no equal copy. A row that did not count keeps the fate of its
   * status. One that counted is lost, with one exception.
   *
   * <p>Suppose that January's statement bills sale 17, the sale expires, and its sender retries it.
   * The retry has no earlier copy in the index, so it is counted until this build has compared it
   * with the statement. It may expire before that. Retention waits for a statement before it takes
   * an entry that really counts, unless that wait is overrun. So without an overrun, the row was a
   * repeat. An entry without an identity cannot be one.
   *
   * @param overrun whether it may have expired without waiting for a statement
   */
  private static Fate byStatus(ViewRow row, boolean overrun) {
    if (row.status() != Status.COUNTED) {
      return row.status().fate();
    }
    return row.identity() != null && !overrun ? Fate.REPEATED : Fate.LOST;
  }
}
