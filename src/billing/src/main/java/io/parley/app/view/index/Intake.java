package io.parley.app.view.index;

import io.parley.app.view.Correction;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Reading;
import io.parley.app.view.rows.Part;
import io.parley.app.view.trace.Coverage;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Reads the next entries of the log for one step, and turns them into rows. It stops at a limit of
 * bytes and of {@linkplain RowWriter#weightOf weight}.
 *
 * <p>An entry may be gone before the view gets to it, as when a new node builds the view from a log
 * whose oldest entries have expired. Such an entry gives no event, but may matter in two ways:
 *
 * <ul>
 *   <li>If it is a correction, the sale that it has voided must stay voided. The header is enough
 *       for that; see {@link #keepInForce}.
 *   <li>The figures may be incomplete without it, and accounts and queries must say so. So it is
 *       reported to {@link Tracing}; see {@link #reportGone}.
 * </ul>
 */
final class Intake {
  private static final long STEP_BYTES = 1 << 20;

  private final Build build;
  private final RemovalSet removals;
  private final Function<Entry, IdWindow> windows;
  private final LongSupplier unguarded;
  private final EntryReader reader;
  private final List<ViewRow> added = new ArrayList<>();

  /**
   * The rows of erased entries whose bodies were still readable. They get traces, and no document.
   */
  private final Map<ViewRow, ErasureCell> erased = new LinkedHashMap<>();

  /** See {@link #hasUncounted}. */
  private boolean uncounted;

  private boolean awaitsBody;

  /**
   * @param unguarded see {@link IndexSource#unguarded}
   */
  Intake(
      Build build, RemovalSet removals, Function<Entry, IdWindow> windows, LongSupplier unguarded) {
    this.build = build;
    this.removals = removals;
    this.windows = windows;
    this.unguarded = unguarded;
    this.reader = new EntryReader(build.view);
  }

  /** Takes the first entries between two cursors, and returns how far it has got. */
  VersionVector read(
      IndexSource source,
      EntryFilter filter,
      ReplicaState state,
      VersionVector start,
      VersionVector end) {
    if (!build.cursor.covers(start)) {
      passCut(start);
    }
    Map<Origin, Long> passed = new HashMap<>();
    int weightLeft = Indexer.STEP_WEIGHT;
    long bytesLeft = STEP_BYTES;
    for (Origin origin : end.above(start).keySet()) {
      if (weightLeft <= 0 || bytesLeft <= 0) {
        break;
      }
      // Each origin's read costs one unit of weight, so that a step ends even if it finds no
      // entry.
      int max = Math.min(Indexer.PAGE_ENTRIES, weightLeft--);
      List<Entry> page =
          source.page(filter, origin, start.get(origin), end.get(origin), max, bytesLeft);
      if (page.isEmpty()) {
        passed.put(origin, end.get(origin));
      }
      for (Entry entry : page) {
        if (!entry.hasBody()
            && filter.matches(entry)
            && state.of(origin).pruning().isUnverified(entry)) {
          // No erasure or expiry is known to account for the missing body, so it may yet arrive.
          // The cursor must not pass the entry.
          awaitsBody = true;
          break;
        }
        passed.put(origin, entry.version());
        bytesLeft -= entry.weight();
        weightLeft -= filter.matches(entry) ? take(entry) : 0;
        if (weightLeft <= 0 || bytesLeft <= 0) {
          break;
        }
      }
    }
    return start.merge(VersionVector.of(passed));
  }

  /** Whether the read has stopped before an entry whose body may yet arrive. */
  boolean isWaiting() {
    return awaitsBody;
  }

  /**
   * Takes an entry of the view's streams, and returns the {@link RowWriter#weightOf weight} of its
   * row.
   */
  private int take(Entry entry) {
    if (!entry.hasBody() || removals.covers(entry)) {
      takeGone(entry);
      return 0;
    }
    Optional<Reading> reading =
        build.observations.read(reader, entry, build, build.cursor, Long.MIN_VALUE);
    reading.ifPresent(one -> added.add(ViewRow.of(build.view, entry, one, windows)));
    // A void, or a replacement that the view skips, gives no event. It still needs a row, by
    // which it voids the original.
    if (reading.isEmpty() && Correction.in(entry).isPresent()) {
      added.add(ViewRow.ofCorrection(entry));
    }
    uncounted |= reading.isEmpty();
    return reading.map(RowWriter::weightOf).orElse(0);
  }

  /** Takes an entry that has no body, or whose body an erasure or expiry is about to delete. */
  private void takeGone(Entry entry) {
    Part part = new Part(entry.origin(), entry.stream());
    Correction correction = Correction.in(entry).orElse(null);
    boolean inForce = correction == null || keepInForce(entry, part, correction);
    boolean hasPeriods = build.view.period() != null;
    // A view without periods has no accounts. It only reports that it may count a voided event; see
    // ViewReader.mayCountVoided. That can follow from a correction that is not in force, or from an
    // unread entry with an identity, whose rivals a correction of it would have voided too.
    boolean mayCountVoided = correction == null ? entry.header().identity() != null : !inForce;
    // A view with periods accounts for every entry, but statements and notices are no events.
    if ((hasPeriods || mayCountVoided) && !StatementStreams.includes(entry.stream())) {
      uncounted = true;
      reportGone(entry, part, hasPeriods);
    }
  }

  /**
   * Sees to it that a gone correction goes on voiding its event. Returns false only if that needs a
   * trace, and there is no room for one.
   */
  private boolean keepInForce(Entry entry, Part part, Correction correction) {
    if (!removals.expiries().covers(EntryRef.of(entry), entry.stream())) {
      // It was only erased, so every build finds its header, and can make an ordinary row of it.
      added.add(ViewRow.ofCorrection(entry));
      return true;
    }
    // An expired correction can stay in force only as a trace; see KeptCorrections. It needs none
    // in two cases. If the corrected entry is too new to have expired without waiting for billing,
    // a statement lists it as voided. And if some build had read the correction before it expired,
    // that build has traced it if necessary.
    boolean needsTrace =
        correction.appended() <= unguarded.getAsLong()
            && !build.traces().covers(Coverage.Removal.expiry(part), entry.version());
    return !needsTrace || build.kept.keep(ViewRow.ofCorrection(entry), KeptCorrections.NO_PERIOD);
  }

  /**
   * Tells {@link Tracing} of a gone entry. An entry that is reported as unread may belong to any
   * period, and makes counts unknown, unless another node has read it. One case can do better: if
   * an erasure has yet to delete the body, a view with periods reads the time from it, and counts
   * the entry as erased in the right period.
   */
  private void reportGone(Entry entry, Part part, boolean hasPeriods) {
    ErasureCell pending = entry.hasBody() ? removals.erasures().covering(entry).orElse(null) : null;
    Absence absence = entry.absence();
    if (pending != null && !hasPeriods) {
      build.tracing.erasedUnread(entry.stamp(), pending.absence().time());
    } else if (pending != null) {
      reader
          .read(entry)
          .ifPresent(one -> erased.put(ViewRow.of(build.view, entry, one, windows), pending));
      build.tracing.erasedRead(entry.origin(), entry.version(), pending.absence().time());
    } else if (absence != null && absence.cause() == Absence.Cause.ERASED) {
      build.tracing.erasedUnread(entry.stamp(), absence.time());
    } else {
      build.tracing.expiredUnread(part, Coverage.Gap.of(entry.stamp()));
    }
  }

  /**
   * Reports as unread the entries that retention has cut from the log before the view read them. If
   * the cursor is at version 100 and the log now begins after 500, not even the headers in between
   * are left. Only the expiry records tell which of the view's streams may have had entries there.
   */
  private void passCut(VersionVector start) {
    removals
        .expiries()
        .byPart
        .forEach(
            (part, expiry) -> {
              long last = Math.min(expiry.upTo().version(), start.get(part.origin()));
              if (RemovalSet.Expiries.isOf(build.view, expiry)
                  && last > build.cursor.get(part.origin())) {
                uncounted = true;
                build.tracing.expiredUnread(
                    part, new Coverage.Gap(last, RemovalSet.Expiries.latestOf(expiry)));
              }
            });
  }

  /**
   * Whether the step has met an entry of the view's streams that was skipped or gone. No statement
   * will bill such an entry, so the caller must see to a commit; see {@link Upkeep#mayExpire}.
   */
  boolean hasUncounted() {
    return uncounted;
  }

  void writeTo(RowWriter writer) {
    writer.add(added);
    erased.forEach((row, erasure) -> writer.periods.erased(row, erasure, false));
  }
}
