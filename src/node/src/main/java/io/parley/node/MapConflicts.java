package io.parley.node;

import io.parley.concurrent.SerialTask;
import io.parley.replica.Changes;
import io.parley.replica.ElementCell;
import io.parley.replica.NamedCell;
import io.parley.replica.StoreException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Counts the entries of maps that have several values, for a metric. A count reads the names of all
 * entries, so it runs only after a map has changed, and pauses long between runs. Thread-safe.
 */
final class MapConflicts {
  /** The pause after a count, as a multiple of its duration. */
  private static final int PAUSE_FACTOR = 50;

  private final LongSupplier query;
  private final SerialTask task;
  private volatile boolean changed = true;

  /** The {@link System#nanoTime} at which the pause ends. */
  private volatile long due = System.nanoTime();

  private volatile double count = Double.NaN;

  MapConflicts(LongSupplier query, Executor executor) {
    this.query = query;
    this.task = new SerialTask(executor, this::count);
  }

  Component component() {
    return new Component("the count of conflicts")
        .metrics(
            all ->
                all.gauge(
                    "parley.map.conflicts",
                    "Entries of maps that have several values",
                    () -> this,
                    self -> self.count))
        .committed(this::committed)
        .tick(this::tick)
        .stop(task::stop);
  }

  private void committed(Changes changes) {
    if (!changed && (hasEntry(changes.put()) || hasEntry(changes.removed()))) {
      changed = true;
    }
  }

  private static boolean hasEntry(List<NamedCell> cells) {
    for (NamedCell cell : cells) {
      if (cell.kind().tag() == ElementCell.MAP.tag()) {
        return true;
      }
    }
    return false;
  }

  private void tick() {
    if (changed && System.nanoTime() - due >= 0) {
      task.ask();
    }
  }

  private void count() {
    long start = System.nanoTime();
    // A tick during the previous count has asked for this one, before the pause was set.
    if (start - due < 0) {
      return;
    }
    // It is cleared before the query, so that a change during the query causes another count.
    changed = false;
    try {
      count = query.getAsLong();
      due = System.nanoTime() + PAUSE_FACTOR * (System.nanoTime() - start);
    } catch (StoreException e) {
      // The status reports a failing store. The next tick tries again.
      count = Double.NaN;
      changed = true;
    }
  }
}
