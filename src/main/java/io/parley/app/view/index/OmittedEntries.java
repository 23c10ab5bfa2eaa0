package io.parley.app.view.index;

import io.parley.app.view.EntryReader;
import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.query.Selection;
import io.parley.app.view.trace.Trace;

/**
 * Counts the rejected entries and conflicts that a query's totals leave out, so that the response
 * can mention them. See {@link ViewReader#omitted}.
 */
final class OmittedEntries {
  private final ViewReader reader;
  private final Build build;
  private final ViewDefinition view;

  OmittedEntries(ViewReader reader) {
    this.reader = reader;
    this.build = reader.build;
    this.view = reader.view;
  }

  Counts count(Selection selection) {
    return listed(selection).plus(new Counts(0, 0, lostCredits(selection), 0));
  }

  /** The conflicts that no row shows; see {@link Ruling.Uncredited}. Their keys are unknown. */
  private long lostCredits(Selection selection) {
    return build
        .traces()
        .matching(
            Trace.Kind.CREDIT,
            facts -> {
              Period owing = view.periodNamed(facts.period());
              return selection.streams().test(facts.stream())
                  && selection.slice().has(null, facts.site())
                  && owing.start() < selection.to()
                  && selection.from() < owing.end();
            })
        .count();
  }

  /** Counts the rejected entries and conflicts that have rows. */
  private Counts listed(Selection selection) {
    Counts all = build.counts(selection.streams());
    boolean isWhole =
        selection.from() == EventTime.MIN
            && selection.to() == EventTime.MAX
            && !selection.needsKey()
            && !selection.needsSite();
    // The streams' counts are exact if they are zero, or if the query selects all their entries.
    if (all.rejected() + all.conflicts() == 0 || isWhole) {
      return new Counts(0, 0, all.conflicts(), all.rejected());
    }
    Counts[] counts = {Counts.NONE};
    reader.forEachListed(
        selection,
        row ->
            counts[0] = counts[0].plus(Counts.of(row.status(), mayBelong(row, selection) ? 1 : 0)));
    return counts[0];
  }

  private boolean mayBelong(ViewRow row, Selection selection) {
    Reading reading = row.reading();
    String key = view.key() == null ? row.entryKey() : reading.key();
    // A conflict also puts in doubt the entry that counts, which may have another key.
    return (row.status() == ViewRow.Status.CONFLICT
            || key == null
            || selection.key() == null
            || key.equals(selection.key()))
        && selection.matchesSite(row.site())
        && (EntryReader.isUndated(view, reading)
            || (selection.from() <= reading.time() && reading.time() < selection.to()));
  }
}
