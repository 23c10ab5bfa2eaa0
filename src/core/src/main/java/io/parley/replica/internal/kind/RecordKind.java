package io.parley.replica.internal.kind;

import java.util.List;

/**
 * Reads and makes the cells of the records that features keep for themselves. Concurrent writes of
 * a record all stay, and its reader combines them.
 *
 * @param <K> the type of a kind of cell
 * @param <C> the type of a cell
 * @param <S> the type of a stamp
 */
public interface RecordKind<K, C, S> {
  K kind();

  /** Makes a cell that replaces the present ones of its name. */
  C cell(S stamp, String name, List<? extends C> present, byte[] value);

  /** Returns the cell's own array, which the caller must not change. */
  byte[] value(C cell);
}
