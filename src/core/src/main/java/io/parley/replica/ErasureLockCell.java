package io.parley.replica;

import io.parley.replica.internal.scan.CellMerge;

/**
 * A replicated <b>lock</b>, which forbids erasure in one stream. {@link PatternLockCell} does the
 * same for all streams that match a pattern, and {@link PolicyTable} answers whether a stream is
 * locked.
 *
 * <p>A lock cannot be undone: it has no tombstone, and only another lock of the same stream
 * replaces it. If two nodes lock a stream concurrently, both cells say the same, and every node
 * keeps the earlier one.
 *
 * @param name the name of the stream, without wildcards
 */
public record ErasureLockCell(Stamp stamp, String name) implements NamedCell {

  public static final CellKind<ErasureLockCell> KIND =
      new CellKind<>(
          /* tag= */ 16,
          ErasureLockCell.class,
          /* ofEachOrigin= */ false,
          (stamp, in) -> new ErasureLockCell(stamp, in.name()));

  /** Adds each committed lock to the {@link PolicyTable} in memory. */
  static final KindBehavior<ErasureLockCell> BEHAVIOR =
      new PolicyBehavior<>(KIND, (table, cell) -> table.addLock(cell.name));

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public ErasureLockCell {
    StreamPattern.requireName(name);
  }

  @Override
  public CellKind<ErasureLockCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name);
  }

  @Override
  public boolean replaces(NamedCell other) {
    return CellMerge.ORDER.compare(this, other) < 0;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
