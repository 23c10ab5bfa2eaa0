package io.parley.app.view.index;

import io.parley.app.view.ClosedBounds;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.columns.ViewIndex;
import io.parley.app.view.index.RemovalSet.Erasures;
import io.parley.app.view.rows.Key;
import io.parley.app.view.trace.Traces;
import io.parley.app.view.words.Analysis;
import io.parley.crdt.VersionVector;
import io.parley.replica.ReplicaState;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the index of one view up to date. The index has a {@link ViewRow} for each entry that the
 * view reads. This class opens the index as a {@link Build}, opens it again after a failure, and
 * hands out readers. {@link BuildWriter} changes the rows.
 *
 * <p>The rows depend only on the entries that have a body, here or in the archive, on the view's
 * final statements, and on its {@link Traces}. The order in which these arrive therefore changes no
 * total (invariant I24 of the design).
 *
 * <p>Only one thread at a time may call {@link #step}, {@link #apply}, {@link #maintain}, {@link
 * #secure} and {@link #flush}. The other methods are thread-safe.
 */
public final class Indexer {
  /** The work of one step, by {@link RowWriter#weightOf}. A query may wait for a whole step. */
  static final int STEP_WEIGHT = 16_384;

  static final int PAGE_ENTRIES = 1024;

  /** The outcome of a step. */
  public enum Step {
    /** The rows reflect the log up to the target, and all its erasures and expiries. */
    DONE,
    MORE,
    /** The next entry's body has yet to arrive, or the indexer is retired. */
    WAITING
  }

  private final String name;
  private final long defined;
  private final ViewDefinition view;
  private final IndexSource source;
  private final BuildWriter writer;
  private volatile @Nullable Build build;

  /**
   * The bounds that statements have fixed for closed periods. It is null until the statements have
   * been read, and a build keeps its stored bounds until then.
   */
  private volatile @Nullable ClosedBounds bounds;

  private volatile boolean retired;

  /** The indexer of the view's previous definition, until its index has been taken over. */
  private @Nullable Indexer predecessor;

  private final List<ZoneId> zones;

  /** The rules from which {@link #rulesHash} was computed. */
  private List<ZoneRules> rules = List.of();

  private int rulesHash;

  /**
   * @param defined the time of the definition
   */
  public Indexer(String name, long defined, ViewDefinition view, IndexSource source) {
    this.name = name;
    this.defined = defined;
    this.view = view;
    this.zones = view.zones();
    this.source = source;
    this.writer = new BuildWriter(name, view, source);
  }

  /** The indexer of the view's next definition. Only one thread at a time may work on the two. */
  public Indexer followedBy(long time, ViewDefinition next) {
    Indexer successor = new Indexer(name, time, next, source);
    successor.predecessor = this;
    return successor;
  }

  /**
   * Opens the build if necessary, and then adds, removes or replaces a bounded number of rows.
   *
   * @param target how far to read the log
   * @param accepted the unfinished work in spite of which the step may report {@link Step#DONE}
   */
  public Step step(VersionVector target, Tolerance accepted) {
    if (retired) {
      return Step.WAITING;
    }
    long generation = source.log().generation();
    Build current = build;
    // Read the traces first, so that the removals include every one that has left a trace.
    Traces traces =
        current == null ? Traces.NONE : source.traces().apply(current.tracing.space).all();
    RemovalSet removals = source.removals().get();
    Build.Basis basis = new Build.Basis(generation, removals.erasures().narrowed, zoneRules());
    boolean usable =
        current != null && !writer.needsReload && current.basis.equals(basis) && isServing(current);
    // The writer clears this once the build is consistent, so any exception causes a reload.
    writer.needsReload = true;
    if (current == null || !usable) {
      // Rebuild a damaged index, unless the database was opened again in between. The index may
      // then only lack its uncommitted pages, and its last commit is still good.
      writer.needsRebuild |=
          current != null && current.index.isDamaged() && current.basis.generation() == generation;
      current = open(basis, removals);
      if (current == null) {
        return retired ? Step.WAITING : Step.MORE;
      }
      build = current;
      writer.needsRebuild = false;
      // The new build may have another space of traces, so both are read again, in the same order.
      traces = source.traces().apply(current.tracing.space).all();
      removals = source.removals().get();
    }
    return writer.step(current, removals, traces, target, accepted);
  }

  /** As {@link #load}, and continues from what another release or definition has committed. */
  private @Nullable Build open(Build.Basis basis, RemovalSet removals) {
    Build opened = load(basis, removals.erasures(), writer.needsRebuild);
    if (opened == null) {
      return null;
    }
    boolean keepsRows = hasBounds(opened) && CommitData.resume(opened);
    new IndexUpgrade(opened, removals, keepsRows).run();
    // If its rows cannot be brought up to date, start from nothing.
    return keepsRows ? opened : load(basis, removals.erasures(), true);
  }

  /** A hash of the rules of the view's time zones, which can be updated while the node runs. */
  private int zoneRules() {
    List<ZoneRules> current = zones.stream().map(ZoneId::getRules).toList();
    if (!current.equals(rules)) {
      rules = current;
      rulesHash = Recipe.hashOf(zones);
    }
    return rulesHash;
  }

  private boolean isServing(Build current) {
    return !retired && hasBounds(current) && current.index.isOpen();
  }

  private boolean hasBounds(Build current) {
    ClosedBounds wanted = bounds;
    return wanted == null || wanted.equals(current.view.closed());
  }

  /**
   * Opens the index at its last commit, or empty if that commit does not fit or {@code discard} is
   * set. Returns null if the indexer was retired or the store was reloaded meanwhile.
   */
  private @Nullable Build load(Build.Basis basis, Erasures erasures, boolean discard) {
    Recipe recipe =
        new Recipe(
            Keys.FORMAT,
            view.stored(),
            defined,
            basis.zoneRules(),
            view.isSearchable() ? Analysis.VERSION : 0);
    long rewrites = source.rewrites().getAsLong();
    Build inherited = inherit(basis);
    ReplicaState logs = source.state().get();
    String space = Tracing.spaceOf(name, view, erasures.narrowed);
    Tracing tracing = new Tracing(space, source.traces().apply(space));
    ViewIndex index =
        source
            .directory()
            .open(
                name,
                inherited == null ? null : inherited.index,
                committed -> {
                  if (committed.isEmpty()) {
                    return false;
                  }
                  Map<String, String> data = IndexUpgrade.commitOf(committed, recipe);
                  // Save the commit's unpublished traces first, since it may now be discarded.
                  tracing.recover(CommitData.reader(data, CommitData.TRACING));
                  Recipe stored = CommitData.recipeIn(data);
                  return !discard
                      && stored.format() <= Keys.FORMAT
                      && CommitData.fits(
                          data, stored.fingerprint(rewrites, erasures.narrowed), logs);
                },
                () -> retired);
    if (index == null) {
      return null;
    }
    if (index.committed().isEmpty()) {
      writer.filled = false;
      writer.needsRebuild = false;
      // If the store was reloaded meanwhile, the count of rewrites may be newer than the log that
      // would be read, and the fingerprint would vouch for the wrong rows.
      if (!source.stillIn().test(basis.generation())) {
        return null;
      }
    }
    Key fingerprint = recipe.fingerprint(rewrites, erasures.narrowed);
    Build opened = new Build(index, recipe, fingerprint, basis, definition(), erasures, tracing);
    if (inherited != null && inherited.index.equals(index)) {
      opened.continueFrom(inherited);
    }
    return opened;
  }

  /**
   * Commits the previous definition's build and returns it, because opening its index again would
   * empty its caches.
   */
  private @Nullable Build inherit(Build.Basis basis) {
    Indexer before = predecessor;
    predecessor = null;
    Build last = before == null ? null : before.build;
    if (before == null || last == null) {
      // A definition that was replaced before its first step has no build, but its predecessor
      // may.
      return before == null ? null : before.inherit(basis);
    }
    boolean usable = before.isWritable(last) && last.basis.equals(basis);
    before.flush();
    last.superseded = true;
    writer.filled = usable && before.writer.filled;
    return usable ? last : null;
  }

  /**
   * Changes the rows as a statement requires, durably from the next commit on. Returns false if the
   * ruling has not taken effect, as when the reader's build has been replaced.
   */
  public boolean apply(ViewReader readFrom, Ruling ruling) {
    return isWritable(readFrom.build) && writer.apply(readFrom.build, ruling);
  }

  private boolean isWritable(Build current) {
    return !writer.needsReload
        && current.equals(build)
        && !current.superseded
        && current.index.isOpen()
        && current.basis.generation() == source.log().generation();
  }

  /**
   * Commits as far as that is due. Call {@link #compact} next.
   *
   * @param endsRound see {@link Upkeep#step}
   */
  public void maintain(boolean endsRound) {
    Build current = build;
    Erasures hidden = current == null ? null : current.hidden;
    if (current != null && hidden != null && isWritable(current)) {
      current.upkeep.step(current.cursor, hidden, endsRound, writer.dataOf(current));
    }
  }

  /** As {@link Upkeep#compact}. It can take seconds, so let other threads take steps meanwhile. */
  public boolean compact() {
    Build current = build;
    return current != null && current.upkeep.compact();
  }

  /** Whether erased or expired rows were left after the last step. */
  public boolean isRemoving() {
    Build current = build;
    return current != null && current.backlog != Backlog.NONE;
  }

  /**
   * Commits the rulings, and the rows of entries that retention may delete without waiting for a
   * statement, such as repeats. Returns false if the reader's build has been replaced.
   */
  public boolean secure(ViewReader readFrom) {
    Build current = readFrom.build;
    boolean writable = isWritable(current);
    if (writable) {
      current.upkeep.secure(current.cursor, writer.dataOf(current));
    }
    return writable;
  }

  /** Commits all changes, so that the next start need not read them from the log. */
  public void flush() {
    Build current = build;
    if (current != null && isWritable(current)) {
      current.upkeep.flush(current.cursor, writer.dataOf(current));
    }
  }

  /** Makes periods keep these bounds. The view is built again if it has used others. */
  public void keep(ClosedBounds closed) {
    bounds = closed;
  }

  /** The definition, with the bounds of its closed periods as far as they are known. */
  public ViewDefinition definition() {
    ClosedBounds wanted = bounds;
    Build current = build;
    return wanted != null ? view.with(wanted) : current == null ? view : current.view;
  }

  /** Stops all further steps, because the definition was replaced or deleted. */
  public void retire() {
    retired = true;
  }

  /** How far the log is read. */
  public VersionVector cursor() {
    Build current = build;
    return current == null ? VersionVector.EMPTY : current.cursor;
  }

  /** Whether all rows that these erasures cover have been removed from the current build. */
  public boolean hasApplied(Erasures erasures) {
    Build current = build;
    Erasures hidden = current == null ? null : current.hidden;
    return !retired && hidden != null && hidden.includes(erasures);
  }

  /** Whether the erased rows have also left the index's files in the database. */
  public boolean hasPurged(Erasures erasures) {
    Build current = build;
    return !retired && (current == null ? Erasures.NONE : current.upkeep.swept).includes(erasures);
  }

  /** The size of its index. It costs no query. */
  public long bytes() {
    Build current = build;
    return current == null ? 0 : current.index.bytes();
  }

  /** The counts of the selected streams. It costs no query. */
  public Counts counts(Predicate<String> streams) {
    Build current = build;
    return current == null ? Counts.NONE : current.counts(streams);
  }

  /** Whether the current build has ever reached the end of the log since the node's start. */
  public boolean isFilled() {
    return writer.filled;
  }

  /**
   * The progress of the {@link Rereading}, from 0 to 1. It is empty if no row before this time has
   * to be read again.
   */
  public OptionalDouble rereading(long until) {
    Build current = build;
    return current == null || current.rereading.allows(until)
        ? OptionalDouble.empty()
        : current.rereading.progress();
  }

  public Optional<ViewReader> reader(VersionVector reached) {
    return reader(reached, Tolerance.ALL_ROWS);
  }

  /**
   * A reader of the current build. It is empty until the build has read the log up to {@code
   * reached}, and while rows before the time {@code until} have to be read again.
   */
  public Optional<ViewReader> reader(VersionVector reached, long until) {
    return Optional.ofNullable(build)
        .filter(current -> !current.superseded && current.rereading.allows(until))
        .filter(current -> current.cursor.covers(reached.minimum(source.state().get().version())))
        .filter(current -> current.hidden != null && hasBounds(current))
        .map(ViewReader::new);
  }
}
