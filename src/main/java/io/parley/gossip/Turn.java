package io.parley.gossip;

import io.parley.replica.Refusal;
import java.util.EnumMap;
import java.util.Map;

/**
 * What the handlers of messages share during a turn, which is one transaction of the writer: the
 * time, the responses that wait for the commit, and the count of refused messages.
 */
final class Turn {
  /** The placeholder before the first reading. */
  static final ClockReading NO_READING = new ClockReading(0, 0);

  private final CommitHooks hooks = new CommitHooks();
  private final Map<Refusal, Long> refused = new EnumMap<>(Refusal.class);
  private ClockReading now = NO_READING;
  private long round;

  CommitHooks hooks() {
    return hooks;
  }

  void begin(ClockReading reading, long currentRound) {
    now = reading;
    round = currentRound;
  }

  ClockReading now() {
    return now;
  }

  long elapsed() {
    return now.elapsed();
  }

  long round() {
    return round;
  }

  /** Runs an action if this turn commits (I1). */
  void afterCommit(Runnable action) {
    hooks.add(action);
  }

  void refuse(Refusal reason) {
    refused.merge(reason, 1L, Long::sum);
  }

  /** The refusals of all turns so far. */
  Map<Refusal, Long> refused() {
    return refused;
  }
}
