package io.parley.app.view.service;

import io.parley.app.view.index.Counts;
import org.jspecify.annotations.Nullable;

/**
 * How far a view is at this node.
 *
 * @param lag the writes of all kinds and streams that the view has yet to pass
 * @param progress the share of all writes that it has passed, from 0 to 1
 * @param problem why it does not advance
 */
public record ViewStatus(
    State state, long lag, double progress, Counts counts, @Nullable String problem) {

  /** What the view is doing. */
  public enum State {
    /** It has yet to reach the end of the log. */
    FILLING,
    READY,
    /** Its last step has failed, or this release cannot read its definition. */
    FAILING
  }
}
