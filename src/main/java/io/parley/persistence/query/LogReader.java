package io.parley.persistence.query;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.persistence.JpaStore;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Reads;
import io.parley.replica.Entry;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads the log for people: pages in log order, and single entries. Shows nothing beyond the
 * committed state that it is given. Safe for any thread; every method throws {@link
 * io.parley.replica.StoreException} when the database is unavailable or fails.
 */
public final class LogReader {

  private final JpaStore store;
  private final Reads reads;
  private final Origins origins;

  /** Uses the database of {@code store}. */
  public LogReader(JpaStore store) {
    this.store = store;
    this.reads = store.reads();
    this.origins = store.origins();
  }

  /** The entry of an origin with this sequence, if it is in the state. */
  public Optional<Entry> entry(ReplicaState state, Origin origin, long sequence) {
    if (sequence < 0 || sequence >= state.of(origin).log().size()) {
      return Optional.empty();
    }
    return reads.read(
        "an entry",
        em ->
            origins
                .entries(em, origin)
                .filter(table -> sequence >= table.first())
                .map(table -> new LogTree(table).entries(sequence, sequence + 1).get(0)));
  }

  /**
   * One origin's entries in log order, which is that of their sequences.
   *
   * @param from the first sequence, inclusive
   * @param max the maximum count, at least 1
   * @param bytes stops after the entry with which the payloads reach this sum
   */
  public LogPage page(ReplicaState state, Origin origin, long from, int max, long bytes) {
    return reads.read(
        "a log",
        em -> {
          LogScan scan = new LogScan(em, origins, state, max, bytes);
          origins.entries(em, origin).ifPresent(table -> scan.one(table, from));
          return new LogPage(load(em, scan.chosen()), scan.more());
        });
  }

  /**
   * All origins' entries in log order.
   *
   * @param after exclusive; empty: from the beginning
   * @param max the maximum count, at least 1
   * @param bytes stops after the entry with which the payloads reach this sum
   */
  public LogPage page(ReplicaState state, Optional<LogPosition> after, int max, long bytes) {
    return reads.read(
        "the log",
        em -> {
          LogScan scan = new LogScan(em, origins, state, max, bytes);
          scan.all(after.orElse(null), origin -> store.earliest(origin, 0));
          return new LogPage(load(em, scan.chosen()), scan.more());
        });
  }

  /**
   * The latest entries of all origins in log order, the newest first.
   *
   * @param max the maximum count, at least 1
   * @param bytes stops after the entry with which the payloads reach this sum
   */
  public List<Entry> latest(ReplicaState state, int max, long bytes) {
    return latest(state, Optional.empty(), max, bytes).entries();
  }

  /** As {@link #latest(ReplicaState, int, long)}, but only entries before a position, if given. */
  public LogPage latest(ReplicaState state, Optional<LogPosition> before, int max, long bytes) {
    return reads.read(
        "the end of the log",
        em -> {
          LogTail tail = new LogTail(em, origins, before, max);
          List<LogPosition> chosen = tail.chosen(state.origins().values(), bytes);
          return new LogPage(load(em, chosen), tail.candidates() > chosen.size());
        });
  }

  /** How many entries of the state follow a cursor of the feed. */
  public long countAfter(ReplicaState state, VersionVector cursor) {
    return reads.read(
        "a consumer's lag",
        em -> {
          long count = 0;
          for (OriginState origin : state.origins().values()) {
            long version = cursor.get(origin.origin());
            if (version < origin.version()) {
              EntryTable table = origins.entries(em, origin.origin()).orElseThrow();
              long from = version == 0 ? table.first() : origins.sequenceAfter(table, version);
              count += Math.max(0, origin.log().size() - from);
            }
          }
          return count;
        });
  }

  /** A page has one range of each origin's log. */
  private List<Entry> load(EntityManager em, List<LogPosition> chosen) {
    Map<Origin, LongSummaryStatistics> ranges =
        chosen.stream()
            .collect(
                Collectors.groupingBy(
                    LogPosition::origin, Collectors.summarizingLong(LogPosition::sequence)));
    Map<LogPosition, Entry> loaded = new HashMap<>();
    ranges.forEach(
        (origin, range) -> {
          EntryTable table = origins.entries(em, origin).orElseThrow();
          LogTree tree = new LogTree(table);
          if (range.getMax() - range.getMin() >= range.getCount()) {
            // Only a damaged timestamp leaves a hole. Find it without loading more than the page.
            table.headers(range.getMin(), range.getMax() + 1).forEach(tree::check);
          }
          tree.entries(range.getMin(), range.getMax() + 1)
              .forEach(entry -> loaded.put(LogPosition.of(entry), entry));
        });
    List<Entry> entries = new ArrayList<>();
    for (LogPosition at : chosen) {
      Entry entry = loaded.get(at);
      if (entry == null) {
        throw new IllegalStateException("entry at " + at + ": got none, want the one that was");
      }
      entries.add(entry);
    }
    return entries;
  }
}
