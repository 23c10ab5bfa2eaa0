package io.parley.app.view.service;

import io.parley.app.view.index.Counts;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * How far a view is at this node.
 *
 * @param lag the writes of all kinds and streams that the view has yet to pass
 * @param progress the share of all writes that it has passed, from 0 to 1
 * @param rebuilding how far it has read entries again after a change or an upgrade, from 0 to 1
 * @param problem why it does not advance
 */
public record ViewStatus(
    State state,
    long lag,
    double progress,
    OptionalDouble rebuilding,
    Counts counts,
    @Nullable String problem) {

  /** What the view is doing. */
  public enum State {
    /** It has yet to reach the end of the log, or to read changed periods again. */
    FILLING,
    READY,
    /** Its last step has failed, or this release cannot read its definition. */
    FAILING
  }
}
