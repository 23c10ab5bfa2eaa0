package io.parley.gossip.internal.turn;

import io.parley.gossip.ClockReading;
import io.parley.replica.Refusal;
import java.util.EnumMap;
import java.util.Map;

/**
 * What the handlers of messages share during a turn, which is one transaction of the writer: the
 * time, the responses that wait for the commit, and the count of refused messages.
 */
public final class Turn {
  /** The placeholder before the first reading. */
  public static final ClockReading NO_READING = new ClockReading(0, 0);

  private final CommitHooks hooks = new CommitHooks();
  private final Map<Refusal, Long> refused = new EnumMap<>(Refusal.class);
  private ClockReading now = NO_READING;
  private long round;

  public CommitHooks hooks() {
    return hooks;
  }

  public void begin(ClockReading reading, long currentRound) {
    now = reading;
    round = currentRound;
  }

  public ClockReading now() {
    return now;
  }

  public long elapsed() {
    return now.elapsed();
  }

  public long round() {
    return round;
  }

  /** Runs an action if this turn commits (I1). */
  public void afterCommit(Runnable action) {
    hooks.add(action);
  }

  public void refuse(Refusal reason) {
    refused.merge(reason, 1L, Long::sum);
  }

  /** The refusals of all turns so far. */
  public Map<Refusal, Long> refused() {
    return refused;
  }
}
