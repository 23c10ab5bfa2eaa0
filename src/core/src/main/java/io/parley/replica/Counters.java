package io.parley.replica;

import io.parley.crdt.GCounter;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.replica.internal.field.Checks;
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
   * The counter of this name from its shares and resets; one without shares is zero. Safe for any
   * thread.
   */
  public static PnCounter of(String name, List<CounterCell> shares, ReplicaState state) {
    List<PnCounter> parts = new ArrayList<>();
    parts.add(CounterView.of(shares).value());
    if (reserved(name)) {
      Map<Origin, Long> entries = new HashMap<>();
      state.states().forEach((origin, of) -> entries.put(origin, of.log().size()));
      parts.add(new PnCounter(GCounter.of(entries), GCounter.EMPTY));
    }
    return PnCounter.merged(parts);
  }

  /** Resets the shares that this node has, and returns the counter as it was. */
  public static PnCounter reset(WriteBatch batch, String name) {
    List<CounterCell> cells = batch.named(CounterCell.KIND, notReserved(name));
    for (CounterCell seen : cells) {
      if (seen.live()) {
        batch.write(seen::resetAt);
      }
    }
    return CounterView.of(cells).value();
  }

  static String notReserved(String name) {
    if (reserved(Checks.name(name))) {
      throw new InvalidInputException(
          "counter: got "
              + name
              + ", want one that the log does not keep itself. \"events\" and \"activity\" are built in, so choose another name.");
    }
    return name;
  }
}
