package io.parley.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Brings back cells that were replaced by writes which this node has since given up. */
public final class DisplacedCells {
  private DisplacedCells() {}

  /** What stores those of a peer's named cells that should be here and are not. */
  public static Optional<RepairStore.Rewrite> restore(Replica replica, Delta delta) {
    OriginState state = replica.state().of(delta.origin());
    List<NamedCell> missing = new ArrayList<>();
    for (Cell cell : delta.cells()) {
      if (cell instanceof NamedCell named
          && cell.version() <= state.version()
          && replica
              .store()
              .cells(cell.origin(), cell.version() - 1, cell.version(), 1, 1)
              .isEmpty()
          && !new LateMerge(replica).isReplaced(named)) {
        missing.add(named);
        state =
            state.with(
                named.live() ? state.cells().add(named.canonical()) : state.cells(),
                state.usage().plus(named.usage()));
      }
    }
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(new LateMerge(replica).rewrite(state, missing, List.of()));
  }
}
