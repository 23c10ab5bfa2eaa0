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
   * Registers a call such as {@code previous(amount)}. The formula does not evaluate the call
   * itself, but treats it as a name: it passes the returned pointer to {@link Scope#get}, which
   * must supply the result. It may throw as {@link #resolve} does.
   */
  Pointer call(WindowFunction function, Formula argument);
}
