package io.parley.app.sink.service.sql;

import io.parley.app.sink.NoteCursors;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.Verdicts;
import io.parley.crdt.VersionVector;
import io.parley.replica.CursorText;

/**
 * What a node knew when it last compared a sink's table with its view; see {@link StaleEntries}.
 *
 * <p>An entry's <b>verdict</b> says whether the view counts it, and is lost when the entry expires.
 * If verdicts may have changed and entries have expired since this record was stored, the next
 * comparison cannot be complete.
 *
 * @param causes differs once a statement has become final or an erasure has arrived, which both can
 *     change verdicts without a new entry
 * @param expiries for each origin, the time of its last expiry of the view's entries
 */
record Comparison(String causes, VersionVector expiries) {
  private static final String RESTORED = "restored";

  static Comparison of(Verdicts verdicts, RemovalSet removals) {
    RemovalSet.Erasures erasures = removals.erasures();
    return new Comparison(
        verdicts.settledWrites() + "," + erasures.all().size() + "," + erasures.latest,
        removals.expiries().times(verdicts.definition()));
  }

  static Comparison read(String text) {
    String[] parts = text.split(" ", 2);
    return new Comparison(parts[0], NoteCursors.decode(parts[1]));
  }

  String text() {
    return causes + " " + CursorText.encode(expiries);
  }

  /**
   * This record, marked to say that a restore may have undone corrections. The view's latest
   * changes do not show what a restore has undone, so the next comparison reads everything. The
   * mark differs from all real causes, and so also counts as a possible change of verdicts.
   */
  Comparison restored() {
    return new Comparison(RESTORED, expiries);
  }

  boolean isRestored() {
    return causes.equals(RESTORED);
  }

  /** Whether verdicts may have changed and entries have expired between this and a later one. */
  boolean mayHaveMissedChanges(Comparison later) {
    return !causes.equals(later.causes) && !expiries.covers(later.expiries);
  }
}
