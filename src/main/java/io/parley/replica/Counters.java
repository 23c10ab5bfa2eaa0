package io.parley.replica;

import io.parley.crdt.GCounter;
import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counters as their readers see them: the named ones, and the two that the log keeps itself.
 *
 * <p>{@link #EVENTS} only grows: one for each entry. {@link #ACTIVITY} goes up by one for each
 * entry and down by one for each removal. Their increments are the logs' sizes and are not stored a
 * second time.
 */
public final class Counters {
  /** Entries ever appended. */
  public static final String EVENTS = "events";

  /** Entries appended minus removals recorded. */
  public static final String ACTIVITY = "activity";

  private Counters() {}

  /** Whether only the log itself writes this counter. */
  public static boolean reserved(String name) {
    return name.equals(EVENTS) || name.equals(ACTIVITY);
  }

  /**
   * The counter of this name from its stored shares; one without shares is zero. Safe for any
   * thread.
   */
  public static PnCounter of(String name, List<CounterCell> shares, ReplicaState state) {
    List<PnCounter> parts = new ArrayList<>();
    shares.forEach(share -> parts.add(share.counter()));
    if (reserved(name)) {
      Map<Origin, Long> entries = new HashMap<>();
      state.states().forEach((origin, of) -> entries.put(origin, of.log().size()));
      parts.add(new PnCounter(GCounter.of(entries), GCounter.EMPTY));
    }
    return PnCounter.merged(parts);
  }
}
