package io.parley.replica;

import org.jspecify.annotations.Nullable;

/** Cells with equal keys may replace each other. */
public record CellKey(CellKind<?> kind, String name) {
  /** The key of a cell. */
  public static CellKey of(NamedCell cell) {
    return new CellKey(cell.kind(), cell.name());
  }

  /** Written out, because each write compares several keys, and a kind has many components. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CellKey key && kind.tag() == key.kind.tag() && name.equals(key.name);
  }

  @Override
  public int hashCode() {
    return 31 * name.hashCode() + kind.tag();
  }
}
