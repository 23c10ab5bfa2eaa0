package io.parley.sink.sql;

import io.parley.crdt.VersionVector;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.MovedRange;
import io.parley.replica.internal.MovedRanges;
import io.parley.sink.Target;
import io.parley.sink.sql.Positions.Cursor;
import io.parley.sink.sql.Positions.Owner;
import io.parley.sink.sql.Positions.State;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Makes a table follow erasures and resolved forks. The table records which erasures it has had, so
 * they are applied again after it is restored from a backup.
 */
final class Upkeep {
  private Upkeep() {}

  static boolean isDone(State state, Target.Past past) {
    return state.owner().moves() >= past.moved().all().size()
        && state.owner().erased().covers(stamps(past.erasures().all()))
        && state.cursors().values().stream()
            .allMatch(one -> past.moved().correct(one.reached()).equals(one.reached()));
  }

  /** Call it under the lock. */
  static void step(State state, Target.Past past, Table table, Positions positions, int maxErasures)
      throws SQLException {
    for (Map.Entry<Long, Cursor> one : state.cursors().entrySet()) {
      VersionVector reached = one.getValue().reached();
      VersionVector refused = one.getValue().refused();
      for (MovedRanges.Recorded moved : past.moved().all()) {
        MovedRange range = moved.range();
        // The entries that the log has in their place then arrive like new ones.
        if (moved.affects(reached)) {
          table.remove(range);
          reached = MovedRanges.lowered(reached, range.origin(), range.after());
          refused = MovedRanges.lowered(refused, range.origin(), range.after());
        }
        reached = moved.accept(reached);
      }
      positions.put(one.getKey(), new Cursor(reached, refused));
    }
    Owner owner = state.owner();
    int moves = past.moved().all().size();
    // After a fork, the same stamps can name other erasures.
    VersionVector erased = owner.moves() < moves ? VersionVector.EMPTY : owner.erased();
    List<ErasureCell> due =
        past.erasures().all().stream()
            .filter(one -> one.version() > erased.get(one.origin()))
            .sorted(Comparator.comparingLong(ErasureCell::version))
            .limit(maxErasures)
            .toList();
    for (ErasureCell erasure : due) {
      table.erase(erasure);
    }
    positions.put(
        new Owner(owner.sink(), erased.merge(stamps(due)), Math.max(moves, owner.moves())));
  }

  /** A sender that lacks an erasure may insert a row that it covers, which makes it due again. */
  static void inserting(Owner owner, Target.Past past, Positions positions) throws SQLException {
    Owner known =
        new Owner(
            owner.sink(),
            owner.erased().minimum(stamps(past.erasures().all())),
            Math.min(owner.moves(), past.moved().all().size()));
    if (!known.equals(owner)) {
      positions.put(known);
    }
  }

  private static VersionVector stamps(List<ErasureCell> erasures) {
    return VersionVector.of(
        erasures.stream()
            .collect(Collectors.toMap(ErasureCell::origin, ErasureCell::version, Math::max)));
  }
}
