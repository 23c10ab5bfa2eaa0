package io.parley.app.view.index;

import io.parley.app.view.EntryReader;
import io.parley.app.view.Fate;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Indexer.Step;
import io.parley.app.view.index.RemovalSet.Erasures;
import io.parley.app.view.trace.Trace;
import io.parley.app.view.trace.Traces;
import io.parley.archive.ArchiveException;
import io.parley.crdt.VersionVector;
import io.parley.replica.Deduplicator;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ReplicaState;

/**
 * Changes the rows of the {@link Build} that an {@link Indexer} has opened, in steps of bounded
 * size. Only the thread that holds the view's lock may use it, except to read {@link #filled}.
 *
 * <p>A step does the first of these jobs that has work left:
 *
 * <ol>
 *   <li>It removes the rows of erased and expired entries. This comes first, so that an erasure
 *       never waits for a read from the archive.
 *   <li>It adds rows for the new entries of the log; see {@link Intake}.
 *   <li>It reads old entries again after a change of the definition; see {@link Rereading}.
 * </ol>
 *
 * <p>A removal can take many steps, as when a customer with a million rows is erased. The rows that
 * are left meanwhile are the {@link Backlog}, and each caller's {@link Tolerance} says which kind
 * it can live with. A query for totals can mask the customer's key, so it removes at most the first
 * batch, and then only reads the log. The steps of a caller that tolerates no backlog remove the
 * rows.
 *
 * <p>Readers are let in through {@link Build#hidden}, which names the erasures that are finished. A
 * build that has just been opened has null there, and nobody may read it.
 */
final class BuildWriter {
  private final String name;
  private final ViewDefinition view;
  private final EntryFilter filter;
  private final IndexSource source;

  /**
   * Is set before each change of the build, and cleared after it. If the change throws, the flag
   * stays set, and the indexer goes back to the last commit.
   */
  boolean needsReload;

  /** Whether the last commit is of no use either, so that the view must be built from nothing. */
  boolean needsRebuild;

  /** See {@link Indexer#isFilled}. */
  volatile boolean filled;

  BuildWriter(String name, ViewDefinition view, IndexSource source) {
    this.name = name;
    this.view = view;
    this.filter = view.filter();
    this.source = source;
  }

  /**
   * Takes one step. The caller has set {@link #needsReload}, and a step that leaves the build
   * consistent clears it.
   *
   * @param traces must have been read before the removals. Each trace is then of an entry that
   *     those removals cover, so once they are finished, no entry counts both as a row and as a
   *     trace
   */
  Step step(
      Build build, RemovalSet removals, Traces traces, VersionVector target, Tolerance accepted) {
    build.removals.take(removals, build.counts.keySet());
    if (!build.removals.isEmpty()) {
      // Rereading cannot start while rows wait for their removal. So a caller that needs it must
      // wait for all removals, whatever backlog it would otherwise accept.
      return remove(
          build,
          removals,
          traces,
          target,
          build.rereading.allows(accepted.until()) ? accepted.backlog() : Backlog.NONE);
    }
    // No removal is pending, so readers may see all traces, and every erasure is finished.
    build.updateBacklog();
    build.show(traces);
    finishErasures(build, removals);
    // If the following read of the log fails, the build is still consistent.
    needsReload = false;
    Step step = add(build, removals, target);
    return step == Step.DONE && !build.rereading.allows(accepted.until())
        ? reread(build, removals)
        : step;
  }

  /** Takes one step of the {@link Rereading}. */
  private Step reread(Build build, RemovalSet removals) {
    Rereading.Batch batch = build.rereading.fetch(source).orElse(null);
    if (batch == null) {
      return Step.WAITING;
    }
    needsReload = true;
    needsRebuild =
        !build.rereading.write(batch, removals, new Deduplicator(source.log()).windows());
    // A refused batch may have changed the build in part, so the flag then stays set.
    needsReload = needsRebuild;
    return Step.MORE;
  }

  /**
   * Takes a step while rows wait for their removal. It removes a batch of them if it must, and then
   * reads the log if it may, so that the view does not fall behind during a large removal.
   *
   * @param accepted the remaining rows that the caller need not wait for
   */
  private Step remove(
      Build build, RemovalSet removals, Traces traces, VersionVector target, Backlog accepted) {
    if (mustRemoveBatch(build, accepted)) {
      build.remove(4 * Indexer.STEP_WEIGHT, removals, unguarded(), dataOf(build));
    }
    Backlog left = build.updateBacklog();
    if (build.hidden == null && left != Backlog.NONE && left != Backlog.ANY) {
      // A restart has interrupted a large removal. Readers can mask or tolerate the remaining
      // rows, so the build is opened to them, without claiming that any erasure is finished.
      build.show(traces);
      build.hidden = Erasures.NONE;
    }

    // If nothing is left and nothing new has arrived, the next step finds no removal and reads the
    // log in the ordinary way. If more has arrived, the next step would come here again, so this
    // one must read the log. Otherwise a steady flow of expiries would starve the reading.
    boolean nextStepReadsLog = left == Backlog.NONE && removals.equals(source.removals().get());
    // While all readers wait for the removal, new rows would help nobody.
    boolean readersWait = build.hidden == null || left == Backlog.ANY;
    if (nextStepReadsLog || readersWait) {
      needsReload = false;
      return Step.MORE;
    }

    if (left != Backlog.MASKED) {
      // At most expired rows are left.
      finishErasures(build, removals);
    }
    needsReload = false;
    // A caller that can live with the rest is done once the log is read up to its target.
    if (accepted != Backlog.NONE && accepted.includes(left)) {
      return add(build, removals, target);
    }
    // Any other caller needs a further step. Its target is fixed, and may be long past by the end
    // of the removal, so the view follows the present end of the log for the sake of other readers.
    add(build, removals, source.state().get().version());
    return Step.MORE;
  }

  /**
   * Whether this step must remove a batch of rows. It must in three cases:
   *
   * <ul>
   *   <li>The build has just been opened, and nobody can read it yet.
   *   <li>The removal is new, since {@link Build#backlog} is still as the last step has left it. A
   *       small removal then ends at once, and no reader sees a backlog.
   *   <li>The caller does not accept the rows that are left.
   * </ul>
   */
  private static boolean mustRemoveBatch(Build build, Backlog accepted) {
    return build.hidden == null
        || build.backlog == Backlog.NONE
        || !accepted.includes(build.updateBacklog());
  }

  /**
   * Shares what the erasures have taken, and then declares them finished. No row of them is left.
   */
  private void finishErasures(Build build, RemovalSet removals) {
    reportCoverage(build, removals, build.cursor);
    build.share();
    build.hidden = removals.erasures();
  }

  /** See {@link IndexSource#unguarded}. Retention never waits for a view without periods. */
  private long unguarded() {
    return view.period() == null ? Long.MAX_VALUE : source.unguarded().applyAsLong(name);
  }

  /**
   * Records which entries the view had read before the finished removals took them. Another node
   * that never saw those entries learns from this that they are accounted for.
   */
  private void reportCoverage(Build build, RemovalSet removals, VersionVector cursor) {
    // With no backlog all removals are finished, and with only expired rows left the erasures are.
    // Otherwise nothing can be reported yet.
    if (Backlog.EXPIRED.includes(build.backlog)) {
      RemovalSet applied =
          build.backlog == Backlog.NONE
              ? removals
              : new RemovalSet(removals.erasures(), RemovalSet.Expiries.NONE);
      build.tracing.applied(applied, view, cursor, source.state().get());
    }
  }

  /**
   * Records that the view has skipped a corrected entry. Once its body is gone, the statements
   * would otherwise presume that they had billed it, and report a lost credit.
   */
  private void traceIfSkipped(Build build, EntryRef ref) {
    try {
      for (Entry entry :
          source.page(filter, ref.origin(), ref.version() - 1, ref.version(), 1, 1)) {
        if (entry.hasBody() && new EntryReader(build.view).read(entry).isEmpty()) {
          var neverBilled = new Trace.Facts(Fate.REJECTED, "", entry.stream(), null);
          build.tracing.add(new Trace(Trace.Kind.ORIGINAL, ref, neverBilled), Tracing.HALF_OF_ROOM);
        }
      }
    } catch (ArchiveException _) {
      // The view must not wait for the archive only to rule out a presumption.
    }
  }

  /** Adds the rows of the next entries of the log, skipping the part that retention has cut. */
  private Step add(Build build, RemovalSet removals, VersionVector target) {
    ReplicaState state = source.state().get();
    VersionVector start =
        build.cursor.merge(source.log().cuts(state, filter).minimum(state.version()));
    // A resolved fork can leave the log shorter than the target.
    VersionVector end = target.minimum(state.version());

    Intake intake =
        new Intake(build, removals, new Deduplicator(source.log()).windows(), this::unguarded);
    VersionVector cursor = intake.read(source, filter, state, start, end);
    // The rows change only from here on, so a failed read of the log has cost no reload.
    needsReload = true;
    RowWriter writer = new RowWriter(build);
    intake.writeTo(writer);
    if (view.period() != null) {
      writer.absentOriginals().forEach(original -> traceIfSkipped(build, original));
    }
    // This comes before finish(), which shares the coverage together with the new rows.
    reportCoverage(build, removals, cursor);
    writer.finish();
    if (intake.hasUncounted() && view.period() != null) {
      build.upkeep.mayExpire();
    }
    build.cursor = cursor;
    boolean restoring = build.kept.restore();
    needsReload = false;
    if (restoring) {
      return Step.MORE;
    }
    if (build.cursor.covers(end)) {
      filled = true;
      return Step.DONE;
    }
    return intake.isWaiting() && cursor.equals(start) ? Step.WAITING : Step.MORE;
  }

  /** Carries out {@link Indexer#apply} for a build that may be written. */
  boolean apply(Build build, Ruling ruling) {
    if (ruling instanceof Ruling.Rechecked rechecked) {
      build.rechecks.done(rechecked.rows());
      return true;
    }
    if (ruling instanceof Ruling.Compared compared) {
      // The new range counts only if it joins what is compared already, which may have been reset
      // meanwhile. It needs no commit, because a restart would only repeat the comparison.
      if (build.state.compared().covers(compared.from())) {
        build.state = build.state.comparedUpTo(compared.upTo());
      }
      return true;
    }
    needsReload = true;
    RowWriter writer = new RowWriter(build);
    switch (ruling) {
      case Ruling.Pin pin -> writer.pin(pin.rows());
      case Ruling.Uncredited owed -> writer.periods.uncredited(owed.period(), owed.replacements());
      case Ruling.Settle settle -> {
        build.settle(settle.period(), settle.cursor(), source.removals().get().erasures());
        build.state =
            build.state.following(
                settle.statement(),
                settle.serial(),
                settle.compared().minimum(build.state.compared()));
      }
      case null, default -> {
        // The only other ruling is Rebuild.
        needsRebuild = true;
        return false;
      }
    }
    writer.finish();
    build.upkeep.mayExpire();
    needsReload = false;
    return true;
  }

  Upkeep.Data dataOf(Build build) {
    return purged -> CommitData.of(build, source.state().get(), purged);
  }
}
