package io.parley.app.view.index;

import io.parley.app.view.query.Selection;

/**
 * The unfinished work of a view for which a reader need not wait.
 *
 * @param until the rows from this time on may still wait for a {@link Rereading}
 */
public record Tolerance(Backlog backlog, long until) {
  /** It is later than any event, and so also refuses the rows of an earlier release. */
  static final long ALL_ROWS = Long.MAX_VALUE;

  public static final Tolerance NONE = new Tolerance(Backlog.NONE, ALL_ROWS);
  public static final Tolerance EXPIRED = new Tolerance(Backlog.EXPIRED, ALL_ROWS);

  /** For totals and searches. */
  public static Tolerance of(Selection selection) {
    return new Tolerance(Backlog.MASKED, selection.to());
  }

  /** For any other query that needs no row from this time on. */
  public static Tolerance before(long time) {
    return new Tolerance(Backlog.EXPIRED, time);
  }

  /** The same for a reader that also needs the rows before this time. */
  public Tolerance needing(long time) {
    return new Tolerance(backlog, Math.max(until, time));
  }
}
