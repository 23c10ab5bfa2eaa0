package io.parley.app.view.index;

import io.parley.app.view.query.Selection;

/**
 * The unfinished work of a view for which a reader need not wait.
 *
 * @param backlog the most severe kind of rows that may still wait for their removal
 * @param until the rows from this time on may still wait for a {@link Rereading}
 * @param needsWords whether the reader must wait for all rows while the view {@link
 *     ViewReader#hasOldWords}
 */
public record Tolerance(Backlog backlog, long until, boolean needsWords) {
  /** As {@code until}, waits for all rereading, including that after an upgrade. */
  static final long ALL_ROWS = Long.MAX_VALUE;

  public static final Tolerance NONE = new Tolerance(Backlog.NONE, ALL_ROWS, false);
  public static final Tolerance EXPIRED = new Tolerance(Backlog.EXPIRED, ALL_ROWS, false);

  /** The tolerance of totals and searches, which can mask erased keys themselves. */
  public static Tolerance of(Selection selection) {
    return new Tolerance(Backlog.MASKED, selection.to(), selection.words() != null);
  }

  /** The tolerance of any other query that needs no row from this time on. */
  public static Tolerance before(long time) {
    return new Tolerance(Backlog.EXPIRED, time, false);
  }

  /** This tolerance, for a reader that also needs the rows before this time. */
  public Tolerance needing(long time) {
    return new Tolerance(backlog, Math.max(until, time), needsWords);
  }

  /**
   * This tolerance, for a reader that waits for all rereading. That includes old words, so it need
   * not ask for them again.
   */
  public Tolerance needingAllRows() {
    return new Tolerance(backlog, ALL_ROWS, false);
  }
}
