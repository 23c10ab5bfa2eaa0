package io.parley.replica.internal.lane;

/** An attempt must be stamped later than this node can stamp yet, and has written nothing. */
public final class ClockBehindException extends RuntimeException {

  private static final long serialVersionUID = 1;

  ClockBehindException(long after, long time) {
    super(
        "Parley-Time: got %d, which is too far ahead of this node's time, %d. Nothing was written; try again, or ask another node"
            .formatted(after, time),
        null,
        false,
        false);
  }
}
