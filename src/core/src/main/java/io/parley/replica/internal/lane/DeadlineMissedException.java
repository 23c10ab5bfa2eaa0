package io.parley.replica.internal.lane;

/** An attempt cannot be stamped by its deadline, and has written nothing. */
public final class DeadlineMissedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  DeadlineMissedException(long deadline, long time) {
    super(
        "Parley-Deadline: got %d, want one in the two minutes after this node's time, %d. This request wrote nothing"
            .formatted(deadline, time),
        null,
        false,
        false);
  }
}
