package io.parley.replica;

import org.jspecify.annotations.Nullable;

/** The kind and name of a {@link NamedCell}. Only cells with equal keys can replace each other. */
public record CellKey(CellKind<?> kind, String name) {
  /** The key of a cell. */
  public static CellKey of(NamedCell cell) {
    return new CellKey(cell.kind(), cell.name());
  }

  /**
   * Compares only the kind's tag. The generated method would compare all its fields, on every
   * write.
   */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CellKey key && kind.tag() == key.kind.tag() && name.equals(key.name);
  }

  @Override
  public int hashCode() {
    return 31 * name.hashCode() + kind.tag();
  }
}
