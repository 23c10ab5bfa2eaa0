package io.parley.replica;

import io.parley.crdt.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Merges restored named cells with their rivals. Cells that arrived while a row was damaged or
 * missing could not be merged with it, so that is made up for here. Both are in their origins'
 * hashes already, so only the cells that lose change a hash.
 */
final class LateMerge {
  private final Replica replica;
  private final Map<Origin, OriginState> states = new TreeMap<>();

  /** The cells of each name that was looked at, including the effects of the merges so far. */
  private final Map<CellKey, List<NamedCell>> kept = new HashMap<>();

  private final Set<Stamp> removed = new LinkedHashSet<>();
  private CheckpointCells checkpoints;

  LateMerge(Replica replica) {
    this.replica = replica;
    this.checkpoints = replica.state().checkpoints();
  }

  /** Whether an intact cell here replaces this one. */
  boolean isReplaced(NamedCell cell) {
    CheckpointCells.Added added = CellKinds.behavior(cell).addTo(checkpoints, cell);
    return added != null
        ? !added.taken() && !checkpoints.all().contains(cell)
        : rivals(cell).stream().anyMatch(rival -> rival.replaces(cell));
  }

  /** Whether a peer's cell that has no row here was neither replaced nor purged. */
  boolean isMissing(NamedCell cell) {
    // Whether a counter's reset could be purged depends on the registered nodes, which are not
    // known here. Passing none makes every reset count as missing. That is the safe error: a
    // needless tombstone changes no value, whereas a lost reset would let its share count again.
    boolean purged =
        !cell.live()
            && cell.version() <= state(cell.origin()).pruning().purgedVersion()
            && cell.isPurgeable(() -> rivals(cell), node -> false);
    return !purged && !isReplaced(cell);
  }

  private OriginState state(Origin origin) {
    return states.getOrDefault(origin, replica.state().of(origin));
  }

  /** The intact cells with the same kind and name. */
  List<NamedCell> rivals(NamedCell cell) {
    return kept.computeIfAbsent(
        CellKey.of(cell), key -> new ArrayList<>(stored(key.kind(), key.name())));
  }

  private <C extends NamedCell> List<C> stored(CellKind<C> kind, String name) {
    return DamagedException.skipping(kind, () -> replica.store().named(kind, name));
  }

  /**
   * What to write. Call it once.
   *
   * @param state of the cells' origin; it counts them, and none of the dropped rows
   * @param dropped versions whose damaged rows are deleted
   */
  RepairStore.Rewrite rewrite(
      OriginState state, Collection<NamedCell> cells, Collection<Long> dropped) {
    states.put(state.origin(), state);
    // A damaged row's timestamp is not known, so 0 stands in for it.
    dropped.forEach(version -> removed.add(new Stamp(state.origin(), version, 0)));
    cells.forEach(this::merge);
    return new RepairStore.Rewrite(
        List.copyOf(states.values()),
        cells.stream().filter(cell -> !removed.contains(cell.stamp())).toList(),
        List.copyOf(removed));
  }

  private void merge(NamedCell cell) {
    if (isReplaced(cell)) {
      remove(cell);
      return;
    }
    CheckpointCells.Added added = CellKinds.behavior(cell).addTo(checkpoints, cell);
    if (added != null) {
      checkpoints = added.after();
      added.removed().forEach(this::remove);
    } else {
      List<NamedCell> rivals = rivals(cell);
      rivals.stream().filter(cell::replaces).forEach(this::remove);
      rivals.removeIf(cell::replaces);
      rivals.add(cell);
      if (cell.live() && cell.deletableFrom() <= replica.state().purgedTimestamp()) {
        // While the row was damaged or missing, a tombstone for this cell may have arrived and been
        // purged. The cell would then bring a deleted value back, so this node must compare it with
        // its peers' cells (I20).
        OriginState state = state(cell.origin());
        states.put(cell.origin(), state.with(state.pruning().unreconciledUpTo(cell.version())));
      }
    }
  }

  private void remove(NamedCell cell) {
    if (removed.add(cell.stamp())) {
      OriginState state = state(cell.origin());
      states.put(
          cell.origin(),
          state.with(
              cell.live() ? state.cells().remove(cell.canonical()) : state.cells(),
              state.usage().minus(cell.usage())));
    }
  }
}
