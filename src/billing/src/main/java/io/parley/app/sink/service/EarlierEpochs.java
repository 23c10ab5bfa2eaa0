package io.parley.app.sink.service;

import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.replica.internal.history.MovedRanges;

/**
 * Protects the rows that a sink's table got before the sink was rewound. Each rewind begins an
 * <b>epoch</b> with an empty cursor (see {@link Rewinds}), so the cursor alone cannot show that
 * rows of earlier epochs are missing.
 *
 * <p>For example, a sink has filled its table since January, and is rewound to "now" in March. If
 * the table is dropped and made anew, the sink would fill it only from March on. {@link
 * #requiredCursor} lets the table notice the loss, and {@link #refill} delivers January again. If
 * January has expired by then, that is an overrun.
 */
record EarlierEpochs(Sinks.Parts parts, Group group, Rewinds rewinds) {

  /**
   * How far the table must have been filled already. It is empty unless the sink has delivered from
   * an earlier start than its present one, because otherwise all entries come again anyway.
   *
   * <p>The resolution of a fork sets the table's cursor back, and {@link MovedRanges#correct} sets
   * the required one back likewise. That method also adds the origins that have recorded the moves.
   * The table need not have reached those, so the minimum drops them again.
   *
   * <p>Restamping sets a table's cursor back too, while a group's cursor keeps the old versions.
   * The log no longer has those, so the table can never reach them again.
   */
  VersionVector requiredCursor(MovedRanges moved) {
    if (rewinds.earliest() >= group.definition().from()) {
      return VersionVector.EMPTY;
    }
    VersionVector required = moved.correct(rewinds.delivered()).minimum(rewinds.delivered());
    for (MovedRanges.Recorded one : moved.all()) {
      if (one.range().restamped()) {
        required = MovedRanges.lowered(required, one.range().origin(), one.range().after());
      }
    }
    return required;
  }

  /** Rewinds the sink to its earliest start, because its table has lost rows from back then. */
  void refill() {
    long start = rewinds.earliest();
    new Replay(parts, group).from(start, VersionVector.EMPTY, hasAnyExpiredFrom(start));
  }

  /**
   * Reports an overrun if rows are lost for good. Call it before a table without any cursor is
   * filled. If an earlier epoch has delivered, that table has replaced one with rows, and the rows
   * of expired entries cannot be written again. {@link Delivery} would not notice, because it looks
   * only at the expiries of the present epoch.
   */
  void reportDroppedRows(Runnable onOverrun) {
    if (rewinds.delivered().size() > 0 && hasAnyExpiredFrom(group.definition().from())) {
      onOverrun.run();
    }
  }

  /** Whether any of the sink's entries from this timestamp on has ever expired. */
  private boolean hasAnyExpiredFrom(long start) {
    return new Replay(parts, group).hasExpired(VersionVector.EMPTY, start, 0);
  }
}
