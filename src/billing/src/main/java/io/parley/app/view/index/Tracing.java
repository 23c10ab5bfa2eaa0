package io.parley.app.view.index;

import io.parley.app.view.Fate;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Part;
import io.parley.app.view.trace.Coverage;
import io.parley.app.view.trace.Coverage.Gap;
import io.parley.app.view.trace.Coverage.Removal;
import io.parley.app.view.trace.Trace;
import io.parley.app.view.trace.TraceReplica;
import io.parley.app.view.trace.Traces;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects what one build learns of entries that are gone, and shares it through the view's {@link
 * TraceReplica}. For the writing thread.
 *
 * <p>Suppose that ann is erased on 20 January, and that node n3 joins on the 25th. It cannot read
 * her entries, but January's account must count them. So n1, which had rows for them, leaves a
 * {@link Trace} of each. It also reports its {@link Coverage}: "I had read this log up to version
 * 100 before that erasure". Node n3 reports the same entries as <b>unread</b>, which makes a gap.
 * When the reports merge, n1's closes that gap, and n3 knows that the traces are complete.
 *
 * <p>A step calls these methods, in this order:
 *
 * <ol>
 *   <li>For each entry that is gone, {@link #add(Trace, double)} if its facts are known. If they
 *       are not, or the trace has no room, {@link #expiredUnread} or {@link #erasedUnread}.
 *   <li>{@link #applied}, once a removal has no rows left, to report its coverage.
 *   <li>{@link #share}, which hands everything to the replica.
 * </ol>
 */
final class Tracing {
  /** The shares of their room up to which traces may be added. */
  static final double ALL_ROOM = 1;

  static final double HALF_OF_ROOM = 0.5;

  /** The name under which the traces are replicated; see {@link #spaceOf}. */
  final String space;

  private final TraceReplica replica;
  private final List<Trace> traces = new ArrayList<>();
  private final List<Coverage> coverage = new ArrayList<>();

  /** For each part, the last entry that had expired before this build could read it. */
  private final Map<Part, Gap> expiredUnread = new HashMap<>();

  /** For each origin, the last entry that was gone before it was read, for any reason. */
  private final Map<Origin, Gap> unread = new HashMap<>();

  /** The logs with a gap that the replica does not have yet. */
  private final Set<Origin> unshared = new HashSet<>();

  /** The erasures whose coverage is reported. */
  private VersionVector reportedErasures = VersionVector.EMPTY;

  /** How far the coverage of each expiry is reported. */
  private final Map<Part, Long> reportedExpiries = new HashMap<>();

  /** The removals that need no further report, so that {@link #applied} need not scan them. */
  private RemovalSet reported = new RemovalSet(RemovalSet.Erasures.NONE, RemovalSet.Expiries.NONE);

  Tracing(String space, TraceReplica replica) {
    this.space = space;
    this.replica = replica;
  }

  /**
   * The name under which a view's traces are replicated. Definitions that give each entry the same
   * period share a space, so traces outlast a change such as a new price.
   *
   * @param narrowed see {@link RemovalSet.Erasures#narrowed}
   */
  static String spaceOf(String name, ViewDefinition view, long narrowed) {
    JsonObject json = view.json();
    Bytes.Writer out = new Bytes.Writer().text(name).fixed(narrowed);
    Stream.of("streams", "time", "zone", "period", "periodStart")
        .forEach(member -> out.text(String.valueOf(json.get(member))));
    return out.toHash(Long.BYTES).toString();
  }

  /**
   * Collects a trace if there is room, and returns whether it did.
   *
   * @param maxFullness the trace is refused once its kind has reached this {@link Traces#fullness};
   *     1 allows all the room
   */
  boolean add(Trace trace, double maxFullness) {
    return replica.all().fullness(trace.kind()) < maxFullness && traces.add(trace);
  }

  /** Collects a range, which is never refused for lack of room. */
  void add(Coverage range) {
    coverage.add(range);
  }

  void drop(Traces obsolete) {
    replica.drop(obsolete);
  }

  /**
   * Drops the traces that a period's new final statement has made unnecessary. Among the entries
   * that the statement has read, those are:
   *
   * <ul>
   *   <li>All {@code UNSETTLED} traces, because the statement's account now counts their entries.
   *   <li>The {@code ERASED} traces of entries that no statement has billed. If ann's sale is
   *       erased on 20 January, January's first statement leaves it out, and totals have nothing to
   *       hide. If the erasure comes after that statement, the sale is in its line, and the trace
   *       must stay.
   * </ul>
   *
   * <p>An {@code ERASED} trace with another fate than erased stays too. It speaks for other entries
   * than its own: for a billed one that it repeats, or for a whole group that was spared.
   *
   * @param before the cursor of the period's previous statement
   * @param upTo the cursor of the new one
   */
  void settled(
      Period period, VersionVector before, VersionVector upTo, RemovalSet.Erasures applied) {
    // The times of the erasures that the statement knew. A trace names its erasure by that time.
    Set<Long> knownErasures =
        applied.all().stream()
            .filter(one -> one.version() <= upTo.get(one.origin()))
            .map(one -> one.absence().time())
            .collect(Collectors.toSet());
    Traces all = replica.all();
    // No line has an entry if this statement is the first to read it, and knew an erasure of it.
    // Two nodes may have traced the entry for different erasures, and either is enough. The fate
    // BILLED does not qualify, because it says that its erasure has spared the entry.
    Predicate<Trace> neverBilled =
        trace ->
            !trace.ref().isCoveredBy(before)
                && all.find(trace.kind(), trace.ref()).stream()
                    .anyMatch(
                        one ->
                            one.facts().fate() != Fate.BILLED
                                && knownErasures.contains(Trace.Erased.in(one).time()));
    replica.drop(
        all.select(
            facts -> facts.period().equals(period.name()),
            trace ->
                trace.ref().isCoveredBy(upTo)
                    && switch (trace.kind()) {
                      case UNSETTLED -> true;
                      case ERASED -> trace.facts().fate() == Fate.ERASED && neverBilled.test(trace);
                      case ORIGINAL, CORRECTION, CREDIT -> false;
                    }));
  }

  /**
   * Reports an entry that has expired without a trace, although it may need one. The gap cannot
   * wait for {@link #reportExpiries}, because {@link #erasedRead} relies on the replica having it
   * after the next {@link #share}, and because a lost body has no expiry to report.
   */
  void expiredUnread(Part part, Gap gap) {
    add(new Coverage(Removal.expiry(part), gap, gap.version()));
    expiredUnread.merge(part, gap, Gap::max);
    unshared.add(part.origin());
    unread.merge(part.origin(), gap, Gap::max);
    // The gap has moved, so the next call of applied must look at the expiries again.
    reported = new RemovalSet(reported.erasures(), RemovalSet.Expiries.NONE);
  }

  /** Takes note of an entry that was erased at this time without a trace. */
  void erasedUnread(Stamp entry, long time) {
    unshared.add(entry.origin());
    unread.merge(entry.origin(), Gap.of(entry), Gap::max);
    add(new Coverage(new Removal(true, time, entry.origin()), Gap.of(entry), entry.version()));
  }

  /**
   * Reports that the build had read an origin's log up to a version before the erasure of this time
   * took entries from it.
   *
   * <p>The range must begin after this build's last unread entry, whichever removal took that.
   * Suppose that ann's entry 40 expires before n1 reads it, and ann is then erased. Node n2 applies
   * the erasure first, so it reports entry 40 as a gap of the erasure. If n1 claimed 1 to 100 for
   * the erasure, it would close that gap, although nobody has read the entry. So it claims 41 to
   * 100.
   */
  void erasedRead(Origin origin, long version, long time) {
    // If the replica has this build's gap, and its merged gap is earlier all the same, then a third
    // node has read entry 40, and the range may include it. While the replica lacks this build's
    // gap, an earlier one there proves nothing.
    Gap own = unread.getOrDefault(origin, Gap.NONE);
    Gap gap = unshared.contains(origin) ? own : own.min(replica.all().lastGap(origin));
    if (gap.version() < version) {
      add(new Coverage(new Removal(true, time, origin), gap, version));
    }
  }

  /**
   * Reports the coverage of removals whose rows are all removed. Call it before the cursor moves,
   * so that a new erasure is reported for the entries that were read before it. Call it again
   * afterwards, to report the expired entries that the {@link Intake} has just passed.
   */
  void applied(RemovalSet removals, ViewDefinition view, VersionVector cursor, ReplicaState logs) {
    if (!removals.erasures().equals(reported.erasures())) {
      reportErasures(removals.erasures(), cursor, logs);
    }
    boolean allPassed =
        removals.expiries().equals(reported.expiries())
            || reportExpiries(removals.expiries(), view, cursor);
    // Expiries that reach beyond the cursor are reported again when it has moved.
    reported = allPassed ? removals : new RemovalSet(removals.erasures(), RemovalSet.Expiries.NONE);
  }

  /**
   * Reports the coverage of each new erasure. One that names an entry concerns that entry's log up
   * to that entry. One by key concerns every log that has entries, as far as it is read. One with a
   * {@link ErasureCell#scope} is skipped, because it erases only data outside the log, such as the
   * rows of a sink's table.
   */
  private void reportErasures(
      RemovalSet.Erasures applied, VersionVector cursor, ReplicaState logs) {
    VersionVector before = reportedErasures;
    for (ErasureCell erasure : applied.all()) {
      if (erasure.scope() == null && erasure.version() > before.get(erasure.origin())) {
        EntryRef entry = erasure.entry();
        cursor
            .asMap()
            .forEach(
                (origin, version) -> {
                  if (entry == null
                      ? logs.of(origin).log().size() > 0
                      : entry.origin().equals(origin)) {
                    erasedRead(
                        origin,
                        entry == null ? version : Math.min(version, entry.version()),
                        erasure.absence().time());
                  }
                });
        reportedErasures =
            reportedErasures.merge(VersionVector.EMPTY.with(erasure.origin(), erasure.version()));
      }
    }
  }

  /**
   * Reports for each expiry which of its entries this build had read: those after the last unread
   * one, up to the end of the expiry or the cursor. A report is repeated only when that range ends
   * later. Returns whether the cursor has passed all that has expired.
   */
  private boolean reportExpiries(
      RemovalSet.Expiries applied, ViewDefinition view, VersionVector cursor) {
    boolean allPassed = true;
    for (Map.Entry<Part, ExpiryCell> expiry : applied.byPart.entrySet()) {
      Part part = expiry.getKey();
      if (RemovalSet.Expiries.isOf(view, expiry.getValue())) {
        Gap gap = expiredUnread.getOrDefault(part, Gap.NONE);
        EntryRef last = expiry.getValue().upTo();
        // A range never ends before its gap. If it ends there, it only reports the gap.
        long upTo = Math.max(gap.version(), Math.min(last.version(), cursor.get(part.origin())));
        allPassed &= last.isCoveredBy(cursor);
        if (upTo > reportedExpiries.getOrDefault(part, 0L)) {
          reportedExpiries.put(part, upTo);
          add(new Coverage(Removal.expiry(part), gap, upTo));
        }
      }
    }
    return allPassed;
  }

  /**
   * Hands the traces and coverage collected since the last call to the replica, and returns them.
   */
  Traces share() {
    if (traces.isEmpty() && coverage.isEmpty()) {
      return Traces.NONE;
    }
    Traces found = Traces.of(traces, coverage);
    traces.clear();
    coverage.clear();
    unshared.clear();
    replica.add(found);
    return found;
  }

  /**
   * Encodes the state for a commit. It includes the unpublished traces, because a commit must not
   * remove a row and lose its trace.
   */
  Bytes.Writer write() {
    Traces unpublished = replica.unpublished();
    List<String> names = unpublished.names();
    Bytes.Writer out = new Bytes.Writer().text(space).natural(names.size());
    names.forEach(name -> out.text(name).bytes(unpublished.encode(name)));
    out.vector(reportedErasures).natural(unread.size());
    unread.forEach(
        (origin, gap) -> out.origin(origin).natural(gap.version()).natural(gap.timestamp()));
    expiredUnread.forEach(
        (part, gap) -> part.write(out).natural(gap.version()).natural(gap.timestamp()));
    return out;
  }

  /**
   * Takes the unpublished traces from a commit, which may be of an index that is about to be
   * discarded.
   */
  void recover(Bytes.Reader in) {
    boolean fits = in.name().equals(space);
    Map<String, List<byte[]>> records = new HashMap<>();
    for (int left = in.count(); left > 0; left--) {
      records.put(in.name(), List.of(in.key().bytes()));
    }
    if (fits) {
      replica.add(Traces.decode(records));
    }
  }

  /** Continues from a commit. */
  void read(Bytes.Reader in) {
    recover(in);
    reportedErasures = in.vector();
    for (int left = in.count(); left > 0; left--) {
      unread.put(in.origin(), new Gap(in.natural(), in.natural()));
    }
    while (in.hasMore()) {
      expiredUnread.put(Part.read(in), new Gap(in.natural(), in.natural()));
    }
  }
}
