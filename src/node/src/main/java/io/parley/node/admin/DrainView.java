package io.parley.node.admin;

import java.util.List;

/**
 * The progress of a drain.
 *
 * @param waitingFor why a draining node is not safe to stop yet, in sentences
 */
public record DrainView(State state, List<String> waitingFor) {
  /** Copies the list. */
  public DrainView {
    waitingFor = List.copyOf(waitingFor);
  }

  /** The stages of a drain. */
  public enum State {
    /** No drain is in progress. */
    SERVING,
    /** The node refuses writes and waits for its peers. */
    DRAINING,
    /** The node refuses writes and is safe to stop. */
    DRAINED
  }
}
