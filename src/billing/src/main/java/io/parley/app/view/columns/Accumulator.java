package io.parley.app.view.columns;

import io.parley.app.view.query.Subtotal;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Computes one of a view's values for each cell of a {@link CellScan}, from its column. */
interface Accumulator {

  /** Adds a document's value to a cell. The documents must ascend. */
  void add(int cell, int doc) throws IOException;

  /** Returns the cell's figure, and empties the cell. It is null if no row has had the value. */
  Subtotal.@Nullable Figure take(int cell) throws IOException;
}
