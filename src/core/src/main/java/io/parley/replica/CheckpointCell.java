package io.parley.replica;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A cell of a checkpoint: its opening (the <b>barrier</b>), a submitted header, an abort or a
 * removal. Two that contradict each other both stay, so that every node sees the conflict; only a
 * {@link RemovalCell} replaces them.
 */
public sealed interface CheckpointCell extends NamedCell
    permits BarrierCell, HeaderCell, AbortCell, RemovalCell {

  /** The checkpoint's id. See {@link RemovalCell} for a removal of many checkpoints. */
  @Nullable String id();

  /** The checkpoint's series; null if it has none. */
  default @Nullable String series() {
    return null;
  }

  /** The timestamp of the barrier that it belongs to. A barrier returns its own timestamp. */
  long opened();

  /**
   * The same cell, written at another time.
   *
   * @param opened the new timestamp of the barrier that it belongs to; ignored for a barrier
   */
  CheckpointCell at(Stamp stamp, long opened);

  @Override
  default String name() {
    return Objects.requireNonNull(id(), "id");
  }

  @Override
  default boolean replaces(NamedCell other) {
    return false;
  }

  /**
   * Counts nothing against the storage limits, because these cells are few. {@link HeaderCell}
   * overrides it to count the size of its state.
   */
  @Override
  default Usage usage() {
    return Usage.NONE;
  }
}
