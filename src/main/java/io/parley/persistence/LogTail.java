package io.parley.persistence;

import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.OriginState;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the entries at the end of the log, using only positions and sizes. */
final class LogTail {
  private final EntityManager em;
  private final Origins origins;
  private final Optional<LogPosition> before;
  private final int max;
  private long candidates;

  /** The sizes of at most {@code max} entries, by position. */
  private final TreeMap<LogPosition, Integer> latest = new TreeMap<>();

  LogTail(EntityManager em, Origins origins, Optional<LogPosition> before, int max) {
    this.em = em;
    this.origins = origins;
    this.before = before;
    this.max = max;
  }

  /** Selects entries, the newest first, until their payloads reach {@code bytes}. */
  List<LogPosition> chosen(Collection<OriginState> states, long bytes) {
    List<OriginState> byTime =
        states.stream()
            .filter(state -> state.log().size() > 0)
            .sorted(Comparator.comparingLong(OriginState::timestamp).reversed())
            .toList();
    for (OriginState state : byTime) {
      // This origin and the remaining ones have only older entries.
      if (latest.size() == max && state.timestamp() < latest.firstKey().timestamp()) {
        candidates += state.log().size();
        break;
      }
      read(state);
    }
    List<LogPosition> chosen = new ArrayList<>();
    long sum = 0;
    for (var one : latest.descendingMap().entrySet()) {
      if (!chosen.isEmpty() && sum >= bytes) {
        break;
      }
      chosen.add(one.getKey());
      sum += one.getValue();
    }
    return chosen;
  }

  /** How many entries were considered. More than were chosen means that older ones exist. */
  long candidates() {
    return candidates;
  }

  private long countBefore(LogPosition end, OriginState state, int number) {
    // Origins break ties, and each has at most one entry with a timestamp.
    long timestamp = end.timestamp() + (state.origin().compareTo(end.origin()) < 0 ? 1 : 0);
    return LogScan.firstFrom(em, number, state, timestamp);
  }

  private void read(OriginState state) {
    int number = origins.number(em, state.origin()).orElseThrow();
    long size = before.map(end -> countBefore(end, state, number)).orElse(state.log().size());
    candidates += size;
    long next = Math.max(0, size - max);
    // Sequences have no gaps, so the last ones are known; H2 would read all of them to find the
    // end.
    for (Object[] row :
        em.createQuery(
                "select e.id, e.stamp, e.sizeBytes from EntryRow e"
                    + " where e.id >= :from and e.id < :to order by e.id",
                Object[].class)
            .setParameter("from", OriginKey.of(number, next))
            .setParameter("to", OriginKey.of(number, size))
            .getResultList()) {
      if (OriginKey.number((Long) row[0]) != next) {
        break;
      }
      next++;
      latest.put(
          new LogPosition((Long) row[1], state.origin(), OriginKey.number((Long) row[0])),
          (Integer) row[2]);
      if (latest.size() > max) {
        latest.pollFirstEntry();
      }
    }
    if (next < size) {
      throw new DamagedException(Damage.entry(state.origin(), next));
    }
  }
}
