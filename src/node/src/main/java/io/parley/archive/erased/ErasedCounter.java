package io.parley.archive.erased;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.LocalRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Counts the erased entries in the archive, so that retention can subtract them from the archive's
 * totals. It keeps an {@link ErasedSet} for each stream and origin.
 *
 * <p>It examines each archived entry once. An entry that is erased later must be passed to {@link
 * #report}. Not thread-safe, except for {@link #all}.
 */
public final class ErasedCounter {
  /** The blocks of one log that one call reads. */
  private static final int BLOCKS = 128;

  /** Gives access to the logs and their erasures. Every method may read the archive. */
  public interface Logs {
    /** The next headers in ({@code after}, {@code upTo}]; none only at the end. */
    List<Entry> headers(Origin origin, long after, long upTo);

    /** False if no erasure can cover an entry in ({@code after}, {@code upTo}]. */
    boolean mayHaveErased(Origin origin, long after, long upTo);

    /** Whether the archived entry with this header is erased. */
    boolean isErased(Entry header);
  }

  /** The versions in which the archive has a stream's entries, both inclusive. */
  public record Span(long from, long upTo) {}

  private record Name(Origin origin, String stream) {}

  private final LocalRecord.Source committed;
  private final Logs logs;
  private final Map<Name, ErasedSet> sets = new HashMap<>();

  /**
   * The sets that this run has changed. The next run reads them again from the committed records,
   * because this run's may be discarded.
   */
  private final Set<Name> changed = new HashSet<>();

  /**
   * The records that this run has written, by key. Reads must see them before they are committed.
   */
  private final Map<String, LocalRecord> staged = new HashMap<>();

  private final List<Entry> reported = new ArrayList<>();
  private Consumer<LocalRecord> writer = record -> {};
  private volatile ErasedSet.Totals all = ErasedSet.Totals.NONE;

  public ErasedCounter(LocalRecord.Source committed, Logs logs) {
    this.committed = committed;
    this.logs = logs;
  }

  /** Takes an archived entry that an erasure has reached. The next {@link #begin} counts it. */
  public void report(Entry erased) {
    reported.add(erased);
  }

  /**
   * Begins a run. The previous run's records must have been committed or discarded.
   *
   * @param records takes what this run has to commit
   */
  public void begin(Consumer<LocalRecord> records) {
    changed.forEach(sets::remove);
    changed.clear();
    staged.clear();
    writer = records;
    // Add the reported entries to their sets. One that is added now stays in the list, in case this
    // run is discarded, and leaves when a later run finds it in its set. One beyond the searched
    // versions leaves at once, because the search will find it.
    reported.removeIf(
        entry -> {
          ErasedSet set = of(entry.origin(), entry.stream());
          return entry.version() > set.totals().searched() || !set.add(entry);
        });
  }

  /** The set of a stream, with the changes of this run. */
  public ErasedSet of(Origin origin, String stream) {
    return sets.computeIfAbsent(
        new Name(origin, stream),
        name ->
            new ErasedSet(
                origin,
                stream,
                this::read,
                record -> {
                  changed.add(name);
                  staged.put(record.key(), record);
                  writer.accept(record);
                }));
  }

  private Optional<String> read(String key) {
    LocalRecord record = staged.get(key);
    return record == null ? committed.read(key) : Optional.ofNullable(record.text());
  }

  /**
   * Brings the sets of one log in line with what the archive has of each stream.
   *
   * @return whether more is left to search
   */
  public boolean follow(Origin origin, Map<String, Span> streams) {
    Map<String, Span> open = new HashMap<>();
    streams.forEach(
        (stream, span) -> {
          ErasedSet set = of(origin, stream);
          set.dropBefore(span.from());
          long searched = set.totals().searched();
          if (searched < span.upTo() && logs.mayHaveErased(origin, searched, span.upTo())) {
            open.put(stream, span);
          } else {
            set.searchedTo(span.upTo());
          }
        });
    for (int blocks = 0; blocks < BLOCKS && !open.isEmpty(); blocks++) {
      searchBlock(origin, open);
    }
    return !open.isEmpty();
  }

  /** The streams share their headers, so one read serves all that need the block. */
  private void searchBlock(Origin origin, Map<String, Span> open) {
    long after =
        open.keySet().stream()
            .mapToLong(stream -> of(origin, stream).totals().searched())
            .min()
            .orElseThrow();
    long upTo = open.values().stream().mapToLong(Span::upTo).max().orElseThrow();
    List<Entry> block = logs.headers(origin, after, upTo);
    for (Entry header : block) {
      Span span = open.get(header.stream());
      if (span != null && header.version() <= span.upTo()) {
        ErasedSet set = of(origin, header.stream());
        if (header.version() > set.totals().searched() && logs.isErased(header)) {
          set.add(header);
        }
      }
    }
    long end = block.isEmpty() ? upTo : block.get(block.size() - 1).version();
    open.forEach((stream, span) -> of(origin, stream).searchedTo(Math.min(end, span.upTo())));
    open.values().removeIf(span -> span.upTo() <= end);
  }

  /** Sets what {@link #all} returns. Call it after {@link #follow} has seen all logs. */
  public void publish() {
    all =
        new ErasedSet.Totals(
            0,
            0,
            sets.values().stream().mapToLong(set -> set.totals().entries()).sum(),
            sets.values().stream().mapToLong(set -> set.totals().bytes()).sum());
  }

  /** The entries and bytes of all sets. Any thread may call it. */
  public ErasedSet.Totals all() {
    return all;
  }
}
