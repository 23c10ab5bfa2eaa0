package io.parley.persistence.query;

import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogSearch;
import io.parley.persistence.log.Origins;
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
      EntryTable table = origins.entries(em, state.origin()).orElseThrow();
      // This origin and the remaining ones have only older entries.
      if (latest.size() == max && state.timestamp() < latest.firstKey().timestamp()) {
        candidates += state.log().size() - table.first();
        if (candidates > max) {
          break;
        }
      } else {
        read(state, table);
      }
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

  private long countBefore(LogPosition end, OriginState state, EntryTable table) {
    // Origins break ties, and each has at most one entry with a timestamp.
    long timestamp = end.timestamp() + (state.origin().compareTo(end.origin()) < 0 ? 1 : 0);
    return LogSearch.fromTimestamp(table, timestamp, state.log().size());
  }

  private void read(OriginState state, EntryTable table) {
    long size = before.map(end -> countBefore(end, state, table)).orElse(state.log().size());
    candidates += size - table.first();
    long next = Math.max(table.first(), size - max);
    // Sequences have no gaps, so the last ones are known; H2 would read all of them to find the
    // end.
    for (EntryRow row : table.consecutiveHeaders(next, size)) {
      latest.put(new LogPosition(row.stamp, state.origin(), next++), row.sizeBytes);
      if (latest.size() > max) {
        latest.pollFirstEntry();
      }
    }
    if (next < size) {
      throw table.damaged(next);
    }
  }
}
