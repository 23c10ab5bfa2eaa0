package io.parley.app.view.index;

import io.parley.app.view.Period;
import io.parley.crdt.VersionVector;
import java.util.List;

/**
 * A change that a view's final statements make to its rows. The statement service compares the rows
 * with the statements, and passes what it finds to {@link Indexer#apply}.
 */
public sealed interface Ruling {
  /**
   * Fixes the statuses of these rows to those that the statements have decided. For example, once a
   * statement has billed one of two entries with the same id, that one must stay the counted one,
   * whichever other copies arrive or expire later.
   */
  record Pin(List<ViewRow> rows) implements Ruling {}

  /** Records that a period cannot credit the events whose replacements are billed or rejected. */
  record Uncredited(Period period, List<ViewRow> replacements) implements Ruling {}

  /**
   * Records that the rows follow a statement.
   *
   * @param statement the statement's id
   * @param serial its serial number; see {@link PeriodState#serial}
   * @param cursor the versions up to which the statement has read the log
   * @param compared the most that may remain of {@link PeriodState#compared}. The rows beyond it
   *     are compared again, because they may be rivals of entries that the statement has billed
   */
  record Settle(
      String statement, long serial, Period period, VersionVector cursor, VersionVector compared)
      implements Ruling {}

  /**
   * Records that the rows between two versions were compared with the statements. It is ignored
   * unless {@link PeriodState#compared} still reaches {@code from}.
   */
  record Compared(VersionVector from, VersionVector upTo) implements Ruling {}

  /** Records that these rows were compared again. */
  record Rechecked(Rechecks.Due rows) implements Ruling {}

  /** Builds the view again, because a statement that the rows follow is no longer final. */
  record Rebuild() implements Ruling {}
}
