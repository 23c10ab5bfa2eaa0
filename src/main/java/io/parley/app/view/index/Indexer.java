package io.parley.app.view.index;

import io.parley.app.view.ClosedBounds;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.columns.ViewIndex;
import io.parley.app.view.index.RemovalSet.Erasures;
import io.parley.app.view.rows.Key;
import io.parley.app.view.trace.TraceReplica;
import io.parley.app.view.trace.Traces;
import io.parley.app.view.words.Analysis;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Deduplicator;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one view's rows equal to a function of the entries that have a body, here or in the
 * archive, and of its final statements and {@link Traces}. The order in which they arrive therefore
 * changes no total (I24).
 *
 * <p>Only one thread at a time may call {@link #step}, {@link #apply}, {@link #maintain}, {@link
 * #secure} and {@link #flush}. The other methods are thread-safe.
 */
public final class Indexer {
  /** A query waits for the step that is under way; see {@link RowWriter#weightOf}. */
  static final int STEP_WEIGHT = 16_384;

  static final int PAGE_ENTRIES = 1024;

  /** Port: the entries of the latest commits, from memory. */
  @FunctionalInterface
  public interface Fresh {
    /** The first of {@link LogIndex#entries}; none if only the log can tell. */
    List<Entry> entries(EntryFilter filter, Origin origin, long after, long upTo, int max);
  }

  /**
   * What it needs of the node.
   *
   * @param log reads through to the archive
   * @param rewrites how often the store has removed or moved the end of a log
   * @param stillIn whether the store has a generation, once the writer has finished what it is
   *     doing
   * @param traces gives those of a {@linkplain Tracing#spaceOf space}
   * @param unguarded for a view's name, the timestamp up to which entries may have expired without
   *     waiting for its statements
   */
  public record Source(
      Directory directory,
      LogIndex log,
      Fresh fresh,
      LongSupplier rewrites,
      LongPredicate stillIn,
      Supplier<ReplicaState> state,
      Supplier<RemovalSet> removals,
      Function<String, TraceReplica> traces,
      ToLongFunction<String> unguarded) {

    /** As {@link LogIndex#search}. */
    List<Entry> page(
        EntryFilter filter, Origin origin, long after, long upTo, int max, long bytes) {
      List<Entry> page = fresh.entries(filter, origin, after, upTo, max);
      return page.isEmpty() ? log.search(filter, origin, after, upTo, max, bytes) : page;
    }
  }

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
  private volatile boolean filled;

  /** Null until the statements have been read. A build keeps the bounds that it has until then. */
  private volatile @Nullable ClosedBounds bounds;

  private volatile boolean retired;

  /** That of the view's previous definition, until its index has been taken over. */
  private @Nullable Indexer predecessor;

  private boolean doubtful;
  private boolean outdated;
  private final List<ZoneId> zones;
  private List<ZoneRules> rules = List.of();
  private int rulesHash;

  /**
   * @param defined the time of the definition
   */
  public Indexer(String name, long defined, ViewDefinition view, Source source) {
    this.name = name;
    this.defined = defined;
    this.view = view;
    this.zones = view.zones();
    this.filter = view.filter();

    this.source = source;
  }

  /** The indexer of the view's next definition. Only one thread at a time may work on the two. */
  public Indexer followedBy(long time, ViewDefinition next) {
    Indexer successor = new Indexer(name, time, next, source);
    successor.predecessor = this;
    return successor;
  }

  public Step step(VersionVector target) {
    return step(target, Tolerance.NONE);
  }

  /** Adds, removes or replaces some rows. Removals go first, so they never wait for the archive. */
  public Step step(VersionVector target, Tolerance accepted) {
    if (retired) {
      return Step.WAITING;
    }
    long generation = source.log().generation();
    Build now = build;
    // In this order, the removals include all that have left these traces.
    Traces traces = now == null ? Traces.NONE : source.traces().apply(now.tracing.space).all();
    RemovalSet removals = source.removals().get();
    Build.Basis basis = new Build.Basis(generation, removals.erasures().narrowed, zoneRules());
    boolean known = now != null && !doubtful && now.basis.equals(basis) && isServing(now);
    doubtful = true;
    if (now == null || !known) {
      // A database that was opened again may lack the pages that were not committed.
      outdated |= now != null && now.index.isDamaged() && now.basis.generation() == generation;
      now = load(basis, removals.erasures(), outdated);
      if (now != null
          && view.period() != null
          && !removals.isEmpty()
          && CommitData.needsMigration(now.index.committed())) {
        TraceMigration.run(now);
      }
      if (now != null && !(hasBounds(now) && CommitData.resume(now))) {
        now = load(basis, removals.erasures(), true);
      }
      if (now == null) {
        return retired ? Step.WAITING : Step.MORE;
      }
      if (view.period() == null && CommitData.mayLackVoids(now.index.committed())) {
        TraceMigration.reportLostVoids(now, removals.expiries(), defined);
      }
      build = now;
      outdated = false;
      traces = source.traces().apply(now.tracing.space).all();
      removals = source.removals().get();
    }
    now.removals.take(removals, now.counts.keySet());
    if (!now.removals.isEmpty()) {
      // Rows that wait for their removal cannot be read again.
      return remove(
          now,
          removals,
          traces,
          target,
          now.rereading.allows(accepted.until()) ? accepted.backlog() : Backlog.NONE);
    }
    now.updateBacklog();
    now.show(traces);
    reportCoverage(now, removals, now.cursor);
    now.share();
    now.hidden = removals.erasures();
    // A read of the log that fails changes nothing.
    doubtful = false;
    Step step = add(now, removals, target);
    return step == Step.DONE && !now.rereading.allows(accepted.until())
        ? reread(now, removals)
        : step;
  }

  private Step reread(Build now, RemovalSet removals) {
    Rereading.Batch batch = now.rereading.fetch(source).orElse(null);
    if (batch == null) {
      return Step.WAITING;
    }
    doubtful = true;
    outdated = !now.rereading.write(batch, removals, new Deduplicator(source.log()).windows());
    doubtful = outdated;
    return Step.MORE;
  }

  /** A large removal takes many steps, during which the view goes on reading the log if it can. */
  private Step remove(
      Build now, RemovalSet removals, Traces traces, VersionVector target, Backlog accepted) {
    if (now.hidden == null
        || now.backlog == Backlog.NONE
        || !accepted.includes(now.updateBacklog())) {
      now.remove(4 * STEP_WEIGHT, removals, unguarded(), dataOf(now));
    }
    Backlog left = now.updateBacklog();
    if (now.hidden == null && left != Backlog.NONE && left != Backlog.ANY) {
      // A restart has interrupted a large removal.
      now.show(traces);
      now.hidden = Erasures.NONE;
    }
    // While new expiries keep arriving, no later step would get to read the log.
    boolean ended = left == Backlog.NONE && removals.equals(source.removals().get());
    if (now.hidden == null || ended || left == Backlog.ANY) {
      doubtful = false;
      return Step.MORE;
    }
    if (left != Backlog.MASKED) {
      reportCoverage(now, removals, now.cursor);
      now.share();
      now.hidden = removals.erasures();
    }
    doubtful = false;
    if (accepted != Backlog.NONE && accepted.includes(left)) {
      return add(now, removals, target);
    }
    add(now, removals, source.state().get().version());
    return Step.MORE;
  }

  /** A view without periods has no statement for which retention would wait. */
  private long unguarded() {
    return view.period() == null ? Long.MAX_VALUE : source.unguarded().applyAsLong(name);
  }

  private void reportCoverage(Build now, RemovalSet removals, VersionVector cursor) {
    if (Backlog.EXPIRED.includes(now.backlog)) {
      RemovalSet applied =
          now.backlog == Backlog.NONE
              ? removals
              : new RemovalSet(removals.erasures(), RemovalSet.Expiries.NONE);
      now.tracing.applied(applied, view, cursor, source.state().get());
    }
  }

  private int zoneRules() {
    List<ZoneRules> now = zones.stream().map(ZoneId::getRules).toList();
    if (!now.equals(rules)) {
      rules = now;
      rulesHash = Recipe.hashOf(zones);
    }
    return rulesHash;
  }

  private boolean isServing(Build now) {
    return !retired && hasBounds(now) && now.index.isOpen();
  }

  private boolean hasBounds(Build now) {
    ClosedBounds wanted = bounds;
    return wanted == null || wanted.equals(now.view.closed());
  }

  private @Nullable Build load(Build.Basis basis, Erasures erasures, boolean fresh) {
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
    TraceReplica replica = source.traces().apply(space);
    if (view.period() == null) {
      replica.markWithoutPeriods();
    }
    Tracing tracing = new Tracing(space, replica);
    ViewIndex index =
        source
            .directory()
            .open(
                name,
                inherited == null ? null : inherited.index,
                data -> {
                  CommitData.tracingIn(data).ifPresent(tracing::recover);
                  Recipe stored = CommitData.recipeIn(data, recipe);
                  return !fresh
                      && Keys.OLDEST_FORMAT <= stored.format()
                      && stored.format() <= Keys.FORMAT
                      && CommitData.fits(
                          data, stored.fingerprint(rewrites, erasures.narrowed), logs);
                },
                () -> retired);
    if (index == null) {
      return null;
    }
    if (index.committed().isEmpty()) {
      filled = false;
      outdated = false;
      // The number of rewrites must not be newer than the state from which the log is read.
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
      return before == null ? null : before.inherit(basis);
    }
    boolean usable = before.isWritable(last) && last.basis.equals(basis);
    before.flush();
    last.superseded = true;
    filled = usable && before.filled;
    return usable ? last : null;
  }

  private Step add(Build now, RemovalSet removals, VersionVector target) {
    ReplicaState state = source.state().get();
    VersionVector start =
        now.cursor.merge(source.log().cuts(state, filter).minimum(state.version()));
    // A resolved fork can leave the log shorter than the target.
    VersionVector end = target.minimum(state.version());

    Intake intake =
        new Intake(now, removals, new Deduplicator(source.log()).windows(), this::unguarded);
    VersionVector cursor = intake.read(source, filter, state, start, end);
    doubtful = true;
    RowWriter writer = new RowWriter(now);
    intake.writeTo(writer);
    reportCoverage(now, removals, cursor);
    writer.finish();
    if (intake.hasUncounted() && view.period() != null) {
      now.upkeep.mayExpire();
    }
    now.cursor = cursor;
    boolean restoring = now.kept.restore();
    doubtful = false;
    if (restoring) {
      return Step.MORE;
    }
    if (now.cursor.covers(end)) {
      filled = true;
      return Step.DONE;
    }
    return intake.isWaiting() && cursor.equals(start) ? Step.WAITING : Step.MORE;
  }

  /** Returns false if the ruling has not taken effect. It lasts from the next commit on. */
  public boolean apply(ViewReader readFrom, Ruling ruling) {
    Build now = readFrom.build;
    if (!isWritable(now)) {
      return false;
    }
    if (ruling instanceof Ruling.Rechecked rechecked) {
      now.rechecks.done(rechecked.rows());
      return true;
    }
    if (ruling instanceof Ruling.Compared compared) {
      // Until a commit stores it, a restart only repeats the comparison.
      if (now.state.compared().covers(compared.from())) {
        now.state = now.state.comparedUpTo(compared.upTo());
      }
      return true;
    }
    doubtful = true;
    RowWriter writer = new RowWriter(now);
    if (ruling instanceof Ruling.Pin pin) {
      writer.pin(pin.rows());
    } else if (ruling instanceof Ruling.Uncredited owed) {
      writer.periods.uncredited(owed.period(), owed.replacements());

    } else if (ruling instanceof Ruling.Settle settle) {
      now.settle(settle.period(), settle.cursor(), source.removals().get().erasures());
      now.state =
          now.state.following(
              settle.statement(), settle.serial(), settle.compared().minimum(now.state.compared()));
    } else {
      outdated = true;
      return false;
    }
    writer.finish();
    now.upkeep.mayExpire();
    doubtful = false;
    return true;
  }

  private boolean isWritable(Build now) {
    return !doubtful
        && now.equals(build)
        && !now.superseded
        && now.index.isOpen()
        && now.basis.generation() == source.log().generation();
  }

  private Upkeep.Data dataOf(Build now) {
    return purged -> CommitData.of(now, source.state().get(), purged);
  }

  /**
   * Commits as far as that is due. Call {@link #compact} next.
   *
   * @param endsRound see {@link Upkeep#step}
   */
  public void maintain(boolean endsRound) {
    Build now = build;
    Erasures hidden = now == null ? null : now.hidden;
    if (now != null && hidden != null && isWritable(now)) {
      now.upkeep.step(now.cursor, hidden, endsRound, dataOf(now));
    }
  }

  /** As {@link Upkeep#compact}. It can take seconds, so let other threads take steps meanwhile. */
  public boolean compact() {
    Build now = build;
    return now != null && now.upkeep.compact();
  }

  /** Whether erased or expired rows were left after the last step. */
  public boolean isRemoving() {
    Build now = build;
    return now != null && now.backlog != Backlog.NONE;
  }

  /**
   * Commits what the rows know of entries that retention need not wait for, and the rulings (I21).
   * Returns false if the rows are no longer the current ones.
   */
  public boolean secure(ViewReader readFrom) {
    Build now = readFrom.build;
    boolean writable = isWritable(now);
    if (writable) {
      now.upkeep.secure(now.cursor, dataOf(now));
    }
    return writable;
  }

  /** Commits all changes, so that the next start need not read them from the log. */
  public void flush() {
    Build now = build;
    if (now != null && isWritable(now)) {
      now.upkeep.flush(now.cursor, dataOf(now));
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
    Build now = build;
    Erasures hidden = now == null ? null : now.hidden;
    return !retired && hidden != null && hidden.includes(erasures);
  }

  /** Whether the database's rows hold nothing of the view that these erasures cover. */
  public boolean hasPurged(Erasures erasures) {
    Build now = build;
    return !retired && (now == null ? Erasures.NONE : now.upkeep.swept).includes(erasures);
  }

  /** The size of its index. It costs no query. */
  public long bytes() {
    Build now = build;
    return now == null ? 0 : now.index.bytes();
  }

  /** The counts of the selected streams. It costs no query. */
  public Counts counts(Predicate<String> streams) {
    Build now = build;
    return now == null ? Counts.NONE : now.counts(streams);
  }

  /** Whether the current build has ever reached the end of the log since the node's start. */
  public boolean isFilled() {
    return filled;
  }

  /**
   * How far it has read entries again, from 0 to 1. Empty unless rows before this time wait for
   * that.
   */
  public OptionalDouble rereading(long until) {
    Build now = build;
    return now == null || now.rereading.allows(until)
        ? OptionalDouble.empty()
        : now.rereading.progress();
  }

  public Optional<ViewReader> reader(VersionVector reached) {
    return reader(reached, Tolerance.ALL_ROWS);
  }

  /**
   * Reads the current build; empty unless that has read the log this far, and is right before this
   * time.
   */
  public Optional<ViewReader> reader(VersionVector reached, long until) {
    return Optional.ofNullable(build)
        .filter(now -> !now.superseded && now.rereading.allows(until))
        .filter(now -> now.cursor.covers(reached.minimum(source.state().get().version())))
        .filter(now -> now.hidden != null && hasBounds(now))
        .map(ViewReader::new);
  }
}
