package io.parley.replica.internal.lane;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One sending of a lane's request to a node. All times are timestamps of the nodes' hybrid clock.
 *
 * @param lane the name of the lane's marks
 * @param number the request's number in the lane
 * @param after the writes are stamped later than this; 0 if the client has no such need
 * @param deadline no write is stamped later than this
 * @param earlier the attempts that may have applied the request before, the first one first
 */
public record Attempt(String lane, long number, long after, long deadline, List<Earlier> earlier) {

  /** The most attempts of one request. */
  public static final int MAX = 16;

  /** The most lines of a request, so that its mark fits a message. */
  public static final int MAX_LINES = 10_000;

  /** How long after its first deadline a request can fail over. */
  public static final Duration WINDOW = Duration.ofMinutes(5);

  /** How far a deadline may be ahead of the node's time. It bounds the life of a mark. */
  static final long MAX_DEADLINE_MICROS = TimeUnit.MINUTES.toMicros(2);

  /** An attempt whose outcome the client does not know. */
  public record Earlier(String node, long deadline) {}

  public Attempt {
    earlier = List.copyOf(earlier);
  }

  /** Counts the request's attempts from 1. */
  public int ordinal() {
    return earlier.size() + 1;
  }

  public boolean isFailover() {
    return !earlier.isEmpty();
  }

  /** No earlier attempt can be stamped later than this; 0 if there is none. */
  long earlierDeadline() {
    long latest = 0;
    for (Earlier one : earlier) {
      latest = Math.max(latest, one.deadline());
    }
    return latest;
  }

  /**
   * Whether the first attempt's mark may be gone. A node that has lost it to a tombstone has a
   * later timestamp than the mark's expiry, so this does not depend on its wall clock.
   */
  boolean isTooLate(long timestamp) {
    return timestamp - windowMicros() > earlier.getFirst().deadline();
  }

  /** When this attempt's mark may end: a whole window after the request can last fail over. */
  long expires() {
    return deadline + 2 * windowMicros();
  }

  private static long windowMicros() {
    return TimeUnit.MICROSECONDS.convert(WINDOW);
  }
}
