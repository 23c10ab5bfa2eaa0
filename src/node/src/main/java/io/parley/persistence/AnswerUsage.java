package io.parley.persistence;

import io.parley.persistence.wipe.StoredResponses;

/** The number and the size of the stored responses to idempotency keys, and of those in lanes. */
public record AnswerUsage(long keys, long keyBytes, long lanes, long laneBytes) {
  public static final AnswerUsage NONE = new AnswerUsage(0, 0, 0, 0);

  public long bytes() {
    return keyBytes + laneBytes;
  }

  /**
   * Adds responses, or subtracts them if the amounts are negative.
   *
   * @param name under which they are stored, which tells a lane from a key
   */
  public AnswerUsage plus(String name, long count, long bytes) {
    return StoredResponses.isLane(name)
        ? new AnswerUsage(keys, keyBytes, lanes + count, laneBytes + bytes)
        : new AnswerUsage(keys + count, keyBytes + bytes, lanes, laneBytes);
  }
}
