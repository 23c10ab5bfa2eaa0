package io.parley.persistence.query;

import io.parley.crdt.Origin;
import io.parley.persistence.index.SelectedLog;
import io.parley.persistence.index.Selection;
import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogSearch;
import io.parley.persistence.log.Origins;
import io.parley.replica.ReplicaState;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the entries of a page that goes forward in time, reading only their positions and sizes.
 *
 * <p>Each origin's log is in timestamp order, so the logs are merged with a priority queue. A log
 * is opened only when the merge reaches its earliest timestamp, which spares queries for most
 * origins.
 */
final class LogScan {
  /** Rows in an origin's first query. Small, because most origins have no more. */
  private static final int FIRST_ROWS = 16;

  private record Found(LogPosition at, int size) {}

  /** One origin's log from some place on. */
  private final class Log {
    private final Origin origin;
    private final SelectedLog selected;
    private long rowsToFetch = Math.min(FIRST_ROWS, max + 1L);
    private @Nullable Found next;

    Log(EntryTable table, long from) {
      this.origin = table.origin();
      this.selected = selection.in(table, from, state.of(origin).log().size());
    }

    LogPosition position() {
      return Objects.requireNonNull(next).at();
    }

    /**
     * Looks at the next selected entry, and sets {@link #next} to it. Only {@link #remove} moves
     * on.
     */
    boolean hasNext() {
      EntryRow row = selected.peek(rowsToFetch);
      // Later queries fetch what the page still lacks, and one more to learn whether others follow.
      rowsToFetch = max + 1L - chosen.size();
      next =
          row == null
              ? null
              : new Found(new LogPosition(row.stamp, origin, row.sequence()), row.payloadBytes());
      return next != null;
    }

    Found remove() {
      selected.advance();
      return Objects.requireNonNull(next);
    }
  }

  private final EntityManager em;
  private final Origins origins;
  private final ReplicaState state;
  private final Selection selection;
  private final int max;
  private final long bytes;
  private final List<LogPosition> chosen = new ArrayList<>();
  private long chosenBytes;
  private boolean more;

  LogScan(
      EntityManager em,
      Origins origins,
      ReplicaState state,
      Selection selection,
      int max,
      long bytes) {
    this.selection = selection;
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

  void one(EntryTable table, long from) {
    Log log = new Log(table, from);
    while (log.hasNext() && take(log.remove())) {
      // The next one.
    }
  }

  /**
   * Fills the page from the logs of all origins.
   *
   * @param after exclusive; null: from the beginning
   * @param earliest a lower bound on the timestamps of an origin
   */
  void all(@Nullable LogPosition after, ToLongFunction<Origin> earliest) {
    PriorityQueue<Map.Entry<Origin, Long>> unopened =
        new PriorityQueue<>(Map.Entry.comparingByValue());
    state
        .states()
        .forEach(
            (origin, of) -> {
              // A log can contribute only if it still stores entries, if its span of time may pass
              // the
              // filter, and if its last write is not before the page's start.
              if (of.log().size() > of.pruning().firstSequence()
                  && selection.mayMatch(earliest.applyAsLong(origin), of.timestamp())
                  && (after == null || of.timestamp() >= after.timestamp())) {
                unopened.add(Map.entry(origin, earliest.applyAsLong(origin)));
              }
            });
    PriorityQueue<Log> logs = new PriorityQueue<>(Comparator.comparing(Log::position));
    while (!logs.isEmpty() || !unopened.isEmpty()) {
      Log log;
      // A log must be opened before the merge passes the time at which it may begin.
      if (!unopened.isEmpty()
          && (logs.isEmpty()
              || unopened.element().getValue() <= logs.element().position().timestamp())) {
        log = open(unopened.remove().getKey(), after);
      } else {
        log = logs.remove();
        if (!take(log.remove())) {
          return;
        }
      }
      if (log.hasNext()) {
        logs.add(log);
      }
    }
  }

  private Log open(Origin origin, @Nullable LogPosition after) {
    EntryTable table = origins.entries(em, origin).orElseThrow();
    if (after == null) {
      return new Log(table, 0);
    }
    long from = LogSearch.fromTimestamp(table, after.timestamp(), state.of(origin).log().size());
    Log log = new Log(table, from);
    // The search has included the position's own timestamp. An origin has at most one entry with
    // that timestamp, so at most one has to be skipped.
    if (log.hasNext() && log.position().compareTo(after) <= 0) {
      log.remove();
    }
    return log;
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
