package io.parley.replica;

import io.parley.crdt.Origin;
import java.util.List;
import java.util.Optional;

/**
 * Restores named cells after this node has given up its side of a fork. Writes of that side may
 * have replaced older cells, such as a register's value. Those count again now, and gossip does not
 * resend them, so they are taken from a peer.
 */
public final class DisplacedCells {
  private DisplacedCells() {}

  /**
   * The rewrite that stores those of a peer's named cells that are missing here; empty if none are.
   */
  public static Optional<RepairStore.Rewrite> restore(Replica replica, Delta delta) {
    OriginState state = replica.state().of(delta.origin());
    List<NamedCell> missing = missing(replica, delta);
    for (NamedCell named : missing) {
      state =
          state.with(
              named.live() ? state.cells().add(named.canonical()) : state.cells(),
              state.usage().plus(named.usage()));
    }
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(new LateMerge(replica).rewrite(state, missing, List.of()));
  }

  /**
   * Writes new tombstones for a peer's cells that the given-up side had deleted, where its own
   * tombstones are already purged. All other writes of that side must have been written again.
   *
   * @param purged the timestamp of that side's last purged tombstone
   */
  public static void deleteAgain(
      Replica replica, Delta delta, Origin forked, long purged, WriteBatch batch) {
    for (NamedCell cell : missing(replica, delta)) {
      // Every other write of the given-up side has a copy by now, which would replace the cell. So
      // if the cell is still missing, and older than a purged tombstone, that side had deleted it.
      if (cell.live() && cell.timestamp() <= purged) {
        CellKinds.behavior(cell).deleteAgain(cell, forked, batch);
      }
    }
  }

  /**
   * The peer's named cells whose versions this node has passed, but which it neither has, nor has
   * replaced or purged.
   */
  private static List<NamedCell> missing(Replica replica, Delta delta) {
    return delta.cells().stream()
        .filter(NamedCell.class::isInstance)
        .map(NamedCell.class::cast)
        .filter(cell -> cell.version() <= replica.state().version(cell.origin()))
        .filter(
            cell ->
                replica
                    .store()
                    .cells(cell.origin(), cell.version() - 1, cell.version(), 1, 1)
                    .isEmpty())
        .filter(cell -> new LateMerge(replica).isMissing(cell))
        .toList();
  }
}
