package io.parley.persistence.query;

import io.parley.crdt.Origin;
import io.parley.persistence.index.Selection;
import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogSearch;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.Origins;
import io.parley.replica.OriginState;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Chooses the entries of a page that goes backward in time, reading only their positions and sizes.
 * It visits the origins by their latest write, keeps the newest entries found so far, and stops
 * when no remaining origin can have a newer one.
 */
final class LogTail {
  private final EntityManager em;
  private final Origins origins;
  private final Selection selection;
  private final int max;
  private long candidates;

  /** The sizes of at most {@code max} entries, by position. */
  private final TreeMap<LogPosition, Integer> latest = new TreeMap<>();

  LogTail(EntityManager em, Origins origins, Selection selection, int max) {
    this.em = em;
    this.origins = origins;
    this.selection = selection;
    this.max = max;
  }

  /**
   * Considers the logs of all origins.
   *
   * @param earliest a lower bound on the timestamps of an origin
   */
  void all(
      Collection<OriginState> states,
      Optional<LogPosition> before,
      ToLongFunction<Origin> earliest) {
    List<OriginState> byTime =
        states.stream()
            .filter(state -> state.log().size() > state.pruning().firstSequence())
            .filter(
                state ->
                    selection.mayMatch(earliest.applyAsLong(state.origin()), state.timestamp()))
            .sorted(Comparator.comparingLong(OriginState::timestamp).reversed())
            .toList();
    for (OriginState state : byTime) {
      EntryTable table = origins.entries(em, state.origin()).orElseThrow();
      if (latest.size() < max || state.timestamp() >= latest.firstKey().timestamp()) {
        one(table, before.map(end -> countBefore(end, state, table)).orElse(state.log().size()));
      } else if (candidates > max) {
        // This origin and the remaining ones have only older entries.
        return;
      } else {
        // The page is full and this log is too old for it, but it is not yet known whether any
        // entry comes before the page. One selected entry is enough to show that.
        candidates += selection.in(table, 0, state.log().size()).last(1).size();
      }
    }
  }

  /** Considers one log's entries before a sequence. */
  void one(EntryTable table, long before) {
    // One more than a page is selected, only to learn whether older entries exist.
    List<Long> found = selection.in(table, 0, before).last(max + 1L);
    candidates += found.size();
    List<Long> sequences = found.subList(Math.max(0, found.size() - max), found.size());
    List<EntryRow> rows = table.headers(sequences);
    if (rows.size() < sequences.size()) {
      throw table.damaged(sequences.get(rows.size()));
    }
    for (int i = 0; i < rows.size(); i++) {
      EntryRow row = rows.get(i);
      if (i > 0 && row.stamp < rows.get(i - 1).stamp) {
        // Timestamps rise within a log, so one of these two is damaged. The entry would be sorted
        // to a wrong place and leave a hole in the page. Checking both against the Merkle tree
        // throws for the damaged one.
        rows.subList(i - 1, i + 1).forEach(new LogTree(table)::check);
      }
      latest.put(new LogPosition(row.stamp, table.origin(), row.sequence()), row.payloadBytes());
      if (latest.size() > max) {
        latest.pollFirstEntry();
      }
    }
  }

  /** Selects entries, the newest first, until their payloads reach {@code bytes}. */
  List<LogPosition> chosen(long bytes) {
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

  /** How many entries of a log come before a position, including the cut ones. */
  private long countBefore(LogPosition end, OriginState state, EntryTable table) {
    // At equal timestamps, the lesser origin comes first. Its entry with the position's own
    // timestamp is then before the position, so the search begins one tick later.
    long timestamp = end.timestamp() + (state.origin().compareTo(end.origin()) < 0 ? 1 : 0);
    return LogSearch.fromTimestamp(table, timestamp, state.log().size());
  }
}
