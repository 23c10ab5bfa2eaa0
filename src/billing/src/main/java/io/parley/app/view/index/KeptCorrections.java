package io.parley.app.view.index;

import io.parley.app.view.Correction;
import io.parley.app.view.Fate;
import io.parley.app.view.Period;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.app.view.trace.Coverage;
import io.parley.app.view.trace.Trace;
import io.parley.app.view.trace.Traces;
import io.parley.merkle.Hash;
import io.parley.replica.EntryRef;
import io.parley.replica.Stamp;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a correction in force after its entry, or the entry that it has voided, is gone.
 *
 * <p>Suppose that a sale is voided, and a hard limit then deletes both the sale and the void. If
 * the sender retries the sale, nothing in the log says that it must not count. Normally a statement
 * lists a voided entry before either can expire, and that list is enough. Where it is not (see
 * {@link #removing}), this class <b>keeps</b> the correction: it stores the correction's header as
 * a replicated {@link Trace}. From that trace, every build at every node makes a <b>kept row</b>,
 * which voids the event, has no replacement, and never expires.
 *
 * <p>The life of a kept correction has three stages:
 *
 * <ol>
 *   <li>It is traced. {@link RowWriter} calls {@link #removing} before it removes rows, and {@link
 *       #joined} when an event gets a new copy. {@link Intake} calls {@link #keep} for a correction
 *       that had expired before it was read.
 *   <li>{@link BuildWriter} calls {@link #restore} after each read of the log. That writes the kept
 *       rows for new traces, including those from peers.
 *   <li>Whenever the row is written again, {@link #completed} adds what only its traces know, and
 *       {@link #has} exempts it from expiry.
 * </ol>
 *
 * <p>The traces of one kind have limited <b>room</b> in the heap, so keeping can fail. For the
 * writing thread.
 */
final class KeptCorrections {

  /** The most corrections whose rows one call of {@link #restore} writes. */
  private static final int AT_ONCE = 4096;

  /** As the period of {@link #keep}: the trace only keeps the event voided. */
  static final String NO_PERIOD = "";

  private final Build build;

  /** The traces whose corrections have been added to {@link #due}. */
  private Traces seen = Traces.NONE;

  /** The corrections whose rows may lack what their traces say. */
  private final Set<EntryRef> due = new LinkedHashSet<>();

  KeptCorrections(Build build) {
    this.build = build;
  }

  /**
   * Traces the row of a correction, and returns false if there is no room.
   *
   * @param period the name of the period whose account counts the row, as a replacement or as a
   *     conflict. Otherwise it is {@link #NO_PERIOD}. A correction can have a trace of each sort
   */
  boolean keep(ViewRow row, String period) {
    // The fate is what the replacement was before it expired, such as unbilled. VOIDED means that
    // the trace stands for no event of its own. The header's layout must match rowOf.
    Fate fate = !period.isEmpty() && row.hasEvent() ? row.status().fate() : Fate.VOIDED;
    Revision revision = Objects.requireNonNull(row.revision());
    Bytes.Writer header =
        new Bytes.Writer()
            .fixed(row.stamp().timestamp())
            .natural(row.sequence())
            .bytes(row.digest().bytes())
            .bytes(Objects.requireNonNull(revision.correction()).encode());
    revision.corrected().stream().sorted().forEach(header::fixed);
    return build.tracing.add(
        new Trace(
            Trace.Kind.CORRECTION,
            row.ref(),
            new Trace.Facts(fate, period, row.stream(), row.site(), header.toKey())),
        Tracing.ALL_ROOM);
  }

  /** Makes the kept row from the header that {@link #keep} has stored in a trace. */
  private static ViewRow rowOf(Trace trace) {
    Bytes.Reader in = new Bytes.Reader(trace.facts().detail().bytes());
    Stamp stamp = new Stamp(trace.ref().origin(), trace.ref().version(), in.fixed());
    long sequence = in.natural();
    Hash digest = Hash.of(in.key().bytes());
    Correction correction = Correction.decode(in.key().bytes());
    Set<Long> corrected = new HashSet<>();
    while (in.hasMore()) {
      corrected.add(in.fixed());
    }
    String stream = trace.facts().stream();
    return ViewRow.ofCorrection(
        stamp,
        sequence,
        stream,
        trace.facts().site(),
        digest,
        new Revision(
            Revision.eventOf(correction.subject(), stream), correction, List.of(), corrected));
  }

  /** A row with what its traces add, if it is that of a kept correction. */
  ViewRow completed(ViewRow row) {
    return row.correction() == null
        ? row
        : tracesOf(row.ref()).stream()
            .map(KeptCorrections::rowOf)
            .reduce(row, ViewRow::completedBy);
  }

  /** Whether this is the row of a kept correction, which no expiry may remove. */
  boolean has(ViewRow row) {
    return row.correction() != null && !row.hasEvent() && !tracesOf(row.ref()).isEmpty();
  }

  private List<Trace> tracesOf(EntryRef correction) {
    return build.traces().find(Trace.Kind.CORRECTION, correction);
  }

  /** Whether a row is a correction whose credit is lost. Its kept row then counts as a conflict. */
  static boolean isConflict(ViewRow row) {
    return row.correction() != null && row.status() == ViewRow.Status.CONFLICT;
  }

  /**
   * Keeps an event's corrections if a new copy of the event depends on them alone. For example, a
   * sale of 7 is voided and expires, and a sale of 9 then arrives with the same id and time. It is
   * a {@linkplain Revision#isRival rival} of the voided sale, and must not count. With no voided
   * copy left, only the row of the void still knows that.
   *
   * @param rowsOfEvent all rows of the event, including the new copy
   */
  void joined(List<ViewRow> rowsOfEvent) {
    List<ViewRow> copies = rowsOfEvent.stream().filter(row -> row.correction() == null).toList();
    if (copies.stream().anyMatch(Revision::isRival)
        && copies.stream().allMatch(row -> row.voidedBy().isEmpty())) {
      keepAll(rowsOfEvent);
    }
  }

  /**
   * Keeps all corrections among these rows. It stops, and returns false, when one finds no room.
   */
  private boolean keepAll(List<ViewRow> rowsOfEvent) {
    return rowsOfEvent.stream().allMatch(row -> row.correction() == null || keep(row, NO_PERIOD));
  }

  /**
   * Keeps the corrections that must outlast these removals, and returns false if some found no
   * room. Call it while the rows are still in the index. It looks at each removed row that is a
   * correction or is voided, and keeps the corrections of that row's event in five cases:
   *
   * <ul>
   *   <li>Another row of the event stays, and does not count only because of the removed one. For
   *       example, a void expires while the sale that it has voided stays.
   *   <li>It is not certain that a statement has listed the event as voided. A retry of the sale
   *       would then count.
   *   <li>The correction's credit is lost, or may be. Totals must go on reporting that as a
   *       conflict.
   *   <li>The correction is erased. Its header remains, but a new build could not tell from that
   *       which site it came from.
   *   <li>Another correction of the event is kept already. If a sale was replaced on Monday and
   *       again on Tuesday, and only Monday's correction were kept, that would become the last one,
   *       and win, when Tuesday's expires.
   * </ul>
   *
   * @param unguarded see {@link IndexSource#unguarded}
   */
  boolean removing(
      Collection<PendingRemovals.Removal> removed,
      PeriodWriter periods,
      RemovalSet.Expiries expiries,
      long unguarded) {
    List<PendingRemovals.Removal> revised =
        removed.stream()
            .filter(one -> one.row().correction() != null || !one.row().voidedBy().isEmpty())
            .toList();
    if (revised.isEmpty()) {
      return true;
    }
    Map<Key, List<ViewRow>> events =
        new ViewReader(build)
            .events(revised.stream().map(one -> one.row().event()).collect(Collectors.toSet()));
    Set<EntryRef> leaving =
        revised.stream().map(one -> one.row().ref()).collect(Collectors.toSet());
    boolean keptAll = true;
    for (PendingRemovals.Removal removal : revised) {
      ViewRow row = removal.row();
      List<ViewRow> rowsOfEvent = events.getOrDefault(row.event(), List.of());
      Correction correction = row.correction();
      boolean erased = correction != null && removal.erasure() != null;
      boolean expiresInPeriod = correction != null && !erased && build.view.period() != null;
      // Another row of the event stays, and might count in a new build that lacks the removed row.
      boolean outlived =
          rowsOfEvent.stream()
              .filter(other -> dependsOn(other, row))
              .anyMatch(
                  other ->
                      !leaving.contains(other.ref())
                          && !expiries.covers(other.ref(), other.stream()));
      // No statement says yet that the entry is voided. Or the corrected entry is so old that it
      // may have expired without waiting for a statement, and so may never be listed.
      boolean unlisted =
          periods.awaitsStatement(row)
              || (correction != null && correction.appended() <= unguarded);
      // A correction of the event is a conflict because its credit is lost. An expiring
      // replacement that was rejected is treated alike: it cannot have the status of a conflict,
      // so its row does not show whether its credit is lost.
      boolean mayLackCredit =
          (expiresInPeriod && row.status() == ViewRow.Status.REJECTED)
              || rowsOfEvent.stream().anyMatch(KeptCorrections::isConflict);
      if (outlived
          || unlisted
          || mayLackCredit
          || erased
          || rowsOfEvent.stream().anyMatch(this::has)) {
        keptAll &= keepAll(rowsOfEvent);
        // The row counts in a period, as a replacement or a conflict. Its kept row will lack the
        // time of the event, so a further trace records the period.
        if (expiresInPeriod && row.status() != ViewRow.Status.CORRECTION) {
          keptAll &= keep(row, periods.periodOf(row).name());
        }
      }
      // Without periods, report the gap, so that queries can warn that a voided event may count.
      if (!keptAll && build.view.period() == null) {
        build.tracing.expiredUnread(row.part(), Coverage.Gap.of(row.stamp()));
      }
      // An erased replacement may have been billed, and can then no longer be credited.
      periods.creditsAtRisk |= erased && row.hasEvent();
      // The row is about to be removed, so restore() must write it again from its traces.
      if (!tracesOf(row.ref()).isEmpty()) {
        due.add(row.ref());
      }
    }
    return keptAll;
  }

  /**
   * Whether a build that lacks a removed row might count another row of its event. An original or
   * copy is at risk if it is voided, or is the rival of a voided one. A replacement is at risk only
   * if the removed row is the later correction that has voided it.
   */
  private static boolean dependsOn(ViewRow other, ViewRow removed) {
    return other.correction() == null
        ? !other.voidedBy().isEmpty() || Revision.isRival(other)
        : other.voidedBy().contains(removed.stamp());
  }

  /**
   * Saves the period of each gone entry that a correction names, as a trace of the kind {@code
   * ORIGINAL}. Call it before a new final statement of this period drops its traces.
   *
   * <p>Suppose that a sale of January has expired unbilled, and a correction names it. Only the
   * sale's {@code UNSETTLED} trace says that it was January's, and January's next final statement
   * drops that. But {@code MissedCredits} still has to find out which period, if any, owes a
   * credit.
   */
  void settling(Period period) {
    Traces all = build.traces();
    if (build.hasCorrections
        && all.groups(Trace.Kind.UNSETTLED)
            .anyMatch(group -> group.facts().period().equals(period.name()))) {
      new PeriodRows(new ViewReader(build))
          .forEachRevised(
              chunk ->
                  chunk.stream()
                      .flatMap(row -> row.original().stream())
                      .flatMap(original -> all.find(Trace.Kind.UNSETTLED, original).stream())
                      .filter(trace -> trace.facts().fate() != Fate.VOIDED)
                      .forEach(
                          trace ->
                              build.tracing.add(
                                  new Trace(Trace.Kind.ORIGINAL, trace.ref(), trace.facts()),
                                  Tracing.ALL_ROOM)));
    }
  }

  /**
   * Writes the kept rows for new traces, from this node or a peer, and for corrections whose rows
   * were just removed. A correction waits until the cursor has passed it, because {@link Intake}
   * may still add its row from the log. Returns whether more may be due.
   */
  boolean restore() {
    Traces now = build.traces();
    if (!now.equals(seen)) {
      now.since(seen, Trace.Kind.CORRECTION).forEach(trace -> due.add(trace.ref()));
      // An original's period decides whether its correction is a conflict.
      if (now.since(seen, Trace.Kind.ORIGINAL).findAny().isPresent()) {
        build.rechecks.add(true, List.of());
      }
      seen = now;
    }
    List<EntryRef> next =
        due.stream().filter(ref -> ref.isCoveredBy(build.cursor)).limit(AT_ONCE).toList();
    if (!next.isEmpty()) {
      RowWriter writer = new RowWriter(build);
      writer.restore(
          next.stream()
              .flatMap(ref -> tracesOf(ref).stream())
              .map(KeptCorrections::rowOf)
              .toList());
      writer.finish();
      next.forEach(due::remove);
    }
    return next.size() == AT_ONCE;
  }
}
