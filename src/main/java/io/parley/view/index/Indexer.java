package io.parley.view.index;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Deduplicator;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ErasureCell;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.view.ClosedBounds;
import io.parley.view.ViewDefinition;
import io.parley.view.index.RemovalSet.Erasures;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Draft;
import io.parley.view.rows.Key;
import io.parley.view.rows.RowChanges;
import io.parley.view.rows.SortedRows;
import java.time.Instant;
import java.time.zone.ZoneRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one view's rows equal to a function of the entries that have a body, here or in the
 * archive, and of its final statements. The order in which they arrive therefore changes no total
 * (I24).
 *
 * <p>Only one thread at a time may call {@link #step} and {@link #apply}. The other methods are
 * thread-safe.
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
   * @param unguarded for a view's name, the timestamp up to which entries may have expired without
   *     waiting for its statements
   */
  public record Source(
      SortedRows rows,
      Directory directory,
      LogIndex log,
      Supplier<ReplicaState> state,
      Supplier<RemovalSet> removals,
      ToLongFunction<String> unguarded) {}

  /** The outcome of a step. */
  public enum Step {
    /** The rows reflect the log up to the target, and all its erasures and expiries. */
    DONE,
    MORE,
    /** The next entry has arrived without its body, which may yet come. Or it is retired. */
    WAITING
  }

  private final String name;
  private final long defined;
  private final ViewDefinition view;
  private final EntryFilter filter;

  private final Source source;
  private volatile @Nullable Build build;
  private volatile Erasures applied = Erasures.NONE;
  private volatile @Nullable Keys filled;

  /** Null until the statements have been read. A build keeps the bounds that it has until then. */
  private volatile @Nullable ClosedBounds bounds;

  private volatile boolean retired;
  private boolean doubtful;
  private boolean outdated;
  private @Nullable ZoneRules rules;
  private int rulesHash;

  /**
   * @param defined the time of the definition
   */
  public Indexer(String name, long defined, ViewDefinition view, Source source) {
    this.name = name;
    this.defined = defined;
    this.view = view;
    this.filter = view.filter();

    this.source = source;
  }

  /** Makes at most one commit of rows. Removals go first, so they never wait for the archive. */
  public Step step(VersionVector target) {
    long generation = source.log().generation();
    RemovalSet removals = source.removals().get();
    Build.Basis basis = new Build.Basis(generation, removals.erasures().narrowed, zoneRules());
    Build now = build;
    boolean known = now != null && !doubtful && now.basis.equals(basis) && isServing(now);
    doubtful = true;
    if (now == null || !known) {
      now = load(basis, removals.erasures(), outdated);
      if (now != null && !hasBounds(now)) {
        now = load(basis, removals.erasures(), true);
      }
      if (now == null) {
        return retired ? Step.WAITING : Step.MORE;
      }
      build = now;
      outdated = false;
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

  /** The rules' own hash code is the same for all zones without daylight saving time. */
  private int zoneRules() {
    ZoneRules now = view.zone().getRules();
    if (!now.equals(rules)) {
      rules = now;
      rulesHash =
          List.of(now.getOffset(Instant.EPOCH), now.getTransitions(), now.getTransitionRules())
              .toString()
              .hashCode();
    }
    return rulesHash;
  }

  private boolean isServing(Build now) {
    return !retired && hasBounds(now) && source.directory().isOpen(now.keys);
  }

  private boolean hasBounds(Build now) {
    ClosedBounds wanted = bounds;
    return wanted == null || wanted.equals(now.view.closed());
  }

  private @Nullable Build load(Build.Basis basis, Erasures erasures, boolean fresh) {
    Key fingerprint =
        new Bytes.Writer()
            .natural(Keys.FORMAT)
            .text(view.json().toString())
            .fixed(defined)
            .fixed(basis.zoneRules())
            .natural(source.rows().rewrites())
            .fixed(erasures.narrowed)
            .toHash(Keys.LONG_HASH);
    Keys keys =
        source.directory().open(name, fingerprint, fresh, basis.generation(), () -> retired);
    return keys == null ? null : new Build(keys, basis, definition(), source.rows(), erasures);
  }

  private Step remove(Build now) {
    Draft draft = new Draft(source.rows());
    RowWriter writer = new RowWriter(now.view, now.keys, draft);
    boolean erasing = now.removals.isErasing();
    Map<Key, Optional<ErasureCell>> removed = now.removals.next(now.counts.keySet(), STEP_ROWS);
    writer.remove(removed, view.period() == null ? 0 : source.unguarded().applyAsLong(name));
    if (erasing && !removed.isEmpty()) {
      draft.erases();
    }
    commit(now, draft, writer, now.cursor, now.state);
    return Step.MORE;
  }

  private Step add(Build now, RemovalSet removals, VersionVector target) {
    ReplicaState state = source.state().get();
    VersionVector start =
        now.cursor.merge(source.log().cuts(state, filter).minimum(state.version()));
    // A resolved fork can leave the log shorter than the target.
    VersionVector end = target.minimum(state.version());
    Map<Origin, Long> passed = new HashMap<>();
    Intake intake = new Intake(now, removals, new Deduplicator(source.log()).windows());
    if (!now.cursor.covers(start)) {
      intake.passCut();
    }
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
        rowsLeft -= filter.matches(entry) ? intake.take(entry) : 0;
        if (rowsLeft <= 0) {
          break;
        }
      }
    }
    VersionVector cursor = start.merge(VersionVector.of(passed));
    if (intake.isEmpty() && now.storedCursor.lacks(cursor) < UNSTORED_VERSIONS) {
      now.cursor = cursor;
    } else {
      Draft draft = new Draft(source.rows());
      RowWriter writer = new RowWriter(now.view, now.keys, draft);
      intake.writeTo(writer);
      commit(now, draft, writer, cursor, intake.state());
    }
    if (now.cursor.covers(end)) {
      filled = now.keys;
      return Step.DONE;
    }
    return waiting && passed.isEmpty() ? Step.WAITING : Step.MORE;
  }

  /** Makes at most one commit. Returns false if the ruling has not taken effect. */
  public boolean apply(ViewReader readFrom, Ruling ruling) {
    Build now = readFrom.build;
    if (doubtful || !now.equals(build) || now.basis.generation() != source.log().generation()) {
      return false;
    }
    Draft draft = new Draft(source.rows());
    RowWriter writer = new RowWriter(now.view, now.keys, draft);
    PeriodState state = now.state;
    if (ruling instanceof Ruling.Pin pin) {
      writer.pin(pin.rows());
    } else if (ruling instanceof Ruling.Forget forget) {
      writer.periods.forget(forget.period(), forget.traces());
    } else if (ruling instanceof Ruling.Settle settle) {
      writer.periods.settle(settle.period(), settle.cursor());
      state = state.following(settle.statement(), settle.serial(), settle.compared());
    } else if (ruling instanceof Ruling.Compared compared) {
      // The next commit stores it. Until then, a restart only repeats the comparison.
      now.state = state.following(state.statement(), state.serial(), compared.upTo());
      return true;
    } else {
      outdated = true;
      doubtful = true;
      return false;
    }
    commit(now, draft, writer, now.cursor, state);
    return !doubtful;
  }

  private void commit(
      Build now, Draft draft, RowWriter writer, VersionVector cursor, PeriodState state) {
    doubtful = true;
    Map<Part, Counts> counts = writer.finish(now.counts);
    now.store(draft, cursor, state);
    RowChanges changes = draft.changes();
    if (changes.isEmpty() || source.directory().commit(now.keys, changes, now.basis.generation())) {
      now.state = state;
      now.counts.putAll(counts);
      now.counts.values().removeIf(Counts.NONE::equals);
      now.cursor = cursor;
      now.storedCursor = cursor;
      doubtful = false;
    }
  }

  /** Makes periods keep these bounds. The view is built again if it has used others. */
  public void keep(ClosedBounds closed) {
    bounds = closed;
  }

  /** With the bounds of its closed periods, as far as they are known. */
  public ViewDefinition definition() {
    ClosedBounds wanted = bounds;
    Build now = build;
    return wanted != null ? view.with(wanted) : now == null ? view : now.view;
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
    return now == null ? Counts.NONE : now.counts(streams);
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
        .filter(this::hasBounds)
        .map(now -> new ViewReader(now, source.rows(), source.directory()));
  }
}
