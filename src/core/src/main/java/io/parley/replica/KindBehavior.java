package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.replica.internal.kind.KindTraits;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * How merging, expiry, restamping and the resolution of forks treat the cells of one kind. Each
 * kind declares one, overrides what differs, and is listed in {@link CellKinds}. The defaults keep
 * every cell: it merges by name, a fork's resolution writes it again, and snapshots and exports
 * hold it.
 *
 * <p>These are not methods of the cells, because a cell's methods are public and can never change.
 */
class KindBehavior<C extends NamedCell> implements KindTraits<C> {
  /** What a resolution does with a cell that the other side of a fork has not superseded. */
  enum InFork {
    REWRITE,
    /** For cells that are bound to their time, or to versions that are given up. */
    DROP
  }

  private final CellKind<C> kind;
  private final String label;
  private final InFork inFork;

  KindBehavior(CellKind<C> kind, String label) {
    this(kind, label, InFork.REWRITE);
  }

  KindBehavior(CellKind<C> kind, String label, InFork inFork) {
    this.kind = kind;
    this.label = label;
    this.inFork = inFork;
  }

  final CellKind<C> kind() {
    return kind;
  }

  @Override
  public final String label() {
    return label;
  }

  final InFork inFork() {
    return inFork;
  }

  // ---- merging ----

  /** Merges a cell with those of the checkpoints; null if it {@link #mergesByName}. */
  CheckpointCells.@Nullable Added addTo(CheckpointCells checkpoints, C cell) {
    return null;
  }

  /** Stages what must commit together with a new cell, whether local or remote. */
  void staged(C cell, WriteSet writeSet) {}

  /**
   * The cell with a corrected timestamp.
   *
   * @param checkpoints moves a cell of a checkpoint, together with the time of its barrier
   */
  NamedCell restamped(
      C cell, Stamp stamp, BiFunction<CheckpointCell, Stamp, CheckpointCell> checkpoints) {
    return kind.read(stamp, cell.content());
  }

  /** Writes the tombstone of an expired value. A kind with {@link #expires} must override this. */
  void expire(C cell, WriteBatch batch) {}

  // ---- forks ----

  /** False for a cell that only describes its history, and so is given up with it. */
  boolean isListed() {
    return true;
  }

  /** Takes note of a peer's cell that competes with one of the forked origin here. */
  void contested(C theirs, ForkedCounters counters) {}

  /** What to do with a cell that only this node's side has. */
  ForkedWrite forked(C cell, ForkedSide side) {
    return side.asDeclared(cell);
  }

  /**
   * Writes a cell under the batch's origin, and returns whether there was anything to write.
   *
   * @param amounts as in {@link ForkedWrite#rewrite}
   */
  boolean rewrite(
      C cell, ForkedWrite write, WriteBatch batch, Map<String, PnCounter.Share> amounts) {
    return write.copy(cell, batch);
  }

  /** The cell that is written in place of a forked one. */
  NamedCell copy(C cell, Stamp stamp) {
    return kind.read(stamp, cell.content());
  }

  /** Whether a forked cell can stay beside its copy until its side is removed. */
  boolean keepsOriginal() {
    return false;
  }

  /**
   * Writes the tombstone for a peer's cell that the given-up side had deleted and purged. A kind
   * with {@link NamedCell#deletableFrom} must override this, or such a cell comes back.
   */
  void deleteAgain(C cell, Origin forked, WriteBatch batch) {}

  /** Whether the cell sets or removes a rule for idle counters. */
  boolean definesCounterExpiry(C cell) {
    return false;
  }
}
