package io.parley.persistence.query;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.persistence.JpaStore;
import io.parley.persistence.index.Selection;
import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Reads;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Reads the log for the REST API: pages in log order, and single entries. Shows nothing beyond the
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
   * The entries in [{@code from}, {@code to}) without their bodies, checked against the log's tree.
   * None unless the log has them all.
   */
  public List<Entry> headers(ReplicaState state, Origin origin, long from, long to) {
    if (to > state.of(origin).log().size()) {
      return List.of();
    }
    return reads.read(
        "the headers of entries",
        em -> origins.entries(em, origin).map(table -> headers(table, from, to)).orElse(List.of()));
  }

  /** The entries with these ascending sequences, except the large, cut and damaged ones. */
  public List<Entry> smallEntries(Origin origin, List<Long> sequences) {
    return reads.read(
        "entries",
        em -> origins.entries(em, origin).map(table -> small(table, sequences)).orElse(List.of()));
  }

  private static List<Entry> small(EntryTable table, List<Long> sequences) {
    LogTree tree = new LogTree(table);
    return table.small(sequences).stream().flatMap(row -> tree.intact(row).stream()).toList();
  }

  private static List<Entry> headers(EntryTable table, long from, long to) {
    LogTree tree = new LogTree(table);
    if (from < table.first() || to > tree.size()) {
      return List.of();
    }
    List<Entry> entries = new ArrayList<>();
    for (EntryRow row : table.consecutiveHeaders(from, to)) {
      tree.check(row);
      entries.add(row.withoutBody(table.origin()).orElseThrow(() -> table.damaged(row.sequence())));
    }
    if (from + entries.size() < to) {
      throw table.damaged(from + entries.size());
    }
    return Collections.unmodifiableList(entries);
  }

  /**
   * One origin's entries in log order, which is that of their sequences.
   *
   * @param from the first sequence, inclusive
   * @param max the maximum count, at least 1
   * @param bytes stops after the entry with which the payloads reach this sum
   */
  public LogPage page(ReplicaState state, Origin origin, long from, int max, long bytes) {
    return page(state, EntryFilter.ALL, origin, from, max, bytes);
  }

  /** One origin's entries that a filter selects, from a sequence on. */
  public LogPage page(
      ReplicaState state, EntryFilter filter, Origin origin, long from, int max, long bytes) {
    return reads.read(
        "a log",
        em -> {
          Selection selection = store.index().select(em, filter);
          LogScan scan = new LogScan(em, origins, state, selection, max, bytes);
          origins.entries(em, origin).ifPresent(table -> scan.one(table, from));
          return new LogPage(load(em, selection, scan.chosen()), scan.more());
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
    return page(state, EntryFilter.ALL, after, max, bytes);
  }

  /** All origins' entries that a filter selects, in log order. */
  public LogPage page(
      ReplicaState state, EntryFilter filter, Optional<LogPosition> after, int max, long bytes) {
    return reads.read(
        "the log",
        em -> {
          Selection selection = store.index().select(em, filter);
          LogScan scan = new LogScan(em, origins, state, selection, max, bytes);
          scan.all(after.orElse(null), origin -> store.earliest(origin, 0));
          return new LogPage(load(em, selection, scan.chosen()), scan.more());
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
    return latest(state, EntryFilter.ALL, before, max, bytes);
  }

  /** All origins' entries that a filter selects, the newest first. */
  public LogPage latest(
      ReplicaState state, EntryFilter filter, Optional<LogPosition> before, int max, long bytes) {
    return backwards(
        filter,
        max,
        bytes,
        (em, tail) ->
            tail.all(state.origins().values(), before, origin -> store.earliest(origin, 0)));
  }

  /**
   * One origin's entries that a filter selects, the newest first.
   *
   * @param before a sequence, exclusive; it may lie beyond the log's end
   */
  public LogPage latest(
      ReplicaState state, EntryFilter filter, Origin origin, long before, int max, long bytes) {
    long end = Math.min(before, state.of(origin).log().size());
    return backwards(
        filter,
        max,
        bytes,
        (em, tail) -> origins.entries(em, origin).ifPresent(table -> tail.one(table, end)));
  }

  private LogPage backwards(
      EntryFilter filter, int max, long bytes, BiConsumer<EntityManager, LogTail> logs) {
    return reads.read(
        "the end of the log",
        em -> {
          Selection selection = store.index().select(em, filter);
          LogTail tail = new LogTail(em, origins, selection, max);
          logs.accept(em, tail);
          List<LogPosition> chosen = tail.chosen(bytes);
          return new LogPage(load(em, selection, chosen), tail.candidates() > chosen.size());
        });
  }

  /** How many entries of the state follow a cursor of the feed. */
  public long countAfter(ReplicaState state, VersionVector cursor) {
    return countAfter(state, EntryFilter.ALL, cursor);
  }

  /** How many of those a filter selects. Every stored copy of an identity counts. */
  public long countAfter(ReplicaState state, EntryFilter filter, VersionVector cursor) {
    return reads.read(
        "a consumer's lag",
        em -> {
          Selection selection = store.index().select(em, filter);
          long count = 0;
          for (OriginState origin : state.origins().values()) {
            long version = cursor.get(origin.origin());
            if (version < origin.version() && selection.mayMatch(0, origin.timestamp())) {
              EntryTable table = origins.entries(em, origin.origin()).orElseThrow();
              long from = version == 0 ? table.first() : origins.sequenceAfter(table, version);
              count += selection.in(table, from, origin.log().size()).count();
            }
          }
          return count;
        });
  }

  private List<Entry> load(EntityManager em, Selection selection, List<LogPosition> chosen) {
    Map<LogPosition, Entry> loaded = new HashMap<>();
    chosen.stream()
        .collect(Collectors.groupingBy(LogPosition::origin))
        .forEach(
            (origin, positions) -> {
              LogTree tree = new LogTree(origins.entries(em, origin).orElseThrow());
              selection
                  .load(tree, positions.stream().map(LogPosition::sequence).sorted().toList())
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
