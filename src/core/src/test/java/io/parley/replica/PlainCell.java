package io.parley.replica;

import io.parley.replica.internal.scan.CellMerge;

/**
 * A kind that declares no behavior. The earliest write of a name wins, so a copy loses against its
 * original.
 */
public record PlainCell(Stamp stamp, String name, String text) implements NamedCell {
  public static final CellKind<PlainCell> KIND =
      new CellKind<>(
          1000, PlainCell.class, false, (stamp, in) -> new PlainCell(stamp, in.name(), in.name()));

  @Override
  public CellKind<PlainCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).text(text);
  }

  @Override
  public boolean replaces(NamedCell other) {
    return CellMerge.ORDER.compare(this, other) < 0;
  }
}
