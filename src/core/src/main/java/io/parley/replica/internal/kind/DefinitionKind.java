package io.parley.replica.internal.kind;

import org.jspecify.annotations.Nullable;

/**
 * Reads and makes the cells of {@link Definition}s, whose class programs must not see.
 *
 * @param <K> the type of a kind of cell
 * @param <C> the type of a cell
 * @param <S> the type of a stamp
 */
public interface DefinitionKind<K, C, S> {
  K kind();

  /** The name of the cell that holds a definition. */
  String cellName(String kind, String name);

  /**
   * Makes the cell of a definition.
   *
   * @param json null deletes the definition
   */
  C cell(S stamp, String kind, String name, @Nullable String json);

  /** Null if the cell is a deletion. */
  @Nullable Definition read(C cell);
}
