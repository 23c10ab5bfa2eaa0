package io.parley.app.view.index;

import io.parley.app.view.Correction;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Fate;
import io.parley.app.view.Reading;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.StatementStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Turns the entries of one step into rows, and takes note of those that are gone already. */
final class Intake {
  private final Build build;
  private final RemovalSet removals;
  private final Function<Entry, IdWindow> windows;
  private final EntryReader reader;
  private final List<ViewRow> added = new ArrayList<>();
  private final List<ViewRow> erased = new ArrayList<>();
  private PeriodState state;
  private boolean uncounted;

  Intake(Build build, RemovalSet removals, Function<Entry, IdWindow> windows) {
    this.build = build;
    this.removals = removals;
    this.windows = windows;
    this.reader = new EntryReader(build.view);
    this.state = build.state;
  }

  /**
   * Takes an entry of the view's streams, and returns the {@link RowWriter#weightOf weight} of its
   * row.
   */
  int take(Entry entry) {
    boolean counts = entry.hasBody() && !removals.covers(entry);
    boolean corrects = Correction.in(entry).isPresent();
    if (corrects && !counts) {
      added.add(ViewRow.ofCorrection(entry));
    }
    if (!counts && (build.view.period() == null || StatementStreams.includes(entry.stream()))) {
      return 0;
    }
    if (counts || (entry.hasBody() && removals.erasures().covers(entry))) {
      Optional<Reading> reading = build.observations.read(reader, entry, build);
      reading.ifPresent(
          one -> (counts ? added : erased).add(ViewRow.of(build.view, entry, one, windows)));
      if (corrects && counts && reading.isEmpty()) {
        added.add(ViewRow.ofCorrection(entry));
      }
      uncounted |= !counts || reading.isEmpty();
      return reading.map(RowWriter::weightOf).orElse(0);
    }
    Absence absence = entry.absence();
    state =
        absence != null && absence.cause() == Absence.Cause.ERASED
            ? state.unread(entry.timestamp(), 0)
            : state.unread(0, entry.timestamp());
    return 0;
  }

  /** Takes note that the log begins after what the view has read. */
  void passCut() {
    if (build.view.period() != null) {
      state = state.unread(0, removals.expiries().latestOf(build.view, stream -> true));
    }
  }

  /** Whether it has read an entry of the view's streams that gets no row. */
  boolean hasUncounted() {
    return uncounted || !state.equals(build.state);
  }

  void writeTo(RowWriter writer) {
    writer.add(added);
    erased.forEach(row -> writer.periods.gone(row, Fate.ERASED));
  }

  PeriodState state() {
    return state;
  }
}
