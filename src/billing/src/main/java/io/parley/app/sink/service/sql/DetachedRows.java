package io.parley.app.sink.service.sql;

import static io.parley.app.sink.service.sql.Session.quoted;

import io.parley.app.sink.Message;
import io.parley.app.sink.TargetException;
import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.history.MovedRanges;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Applies the erasures of single entries to a table's detached rows. A row is <b>detached</b> if a
 * restore or the resolution of a fork has taken its entry out of the log (see {@link Table#LOST}).
 *
 * <p>For example, a restore loses Ann's sale n1/90, whose row stays. Her till sends the sale again,
 * which becomes n2/7, and that entry is erased before the sink has delivered it. No row names n2/7,
 * so {@link Table#erase} finds nothing. This class finds the old row by the sale's identity, which
 * it reads from the header of n2/7. If even the header is gone, {@link #requireErased} keeps the
 * erasure from finishing while any row could be the one.
 *
 * @param origins all that the table may have rows of
 */
record DetachedRows(Table table, Positions positions, NodeLog log, Set<Origin> origins) {

  /**
   * Deletes the detached rows that an erasure of one entry may mean. If the entry's header is gone,
   * its identity is unknown, and the erasure is recorded for {@link #requireErased}. Call it under
   * {@link Positions#lock}.
   */
  void erase(ErasureCell erasure, MovedRanges moves) throws SQLException {
    EntryRef ref = erasure.entry();
    if (ref == null) {
      return;
    }
    deleteMovedRows(ref, moves);
    // Only a row from before the erasure can be meant.
    long time = erasure.timestamp();
    boolean hasLostRows = hasLostRowsBefore(time);
    boolean isCut = ref.isCoveredBy(log.state().cuts());
    // A row whose entry this node still awaits may turn out to be lost. When the class Restores
    // finds that, it makes the table repeat all erasures, and this method then deletes the row.
    // But the repeat needs the erased entry's header for its identity. If retention has cut that
    // header from the log, the repeat cannot be relied on, so awaited rows count as lost here.
    boolean mayHaveLostRow = hasLostRows || (isCut && hasAwaitedRowsBefore(time));
    // anyHeader also reads the archive, which a table without such rows should not depend on.
    Entry entry = (mayHaveLostRow ? log.anyHeader(ref) : log.header(ref)).orElse(null);
    if (entry == null) {
      if (mayHaveLostRow && isCut) {
        // One time stands for all such erasures, because the latest concerns the most rows.
        positions.putUnmatchedErasure(Math.max(time, positions.unmatchedErasure().orElse(0L)));
      }
    } else if (entry.header().identity() != null && erasure.coversHeader(entry)) {
      // The primary key of a view's row, or of a replacement's (see Rows.replacementId), begins
      // with a hash of identity and stream. The header gives both, so the erased body is not
      // needed. Other rows of a table of whole entries have to be searched for.
      table.deleteIfDetached(new Message(entry, false).idInView());
      if (hasLostRows && table.hasWholeEntries()) {
        deleteWithIdentityOf(entry);
      }
    }
  }

  /**
   * Deletes the rows of a fork's given-up side if the erased entry may be the rewritten form of one
   * of them. The origin that records a resolution also writes that side's entries again, but the
   * erasure does not say which row its entry came from. So all rows go that have not been taken
   * over yet. The entries that are not erased get new rows when the feed brings them.
   */
  private void deleteMovedRows(EntryRef erased, MovedRanges moves) throws SQLException {
    for (MovedRanges.Recorded moved : moves.all()) {
      if (moved.recorder().equals(erased.origin())) {
        table.deleteDetached(List.of(moved.range().origin()), Table.MOVED);
      }
    }
  }

  /**
   * Fails while a lost or awaited row may be of the same event as an erased entry whose header is
   * gone. Such rows are not simply deleted, because they may be all that is left of other events.
   * The administrator must append their entries again, or delete them.
   */
  void requireErased(TableAccess access) throws SQLException, TargetException {
    if (positions.unmatchedErasure().isEmpty()) {
      return;
    }
    access.locked(table.session());
    // It is read again, because another node may have changed it before the lock was taken.
    long time = positions.unmatchedErasure().orElse(0L);
    if (hasAwaitedRowsBefore(time)) {
      throw access.outage(
          "has rows of entries that this node lacks. The erasure waits until those arrive or are known to be lost");
    }
    if (hasLostRowsBefore(time)) {
      throw access.outage(
          "has rows with _version 0, one of which may be an earlier copy of an erased entry. Append their entries again, or delete them");
    }
    positions.clearUnmatchedErasure();
    table.session().connection.commit();
  }

  private boolean hasLostRowsBefore(long time) throws SQLException {
    return hasRowsBefore(time, "=", origin -> Table.LOST);
  }

  /**
   * Whether the table has older rows whose entries this node has not received. After a restore, it
   * takes some rounds of gossip to learn whether those entries are lost.
   */
  private boolean hasAwaitedRowsBefore(long time) throws SQLException {
    return hasRowsBefore(time, ">", log.state()::version);
  }

  /**
   * Whether any origin has a row that was appended before a time, and whose version stands in the
   * SQL {@code comparison} to the one that {@code version} gives for that origin.
   */
  private boolean hasRowsBefore(long time, String comparison, ToLongFunction<Origin> version)
      throws SQLException {
    String sql =
        "SELECT 1 FROM %s WHERE %s = ? AND %s %s ? AND %s < ? FETCH FIRST ROW ONLY"
            .formatted(
                table.target(),
                quoted(Rows.ORIGIN),
                quoted(Rows.VERSION),
                comparison,
                quoted(Rows.APPENDED));
    for (Origin origin : origins) {
      Object[] values = {origin.toString(), version.applyAsLong(origin), time};
      if (!table.session().query(sql, row -> 1, values).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Deletes the lost rows with an entry's identity from a table of whole entries. Their primary key
   * cannot be computed, because it depends on the erased content.
   */
  private void deleteWithIdentityOf(Entry entry) throws SQLException {
    String sql =
        "SELECT %s, \"id\", \"source\", \"source_sequence\"%s AND %s = ?"
            .formatted(quoted(Rows.ID), table.withMark(), quoted(Rows.STREAM));
    Session.RowReader<Stored> reader =
        row -> {
          Map<String, @Nullable Object> values = new HashMap<>();
          values.put(Rows.ID, row.getString(1));
          values.put("id", row.getString(2));
          values.put("source", row.getString(3));
          values.put("source_sequence", row.getLong(4));
          return new Stored(values);
        };
    for (Origin origin : origins) {
      table.delete(
          table.session().query(sql, reader, origin.toString(), Table.LOST, entry.stream()).stream()
              .filter(
                  row ->
                      row.identity()
                          .filter(one -> one.hash(entry.stream()).equals(entry.header().identity()))
                          .isPresent())
              .map(Stored::id)
              .toList());
    }
  }
}
