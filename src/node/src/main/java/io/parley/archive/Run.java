package io.parley.archive;

import io.parley.crdt.Origin;
import io.parley.replica.Cell;
import io.parley.replica.EntrySummary;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LocalRecord;
import io.parley.replica.NamedCell;
import io.parley.replica.RetentionCell;
import io.parley.replica.Stamp;
import io.parley.replica.StoreException;
import io.parley.retention.ArchiveProgress;
import io.parley.retention.Archiving;
import io.parley.tlog.Tile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The state that the jobs of one {@link Archiver#run} share: a snapshot of the node as of one
 * commit, and the results that the cleaner will commit. The jobs use it one after another.
 */
final class Run {
  /** The entries that one job handles for one log or stream, before its progress is committed. */
  static final int ENTRIES = 16_384;

  final Archiving.Input input;
  final ArchiveProgress progress;
  final SortedMap<Part, ExpiryCell> expiries;

  /** The archive's totals. Jobs update them, and {@link #output} reports those that changed. */
  final SortedMap<Part, Tally> tallies = new TreeMap<>();

  /** The replicated records to commit. Each gets its stamp from the writer. */
  final List<Function<Stamp, NamedCell>> cells = new ArrayList<>();

  /** The entries that exceed their stream's retention. */
  final List<Archiving.Due> due = new ArrayList<>();

  /** By stream, a write that all peers must have before its archiving can go on. */
  final SortedMap<String, Stamp> unstable = new TreeMap<>();

  final List<RuntimeException> failures = new ArrayList<>();

  /** The logs of which the archive needs more headers, with the streams that wait for them. */
  final Map<Origin, Set<String>> wanted = new HashMap<>();

  /** Whether a job stopped at its limit for one run, and has more to do. */
  boolean more;

  /** The tallies as they were when the run began. */
  private final Map<Part, Tally> committed;

  private final Map<String, RetentionCell> policies = new HashMap<>();
  private final Map<String, LocalRecord> records = new LinkedHashMap<>();

  /**
   * Takes the snapshot. Call it on the writer thread: elsewhere, the records could be newer than
   * the input's totals.
   */
  Run(Archiving.Input input, RemovalRecords removals, ArchiveProgress progress) {
    this.input = input;
    this.progress = progress;
    this.expiries = removals.expiries();
    removals.archived().forEach((part, cell) -> tallies.put(part, Tally.of(cell)));
    this.committed = new TreeMap<>(tallies);
    input.policies().forEach(policy -> policies.put(policy.name(), policy));
    input.blocked().forEach(origin -> wanted.put(origin, new HashSet<>()));
  }

  /** Whether every registered peer has this cell. */
  boolean isStable(Cell cell) {
    return cell.version() <= input.stable().get(cell.origin());
  }

  Optional<RetentionCell> policy(String stream) {
    return Optional.ofNullable(policies.get(stream));
  }

  Tally tally(Part part) {
    return tallies.getOrDefault(part, Tally.NONE);
  }

  /** The version up to which a part's entries have expired; 0 if none has. */
  long expired(Part part) {
    ExpiryCell expiry = expiries.get(part);
    return expiry == null ? 0 : expiry.upTo().version();
  }

  /** The version up to which this node has nothing left to upload or verify. */
  long done(Part part) {
    long gone = Math.max(expired(part), input.state().of(part.origin()).pruning().cutVersion());
    long archived = tally(part).upTo();
    // Beyond what is gone, an entry is done only if the replicated totals count it and this node
    // has itself verified its body in the archive.
    return archived <= gone
        ? gone
        : Math.max(gone, Math.min(archived, progress.bodies(part.origin(), part.stream())));
  }

  /** Whether the archive has this entry's header. If not, it is uploaded next. */
  boolean requireHeader(EntrySummary entry) {
    Origin origin = entry.stamp().origin();
    if (entry.header().sequence() < progress.headers(origin).size()) {
      return true;
    }
    wanted.computeIfAbsent(origin, same -> new HashSet<>()).add(entry.header().stream());
    return false;
  }

  /**
   * The logs that have objects in the archive, as a new set that the caller may change. They are
   * the logs with archived bodies and, while any retention policy exists, those that have a whole
   * block and whose signed head this node has seen in the archive. Headers are uploaded before
   * bodies, so a log of the second kind may have no tally yet.
   */
  SortedSet<Origin> logs() {
    SortedSet<Origin> logs = new TreeSet<>();
    tallies.keySet().forEach(part -> logs.add(part.origin()));
    if (!input.policies().isEmpty()) {
      input
          .state()
          .states()
          .forEach(
              (origin, state) -> {
                if (state.log().size() >= Tile.WIDTH && progress.headers(origin).signed() > 0) {
                  logs.add(origin);
                }
              });
    }
    return logs;
  }

  /**
   * Whether this long has passed since a time in microseconds, or the clock has gone back. A time
   * of 0 means never, so the result is then true.
   */
  boolean hasPassed(Duration interval, long since) {
    return since == 0
        || input.now() < since
        || input.now() - since >= TimeUnit.MICROSECONDS.convert(interval);
  }

  /** Stages a record of this node's own progress, in place of any staged one with its key. */
  void record(LocalRecord record) {
    records.put(record.key(), record);
  }

  /**
   * Runs a job for each item, and collects the failures. A failure normally skips only its item. If
   * the archive is unavailable, the remaining items are skipped too. Later jobs still run, because
   * a full archive may still accept deletions.
   */
  <T> void each(Collection<T> items, Consumer<T> job) {
    for (T item : items) {
      try {
        job.accept(item);
      } catch (ArchiveException | StoreException e) {
        failures.add(e);
        if (e instanceof ArchiveException failure
            && failure.kind() == ArchiveException.Kind.UNAVAILABLE) {
          return;
        }
      }
    }
  }

  Archiving.Output output() {
    List<Function<Stamp, NamedCell>> all = new ArrayList<>(cells);
    tallies.forEach(
        (part, tally) -> {
          if (!tally.equals(committed.getOrDefault(part, Tally.NONE))) {
            all.add(stamp -> tally.cell(stamp, part));
          }
        });
    return new Archiving.Output(all, List.copyOf(records.values()), due, unstable, more);
  }
}
