package io.parley.replica;

/**
 * The abort of an open checkpoint.
 *
 * @param opened the timestamp of the latest barrier that its writer knew
 */
public record AbortCell(Stamp stamp, String id, long opened) implements CheckpointCell {
  public static final CellKind<AbortCell> KIND =
      new CellKind<>(
          6,
          0,
          AbortCell.class,
          false,
          (stamp, in) -> new AbortCell(stamp, in.name(), in.natural()));

  static final KindBehavior<AbortCell> BEHAVIOR =
      new CheckpointBehavior<>(KIND, KindBehavior.InFork.DROP);

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public AbortCell {
    BarrierCell.requireId(id);
    Checks.opened(opened, stamp.timestamp());
  }

  @Override
  public AbortCell at(Stamp stamp, long opened) {
    return new AbortCell(stamp, id, opened);
  }

  @Override
  public CellKind<AbortCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(id).number(opened);
  }
}
