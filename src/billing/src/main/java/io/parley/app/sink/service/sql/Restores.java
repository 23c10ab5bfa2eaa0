package io.parley.app.sink.service.sql;

import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.Target;
import io.parley.app.sink.service.sql.Positions.Cursor;
import io.parley.app.sink.service.sql.Positions.State;
import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ReplicaState;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Notices that the log has lost writes that a sink's table has seen, as after the cluster was
 * restored from a backup.
 *
 * <p>For example, the table has rows of n1 up to version 100. Then n1 is restored to version 80,
 * and writes other entries up to 120. A cursor at 100 would skip the new entries 81 to 100, so it
 * must go back to 80. The old rows 81 to 100 stay, because their events may exist nowhere else.
 * They become {@link Table#LOST}, and are taken over if their entries come again.
 *
 * <p>If the log has the entry of an origin's last row, it has those of all earlier rows, so
 * normally only that row's digest is compared. This must happen before any row is added: row 120
 * would match, and hide the loss of row 100. If retention has deleted the entry's header, the
 * record of its expiry is the evidence instead; see {@link #isInLog}.
 *
 * <p>A node's history changes only while it is stopped, so the writes of each origin (one
 * incarnation of a node) are compared once. But a table can also be ahead because another node has
 * filled it. Versions that this node lacks and may yet receive are <b>awaited</b>. The rows up to
 * this node's version are then compared at once, and the origin stays due for the rest.
 */
final class Restores {
  private static final int ROWS_AT_ONCE = 200;

  /**
   * The result of a comparison, to be {@link #committed}.
   *
   * @param lostWrites whether the table has seen writes that the log has lost
   * @param lostErasures whether the table has had erasures that the log has lost
   */
  record Finding(Set<Origin> compared, boolean lostWrites, boolean lostErasures) {}

  private final NodeLog log;
  private final Set<Origin> compared = new HashSet<>();

  /** For an origin whose comparison waits, the version up to which the log has the table's rows. */
  private final Map<Origin, Long> rowsCheckedUpTo = new HashMap<>();

  Restores(NodeLog log) {
    this.log = log;
  }

  /** Every origin that the table may have rows of. */
  Set<Origin> origins(State state) {
    Set<Origin> origins = new TreeSet<>(log.state().version().asMap().keySet());
    for (Cursor cursor : state.cursors().values()) {
      origins.addAll(cursor.reached().merge(cursor.times()).asMap().keySet());
    }
    return origins;
  }

  /**
   * The origins to compare now. An origin is compared again if a cursor has got ahead of this
   * node's log. One whose writes are awaited is skipped until more of them arrive, and all are
   * skipped during a fork. It costs no query.
   */
  Set<Origin> due(State state) {
    VersionVector reached = reached(state);
    compared.removeAll(reached.above(log.state().version()).keySet());
    Set<Origin> due = log.isForked() ? new TreeSet<>() : origins(state);
    due.removeAll(compared);
    due.removeIf(
        origin ->
            isAwaited(origin, reached.get(origin), reached)
                && rowsCheckedUpTo.getOrDefault(origin, 0L) == log.state().version(origin));
    return due;
  }

  private static VersionVector reached(State state) {
    return state.cursors().values().stream()
        .map(Cursor::reached)
        .reduce(VersionVector.EMPTY, VersionVector::merge);
  }

  /** Call it under the lock, once the table has followed all resolved forks. */
  Finding compare(Table table, Positions positions, Target.Past past) throws SQLException {
    State state = positions.read().orElseThrow();
    boolean lostWrites = false;
    boolean lostErasures = false;
    Set<Origin> due = due(state);
    if (due.stream().anyMatch(origin -> log.isCutAfter(origin, lastSeenTime(origin, state)))) {
      deleteErasedRows(table, state);
    }
    // An origin that is removed from the set does not count as compared, and so comes up again.
    for (Origin origin : List.copyOf(due)) {
      // The cursor is ahead, and no row suggests a loss, so this node may just be behind.
      if (isAwaited(origin, reached(state).get(origin), reached(state))
          && rowsMatch(origin, table, positions, state)) {
        due.remove(origin);
        continue;
      }
      List<Table.Mark> last = table.marks(origin, Long.MAX_VALUE, 1);
      // A rewind empties the cursor, so the last row can be awaited although the cursor is not.
      if (!last.isEmpty() && isAwaited(origin, last.get(0).version(), reached(state))) {
        due.remove(origin);
        // The rows that this node can judge are compared now, before new ones are added.
        last = table.marks(origin, log.state().version(origin), 1);
      }
      if (followLoss(origin, last, table, positions)) {
        lostWrites = true;
        lostErasures |= hasLostErasure(origin, state, past);
      }
    }
    return new Finding(due, lostWrites, lostErasures);
  }

  /**
   * Applies the erasures that the table has not had, ahead of {@link Upkeep}. It is needed where
   * headers are gone, so that rows are judged by expiry records alone. Those say nothing about an
   * erased entry, and the erasure of a key covers a row whether the log has had its entry or lost
   * it. Such a row proves nothing either way, so it must not be the one that is compared. A site's
   * erasure, which has a scope, is left to {@link SiteRows}.
   */
  private void deleteErasedRows(Table table, State state) throws SQLException {
    for (ErasureCell erasure : log.removals().erasures().all()) {
      if (erasure.scope() == null && !state.owner().hasHad(erasure)) {
        table.erase(erasure);
      }
    }
  }

  /**
   * Whether the log lacks the origin's last erasure that the table has had. It is recognised by its
   * time, because a restored node uses versions again.
   */
  private static boolean hasLostErasure(Origin origin, State state, Target.Past past) {
    long erased = state.owner().times().get(origin);
    return erased > 0
        && past.erasures().all().stream()
            .noneMatch(one -> one.origin().equals(origin) && one.timestamp() == erased);
  }

  /**
   * Whether the log has the entries of the origin's rows, up to this node's version. If so, {@link
   * #due} skips the origin while it is awaited and that version stays the same.
   */
  private boolean rowsMatch(Origin origin, Table table, Positions positions, State state)
      throws SQLException {
    ReplicaState here = log.state();
    for (Table.Mark last : table.marks(origin, here.version(origin), 1)) {
      if (!isInLog(origin, last, positions, lastSeenTime(origin, state))) {
        return false;
      }
    }
    rowsCheckedUpTo.put(origin, here.version(origin));
    return true;
  }

  /**
   * The origin's latest timestamp that the table's cursors have recorded. A later entry is one that
   * the table has never seen. If they have no time, the result is the greatest value, so that no
   * entry counts as later.
   */
  private static long lastSeenTime(Origin origin, State state) {
    return state.cursors().values().stream()
        .mapToLong(cursor -> cursor.times().get(origin))
        .filter(time -> time > 0)
        .max()
        .orElse(Long.MAX_VALUE);
  }

  void committed(Finding finding) {
    compared.addAll(finding.compared());
  }

  /** Whether this node lacks a version of an origin, and may still receive it. */
  private boolean isAwaited(Origin origin, long version, VersionVector reached) {
    return version > log.state().version(origin)
        && !log.hasLost(origin, Math.max(version, reached.get(origin)));
  }

  /** Whether the cursor covers writes that are lost by now. It costs no query. */
  boolean isOverdue(State state) {
    return !log.isForked()
        && reached(state).above(log.state().version()).entrySet().stream()
            .anyMatch(one -> log.hasLost(one.getKey(), one.getValue()));
  }

  /**
   * Detaches the origin's lost rows and sets the cursors back. Returns whether the table had seen
   * writes that the log has lost.
   *
   * <p>In the class's example, the digest in row 100 shows the loss. If the lost writes had left no
   * rows, as when they were of another stream, {@link #validUpTo} finds it by time.
   *
   * @param last the origin's last row, if there is one to compare
   */
  private boolean followLoss(Origin origin, List<Table.Mark> last, Table table, Positions positions)
      throws SQLException {
    ReplicaState here = log.state();
    long end = here.version(origin);
    long seen = lastSeenTime(origin, positions.read().orElseThrow());
    boolean lostRows = !last.isEmpty() && !isInLog(origin, last.get(0), positions, seen);
    if (lostRows) {
      end = lastInLog(origin, table, positions, seen);
      table.detach(origin, end, Long.MAX_VALUE, Table.LOST);
      // An entry may have come again and been erased before its earlier row was known to be lost.
      // Emptying the applied versions makes all erasures run again.
      Positions.Owner owner = positions.read().orElseThrow().owner();
      positions.put(
          new Positions.Owner(owner.sink(), VersionVector.EMPTY, owner.times(), owner.moves()));
    }
    boolean lostWrites = lostRows;
    long intactUpTo = end;
    for (Map.Entry<Long, Cursor> one : positions.read().orElseThrow().cursors().entrySet()) {
      Cursor cursor = one.getValue();
      long valid = validUpTo(origin, cursor, end, here);
      if (lostRows || valid < cursor.reached().get(origin)) {
        positions.put(one.getKey(), cursor.lowered(origin, valid, here.of(origin).timestamp()));
        lostWrites = true;
      }
      intactUpTo = Math.min(intactUpTo, valid);
    }
    // A correction after intactUpTo may be lost, and its event then counts again. That event can be
    // of another origin, or before intactUpTo, so Voids sets the cursors back to it.
    new Voids(positions).undo(origin, intactUpTo);
    return lostWrites;
  }

  /**
   * The version up to which a cursor has passed the same writes that the log has now.
   *
   * <p>Suppose that the cursor is at version 100 and has recorded 10:00, and the log's entry 81 is
   * from 11:00. No write that the cursor has passed is later than its recorded time. So that entry
   * has reused a lost version, and the result is 80.
   *
   * @param end the version after which the rows are lost, or else this node's version
   */
  private long validUpTo(Origin origin, Cursor cursor, long end, ReplicaState here) {
    long valid = Math.min(end, cursor.reached().get(origin));
    long time = cursor.times().get(origin);
    // There is nothing to find if no time was recorded, or the origin has not written since.
    if (time > 0 && time < here.of(origin).timestamp()) {
      valid =
          log.anyFirstAfter(origin, time, valid).map(entry -> entry.version() - 1).orElse(valid);
      // Such an entry may have expired and been cut, so that only its expiry record shows it.
      valid = Math.min(valid, log.expiredAfter(origin, time) - 1);
    }
    return valid;
  }

  /**
   * The version of the last row whose entry the log has. The log then has the entries of all
   * earlier rows too.
   */
  private long lastInLog(Origin origin, Table table, Positions positions, long seen)
      throws SQLException {
    for (long upTo = log.state().version(origin); upTo > 0; ) {
      List<Table.Mark> rows = table.marks(origin, upTo, ROWS_AT_ONCE);
      for (Table.Mark row : rows) {
        if (isInLog(origin, row, positions, seen)) {
          return row.version();
        }
      }
      upTo = rows.isEmpty() ? 0 : rows.get(rows.size() - 1).version() - 1;
    }
    return 0;
  }

  /**
   * Whether the log has a row's entry, or had it until it expired. The archive is asked only if
   * entries were cut that the table has not seen, because only those can have taken the versions of
   * lost ones.
   *
   * @param seen the origin's time when the table last heard of it
   */
  private boolean isInLog(Origin origin, Table.Mark row, Positions positions, long seen)
      throws SQLException {
    if (row.version() > log.state().version(origin)) {
      return false;
    }
    EntryRef ref = new EntryRef(origin, row.version());
    // If the row lies after the first version that can be read, a missing header means a loss.
    // Otherwise its header may just have been cut.
    boolean mustHaveHeader = row.version() > log.startSince(origin, seen);
    Optional<Entry> header = mustHaveHeader ? log.anyHeader(ref) : log.header(ref);
    if (mustHaveHeader || header.isPresent()) {
      return header.filter(entry -> entry.digest().hex().equals(row.digest())).isPresent();
    }
    // If all that was cut is as old as what the table has seen, none of it has reused a version.
    if (!log.isCutAfter(origin, seen)) {
      return true;
    }
    // The header is gone, so only the expiry records can tell. The row is lost if its version was
    // written after the table last heard of the origin, or if no record covers it.
    RemovalSet.Expiries expiries = log.removals().expiries();
    long firstUnseen = log.expiredAfter(origin, seen);
    if (row.version() >= firstUnseen || !expiries.covers(ref, row.stream())) {
      return false;
    }
    // The stream's expiries reach into entries that the table has never seen. One of those may have
    // reused the row's version, which nothing can prove or rule out any more.
    if (firstUnseen < Long.MAX_VALUE
        && expiries.covers(new EntryRef(origin, firstUnseen), row.stream())) {
      new StoredDoubts(positions).raise(Cause.OVERRUN, log.now(), VersionVector.EMPTY);
    }
    return true;
  }
}
