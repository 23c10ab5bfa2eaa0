package io.parley.app.view.index;

import io.parley.app.view.Period;
import io.parley.app.view.Versions;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.columns.ViewIndex;
import io.parley.app.view.index.PeriodRows.Span;
import io.parley.app.view.index.RemovalSet.Erasures;
import io.parley.app.view.rows.Key;
import io.parley.app.view.rows.Part;
import io.parley.app.view.trace.Traces;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A view's open Lucene index, together with the state that is kept in memory beside it: how far the
 * log is read, the counts, and the unfinished work. Each commit stores that state as {@link
 * CommitData}. After any failure, the {@link Indexer} makes a new build from the last commit.
 *
 * <p>One thread at a time writes it, while any number of {@link ViewReader}s read it. The package's
 * documentation defines its terms.
 */
final class Build {

  /**
   * What a build assumes to be constant. If any part changes, the index is opened again.
   *
   * @param generation of the store, which changes when that is reloaded
   * @param narrowed see {@link Erasures#narrowed}
   * @param zoneRules see {@link Recipe#hashOf}
   */
  record Basis(long generation, long narrowed, int zoneRules) {}

  final ViewIndex index;
  final Basis basis;
  final ViewDefinition view;
  final PendingRemovals removals;
  final Upkeep upkeep;
  final Tracing tracing;
  final KeptCorrections kept = new KeptCorrections(this);
  final Rereading rereading = new Rereading(this);
  final Spans spans = new Spans();
  final StatusChanges statusChanges = new StatusChanges();
  final Observations observations = new Observations();

  /** The number of rows with each status, for each origin and stream. */
  final Map<Part, Counts> counts = new ConcurrentHashMap<>();

  /** By a period's start, the cursor of its last statement that the rows follow. */
  final Map<Long, VersionVector> settled = new ConcurrentSkipListMap<>();

  /** By a period's start, the last corrections that have voided rows of it. */
  final Map<Long, VersionVector> corrected = new ConcurrentHashMap<>();

  /** Whether the build has ever read a correction. */
  volatile boolean hasCorrections;

  /** How far the log is read. */
  volatile VersionVector cursor = VersionVector.EMPTY;

  volatile PeriodState state;

  final Rechecks rechecks = new Rechecks();

  /**
   * The erasures whose rows are all removed, and so hidden from readers, although their bytes may
   * still be in the files. It is null after opening, until no row is left that readers could not
   * mask. Nothing may read the build until then.
   */
  volatile @Nullable Erasures hidden;

  volatile Backlog backlog = Backlog.NONE;

  /** The erasures of {@link Backlog#MASKED}. Read it before taking a snapshot. */
  volatile List<ErasureCell> masked = List.of();

  /** Whether the build of another definition has taken the index over. */
  volatile boolean superseded;

  final Recipe recipe;
  final Key fingerprint;

  /** The cache of {@link #periodAt}, by each period's start. */
  private final NavigableMap<Long, Period> periods = new TreeMap<>();

  /** Whether the removal under way may have left traces, so that its end needs a commit. */
  private boolean hasNewTraces;

  /** Is held while rows turn into traces, so that no reader counts an entry as both. */
  private final Object exchange = new Object();

  /**
   * The traces that readers see. None of their entries still has a row. They and their spans, which
   * are computed on demand, are guarded by {@link #exchange}.
   */
  private Traces traces = Traces.NONE;

  private @Nullable Spans spansOfTraces;

  /**
   * @param view has the bounds that apply if the build is empty
   * @param erasures all erasures that the node knows
   */
  Build(
      ViewIndex index,
      Recipe recipe,
      Key fingerprint,
      Basis basis,
      ViewDefinition view,
      Erasures erasures,
      Tracing tracing) {
    this.tracing = tracing;
    this.index = index;
    this.recipe = recipe;
    this.fingerprint = fingerprint;
    this.basis = basis;
    this.state = PeriodState.initial(view.closed());
    Map<String, String> data = committed();
    CommitData.restore(this, data);
    // The commit has only a hash of the erasures that it has applied. If that differs, all are
    // applied again.
    Erasures purged = CommitData.isPurgedOf(data, erasures) ? erasures : Erasures.NONE;
    this.removals = new PendingRemovals(index, purged);
    this.upkeep = new Upkeep(index, cursor, purged);
    this.view = view.with(state.bounds());
  }

  /** The data of the index's last commit; empty for a new index. */
  Map<String, String> committed() {
    return IndexUpgrade.commitOf(index.committed(), recipe);
  }

  /**
   * Starts with the visible state of the previous definition's build, whose index this one has
   * taken over. Readers thus need not wait for a large removal that is under way.
   */
  void continueFrom(Build before) {
    show(before.traces());
    backlog = before.backlog;
    masked = before.masked;
    hidden = before.hidden;
  }

  /** Decodes rows, and gives them the fields and values that later definitions have added. */
  List<ViewRow> rows(List<byte[]> contents) {
    return contents.stream().map(content -> Documents.row(content).padded(view)).toList();
  }

  /** The rows of these entries, as far as the view has any. */
  List<ViewRow> rowsAt(Collection<EntryRef> entries) {
    List<Key> names = entries.stream().map(one -> Keys.row(one.origin(), one.version())).toList();
    return names.isEmpty() ? List.of() : rows(index.read(snapshot -> snapshot.named(names)));
  }

  Copies.Copy copyOf(byte[] content) {
    return Copies.Copy.stored(Documents.row(content).padded(view), Documents.pinned(content));
  }

  /**
   * Removes rows of about this weight that the pending erasures and expiries cover.
   *
   * @param unguarded see {@link IndexSource#unguarded}
   */
  void remove(int weight, RemovalSet all, long unguarded, Upkeep.Data data) {
    RowWriter writer = new RowWriter(this);
    // Even an erasure that takes no row can make the statements presume that a credit is lost.
    writer.periods.creditsAtRisk = hasCorrections && !removals.erasures().isEmpty();
    Collection<PendingRemovals.Removal> removed = removals.next(weight, writer.periods::spared);
    writer.remove(removed, all.expiries(), unguarded);
    writer.finish();
    if (removed.stream().anyMatch(one -> one.erasure() == null)) {
      upkeep.expired();
    }
    // Commit new traces soon: after a crash, the bodies that gave their periods would be gone.
    hasNewTraces |= view.period() != null && !removed.stream().allMatch(this::isRoutine);
    if (hasNewTraces && removals.isEmpty()) {
      upkeep.flush(cursor, data);
      hasNewTraces = false;
    }
  }

  /**
   * Whether a removal needs no early commit. That holds for the expiry of a committed row that a
   * final statement has read and no correction concerns. It leaves no trace, and after a crash the
   * row is simply removed again.
   */
  private boolean isRoutine(PendingRemovals.Removal removal) {
    ViewRow row = removal.row();
    return removal.erasure() == null
        && row.revision() == null
        && upkeep.isStored(row.ref())
        && isSettled(row.ref(), periodAt(row.reading().time()).start());
  }

  /**
   * Works out what the pending removals mean for readers, and sets {@link #backlog} and {@link
   * #masked}. Removing a large customer's rows takes many steps. To <b>mask</b> the key is to leave
   * its rows out of each query meanwhile, so that totals and searches need not wait.
   */
  Backlog updateBacklog() {
    List<ErasureCell> pending = removals.erasures();
    // An erasure names an entry's own key, but queries mask by the view's key. If any version
    // of the definition takes that from the payload, masking "ann" could hide another
    // customer's entry that only mentions her, and show one of hers. The erasure of a single
    // entry has no key to mask.
    boolean ownKeys =
        !pending.isEmpty()
            && Versions.byRange(view).values().stream().allMatch(one -> one.key() == null);
    masked = pending.stream().filter(one -> ownKeys && one.entry() == null).toList();
    // Readers must wait if an erasure cannot be masked. Expired rows may go on counting for a
    // while, as at a node that has not heard of the expiry. But an expiry that reaches past
    // the cursor has also taken entries that have no row yet. That gap is reported only once
    // all expired rows are removed (see BuildWriter.reportCoverage), so a reader would
    // meanwhile miss those entries without a warning.
    if (masked.size() < pending.size() || !removals.expiresOnlyWithin(cursor)) {
      backlog = Backlog.ANY;
    } else if (!pending.isEmpty()) {
      backlog = Backlog.MASKED;
    } else {
      backlog = removals.isEmpty() ? Backlog.NONE : Backlog.EXPIRED;
    }
    return backlog;
  }

  /** As {@link ViewDefinition#periodAt}, which is too slow for each row. For the writing thread. */
  Period periodAt(long time) {
    Map.Entry<Long, Period> known = periods.floorEntry(time);
    if (known != null && known.getValue().has(time)) {
      return known.getValue();
    }
    Period period = view.periodAt(time);
    periods.put(period.start(), period);
    return period;
  }

  /** Whether a final statement of the period with this start has read an entry. */
  boolean isSettled(EntryRef entry, long period) {
    return entry.isCoveredBy(settled.getOrDefault(period, VersionVector.EMPTY));
  }

  /** Notes that a correction has voided a row of the period with this start. */
  void corrected(long period, Stamp correction) {
    corrected.merge(
        period,
        VersionVector.of(Map.of(correction.origin(), correction.version())),
        VersionVector::merge);
  }

  /** Takes note of a period's final statement, and drops the traces that it has taken over. */
  void settle(Period period, VersionVector upTo, Erasures erasures) {
    VersionVector before = settled.getOrDefault(period.start(), VersionVector.EMPTY);
    settled.put(period.start(), upTo);
    spans.settle(period.start(), upTo);
    kept.settling(period);
    observations.settled(period.start());
    // What a correction has to credit depends on the statements, so all are compared again.
    rechecks.add(hasCorrections, List.of());
    tracing.settled(period, before, upTo, erasures);
  }

  Traces traces() {
    synchronized (exchange) {
      return traces;
    }
  }

  /** Makes these traces the ones that readers see. Their entries' rows must be removed already. */
  void show(Traces all) {
    synchronized (exchange) {
      if (!all.equals(traces)) {
        traces = all;
        spansOfTraces = null;
      }
    }
  }

  /** Hands the collected traces to replication, and makes them visible to readers. */
  void share() {
    write(() -> {});
  }

  /** As {@link #share}, together with a change of the rows. */
  void write(Runnable change) {
    Traces found = tracing.share();
    if (found.isEmpty()) {
      change.run();
    } else {
      upkeep.traced();
      synchronized (exchange) {
        change.run();
        show(traces.plus(found));
      }
    }
  }

  /** Selects from the spans of both the rows and the traces. The earliest period comes first. */
  List<Span> spans(Function<Spans, List<Span>> selection) {
    synchronized (exchange) {
      if (spansOfTraces == null) {
        spansOfTraces = Spans.ofTraces(traces, view);
      }
      return Stream.of(spans, spansOfTraces)
          .map(selection)
          .flatMap(List::stream)
          .sorted(Comparator.comparingLong(Span::period))
          .toList();
    }
  }

  Counts counts(Predicate<String> streams) {
    return counts.entrySet().stream()
        .filter(part -> streams.test(part.getKey().stream()))
        .map(Map.Entry::getValue)
        .reduce(Counts.NONE, Counts::plus);
  }
}
