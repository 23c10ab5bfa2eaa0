package io.parley.app.sink.service.sql;

import io.parley.app.sink.service.sql.Positions.Cursor;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.internal.history.MovedRanges;
import java.sql.SQLException;
import java.util.Map;

/**
 * Remembers which entries were kept out of a table of whole entries because corrections had voided
 * them. If a restore loses those corrections, the entries count again, and these records say how
 * far the cursor must go back to deliver them.
 *
 * <p>Each write to the table that involves voided entries adds a record. The records borrow the
 * storage of the sink's cursors, so the names there mean something else: the "epoch" is a running
 * number from 1, {@code reached} has each origin's last voiding correction, and {@code refused}
 * each origin's first voided entry.
 *
 * <p>For example, if version 9 of n2 has voided version 4 of n1, the record has n2 at 9 and n1 at
 * 4. If a restore takes n2 back to version 7, {@link #undo} rewinds the sink to deliver n1's entry.
 */
record Voids(Positions positions) {
  private Positions records() {
    return positions.annex(Positions.Annex.VOIDS);
  }

  /** Whether any correction has concerned the table. */
  boolean exist() throws SQLException {
    return records().lastEpoch() > 0;
  }

  /** Makes {@link #exist} true, which is all that a view's table needs. Call it under the lock. */
  void begin() throws SQLException {
    if (!exist()) {
      records().put(1, new Cursor(VersionVector.EMPTY, VersionVector.EMPTY, VersionVector.EMPTY));
    }
  }

  /**
   * Records which entries of one write were voided, and by which corrections. The first call adds a
   * record even if there are none, so that {@link #exist} is true. Call it under {@link
   * Positions#lock}.
   */
  void add(LoggedCorrections logged) throws SQLException {
    VersionVector corrections = logged.lastCorrections();
    long last = records().lastEpoch();
    if (last == 0 || corrections.size() > 0) {
      records().put(last + 1, new Cursor(corrections, logged.firstVoided(), VersionVector.EMPTY));
    }
  }

  /**
   * Rewinds the sink to the entries that an origin's corrections after a version have voided,
   * because those corrections are lost. Each affected record is lowered to that version, so that
   * the same loss causes no second rewind.
   */
  void undo(Origin origin, long after) throws SQLException {
    for (Map.Entry<Long, Cursor> one : records().cursors().entrySet()) {
      Cursor voids = one.getValue();
      if (voids.reached().get(origin) > after) {
        positions.rewind(voids.refused().asMap());
        VersionVector left = MovedRanges.lowered(voids.reached(), origin, after);
        records().put(one.getKey(), new Cursor(left, voids.refused(), VersionVector.EMPTY));
      }
    }
  }
}
