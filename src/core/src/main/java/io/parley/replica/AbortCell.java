package io.parley.replica;

import io.parley.replica.internal.field.Checks;
import org.jspecify.annotations.Nullable;

/**
 * Aborts a checkpoint that is still collecting states. A <b>barrier</b> is the {@link BarrierCell}
 * that opened it.
 *
 * @param opened the timestamp of the latest barrier that its writer knew
 * @param series the checkpoint's series; null: none
 */
public record AbortCell(Stamp stamp, String id, long opened, @Nullable String series)
    implements CheckpointCell {
  public static final CellKind<AbortCell> KIND =
      new CellKind<>(
          6,
          AbortCell.class,
          false,
          (stamp, in) -> new AbortCell(stamp, in.name(), in.natural(), in.text()));

  static final KindBehavior<AbortCell> BEHAVIOR =
      new CheckpointBehavior<>(KIND, KindBehavior.InFork.DROP);

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public AbortCell {
    BarrierCell.requireId(id);
    Checks.opened(opened, stamp.timestamp());
    Checks.series(series);
  }

  /** The abort of a checkpoint without a series. */
  public AbortCell(Stamp stamp, String id, long opened) {
    this(stamp, id, opened, null);
  }

  @Override
  public AbortCell at(Stamp stamp, long opened) {
    return new AbortCell(stamp, id, opened, series);
  }

  @Override
  public CellKind<AbortCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(id).number(opened).text(series);
  }
}
