package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import jakarta.persistence.EntityManager;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Selects the entries of a page using only positions and sizes. It merges the origins' logs, which
 * are each in order.
 */
final class LogScan {
  /** Rows in an origin's first query. Small, because most origins have no more. */
  private static final int FIRST_ROWS = 16;

  private static final int MAX_ROWS = 256;

  private record Found(LogPosition at, int size) {}

  /** One origin's log from some place on. */
  private final class Log {
    private final Origin origin;
    private final int number;
    private final long end;
    private final Deque<Found> read = new ArrayDeque<>();
    private int rows = FIRST_ROWS;
    private long next;

    Log(Origin origin, int number, long from) {
      this.origin = origin;
      this.number = number;
      this.end = state.of(origin).log().size();
      this.next = from;
    }

    boolean hasNext() {
      if (read.isEmpty() && next < end) {
        for (Object[] row :
            em.createQuery(
                    "select e.id, e.stamp, e.sizeBytes from EntryRow e"
                        + " where e.id >= :from and e.id < :to order by e.id",
                    Object[].class)
                .setParameter("from", OriginKey.of(number, next))
                .setParameter("to", OriginKey.of(number, end))
                .setMaxResults(Math.min(rows, max + 1))
                .getResultList()) {
          LogPosition at = new LogPosition((Long) row[1], origin, OriginKey.number((Long) row[0]));
          read.add(new Found(at, (Integer) row[2]));
          next = at.sequence() + 1;
        }
        rows = MAX_ROWS;
      }
      return !read.isEmpty();
    }
  }

  private final EntityManager em;
  private final Origins origins;
  private final ReplicaState state;
  private final int max;
  private final long bytes;
  private final List<LogPosition> chosen = new ArrayList<>();
  private long chosenBytes;
  private boolean more;

  LogScan(EntityManager em, Origins origins, ReplicaState state, int max, long bytes) {
    this.em = em;
    this.origins = origins;
    this.state = state;
    this.max = max;
    this.bytes = bytes;
  }

  List<LogPosition> chosen() {
    return chosen;
  }

  boolean more() {
    return more;
  }

  void one(Origin origin, int number, long from) {
    Log log = new Log(origin, number, from);
    while (log.hasNext() && take(log.read.remove())) {
      // The next one.
    }
  }

  /**
   * @param after exclusive; null: from the beginning
   */
  void all(@Nullable LogPosition after) {
    PriorityQueue<Log> logs =
        new PriorityQueue<>(Comparator.comparing((Log log) -> log.read.element().at()));
    for (OriginState of : state.origins().values()) {
      long size = of.log().size();
      if (size > 0 && (after == null || of.timestamp() >= after.timestamp())) {
        int number = origins.number(em, of.origin()).orElseThrow();
        long from =
            after == null ? 0 : new LogSearch(em, number).fromTimestamp(after.timestamp(), size);
        Log log = new Log(of.origin(), number, from);
        // At one timestamp there is one entry of each origin at most.
        if (after != null && log.hasNext() && log.read.element().at().compareTo(after) <= 0) {
          log.read.remove();
        }
        if (log.hasNext()) {
          logs.add(log);
        }
      }
    }
    while (!logs.isEmpty()) {
      Log log = logs.remove();
      if (!take(log.read.remove())) {
        return;
      }
      if (log.hasNext()) {
        logs.add(log);
      }
    }
  }

  /** False when the page is full, with the entry left out. */
  private boolean take(Found found) {
    if (chosen.size() == max || (!chosen.isEmpty() && chosenBytes >= bytes)) {
      more = true;
      return false;
    }
    chosen.add(found.at());
    chosenBytes += found.size();
    return true;
  }
}
