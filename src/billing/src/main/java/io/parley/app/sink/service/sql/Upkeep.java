package io.parley.app.sink.service.sql;

import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.Target;
import io.parley.app.sink.Target.Loss;
import io.parley.app.sink.TargetException;
import io.parley.app.sink.service.sql.Positions.Cursor;
import io.parley.app.sink.service.sql.Positions.Owner;
import io.parley.app.sink.service.sql.Positions.State;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.history.MovedRange;
import io.parley.replica.internal.history.MovedRanges;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the rows that a sink has already written, when the log's past changes. A row names its
 * entry by origin and version, and three things can make it wrong:
 *
 * <ul>
 *   <li><b>A fork is resolved.</b> The table has n1's versions 81 to 100 from the side that is
 *       given up, and those entries are appended again elsewhere. Their rows are detached as {@link
 *       Table#MOVED}, and the cursor goes back to 80. Each entry that comes again takes over its
 *       old row, and {@link #deleteMoved} deletes the rest once the sink has caught up.
 *   <li><b>The cluster is restored</b> to n1's version 80. {@link Restores} detaches the later rows
 *       as {@link Table#LOST}. They stay, because nothing else may be left of their entries.
 *   <li><b>An entry or key is erased.</b> Its rows are deleted, including detached ones.
 * </ul>
 *
 * <p>Call {@link #keepUp} when the table is opened, and {@link #inserting} in each transaction that
 * writes rows. The table's database records in its {@link Owner} which forks and erasures it has
 * had, so they are applied again if that database is restored from a backup. For one thread.
 */
final class Upkeep {
  private static final int ERASURES_AT_ONCE = 256;

  private final TableAccess access;
  private final NodeLog log;
  private final Restores restores;
  private final @Nullable StaleEntries staleEntries;

  /** Whether the last count has found lost rows. It is true until the first count. */
  private boolean mayHaveLostRows = true;

  /** Whether the table has rows of a fork's given-up side. */
  private boolean hasMovedRows;

  private @Nullable Loss loss;

  /**
   * @param staleEntries null for a table of whole entries
   */
  Upkeep(TableAccess access, NodeLog log, @Nullable StaleEntries staleEntries) {
    this.access = access;
    this.log = log;
    this.restores = new Restores(log);
    this.staleEntries = staleEntries;
  }

  /**
   * Whether the table has rows whose entries the log has lost. It is true until they were first
   * counted.
   */
  boolean hasLostRows() {
    return mayHaveLostRows;
  }

  /** See {@link Restores#isOverdue}. */
  boolean isOverdue(State state) {
    return restores.isOverdue(state);
  }

  /** Follows forks, restores and erasures, with a commit for each step. Returns the new state. */
  State keepUp(Session session, State before, Target.Past past)
      throws SQLException, TargetException {
    Positions positions = access.positions(session);
    State state = before;
    // Restores are checked as early as possible, because an erasure looks for a lost entry's row
    // among the detached ones. But forks must be followed first, or the rows of a given-up side
    // would be taken for lost. If a fork is pending, the check after the loop is the first one.
    if (hasFollowedForks(state, past)) {
      state = followRestores(session, state, past);
    }
    while (!isDone(state, past)) {
      step(access.locked(session), past, detachedRows(session, state));
      state = positions.read().orElseThrow();
      session.connection.commit();
      if (mayHaveLostRows || !past.moved().all().isEmpty()) {
        countDetached(session, state);
      }
    }
    state = followRestores(session, state, past);
    // If that check has found lost rows, it has reset the applied erasures. They run once more, and
    // now reach those rows.
    return isDone(state, past) ? state : keepUp(session, state, past);
  }

  DetachedRows detachedRows(Session session, State state) {
    return new DetachedRows(
        access.table(session), access.positions(session), log, restores.origins(state));
  }

  /** Detaches the rows whose entries a restore has lost, if any origin is due for that check. */
  private State followRestores(Session session, State before, Target.Past past)
      throws SQLException, TargetException {
    if (restores.due(before).isEmpty()) {
      return before;
    }
    access.locked(session);
    Restores.Finding finding =
        restores.compare(access.table(session), access.positions(session), past);
    if (finding.lostWrites() && staleEntries != null) {
      staleEntries.markRestore(session);
    }
    State state = access.positions(session).read().orElseThrow();
    session.connection.commit();
    restores.committed(finding);
    if (finding.lostErasures()) {
      loss = new Loss(0, true);
    }
    countDetached(session, state);
    return state;
  }

  /**
   * Counts the lost and the moved rows, and keeps the number of lost ones for {@link #takeLoss}.
   */
  void countDetached(Session session, State state) throws SQLException {
    Set<Origin> origins = restores.origins(state);
    long lost = access.table(session).countDetached(origins, Table.LOST);
    hasMovedRows = access.table(session).countDetached(origins, Table.MOVED) > 0;
    mayHaveLostRows = lost > 0;
    loss = new Loss(lost, loss != null && loss.erasures());
  }

  /** The result of the last count; empty if there has been none since the last call. */
  Optional<Loss> takeLoss() {
    Optional<Loss> found = Optional.ofNullable(loss);
    loss = null;
    return found;
  }

  /** Deletes the rows of a fork's given-up side that no copy has taken over. */
  void deleteMoved() throws TargetException {
    if (hasMovedRows) {
      deleteDetached(Table.MOVED);
      hasMovedRows = false;
    }
  }

  /** Deletes the rows that are detached as {@link Table#LOST}, or those as {@link Table#MOVED}. */
  void deleteDetached(long detachedAs) throws TargetException {
    access.connected(
        session -> {
          access
              .table(session)
              .deleteDetached(restores.origins(access.locked(session)), detachedAs);
          session.connection.commit();
          return true;
        });
  }

  /** Whether the table has had all forks and erasures. Restores are not considered. */
  static boolean isDone(State state, Target.Past past) {
    return hasFollowedForks(state, past)
        && past.erasures().all().stream().allMatch(state.owner()::hasHad);
  }

  /**
   * Whether both the applied erasures and every cursor take all resolved forks into account. The
   * two are tested apart, because a rewind or a new epoch can change a cursor alone. A cursor is up
   * to date if correcting it changes nothing.
   */
  private static boolean hasFollowedForks(State state, Target.Past past) {
    return state.owner().moves() >= past.moved().all().size()
        && state.cursors().values().stream()
            .allMatch(one -> past.moved().correct(one.reached()).equals(one.reached()));
  }

  /** Follows the resolved forks, and applies the next few erasures. Call it under the lock. */
  private static void step(State state, Target.Past past, DetachedRows detached)
      throws SQLException {
    Table table = detached.table();
    Positions positions = detached.positions();
    followForks(state, past, table, positions);
    Owner owner = state.owner();
    int moves = past.moved().all().size();
    // After a fork, the same stamps can name other erasures, so all erasures are applied again.
    Owner known =
        owner.moves() < moves
            ? new Owner(owner.sink(), VersionVector.EMPTY, VersionVector.EMPTY, moves)
            : owner;
    // The owner stores only the greatest applied version of each origin, so the erasures go in the
    // order of their versions. It stores their times too, because a restored node reuses versions.
    List<ErasureCell> due =
        past.erasures().all().stream()
            .filter(one -> !known.hasHad(one))
            .sorted(Comparator.comparingLong(ErasureCell::version))
            .limit(ERASURES_AT_ONCE)
            .toList();

    for (ErasureCell erasure : due) {
      if (erasure.scope() == null) {
        table.erase(erasure);
      } else if (!new SiteRows(table, erasure, erasure.scope()).delete()) {
        // Rows with the erased id remain, and it is unclear whether the site means one of them.
        new StoredDoubts(positions)
            .raise(Cause.AMBIGUITY, detached.log().now(), VersionVector.EMPTY);
      }
      detached.erase(erasure, past.moved());
    }

    positions.put(
        new Owner(
            owner.sink(),
            known.erased().merge(greatest(due, ErasureCell::version)),
            known.times().merge(greatest(due, ErasureCell::timestamp)),
            known.moves()));
  }

  /** Detaches the rows of given-up sides, and sets the cursors back to before them. */
  private static void followForks(State state, Target.Past past, Table table, Positions positions)
      throws SQLException {
    List<MovedRange> givenUp = new ArrayList<>();
    for (Map.Entry<Long, Cursor> one : state.cursors().entrySet()) {
      VersionVector reached = one.getValue().reached();
      VersionVector refused = one.getValue().refused();
      for (MovedRanges.Recorded moved : past.moved().all()) {
        MovedRange range = moved.range();
        // The cursor has read into a range whose versions now name other entries. The rows of that
        // range are detached, and the cursor goes back before it. The feed then brings the entries
        // that are there now, and the copies of the moved entries, which take over their old rows.
        if (moved.affects(reached)) {
          table.detach(range.origin(), range.after(), range.upTo(), Table.MOVED);
          givenUp.add(range);
          reached = MovedRanges.lowered(reached, range.origin(), range.after());
          refused = MovedRanges.lowered(refused, range.origin(), range.after());
        }
        // The cursor records that it was checked against this range, so it goes back only once.
        reached = moved.accept(reached);
      }
      positions.put(one.getKey(), new Cursor(reached, refused, one.getValue().times()));
    }
    // A given-up side may have had corrections. The entries that they voided are delivered again.
    for (MovedRange range : givenUp) {
      new Voids(positions).undo(range.origin(), range.after());
    }
  }

  /**
   * Records the erasures that this node lacks as not applied. Call it before inserting rows. For
   * example, n2 has applied an erasure to the table during a split, and n1, which lacks it, now
   * inserts a row of the erased key. The erasure must then run again.
   */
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
