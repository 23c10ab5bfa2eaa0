package io.parley.view.index;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.view.EntryReader;
import io.parley.view.Reading;
import io.parley.view.ViewDefinition;
import io.parley.view.index.RemovalSet.Erasures;
import io.parley.view.index.SortedRows.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one view's rows equal to a function of the entries that have a body, here or in the
 * archive. The order in which entries and records arrive therefore leaves no trace (I24).
 *
 * <p>Only one thread at a time may call {@link #step}. The other methods are thread-safe.
 */
public final class Indexer {
  /** The writer commits a step, so this limits how long appends wait for it. */
  private static final int STEP_ROWS = 8192;

  private static final int PAGE_ENTRIES = 1024;

  private static final long STEP_BYTES = 1 << 20;

  /** A cursor that has passed only other writes is stored after this many of them. */
  private static final long UNSTORED_VERSIONS = 65_536;

  /**
   * What it needs of the node.
   *
   * @param log reads through to the archive
   */
  public record Source(
      SortedRows rows,
      Directory directory,
      LogIndex log,
      Supplier<ReplicaState> state,
      Supplier<RemovalSet> removals) {}

  /** The outcome of a step. */
  public enum Step {
    /** The rows reflect the log up to the target, and all its erasures and expiries. */
    DONE,
    MORE,
    /** The next entry has arrived without its body, which may yet come. Or it is retired. */
    WAITING
  }

  /** What is known of the stored rows. It is read again after any failure. */
  private static final class Build {
    final Keys keys;
    final long generation;
    final long narrowed;
    final PendingRemovals removals;
    final Map<Part, Counts> counts = new ConcurrentHashMap<>();
    volatile VersionVector cursor = VersionVector.EMPTY;
    VersionVector storedCursor = VersionVector.EMPTY;

    Build(Keys keys, long generation, long narrowed, PendingRemovals removals) {
      this.keys = keys;
      this.generation = generation;
      this.narrowed = narrowed;
      this.removals = removals;
    }
  }

  private final String name;
  private final long defined;
  private final ViewDefinition view;
  private final EntryFilter filter;
  private final EntryReader reader;
  private final Source source;
  private volatile @Nullable Build build;
  private volatile Erasures applied = Erasures.NONE;
  private volatile @Nullable Keys filled;
  private volatile boolean retired;
  private boolean doubtful;

  /**
   * @param defined the time of the definition
   */
  public Indexer(String name, long defined, ViewDefinition view, Source source) {
    this.name = name;
    this.defined = defined;
    this.view = view;
    this.filter = view.filter();
    this.reader = new EntryReader(view);
    this.source = source;
  }

  /** Makes at most one commit of rows. Removals go first, so they never wait for the archive. */
  public Step step(VersionVector target) {
    long generation = source.log().generation();
    RemovalSet removals = source.removals().get();
    Build now = build;
    boolean known =
        now != null
            && !doubtful
            && now.generation == generation
            && now.narrowed == removals.erasures().narrowed
            && !retired
            && source.directory().isOpen(now.keys);
    doubtful = true;
    if (now == null || !known) {
      now = load(generation, removals.erasures());
      if (now == null) {
        return retired ? Step.WAITING : Step.MORE;
      }
      build = now;
    }
    now.removals.take(removals, now.counts.keySet());
    if (!now.removals.isEmpty()) {
      return remove(now);
    }
    applied = removals.erasures();
    // A read of the log that fails changes nothing.
    doubtful = false;
    return add(now, removals, target);
  }

  private @Nullable Build load(long generation, Erasures erasures) {
    SortedRows rows = source.rows();
    Key fingerprint =
        new Bytes.Writer()
            .natural(Keys.FORMAT)
            .text(view.json().toString())
            .fixed(defined)
            .fixed(view.zone().getRules().hashCode())
            .natural(rows.rewrites())
            .fixed(erasures.narrowed)
            .toHash(Keys.LONG_HASH);
    Keys keys = source.directory().open(name, fingerprint, generation, () -> retired);
    if (keys == null) {
      return null;
    }
    boolean allApplied =
        rows.get(keys.erasures()).filter(hash -> Arrays.equals(hash, hashOf(erasures))).isPresent();
    PendingRemovals removals =
        new PendingRemovals(rows, keys, allApplied ? erasures : Erasures.NONE);
    Build loaded = new Build(keys, generation, erasures.narrowed, removals);
    for (Row row : rows.range(keys.counts(), keys.counts().end(), Integer.MAX_VALUE)) {
      loaded.counts.put(Part.read(suffix(row, keys.counts())), Counts.decode(row.content()));
    }
    Map<Origin, Long> cursor = new HashMap<>();
    for (Row row : rows.range(keys.cursors(), keys.cursors().end(), Integer.MAX_VALUE)) {
      cursor.put(suffix(row, keys.cursors()).origin(), new Bytes.Reader(row.content()).natural());
    }
    loaded.storedCursor = VersionVector.of(cursor);
    loaded.cursor = loaded.storedCursor;
    return loaded;
  }

  private static Bytes.Reader suffix(Row row, Key prefix) {
    return new Bytes.Reader(row.key().without(prefix).bytes());
  }

  private static byte[] hashOf(Erasures erasures) {
    return new Bytes.Writer().fixed(erasures.hash).toBytes();
  }

  private Step remove(Build now) {
    Draft draft = new Draft(source.rows());
    RowWriter writer = new RowWriter(view, now.keys, draft);
    boolean erasing = now.removals.isErasing();
    Set<Key> positions = now.removals.next(now.counts.keySet(), STEP_ROWS);
    writer.remove(positions);
    if (erasing && !positions.isEmpty()) {
      draft.erases();
    }
    commit(now, draft, writer, now.cursor);
    return Step.MORE;
  }

  private Step add(Build now, RemovalSet removals, VersionVector target) {
    ReplicaState state = source.state().get();
    VersionVector start =
        now.cursor.merge(source.log().cuts(state, filter).minimum(state.version()));
    // A resolved fork can leave the log shorter than the target.
    VersionVector end = target.minimum(state.version());
    Map<Origin, Long> passed = new HashMap<>();
    List<RowWriter.Added> added = new ArrayList<>();
    boolean waiting = false;
    int rowsLeft = STEP_ROWS;
    long bytesLeft = STEP_BYTES;
    for (Origin origin : end.above(start).keySet()) {
      if (rowsLeft <= 0 || bytesLeft <= 0) {
        break;
      }
      int max = Math.min(PAGE_ENTRIES, rowsLeft--);
      List<Entry> page =
          source.log().search(filter, origin, start.get(origin), end.get(origin), max, bytesLeft);
      if (page.isEmpty()) {
        passed.put(origin, end.get(origin));
      }
      for (Entry entry : page) {
        if (!entry.hasBody()
            && filter.matches(entry)
            && state.of(origin).pruning().isUnverified(entry)) {
          waiting = true;
          break;
        }
        passed.put(origin, entry.version());
        bytesLeft -= entry.weight();
        Reading reading =
            entry.hasBody() && !removals.covers(entry) ? reader.read(entry).orElse(null) : null;
        if (reading != null) {
          added.add(RowWriter.Added.of(entry, reading));
          rowsLeft -= RowWriter.rowsOf(reading);
        }
        if (rowsLeft <= 0) {
          break;
        }
      }
    }
    VersionVector cursor = start.merge(VersionVector.of(passed));
    if (added.isEmpty() && now.storedCursor.lacks(cursor) < UNSTORED_VERSIONS) {
      now.cursor = cursor;
    } else {
      Draft draft = new Draft(source.rows());
      RowWriter writer = new RowWriter(view, now.keys, draft);
      writer.add(added);
      commit(now, draft, writer, cursor);
    }
    if (now.cursor.covers(end)) {
      filled = now.keys;
      return Step.DONE;
    }
    return waiting && passed.isEmpty() ? Step.WAITING : Step.MORE;
  }

  private void commit(Build now, Draft draft, RowWriter writer, VersionVector cursor) {
    doubtful = true;
    Keys keys = now.keys;
    Map<Part, Counts> counts = writer.finish(now.counts);
    Map<Origin, Long> moved = cursor.above(now.storedCursor);
    draft.load(moved.keySet().stream().map(keys::cursor).toList());
    moved.forEach(
        (origin, version) ->
            draft.put(keys.cursor(origin), new Bytes.Writer().natural(version).toBytes()));
    byte[] erasures = hashOf(now.removals.taken().erasures());
    if (now.removals.isEmpty() && !Arrays.equals(erasures, draft.get(keys.erasures()))) {
      draft.put(keys.erasures(), erasures);
    }
    RowChanges changes = draft.changes();
    if (changes.isEmpty() || source.directory().commit(keys, changes, now.generation)) {
      now.counts.putAll(counts);
      now.counts.values().removeIf(Counts.NONE::equals);
      now.cursor = cursor;
      now.storedCursor = cursor;
      doubtful = false;
    }
  }

  /** Ends its work, because its definition was replaced or deleted. */
  public void retire() {
    retired = true;
  }

  /** How far the log is read. */
  public VersionVector cursor() {
    Build now = build;
    return now == null ? VersionVector.EMPTY : now.cursor;
  }

  /** Whether these erasures cover no row of the current build. */
  public boolean hasApplied(Erasures erasures) {
    return !retired && applied.includes(erasures);
  }

  /** The counts of the selected streams. It costs no query. */
  public Counts counts(Predicate<String> streams) {
    Build now = build;
    return now == null
        ? Counts.NONE
        : now.counts.entrySet().stream()
            .filter(part -> streams.test(part.getKey().stream()))
            .map(Map.Entry::getValue)
            .reduce(Counts.NONE, Counts::plus);
  }

  /** Whether the current build has ever reached the end of the log since the node's start. */
  public boolean isFilled() {
    Build now = build;
    return now != null && now.keys.equals(filled);
  }

  /** Reads the current build; empty unless that has read the log this far. */
  public Optional<ViewReader> reader(VersionVector reached) {
    return Optional.ofNullable(build)
        .filter(now -> now.cursor.covers(reached.minimum(source.state().get().version())))
        .map(now -> new ViewReader(view, now.keys, source.rows(), source.directory()));
  }
}
