package io.parley.app.sink.sql;

import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.NodeLog;
import io.parley.app.sink.Target;
import io.parley.app.sink.sql.Positions.Cursor;
import io.parley.app.sink.sql.Positions.Owner;
import io.parley.app.sink.sql.Positions.State;
import io.parley.crdt.VersionVector;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.MovedRange;
import io.parley.replica.internal.MovedRanges;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Makes a table follow erasures and resolved forks. The table records which erasures it has had, so
 * they are applied again after it is restored from a backup.
 */
final class Upkeep {
  private static final int ERASURES_AT_ONCE = 256;

  private Upkeep() {}

  static boolean isDone(State state, Target.Past past) {
    return hasFollowedForks(state, past)
        && past.erasures().all().stream().allMatch(state.owner()::hasHad);
  }

  static boolean hasFollowedForks(State state, Target.Past past) {
    return state.owner().moves() >= past.moved().all().size()
        && state.cursors().values().stream()
            .allMatch(one -> past.moved().correct(one.reached()).equals(one.reached()));
  }

  /** Call it under the lock. */
  static void step(State state, Target.Past past, DetachedRows detached) throws SQLException {
    Table table = detached.table();
    Positions positions = detached.positions();
    List<MovedRange> givenUp = new ArrayList<>();
    for (Map.Entry<Long, Cursor> one : state.cursors().entrySet()) {
      VersionVector reached = one.getValue().reached();
      VersionVector refused = one.getValue().refused();
      for (MovedRanges.Recorded moved : past.moved().all()) {
        MovedRange range = moved.range();
        // The entries that the log has in their place then arrive, and copies take over the rows.
        if (moved.affects(reached)) {
          table.detach(range.origin(), range.after(), range.upTo(), Table.MOVED);
          givenUp.add(range);
          reached = MovedRanges.lowered(reached, range.origin(), range.after());
          refused = MovedRanges.lowered(refused, range.origin(), range.after());
        }
        reached = moved.accept(reached);
      }
      positions.put(one.getKey(), new Cursor(reached, refused, one.getValue().times()));
    }
    for (MovedRange range : givenUp) {
      new Voids(positions).undo(range.origin(), range.after());
    }
    Owner owner = state.owner();
    int moves = past.moved().all().size();
    // After a fork, the same stamps can name other erasures.
    Owner known =
        owner.moves() < moves
            ? new Owner(owner.sink(), VersionVector.EMPTY, VersionVector.EMPTY, moves)
            : owner;
    List<ErasureCell> due =
        past.erasures().all().stream()
            .filter(one -> !known.hasHad(one))
            .sorted(Comparator.comparingLong(ErasureCell::version))
            .limit(ERASURES_AT_ONCE)
            .toList();

    for (ErasureCell erasure : due) {
      erase(erasure, table, positions, detached.log());
      detached.erase(erasure, past.moved());
    }

    positions.put(
        new Owner(
            owner.sink(),
            known.erased().merge(greatest(due, ErasureCell::version)),
            known.times().merge(greatest(due, ErasureCell::timestamp)),
            known.moves()));
  }

  /** Deletes the rows that an erasure names. Call it under the lock. */
  static void erase(ErasureCell erasure, Table table, Positions positions, NodeLog log)
      throws SQLException {
    if (erasure.scope() == null) {
      table.erase(erasure);
    } else if (!new SiteRows(table, erasure, erasure.scope()).delete()) {
      new StoredDoubts(positions).raise(Cause.AMBIGUITY, log.now(), VersionVector.EMPTY);
    }
  }

  /** A sender that lacks an erasure may insert a row that it covers, which makes it due again. */
  static void inserting(Owner owner, Target.Past past, Positions positions) throws SQLException {
    Owner known =
        new Owner(
            owner.sink(),
            owner.erased().minimum(greatest(past.erasures().all(), ErasureCell::version)),
            owner.times().minimum(greatest(past.erasures().all(), ErasureCell::timestamp)),
            Math.min(owner.moves(), past.moved().all().size()));
    if (!known.equals(owner)) {
      positions.put(known);
    }
  }

  private static VersionVector greatest(
      List<ErasureCell> erasures, Function<ErasureCell, Long> number) {
    return VersionVector.of(
        erasures.stream().collect(Collectors.toMap(ErasureCell::origin, number, Math::max)));
  }
}
