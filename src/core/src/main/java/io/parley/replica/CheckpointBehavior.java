package io.parley.replica;

import java.util.function.BiFunction;

/**
 * The {@link KindBehavior} of the cells of checkpoints. They do not merge by name in the store, but
 * in memory in {@link CheckpointCells}, because one removal can cover many names. Snapshots leave
 * them out.
 */
class CheckpointBehavior<C extends CheckpointCell> extends KindBehavior<C> {
  CheckpointBehavior(CellKind<C> kind, InFork inFork) {
    super(kind, "checkpoint", inFork);
  }

  @Override
  public boolean mergesByName() {
    return false;
  }

  @Override
  CheckpointCells.Added addTo(CheckpointCells checkpoints, C cell) {
    return checkpoints.add(cell);
  }

  @Override
  NamedCell restamped(
      C cell, Stamp stamp, BiFunction<CheckpointCell, Stamp, CheckpointCell> checkpoints) {
    return checkpoints.apply(cell, stamp);
  }

  @Override
  boolean keepsOriginal() {
    return true;
  }

  @Override
  public InSnapshot inSnapshot() {
    return InSnapshot.OMITTED;
  }
}
