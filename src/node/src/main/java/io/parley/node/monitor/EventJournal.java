package io.parley.node.monitor;

import io.parley.persistence.admin.ClusterEvent;
import io.parley.persistence.admin.StoredClusterEvents;
import io.parley.replica.StoreException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Records the cluster events that this node saw, in the database and in the log. Retries failed
 * database writes. Thread-safe.
 */
public final class EventJournal {
  private static final System.Logger LOG = System.getLogger("io.parley.events");

  /** How many events are kept: enough for weeks in a busy cluster. */
  static final int KEPT = 5_000;

  /** How many events are buffered while the database is down. Older ones remain only in the log. */
  static final int WAITING = 256;

  private static final Map<ClusterEvent.Severity, Level> LEVELS =
      Map.of(
          ClusterEvent.Severity.INFO, Level.INFO,
          ClusterEvent.Severity.WARNING, Level.WARNING,
          ClusterEvent.Severity.ERROR, Level.ERROR);

  private final StoredClusterEvents stored;
  private final List<ClusterEvent> waiting = new ArrayList<>();

  EventJournal(StoredClusterEvents stored) {
    this.stored = stored;
  }

  /** Logs and buffers an event; {@link #flush} stores it. */
  synchronized void add(ClusterEvent event) {
    LOG.log(LEVELS.get(event.kind().severity()), event.text());
    if (waiting.size() == WAITING) {
      waiting.remove(0);
    }
    waiting.add(event);
  }

  /** Stores the buffered events if the database is available. */
  synchronized void flush() {
    if (waiting.isEmpty()) {
      return;
    }
    try {
      stored.add(waiting, KEPT);
      waiting.clear();
    } catch (StoreException e) {
      LOG.log(Level.DEBUG, "Cannot store events now; will retry", e);
    }
  }

  /** Events with a number below {@code before}, the newest first. */
  public List<ClusterEvent> before(long before, int max) {
    return stored.before(before, max);
  }
}
