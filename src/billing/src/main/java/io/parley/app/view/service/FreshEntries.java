package io.parley.app.view.service;

import io.parley.app.view.index.IndexSource;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.BodyChange;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Caches the entries of the latest commits, so that views need not read them back from the
 * database. Thread-safe.
 *
 * <p>It holds a run without gaps for each origin, and forgets entries once all views have read
 * them. It is only an optimisation: it empties itself whenever it is too full or an entry has lost
 * its body, and the views then read the log.
 *
 * <p>The cache also decides when to wake the views between their ticks. With a capacity of 64 MiB,
 * that is after each 2 MiB of new entries, because entries that are forgotten soon are cheap for
 * the garbage collector. If more than 16 MiB stay cached, some view is not keeping up, and waking
 * it frees little. The views are then woken only after each 16 MiB. Beyond 64 MiB the oldest
 * commits are dropped, and beyond 128 MiB, as after one huge commit, everything is.
 */
final class FreshEntries implements IndexSource.Fresh {
  /** All entries of one origin after a version. */
  private static final class Run {
    /** Each commit's entries, by the version of the last one. */
    final NavigableMap<Long, List<Entry>> commits = new TreeMap<>();

    /** The run has every entry of its origin with a greater version than this. */
    long after;

    /** The sequence that continues the run. An entry with any other begins it afresh. */
    long nextSequence = -1;
  }

  /**
   * About what an entry with an id and a key takes, with some room to spare. By this, {@link #lag}
   * estimates how many entries fit.
   */
  private static final int ENTRY_BYTES = 2048;

  private final LongSupplier generation;
  private final long capacity;
  private final Map<Origin, Run> runs = new HashMap<>();

  /** The generation of the store from which the cached entries came. */
  private long cachedGeneration;

  private long bytes;

  /** The bytes that have come since the views were last asked to read. */
  private long added;

  /** Whether all views are so far behind that new entries would be dropped before they are read. */
  private boolean behind;

  /**
   * @param generation see {@link io.parley.replica.LogIndex#generation}
   */
  FreshEntries(LongSupplier generation, long capacity) {
    this.generation = generation;
    this.capacity = capacity;
  }

  /** Takes note of a commit, and returns whether the views should read now. */
  synchronized boolean committed(Changes changes) {
    long now = generation.getAsLong();
    if (now != cachedGeneration) {
      cachedGeneration = now;
      clear();
    }
    List<Entry> entries = changes.entries();
    // Split the commit into stretches of consecutive entries of one origin.
    for (int from = 0, to = 1; from < entries.size(); to++) {
      if (to == entries.size() || !isNextInLog(entries.get(to), entries.get(to - 1))) {
        add(entries.subList(from, to));
        from = to;
      }
    }
    if (bytes > capacity) {
      // Drop each origin's oldest commit. The views are behind, and will find the newest entries
      // here when they have caught up.
      runs.values().forEach(run -> drop(run, run.commits.isEmpty() ? 0 : run.commits.firstKey()));
    }
    if (bytes > 2 * capacity || outdates(changes)) {
      clear();
    }
    boolean due = isWakeDue();
    added = due ? 0 : added;
    return due;
  }

  private boolean isWakeDue() {
    if (behind || bytes > capacity / 4) {
      return added > capacity / 4;
    }
    // Entries that the views have read meanwhile are no longer in "bytes", and need no waking.
    return Math.min(added, bytes) > capacity / 32;
  }

  /** Whether a commit adds an entry without a body, or changes the body of a cached one. */
  private boolean outdates(Changes changes) {
    return changes.entries().stream().anyMatch(entry -> !entry.hasBody())
        || changes.attached(BodyChange.class).stream()
            .map(BodyChange::entry)
            .anyMatch(
                entry -> {
                  Run run = runs.get(entry.origin());
                  return run != null && entry.version() > run.after;
                });
  }

  private static boolean isNextInLog(Entry entry, Entry before) {
    return entry.sequence() == before.sequence() + 1 && entry.origin().equals(before.origin());
  }

  private void add(List<Entry> entries) {
    long weight = weight(entries);
    added += weight;
    if (behind) {
      return;
    }
    Entry first = entries.get(0);
    Entry last = entries.get(entries.size() - 1);
    Run run = runs.computeIfAbsent(first.origin(), origin -> new Run());
    if (first.sequence() != run.nextSequence) {
      drop(run, Long.MAX_VALUE);
      run.after = first.version() - 1;
    }
    run.commits.put(last.version(), List.copyOf(entries));
    run.nextSequence = last.sequence() + 1;
    bytes += weight;
  }

  /** The heap that entries take, which includes the overhead of their objects. */
  private static long weight(List<Entry> entries) {
    return entries.stream().mapToLong(entry -> 400L + entry.weight()).sum();
  }

  private void drop(Run run, long upTo) {
    while (!run.commits.isEmpty() && run.commits.firstKey() <= upTo) {
      run.after = run.commits.firstKey();
      bytes -= weight(run.commits.pollFirstEntry().getValue());
    }
  }

  /** Forgets the entries that all views have read. */
  synchronized void forget(VersionVector read) {
    runs.forEach((origin, run) -> drop(run, read.get(origin)));
  }

  /**
   * Takes note of how many writes the foremost view has yet to read. While that is more than fit,
   * as when the only view is filled from a long log, nothing is cached.
   */
  synchronized void lag(long writes) {
    behind = writes > capacity / ENTRY_BYTES;
  }

  synchronized void clear() {
    runs.clear();
    bytes = 0;
  }

  @Override
  public List<Entry> entries(EntryFilter filter, Origin origin, long after, long upTo, int max) {
    List<Entry> found = new ArrayList<>();
    // The writer must not wait while the entries are matched.
    Map<String, Boolean> streams = new HashMap<>();
    for (List<Entry> commit : commitsAfter(origin, after)) {
      for (Entry entry : commit) {
        if (found.size() == max || entry.version() > upTo) {
          return found;
        }
        if (entry.version() > after
            && streams.computeIfAbsent(entry.stream(), filter::matchesStream)) {
          found.add(entry);
        }
      }
    }
    return found;
  }

  private synchronized List<List<Entry>> commitsAfter(Origin origin, long after) {
    Run run = runs.get(origin);
    return run == null || after < run.after || cachedGeneration != generation.getAsLong()
        ? List.of()
        : List.copyOf(run.commits.tailMap(after, false).values());
  }
}
