package io.parley.app.sink.service.sql;

import io.parley.app.sink.Doubt;
import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.Doubts;
import io.parley.crdt.VersionVector;
import java.sql.SQLException;
import java.util.Map;

/**
 * Stores a table's {@link Doubts} in the bookkeeping table {@code parley_sinks}. Change them only
 * while holding {@link Positions#lock}.
 */
record StoredDoubts(Positions table) {
  private Positions records() {
    return table.annex(Positions.Annex.DOUBTS);
  }

  Doubts read() throws SQLException {
    Map<Long, String> texts = records().textsFrom(0, Cause.values().length);
    Doubts all = Doubts.NONE;
    for (Cause cause : Cause.values()) {
      String text = texts.get(numberOf(cause));
      if (text != null) {
        all = all.merge(Doubts.of(cause, Doubt.read(text)));
      }
    }
    return all;
  }

  /** Call it in the transaction that gives rise to the doubt, so that no crash can hide it. */
  void raise(Cause cause, long now, VersionVector after) throws SQLException {
    add(read().raise(cause, now, after));
  }

  void add(Doubts more) throws SQLException {
    Doubts before = read();
    for (Map.Entry<Cause, Doubt> one : before.merge(more).without(before).all().entrySet()) {
      records().putText(numberOf(one.getKey()), one.getValue().json());
    }
  }

  @SuppressWarnings("EnumOrdinal")
  private static long numberOf(Cause cause) {
    return cause.ordinal();
  }
}
