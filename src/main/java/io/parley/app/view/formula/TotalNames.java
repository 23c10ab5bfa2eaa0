package io.parley.app.view.formula;

import io.parley.json.Pointer;

/** The names of a formula over totals, which can also read other rows of the result. */
public interface TotalNames extends Names {
  /** The functions that evaluate their argument in other rows. */
  enum WindowFunction {
    TOTAL,
    PREVIOUS,
    RUNNING
  }

  /**
   * Gives a call the pointer under which the {@link Scope} has its result. It may throw as {@link
   * #resolve} does.
   */
  Pointer call(WindowFunction function, Formula argument);
}
