package io.parley.node.sink;

import io.parley.node.view.View;
import io.parley.view.index.ViewReader;
import java.util.function.Function;

/** Reads a view as its users do, so that what its statements have billed decides what counts. */
public interface ViewReads {
  /** As {@link View#read}. */
  <T> View.Result<T> read(View view, boolean partial, Function<ViewReader, T> query);
}
