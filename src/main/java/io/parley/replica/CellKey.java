package io.parley.replica;

/** Cells with equal keys may replace each other. */
public record CellKey(CellKind<?> kind, String name) {
  /** The key of a cell. */
  public static CellKey of(NamedCell cell) {
    return new CellKey(cell.kind(), cell.name());
  }
}
